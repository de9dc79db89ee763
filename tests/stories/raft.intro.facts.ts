// What each sentence of Raft's first two lessons asserts about its run.

import type { Entry } from '../../sims/raft/protocol/state.ts'

import { type Facts, guaranteesHold, type Moment, required } from './facts.ts'
import { hasRead, waited } from './raftMembers.ts'
import {
  actor,
  candidates,
  hasWon,
  indexOf,
  isNewer,
  isWaiting,
  knowsCommitted,
  leaders,
  leads,
  servers,
} from './raftMoments.ts'

const holders = (m: Moment, value: number) =>
  servers(m)
    .filter((node) => indexOf(node, 'x', value) > 0)
    .map(({ id }) => id)
const votes = (m: Moment) => Object.values(actor(m).memory.votes).filter(Boolean).length
const isMissedByN3 = (m: Moment) => holders(m, 2).join() === 'n1,n2'
const termOf = (m: Moment, id: string) => m.node(id).disk.currentTerm
const balance = (m: Moment, id: string) => m.node(id).memory.machine.values.x
const depositKeys = (m: Moment, id: string) =>
  (m.node(id).disk.log as Entry[])
    .filter(({ value }) => value === 10)
    .map(({ sequenceNum }) => sequenceNum)
    .join()
const comparesLogs = (m: Moment) => m.story.follows('ignoresUpToDate')

export const facts: Facts = {
  'raft/intro': {
    steps: [
      (m) => servers(m).length === 3 && leaders(m).length === 0,
      (m) =>
        candidates(m)
          .map(({ id }) => id)
          .join() === 'n1',
      (m) => leads(m.node('n1')) && votes(m) === 2,
      (m) => leads(m.node('n1')) && indexOf(actor(m), 'x', 1) > 0,
      (m) => waited(1)(m) && holders(m, 1).length >= 2,
      (m) => leads(m.node('n1')) && servers(m).every((node) => knowsCommitted(node, 'x', 1)),
      (m) => waited(2)(m) && isMissedByN3(m),
      (m) => !m.node('n1').up && isMissedByN3(m),
      (m) =>
        m.node('n2').disk.votedFor !== 'n3' && !leads(m.node('n3')) && isNewer(m.node('n2'), m.node('n3')),
      required(
        (m) => leads(m.node('n2')) && termOf(m, 'n2') === 3 && holders(m, 2).includes('n3') && hasRead(2)(m),
      ),
      (m) => waited(1)(m) && m.story.last('committed', ({ row }) => row < m.row)?.fields.copies === 1,
      (m) => waited(2)(m) && !holders(m, 2).includes('n3'),
      (m) => !m.node('n1').up && hasWon(m) && votes(m) === 1 && isMissedByN3(m),
      (m) => holders(m, 2).join() === 'n1',
    ],
    question: (m) => isMissedByN3(m) && m.story.first('candidate', undefined, m.atUs)?.node === 'n3',
    feedback: [comparesLogs, comparesLogs, comparesLogs],
    followUp: [
      (m) => !m.node('n1').up && termOf(m, 'n1') === 1 && leads(m.node('n2')) && termOf(m, 'n2') === 3,
      (m) => m.node('n1').memory.role === 'follower' && termOf(m, 'n1') === 1 && holders(m, 2).includes('n1'),
      (m) =>
        termOf(m, 'n1') === 3 &&
        m.node('n1').memory.leader === 'n2' &&
        m.node('n1').disk.log.length === m.node('n2').disk.log.length,
    ],
    atEnd: { guaranteesHold },
  },
  'raft/leader-dies-2': {
    steps: [
      (m) => servers(m).every(({ id }) => balance(m, id) === 100),
      (m) => depositKeys(m, 'n1') === '2' && isWaiting(m, 'c1'),
      (m) => holders(m, 10).length === 3 && balance(m, 'n1') === 100,
      (m) => !m.node('n1').up && isWaiting(m, 'c1'),
      (m) =>
        leads(m.node('n2')) && depositKeys(m, 'n2') === '2' && m.node('n2').disk.log.at(-1).op === 'noop',
      (m) =>
        balance(m, 'n2') === 110 &&
        m.node('n2').memory.machine.sessions.c1.sequenceNum === 2 &&
        isWaiting(m, 'c1'),
      (m) => depositKeys(m, 'n2') === '2' && m.story.count('retries', ({ row }) => row < m.row) > 0,
      required((m) => balance(m, 'n2') === 110 && m.operations[1]?.result === 110),
      (m) => balance(m, 'n2') === 110 && isWaiting(m, 'c1'),
      (m) => depositKeys(m, 'n2') === '2,2',
    ],
    question: (m) => isWaiting(m, 'c1') && m.story.node('n1', m.row - 1).memory.commitIndex === 2,
    feedback: [
      (m) => m.story.follows('dropsTail'),
      (m) => holders(m, 10).length === 3,
      (m) => m.node('n2').up && m.node('n3').up,
    ],
    followUp: [
      (m) => m.operations[1]?.outcome === 'unknown' && balance(m, 'n2') === 110,
      (m) => depositKeys(m, 'n2') === '2,3',
      (m) => balance(m, 'n2') === 120 && m.story.violations.length === 0,
    ],
    atEnd: { guaranteesHold },
  },
}
