// What the stories of the lock say, step by step.

import type { StorageDisk } from '../../sims/leases/protocol/storage.ts'
import * as anothersLock from '../../sims/leases/scenarios/anothersLock.ts'
import { bothCounted, finalFileValue, isOk, noteAbout, waitUs } from '../../sims/leases/scenarios/cluster.ts'
import * as pause from '../../sims/leases/scenarios/pause.ts'
import * as serverRestarts from '../../sims/leases/scenarios/serverRestarts.ts'
import type { Story } from '../../sims/leases/system.ts'
import { always, type Fact, type Facts, guaranteesHold, type Moment, required, violates } from './facts.ts'

const MS = 1000

function held(
  m: Moment,
  worker: string,
  row = m.row,
): { readonly token: number; readonly untilUs: number } | null {
  return m.story.node(worker, row).memory?.held ?? null
}

/** What the sentence says at this place of its numbers. */
function said({ told }: Moment, place: number): string | number {
  return told.params![place] as string | number
}

function file(m: Moment, row = m.row): StorageDisk {
  return m.story.node('file', row).disk
}

function inFile(m: Moment): number {
  return file(m).log.at(-1)?.value ?? 0
}

function lock(m: Moment) {
  return m.node('lock').memory
}

function hasLost({ story, row }: Moment): boolean {
  return story.violations.some((one) => one.invariant === 'noLostUpdate' && one.row === row)
}

function isAnswered(m: Moment, client: string): boolean {
  return m.operations.some(
    (one) => one.client === client && one.outcome === 'ok' && one.completedRow === m.row,
  )
}

/** The storage took nothing in this event. */
const isRejected: Fact = (m) => file(m).log.length === file(m, m.row - 1).log.length

const holdsIt: Fact = (m) => held(m, m.told.node!)?.token === said(m, 0)

/** It was rejected, and no longer believes in its old lease. */
const isFenced: Fact = (m) =>
  Number(said(m, 1)) > (held(m, m.told.node!, m.row - 1)?.token ?? 0) && !holdsIt(m)

const asksWorker: Fact = (m) =>
  m.operations.some(({ client, outcome }) => client === m.told.node && outcome === 'pending') &&
  held(m, String(said(m, 1))) === null

const leaseLeftAtCheckUs = (story: Story) => Number(noteAbout(story, 'looks', 'w1')?.fields.leftUs)

const w2WaitUs = (story: Story) => waitUs(story, 'w2') ?? 0

const releaseTimeUs = (story: Story) => noteAbout(story, 'isLetGo', 'w1')?.atUs ?? 0

const refused = (story: Story) => story.first('refusesToken')

