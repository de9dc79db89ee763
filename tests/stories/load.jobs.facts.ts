// What the stories of job queues and autoscaling say, step by step.

import * as poison from '../../sims/load/lessons/jobs/poison.ts'
import { waitingAt } from '../../sims/load/lessons/jobs/queued.ts'
import * as scaledTooLate from '../../sims/load/lessons/jobs/scaledTooLate.ts'
import * as seenAgain from '../../sims/load/lessons/jobs/seenAgain.ts'
import { isMostlySuccessful } from '../../sims/load/lessons/measure.ts'
import type { LogDisk, LogMemory } from '../../sims/load/model/logs/records.ts'
import type { QueueDisk } from '../../sims/load/model/queues/disk.ts'
import type { QueueMemory } from '../../sims/load/model/queues/queue.ts'
import { always, type Fact, type Facts, guaranteesHold, type Moment, required } from './facts.ts'

const S = 1_000_000

function said({ told }: Moment, place: number): string | number {
  return told.params![place] as string | number
}

function queue(m: Moment): { readonly disk: QueueDisk; readonly memory: QueueMemory } {
  return m.node('jobs')
}

/** As many servers of the box are on as it says, or are going to be. */
function serversWanted(m: Moment): number {
  return m.node('api-scaler').memory.servers
}

function busy(m: Moment, worker: string): boolean {
  return m.node(worker).memory.workers.busy > 0
}

const workers = ['worker1', 'worker2', 'worker3']

/** Somebody else has the job as well. */
const isGivenToTwo: Fact = (m) =>
  queue(m).memory.cells.inFlight === 1 && workers.some((id) => id !== said(m, 1) && busy(m, id))

/** The share of users who gave up in some seconds from then on. */
function givenUpIn(m: Moment, seconds: number): number {
  const { atUs } = m
  const within = m.story.notes.filter((note) => note.atUs >= atUs && note.atUs < atUs + seconds * S)
  return within.filter(({ code }) => code === 'gaveUp').length / seconds
}

/** So many servers, which take 240 ms for a request each. */
const areOn: Fact = (m) =>
  serversWanted(m) === said(m, 0) && said(m, 1) === Math.round(Number(said(m, 0)) / 0.24)

const rate = (m: Moment) => Number(m.node('users').plan.rate)

/** Records that a consumer group has not done, by partition. */
function behindIn(m: Moment): readonly number[] {
  const { parts } = m.node('log').memory as LogMemory
  const { groups } = m.node('log').disk as LogDisk
  return parts.map((records, part) => records.length - groups.reader!.next[part]!)
}

const waitingIn = (m: Moment) => queue(m).memory.cells.waiting

export const facts: Facts = {
  'load/poison': {
    steps: [
      (m) => m.node(m.told.node!).plan.calls !== undefined,
      (m) => queue(m).disk.done.length > 10,
      (m) => {
        const { jobs, dead } = queue(m).disk
        return dead.length === 1 && jobs[dead[0]!]!.n === said(m, 0)
      },
      required((m) => Math.max(...behindIn(m)) === said(m, 0)),
    ],
    question: always,
    feedback: [always, always, always],
    atEnd: {
      'Only one partition is blocked': ({ story }) => (poison.partitionLags(story)[1] ?? 0) < 60,
      'The job queue dead-letters the message and stays nearly empty': ({ story }) =>
        poison.isDeadLettered(story) && (waitingAt(story, poison.END) ?? 99) < 10,
      guaranteesHold,
    },
  },
  'load/celebrity-post': {
    steps: [
      required((m) => waitingIn(m) < 20 && m.node('users').plan.jobs === 10),
      always,
      required((m) => Number(said(m, 0)) > 9),
      required((m) => waitingIn(m) === 0),
    ],
    question: always,
    feedback: [always, always],
    atEnd: { guaranteesHold },
  },
  'load/seen-again': {
    steps: [
      (m) => workers.every((id) => !busy(m, id)),
      isGivenToTwo,
      isGivenToTwo,
      required((m) => queue(m).disk.done.length === 1 && workers.filter((id) => busy(m, id)).length === 2),
      (m) => m.node('db').memory.effects === 1,
    ],
    question: always,
    feedback: [always, always, always],
    atEnd: { 'The job takes effect once': ({ story }) => seenAgain.effects(story) === 1, guaranteesHold },
  },
  'load/scaled-too-late': {
    steps: [
      (m) => rate(m) === 25 && areOn(m),
      (m) => serversWanted(m) === said(m, 1) && Number(said(m, 1)) < 10,
      (m) => m.node(m.told.node!).memory.power === 'on' && givenUpIn(m, 10) > 1,
      (m) => givenUpIn(m, 15) <= 1,
      (m) => rate(m) === 5,
      (m) => serversWanted(m) === said(m, 1) && Number(said(m, 3)) > 200,
    ],
    question: areOn,
    feedback: [always, always, always],
    atEnd: {
      'Many requests fail for at least 90 seconds': ({ story }) =>
        (scaledTooLate.outageSeconds(story) ?? 0) >= 90,
      'Nearly all requests succeed afterwards': ({ story }) =>
        isMostlySuccessful(story, scaledTooLate.CALM - 30, scaledTooLate.CALM),
      'Surplus servers keep running for at least four minutes': ({ story }) =>
        (story.first('scalesDown')?.atUs ?? 0) > (scaledTooLate.CALM + 240) * S,
      guaranteesHold,
    },
  },
}
