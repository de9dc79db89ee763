// What the stories of event log and read models say, step by step.

import { type Event, foldEvents } from '../../sims/events/protocol/log.ts'
import { type ProjectorDisk, servedModelOf } from '../../sims/events/protocol/state.ts'
import * as burst from '../../sims/events/scenarios/burst.ts'
import { isOk, MS, operation, shownAt, tookUs } from '../../sims/events/scenarios/cluster.ts'
import * as projectorStops from '../../sims/events/scenarios/projectorStops.ts'
import * as rebuild from '../../sims/events/scenarios/rebuild.ts'
import type { Operation } from '../../src/engine/observer.ts'
import { always, type Fact, type Facts, guaranteesHold, type Moment, required } from './facts.ts'

/** What the sentence says at this place of its numbers. */
function said({ told }: Moment, place: number): string | number {
  return told.params![place] as string | number
}

function log(m: Moment): readonly Event[] {
  return m.node('w').disk.log
}

function inLog(m: Moment): number {
  return foldEvents(log(m)).x ?? 0
}

function disk(m: Moment, model: string, row = m.row): ProjectorDisk {
  return m.story.node(model, row).disk
}

function shown(m: Moment, model: string): number {
  return servedModelOf(disk(m, model)).balances.x ?? 0
}

/** The operation that this client asked for last. */
function latest({ operations }: Moment, client: string): Operation {
  return operations.filter((one) => one.client === client).at(-1)!
}

/** The sentence names who asks and how much. */
const asks: Fact = (m) =>
  latest(m, m.told.node!).value === said(m, 2) && latest(m, m.told.node!).outcome === 'pending'

/** The sentence names who reads, and what: `x`, 100 or `x=100`. */
function isTold(m: Moment, client: string, value: unknown): boolean {
  const { f, outcome, result, completedRow } = latest(m, client)
  return f === 'read' && outcome === 'ok' && completedRow === m.row && result === value
}

const isStale: Fact = (m) => {
  const [key = '', value] = String(said(m, 1)).split('=')
  return isTold(m, String(said(m, 0)), Number(value)) && (foldEvents(log(m))[key] ?? 0) !== Number(value)
}

const stops: Fact = (m) => disk(m, m.told.node!).stopAt !== null
const follows: Fact = (m) =>
  disk(m, m.told.node!).stopAt === null && disk(m, m.told.node!).offset === said(m, 0)

/** r1 has this offset on disk, and balances that go this far. */
function isOnDisk(offset: number, upTo: number): Fact {
  return (m) => disk(m, 'r1').offset === offset && disk(m, 'r1').model.upTo === upTo
}

const restarts =
  (offset: number, upTo: number): Fact =>
  (m) =>
    m.node('r1').up && isOnDisk(offset, upTo)(m)

const isWrong: Fact = (m) =>
  shown(m, 'r1') === said(m, 1) && inLog(m) === said(m, 3) && said(m, 1) !== said(m, 3)

/** Every command is in the log as often as it was given. */
function isOnce(m: Moment, client: string): boolean {
  return log(m).filter((event) => event.client === client).length === 1
}

function isAnswered({ operations }: Moment, client: string): boolean {
  return operations.some((one) => one.client === client && one.outcome === 'ok')
}

