// What the outage lessons say about their runs, one check per step, in order. What they say about the real events comes
// from the cited reports, and sims/outages.test.ts runs every option of their questions.

import { requestStatsOf } from '../../sims/load/lessons/measure.ts'
import { queueMoment } from '../../sims/load/lessons/moments.ts'
import { always, type Facts, type Moment, required } from './facts.ts'

const has = (m: Moment, id: string, written: number, log = 'log') =>
  m.node(id).disk[log].some(({ value }) => value === written)
const isOk = (m: Moment, written: number) =>
  m.operations.some(({ value, outcome }) => value === written && outcome === 'ok')
const noted = (m: Moment, wanted: string) => m.notes.some(({ code }) => code === wanted)
const isCut = (m: Moment) => m.row === m.story.intervention('cut')
const primary = (m: Moment) => (m.node('m').disk.pending ?? m.node('m').disk.base).members[0]
const role = (m: Moment, id: string) => m.node(id).memory.role
const term = (m: Moment, id: string) => m.node(id).disk.currentTerm
const partition = (m: Moment) => m.node('k1').disk.states.P0
const queued = (m: Moment, id: string) => queueMoment(m.story, id, m.atUs / 1e6)!.fields.waiting
const success = (m: Moment) => requestStatsOf(m.story, m.atUs / 1e6 - 2, m.atUs / 1e6)!.share
const isWiped = (m: Moment, id: string) => !m.node(id).up && m.node(id).disk.log.length === 0
const snapshotAgeUs = (m: Moment) =>
  m.trace.atUs(m.story.intervention('wipe-db-1')!) - m.node('db-backup').disk.backups['db-1'].snapshotUs

/** A lesson's first step gives the symptoms, and is shown only in runs with the reported mechanism. */
export const facts: Facts = {
  'replication/outage-github-2018': {
    steps: [
      required(always),
      (m) => isCut(m) && primary(m) === 'n1',
      (m) => isOk(m, 2) && !has(m, 'n2', 2),
      (m) => primary(m) === 'n2' && !has(m, 'n2', 2),
      (m) => m.row > m.story.intervention('heal')! && !has(m, 'n1', 2),
      (m) => isOk(m, 3) && primary(m) === 'n2',
      (m) => primary(m) === 'n1' && m.row < m.story.intervention('heal')!,
    ],
    question: always,
    feedback: [always, always, always],
    followUp: [(m) => !m.node('n1').up && primary(m) === 'n1' && !isOk(m, 3)],
  },
  'raft/outage-cloudflare-2020': {
    steps: [
      required(always),
      isCut,
      (m) => role(m, 'n1') === 'candidate',
      (m) => ['n1', 'n2', 'n3'].every((id) => role(m, id) !== 'leader') && term(m, 'n3') > 1,
      (m) => role(m, m.told.node!) === 'leader',
      (m) => noted(m, 'preCandidate') && term(m, 'n1') === m.story.node('n1', m.row - 1).disk.currentTerm,
    ],
    question: always,
    feedback: [always, always, always],
    followUp: [(m) => !m.node('n3').up && role(m, m.told.node!) === 'leader'],
  },
  'load/outage-dynamodb-2015': {
    steps: [
      required(always),
      (m) => noted(m, 'again') && m.row > m.story.intervention('cut')!,
      (m) => m.row > m.story.intervention('healed')! && queued(m, 'metadata') * 20 >= 1_000,
      (m) => success(m) < 0.1,
      (m) => queued(m, 'metadata') < 10,
    ],
    question: always,
    feedback: [always, always, always],
    followUp: [
      (m) => queued(m, 'metadata') < queueMoment(m.story, 'metadata', m.atUs / 1e6 - 1)!.fields.waiting,
      (m) => success(m) > 0.99,
    ],
  },
  'load/outage-slack-2022': {
    steps: [
      required(always),
      (m) => m.node('cache3').memory.hits === 0,
      (m) => queued(m, 'db') > 20,
      (m) => success(m) < 0.1,
      (m) => m.node('api').plan.limit === 10 && queued(m, 'db') > 0,
    ],
    question: always,
    feedback: [always, always, always],
    followUp: [(m) => success(m) > 0.9],
  },
  'load/outage-gitlab-2017': {
    steps: [
      required(always),
      (m) => isWiped(m, 'db-2') && m.node('db-1').up,
      (m) => isWiped(m, 'db-1') && isWiped(m, 'db-2'),
      (m) => snapshotAgeUs(m) > 6e6,
      (m) => m.node('db-backup').disk.restores['db-1'].phase === 'done',
      (m) => snapshotAgeUs(m) < 1e6,
    ],
    question: always,
    feedback: [always, always, always],
    followUp: [(m) => snapshotAgeUs(m) > 6e6 && m.node('db-backup').disk.backups['db-1'].writes.length > 50],
  },
  'kafka/outage-jepsen-2013': {
    steps: [
      required(always),
      (m) => partition(m).isr.join() === 'b1',
      (m) => isOk(m, 2) && isOk(m, 3) && !has(m, 'b2', 2, 'P0') && !has(m, 'b3', 2, 'P0'),
      (m) => partition(m).leader !== 'b1' && !has(m, partition(m).leader, 2, 'P0'),
      (m) => [2, 3].every((value) => isOk(m, value) && !has(m, partition(m).leader, value, 'P0')),
      (m) => partition(m).isr.join() === 'b1' && !isOk(m, 2),
    ],
    question: always,
    feedback: [always, always, always],
    followUp: [(m) => has(m, 'b1', 3, 'P0') && !has(m, 'b2', 2, 'P0') && !partition(m).leader],
  },
}