export const facts: Facts = {
  'leases/two-holders': {
    steps: [
      (m) => m.told.node === 'c1' && said(m, 1) === 'w1' && held(m, 'w1') === null,
      (m) => holdsIt(m) && inFile(m) === said(m, 1) && Number(said(m, 2)) === Number(said(m, 1)) + 1,
      (m) => m.node(m.told.node!).paused && holdsIt(m),
      (m) => m.node(String(said(m, 0))).paused && lock(m).lease?.worker !== said(m, 0),
      (m) => holdsIt(m) && held(m, 'w1') !== null && held(m, 'w2') !== null,
      (m) =>
        inFile(m) === said(m, 1) &&
        file(m).log.at(-1)?.worker === said(m, 0) &&
        file(m).token >= Number(said(m, 2)),
      (m) => !m.node(m.told.node!).paused && holdsIt(m),
      (m) => hasLost(m) && file(m).log.at(-2)?.worker === 'w2' && inFile(m) === said(m, 1),
    ],
    question: (m) => held(m, 'w1') !== null && inFile(m) === 1 && file(m).log.at(-1)?.worker === 'w2',
    feedback: [
      (m) => m.node('w1').memory.value === 0,
      (m) => m.node('w1').memory.value === 0 && lock(m).lease?.worker !== 'w1',
      (m) => m.story.notes.every(({ code, node }) => code !== 'isFenced' || node !== 'w1'),
    ],
    followUp: [
      (m) => m.node('w1').paused && m.story.settings.renews === true,
      (m) => lock(m).lease === null && m.story.count('renews', ({ row }) => row < m.row) === 0,
      (m) => inFile(m) === 1 && held(m, 'w2') !== null,
      (m) => hasLost(m) && held(m, 'w1') !== null,
    ],
    atEnd: {
      'The holder of 33 writes after the holder of 34': violates('noStaleWrite'),
      'Worker B’s update is lost': violates('noLostUpdate'),
      'Worker A still believes it holds the lock, and sends its write': ({ story }) =>
        pause.doubleHolderClaim.holds(story),
      'Both clients are told that it is done, and the file counts one': ({ story }) =>
        isOk(story, 'c1') && isOk(story, 'c2') && finalFileValue(story) === 1,
    },
  },
  'leases/fencing-token': {
    steps: [
      (m) => file(m).token === said(m, 2),
      (m) => holdsIt(m) && m.node('w1').paused && lock(m).lease?.worker !== 'w1',
      (m) => file(m).token === said(m, 2) && held(m, 'w1')!.token < file(m).token,
      (m) => inFile(m) === said(m, 1) && file(m).token === said(m, 2),
      (m) => holdsIt(m) && lock(m).lease === null && held(m, 'w2') === null,
      (m) => isRejected(m) && file(m).token === said(m, 2) && said(m, 1) < said(m, 2),
      (m) => isFenced(m) && file(m).log.at(-1)?.worker === 'w2',
    ],
    question: holdsIt,
    feedback: [
      always,
      (m) => m.story.violations.every(({ invariant }) => invariant !== 'tokensGrow'),
      (m) => file(m).log.some(({ worker }) => worker === 'w2'),
    ],
    followUp: [
      (m) => m.node('w1').paused && file(m).log.at(-1)?.token === 34,
      (m) => m.node('file').memory.token === 0 && inFile(m) === 1,
      (m) => hasLost(m) && file(m).log.at(-1)?.token === 33,
    ],
    atEnd: {
      guaranteesHold,
      'Worker A still believes it holds the lock, and sends its write': ({ story }) =>
        pause.doubleHolderClaim.holds(story),
      'Both requests succeed, and no increment is lost': ({ story }) => bothCounted.holds(story),
      'Token 33 is rejected because of token 34': ({ story }) =>
        story.first('refusesToken')?.fields.token === 33 && story.first('refusesToken')?.fields.newest === 34,
    },
  },
  'leases/anothers-lock': {
    steps: [
      asksWorker,
      (m) => holdsIt(m) && m.node(m.told.node!).paused,
      (m) => holdsIt(m) && lock(m).lease?.worker !== 'w1',
      isFenced,
      (m) => lock(m).lease?.token !== said(m, 2) && held(m, String(said(m, 3)))?.token === said(m, 2),
      (m) => holdsIt(m) && held(m, 'w2') !== null && m.node('w2').memory.phase !== 'idle',
      required((m) => isFenced(m) && m.told.node === 'w2'),
    ],
    question: (m) => lock(m).lease?.worker === 'w2',
    feedback: [hasDeleted, hasDeleted],
    atEnd: {
      'w1 acquires the lock while w2’s lease is valid': violates('oneLease'),
      'They take the lock from each other more than once': ({ story }) =>
        anothersLock.countWrongReleases(story) > 1,
      'Thanks to the tokens nothing is lost all the same': ({ story }) =>
        story.violations.every(({ invariant }) => invariant === 'oneLease'),
    },
  },
  'leases/look-at-the-clock': {
    press: ({ story }) => story.settings.checksClock === true,
    steps: [
      asksWorker,
      isValid,
      (m) => m.node('w1').paused && held(m, 'w1') !== null && file(m).log.length === 0,
      (m) => holdsIt(m) && lock(m).lease?.worker !== 'w1',
      (m) => inFile(m) === said(m, 1) && m.story.settings.checksClock === true,
      (m) =>
        held(m, m.told.node!)?.token === said(m, 1) && m.node(m.told.node!).memory.value + 1 === said(m, 0),
      hasLost,
    ],
    question: (m) => m.node('w1').memory.phase === 'poised',
    feedback: [always, (m) => m.node('w1').memory.phase === 'poised'],
    atEnd: {
      'w2’s update is lost': violates('noLostUpdate'),
      'w1 had looked, and its lock was good for more than 200 ms': ({ story }) =>
        Number(noteAbout(story, 'looks', 'w1')?.fields.leftUs) > 200 * MS,
      'w2 looked as well, and the file counts one': ({ story }) =>
        noteAbout(story, 'looks', 'w2') !== null && finalFileValue(story) === 1,
    },
  },
  'leases/clock-is-set': {
    steps: [
      asksWorker,
      holdsIt,
      (m) =>
        lock(m).lease?.worker !== 'w1' && said(m, 1) < said(m, 2) && said(m, 2) === m.story.settings.ttlUs,
      (m) => isValid(m) && held(m, 'w2') !== null,
      (m) => isRejected(m) && file(m).token === said(m, 2) && said(m, 1) < said(m, 2),
      (m) => inFile(m) === 2 && file(m).log.at(-1)?.worker === said(m, 0),
    ],
    question: isValid,
    feedback: [isRejectedLater, isRejectedLater],
    atEnd: {
      guaranteesHold,
      'Both requests succeed, and no increment is lost': ({ story }) => bothCounted.holds(story),
      'w1 found its lock good for more than 100 ms': ({ story }) => leaseLeftAtCheckUs(story) > 100 * MS,
      'The write with token 33 is rejected': ({ story }) =>
        noteAbout(story, 'isFenced', 'w1')?.fields.token === 33,
    },
  },
  'leases/holder-dies': {
    steps: [
      asksWorker,
      (m) => !m.node(m.told.node!).up && held(m, m.told.node!, m.row - 1) !== null,
      (m) => lock(m).lease?.worker === said(m, 1) && !m.node(String(said(m, 1))).up,
      (m) => lock(m).lease?.worker !== said(m, 0),
      (m) => isAnswered(m, m.told.node!) && inFile(m) >= Number(said(m, 1)),
      always,
      required(
        (m) => isAnswered(m, 'c2') && m.story.count('hearsLost', ({ node }) => node === said(m, 0)) === 0,
      ),
    ],
    question: (m) =>
      !m.node('w1').up && lock(m).lease?.worker === 'w1' && lock(m).lease.untilUs - m.atUs === said(m, 3),
    feedback: [always, always, always],
    atEnd: {
      guaranteesHold,
      'w2 waits for the dead for more than 800 ms': ({ story }) => w2WaitUs(story) > 800 * MS,
      'c1 is answered too, once it has asked again': ({ story }) => isOk(story, 'c1'),
    },
  },
  'leases/server-restarts': {
    steps: [
      asksWorker,
      (m) => m.node('lock').disk.token === said(m, 1) && Object.keys(m.node('lock').disk).length === 2,
      (m) => m.node('lock').memory === null && m.story.node('lock', m.row - 1).memory.lease.worker === 'w1',
      (m) =>
        m.node('lock').disk.token === said(m, 1) &&
        m.node('lock').disk.ttlUs === said(m, 0) &&
        lock(m).lease === null,
      (m) => held(m, String(said(m, 0))) === null && lock(m).closedUntilUs - m.atUs === said(m, 1),
      (m) => lock(m).lease === null && m.node('lock').disk.token === said(m, 1),
      holdsIt,
    ],
    question: (m) => lock(m).lease === null && held(m, 'w2') === null,
    feedback: [(m) => lock(m).lease === null, always],
    atEnd: {
      guaranteesHold,
      'Both requests succeed, and no increment is lost': ({ story }) => bothCounted.holds(story),
      'w1 is not disturbed': ({ story }) =>
        noteAbout(story, 'isFenced', 'w1') === null && noteAbout(story, 'hearsLost', 'w1') === null,
      'w2 acquires the lock only after w1 has released it': ({ story }) =>
        releaseTimeUs(story) > 0 && (noteAbout(story, 'holds', 'w2')?.atUs ?? 0) > releaseTimeUs(story),
      'That is sooner than a whole TTL after the restart': ({ story }) =>
        (noteAbout(story, 'holds', 'w2')?.atUs ?? 0) < (serverRestarts.BACK_MS + 400) * MS,
    },
  },
  'leases/storage-restarts': {
    press: (m) => m.story.node('w1', m.story.intervention('pause')!).paused,
    steps: [
      (m) => holdsIt(m) && m.node(m.told.node!).paused,
      (m) =>
        lock(m).lease?.worker !== 'w1' &&
        inFile(m) === said(m, 1) &&
        file(m).log.at(-1)?.token === said(m, 2),
      (m) => m.node('file').memory === null,
      (m) => inFile(m) === said(m, 0) && file(m).token === said(m, 1) && m.node('file').up,
      (m) => holdsIt(m) && m.node(m.told.node!).memory.version < file(m).log.length,
      (m) => isRejected(m) && file(m).token === said(m, 2) && said(m, 1) < said(m, 2),
      (m) => inFile(m) === 2 && said(m, 1) === 2 && file(m).log.at(-1)?.worker === m.told.node,
    ],
    question: (m) =>
      m.story.notes.every(({ code, atUs, row }) => code !== 'reads' || atUs < 800 * MS || row > m.row),
    feedback: [isRejectedLater, isRejectedLater],
    atEnd: {
      guaranteesHold,
      'Both requests succeed, and no increment is lost': ({ story }) => bothCounted.holds(story),
      'w1 is rejected by a storage that has seen nobody since its crash': ({ story }) =>
        refused(story) !== null &&
        story.count('reads', ({ atUs }) => atUs > 800 * MS && atUs < refused(story)!.atUs) === 0,
    },
  },
}

function hasDeleted({ story }: Moment): boolean {
  return story.notes.some(({ code }) => code === 'deletes')
}

/** The lease that it believes to have is valid for as long as it says. */
function isValid(m: Moment): boolean {
  const lease = held(m, m.told.node!)
  return lease?.token === said(m, 0) && lease.untilUs - m.atUs === said(m, 1)
}

function isRejectedLater({ story, row }: Moment): boolean {
  return story.notes.some((note) => note.code === 'refusesToken' && note.params[0] === 'w1' && note.row > row)
}