export const facts: Facts = {
  'events/projector-stops': {
    steps: [
      asks,
      (m) => log(m).length >= Number(said(m, 1)),
      (m) => stops(m) && m.node(m.told.node!).up,
      asks,
      isStale,
      (m) =>
        asks(m) &&
        m.operations.every(
          ({ client, result }) =>
            client !== 'c1' || typeof result !== 'number' || result < Number(said(m, 2)),
        ),
      (m) =>
        latest(m, 'c1').outcome === 'ok' ||
        m.operations.some(
          ({ client, f, outcome }) => client === 'c1' && f === 'withdraw' && outcome === 'ok',
        ),
      (m) => isStale(m) && disk(m, 'r1').offset < log(m).length,
      follows,
      (m) => shown(m, 'r1') === inLog(m) && log(m).length - disk(m, 'r1', m.row - 1).offset === said(m, 0),
    ],
    question: (m) => inLog(m) === 150 && shown(m, 'r1') === 100 && latest(m, 'c1').value === 120,
    feedback: [always, (m) => inLog(m) === 150, always],
    followUp: [
      (m) => said(m, 1) === 3 && disk(m, 'r1').stopAt !== null,
      (m) => m.node('r1').memory.reads[0].after === 3 && disk(m, 'r1').offset === 1,
      (m) => isTold(m, 'c1', 30) && said(m, 2) === 'r2' && disk(m, 'r1').stopAt === null,
    ],
    atEnd: {
      guaranteesHold,
      'Every write is done': ({ story }) =>
        isOk(story, 'c1', 0) && isOk(story, 'c2', 0) && isOk(story, 'c1', 2),
      'Alice reads $100 twice, which is old': ({ story }) =>
        projectorStops.resultOf(story, 'c1', 1) === 100 && story.count('staleRead') === 2,
      'Bob reads $150 at the other model': ({ story }) => projectorStops.resultOf(story, 'c2', 1) === 150,
      'In the end Read model A shows $30': ({ story }) =>
        shownAt(story, 'r1') === 30 && projectorStops.resultOf(story, 'c1', 4) === 30,
    },
  },
  'events/stale-decision': {
    steps: [
      asks,
      stops,
      (m) => asks(m) && disk(m, 'r1').stopAt !== null,
      isStale,
      asks,
      (m) =>
        inLog(m) === said(m, 3) &&
        log(m)[Number(said(m, 0)) - 1]?.kind === 'refused' &&
        said(m, 1) > said(m, 3),
      (m) => disk(m, 'r1').stopAt === null && shown(m, 'r1') === said(m, 0) && inLog(m) === said(m, 0),
    ],
    atEnd: {
      guaranteesHold,
      'c1 is rejected': ({ story }) => operation(story, 'c1', 2)?.result === 'refused',
      'c2 has its money': ({ story }) => isOk(story, 'c2', 0),
      'There are 20 left': ({ story }) => shownAt(story, 'r1') === 20,
    },
  },
  'events/as-of': {
    steps: [
      asks,
      (m) => log(m).length === 4 && inLog(m) === 120,
      (m) => disk(m, m.told.node!).stopAt === said(m, 0),
      (m) =>
        foldEvents(log(m).slice(0, Number(said(m, 0)))).x === said(m, 1) &&
        shown(m, m.told.node!) === said(m, 1),
      (m) =>
        isTold(m, m.told.node!, said(m, 1)) &&
        log(m).some((_, i) => (foldEvents(log(m).slice(0, i)).x ?? 0) === said(m, 1)),
      follows,
      (m) => isTold(m, m.told.node!, said(m, 1)) && inLog(m) === said(m, 1),
    ],
    question: (m) => inLog(m) === 120 && disk(m, 'r2').stopAt === 2,
    feedback: [
      (m) => foldEvents(log(m).slice(0, 1)).x === 100,
      (m) => foldEvents(log(m).slice(0, 2)).x === 70,
      (m) => foldEvents(log(m).slice(0, 4)).x === 120,
    ],
    atEnd: {
      guaranteesHold,
      'c2 reads 70 at r2': ({ story }) => operation(story, 'c2', 0)?.result === 70,
      'c1 reads 120 at r1': ({ story }) => operation(story, 'c1', 4)?.result === 120,
      'In the end r2 shows 120 too': ({ story }) =>
        shownAt(story, 'r2') === 120 && operation(story, 'c2', 1)?.result === 120,
    },
  },
  'events/burst': {
    press: ({ story }) => story.history.some(({ f }) => f !== 'read'),
    steps: [
      ({ story }) =>
        story.history.some(({ f }) => f !== 'read') &&
        story.nodes.filter(({ process }) => process === 'client').length === 4,
      (m) => m.node('r1').memory.pending.length === said(m, 0) && !m.node('r1').memory.isAsking,
      isStale,
      ({ story, told }) =>
        story.history.every(
          ({ f, invokedUs, completedUs }) =>
            f === 'read' || completedUs! - invokedUs <= Number(told.params![0]),
        ),
      (m) =>
        disk(m, 'r1').model.upTo === log(m).length &&
        m.atUs - m.trace.atUs(m.story.intervention('over')!) === said(m, 0),
    ],
    question: (m) => disk(m, 'r1').offset < log(m).length,
    feedback: [always, (m) => disk(m, 'r1').offset < log(m).length, always],
    atEnd: {
      guaranteesHold,
      'r1 falls behind by more than 25 events': ({ story }) => burst.maxBacklog(story) > 25,
      'Every write is answered within 45 ms': ({ story }) =>
        story.history.every((one) => one.f === 'read' || tookUs(one) < burst.QUICK_US),
      'r1 catches up more than half a second after the burst': ({ story }) =>
        (burst.last(story)?.atUs ?? 0) > (burst.BURST_END_MS + 500) * MS && burst.isCaughtUp(story),
    },
  },
  'events/offset-after': {
    steps: [
      asks,
      (m) => m.node('r1').memory.commit === 'after' && disk(m, 'r1').offset < Number(said(m, 1)),
      isOnDisk(0, 1),
      restarts(0, 1),
      (m) => shown(m, 'r1') === said(m, 2) && Number(said(m, 2)) > inLog(m),
      isWrong,
    ],
    followUp: [
      (m) => shown(m, 'r1') === 250 && inLog(m) === 150,
      (m) => shown(m, 'r1') === 0 && disk(m, 'r1').offset === 0,
      (m) => isTold(m, 'c1', 150) && inLog(m) === 150,
    ],
    atEnd: {
      guaranteesHold,
      'Event 1 takes effect twice': ({ story }) => story.count('effectTwice') === 1,
      'The read model shows $250': ({ story }) => shownAt(story, 'r1') === 250,
    },
  },
  'events/one-record': {
    steps: [
      (m) => asks(m) && m.story.node('w', m.story.at(m.story.endUs)).disk.log[0]?.client !== 'c2',
      (m) => m.node('r1').memory.commit === 'together' && disk(m, 'r1').model.upTo === disk(m, 'r1').offset,
      isOnDisk(0, 0),
      restarts(0, 0),
      required((m) => shown(m, 'r1') === inLog(m) && inLog(m) === said(m, 1)),
    ],
    atEnd: { guaranteesHold, 'r1 shows 150': ({ story }) => shownAt(story, 'r1') === 150 },
  },
  'events/exactly-once': {
    steps: [
      asks,
      (m) => asks(m) && latest(m, 'c2').key !== latest(m, 'c1').key,
      (m) => log(m).every(({ client }) => client !== 'c1'),
      (m) => log(m)[Number(said(m, 0)) - 1]?.client === said(m, 2),
      (m) => log(m).some(({ client }) => client === 'c2') && !isAnswered(m, 'c2'),
      (m) => !isAnswered(m, 'c1') && !isAnswered(m, 'c2'),
      (m) => log(m)[Number(said(m, 1)) - 1]?.client === said(m, 0) && isOnce(m, String(said(m, 0))),
      required((m) => ['c1', 'c2'].every((client) => isAnswered(m, client) && isOnce(m, client))),
    ],
    question: (m) => !isAnswered(m, 'c1') && !isAnswered(m, 'c2'),
    feedback: [always, (m) => log(m).some(({ client }) => client === 'c2') && !isAnswered(m, 'c2'), always],
    followUp: [
      (m) => m.node('w').memory === null && isOnce(m, 'c2'),
      (m) => m.node('w').memory.model.last.c2.offset === 1,
      (m) => said(m, 0) === 'c2' && foldEvents(log(m)).y === 10,
    ],
    atEnd: { guaranteesHold, 'Both ask twice': ({ story }) => story.count('retries') === 2 },
  },
  'events/rebuild': {
    press: ({ story }) => story.settings.reads !== 'writer',
    steps: [
      (m) => latest(m, m.told.node!).f === 'read' && log(m).length === 240,
      (m) => disk(m, m.told.node!).isRebuilding,
      (m) =>
        m.node('r1').memory.pending[0].n === 1 &&
        m.node('r1').memory.pending.length === said(m, 0) &&
        log(m).length >= Number(said(m, 2)),
      (m) => asks(m) && disk(m, 'r1').isRebuilding,
      (m) => isTold(m, m.told.node!, said(m, 1)) && Number(said(m, 1)) < inLog(m),
      (m) => !disk(m, m.told.node!).isRebuilding && disk(m, m.told.node!).offset === said(m, 0),
      (m) => isTold(m, m.told.node!, 810) && said(m, 1) === 810,
    ],
    question: (m) => disk(m, 'r1').isRebuilding,
    feedback: [
      (m) => disk(m, 'r1').old === null,
      (m) => disk(m, 'r1').old === null,
      (m) => disk(m, 'r1').old === null,
    ],
    atEnd: {
      guaranteesHold,
      'c1 reads less than half while it lasts': ({ story }) => rebuild.during(story) < 400,
      'The rebuild ends between 600 and 900 ms': ({ story }) =>
        (rebuild.end(story)?.atUs ?? 0) > 600 * MS && (rebuild.end(story)?.atUs ?? 0) < 900 * MS,
      'In the end r1 and r2 show the same: 810': ({ story }) =>
        shownAt(story, 'r1') === 810 && shownAt(story, 'r2') === 810,
    },
  },
}
