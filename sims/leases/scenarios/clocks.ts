// Two lessons on why clocks cannot make a lock safe: a process can pause between checking its lease and writing, and a
// clock jump can expire a lease that its holder still considers valid.

import { type NarratedMoment, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  add,
  believesItHoldsLock,
  bothCounted,
  faultOnHolder,
  guaranteesHold,
  incrementRequestBeat,
  lostUpdate,
  MS,
  nodeCommand,
  noteAbout,
  STEADY_LATENCY,
  topology,
  waitUs,
} from './cluster.ts'
import { doubleHolders, increments, occurrences, wastedWork } from './tradeoffs.ts'

/** For every seed, this point in time falls between w1's lease check and its write. */
const AFTER_CHECK_MS = 163
const BEFORE_CHECK_MS = 130
const RESUME_MS = 900

function isBetweenCheckAndWrite(story: Story, intervention: string): boolean {
  const row = story.intervention(intervention)
  return row !== null && story.node('w1', row - 1, 'worker').memory?.phase === 'poised'
}

export const lookAtTheClock: Scenario = {
  id: 'leases/look-at-the-clock',
  sim: 'leases',
  title: 'Is it enough to check the clock before you write?',
  blurb: 'Each worker checks its lease before writing, but a pause can fall between the two.',
  question: 'w1 checks its clock right before it writes. Can it still write too late?',
  learnt:
    'A process can pause between checking its lease and writing. Checking the clock cannot remove this race.',
  minutes: 4,
  after: 'leases/two-holders',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, renews: false, checksClock: true, gapUs: 20 * MS },
  rules: ['noFencing'],
  interventions: [
    add('add1', 50, 'c1'),
    nodeCommand('pause', AFTER_CHECK_MS, 'pause', 'w1'),
    add('add2', 200, 'c2'),
    nodeCommand('resume', RESUME_MS, 'resume', 'w1'),
  ],
  durationUs: 1_400 * MS,
  opensAt: (story) => story.intervention('add1'),
  press: {
    label: 'Increment, checking the lease',
    does: 'next',
    when: (story) => story.settings.checksClock === true,
  },
  beats: [
    incrementRequestBeat,
    {
      at: (story) => noteAbout(story, 'looks', 'w1'),
      say: '{node} checks its lease. Token {token} is valid for another {leftUs:ms}, so it decides to write.',
      about: ['w1/lease', 'w1/token: {token}'],
    },
    {
      at: (story) => (isBetweenCheckAndWrite(story, 'pause') ? story.intervention('pause') : null),
      say: 'Before it can write, w1 is paused.',
      about: 'w1/status: lease checked',
      why: 'The check and the write are separate instructions. A pause can fall between them, however close they are.',
    },
    {
      at: (story) =>
        story.first('holds', ({ node, row }) => node === 'w2' && believesItHoldsLock(story, 'w1', row)),
      say: 'w1’s lease has expired, and {node} acquires the lock with token {token}.',
      about: ['w2/token: {token}', 'w1/lease: expired'],
    },
    {
      at: (story) => (noteAbout(story, 'looks', 'w2') === null ? null : noteAbout(story, 'stores', 'w2')),
      say: '{worker} checks its lease and writes {value}.',
      about: 'file/file: {value}',
    },
    {
      at: (story) =>
        isBetweenCheckAndWrite(story, 'resume') ? noteAbout(story, 'writes', 'w1', RESUME_MS * MS) : null,
      say: '{node} resumes after its check, and writes {value} with token {token}.',
      about: 'w1>file: write {value}, token {token}',
    },
    {
      at: (story) => lostUpdate(story, 'w1'),
      show: 'sequence',
      say: 'w2’s update is lost. Checking the lease narrows the race, but cannot close it.',
      about: ['file/status: lost', 'file/accepted writes'],
      why: 'The check was outdated by the time of the write. Only the storage can check and write in one atomic step.',
    },
  ],
  predict: {
    at: (story) => (isBetweenCheckAndWrite(story, 'resume') ? story.intervention('resume') : null),
    question: 'w1 resumes. It checked its clock before the pause, and its lease was valid. Does it write?',
    options: [
      {
        text: 'No: it sees that its lease has expired',
        feedback: 'It would have to check again, and a pause can follow any check.',
      },
      {
        text: 'Yes',
        feedback:
          'It has checked, and writing is its next step. Nothing tells it how long ago the check was.',
      },
    ],
    answer: (story) => (noteAbout(story, 'writes', 'w1', RESUME_MS * MS) === null ? null : 1),
  },
  contrast: {
    say: 'Now the pause starts slightly earlier, before w1 checks its lease',
    change: { without: ['pause'], add: [nodeCommand('earlier', BEFORE_CHECK_MS, 'pause', 'w1')] },
    claims: [
      guaranteesHold,
      {
        ...bothCounted,
        text: 'Both increments survive, but only because the pause came before the check',
        about: 'file/file: 2',
      },
      {
        text: 'w1 resumes, sees that its lease has expired, and does not write',
        about: 'w1/status',
        holds: (story) => noteAbout(story, 'leaseOut', 'w1')?.fields.token === 33,
      },
    ],
    tradeoff: {
      title: 'A lease check helps only if the pause happens to come before it.',
      sides: [{ name: 'Pause after the check' }, { name: 'Pause before the check' }],
      rows: [increments, occurrences('Expired leases noticed', 'leaseOut')],
    },
  },
}

const SET_MS = 115

/**
 * Finds the moment at which the server expires w1's lease early, before the TTL has elapsed. The result includes the
 * lease's actual duration and the TTL. Returns null if the lease does not expire early.
 */
function earlyExpiry(story: Story): NarratedMoment | null {
  const over = noteAbout(story, 'runsOut', 'w1')
  const granted = noteAbout(story, 'grants', 'w1')
  if (over === null || granted === null) return null
  const lastedUs = over.atUs - granted.atUs
  const ttlUs = granted.fields.ttlUs
  return lastedUs < ttlUs ? withFields({ row: over.row }, { worker: 'w1', lastedUs, ttlUs }) : null
}

export const clockIsSet: Scenario = {
  id: 'leases/clock-is-set',
  sim: 'leases',
  title: 'What happens to a lease when the clock jumps?',
  blurb: 'Nothing pauses or crashes, but the lock server’s clock jumps forward.',
  question: 'The lock server’s clock jumps forward one second. What happens to w1’s lease?',
  learnt: 'A lease relies on clocks, and clocks can be wrong. Fencing tokens do not depend on clocks.',
  minutes: 3,
  after: 'leases/look-at-the-clock',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, renews: false, clock: 'wall', workUs: 200 * MS },
  rules: [],
  interventions: [
    add('add1', 50, 'c1'),
    {
      id: 'set',
      atUs: SET_MS * MS,
      do: { kind: 'clock', node: 'lock', offsetUs: 1_000 * MS, driftPpm: 0 },
    },
    add('add2', 130, 'c2'),
  ],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.intervention('add1'),
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    incrementRequestBeat,
    {
      at: (story) => faultOnHolder(story, 'set', 'w1'),
      say: 'While {node} holds token {token}, the lock server’s clock jumps forward one second.',
      about: ['lock/lease', 'w1/token: {token}'],
    },
    {
      at: earlyExpiry,
      say: 'The lock server expires {worker}’s lease after {lastedUs:ms} instead of {ttlUs:ms}.',
      about: ['lock/holder', 'w1/lease'],
      why: 'The deadline was stored as a time of day. After the jump, that time is already in the past.',
    },
    {
      at: (story) =>
        story.first('looks', ({ node, row }) => node === 'w1' && believesItHoldsLock(story, 'w2', row)),
      say: '{node} checks its own clock: its lease is valid for {leftUs:ms} more. But w2 holds the lock by now.',
      about: ['w1/lease: {leftUs:ms}', 'lock/holder: w2'],
    },
    {
      at: (story) => story.first('refusesToken'),
      say: '{worker} writes with token {token}, and the storage has seen {newest}: rejected. Tokens do not depend on clocks.',
      about: ['file/highest token: {newest}', 'w1>file: {token}'],
      why: 'Tokens come from a counter. They give the order of the grants, whatever any clock says.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.last('isDone', ({ fields }) => fields.worker === 'w1' && fields.value === 2),
      say: '{worker} has retried with a newer token. The file holds {value}: both updates count.',
      about: 'file/file: {value}',
    },
  ],
  predict: {
    at: (story) =>
      story.first('looks', ({ node, row }) => node === 'w1' && believesItHoldsLock(story, 'w2', row)),
    question: 'w1 has checked its clock, and writes with token {token}. What does the storage do?',
    options: [
      {
        text: 'It accepts the write',
        feedback: 'w2 came to the storage first, with a newer token, and the storage remembers it.',
      },
      { text: 'It rejects the write', feedback: 'The storage uses no clock. It has seen a newer token.' },
    ],
    answer: (story) => (noteAbout(story, 'refusesToken', 'w1') === null ? null : 1),
  },
  contrast: {
    say: 'Now leases use a monotonic clock, which never jumps',
    change: { settings: { clock: 'monotonic' } },
    claims: [
      guaranteesHold,
      { ...bothCounted, text: 'The workers took turns, so the counter reaches 2', about: 'file/file: 2' },
      {
        text: 'The lease survives the clock change, so w2 gets the lock only after w1 releases it',
        about: ['lock/holder: w2', 'w1>lock'],
        holds: (story) => story.count('isFenced') === 0 && (waitUs(story, 'w2') ?? 0) > 100 * MS,
      },
    ],
    tradeoff: {
      title: 'A wall clock jump ends a lease early. A monotonic clock prevents that.',
      sides: [{ name: 'Wall clock' }, { name: 'Monotonic clock' }],
      rows: [doubleHolders, wastedWork, increments],
    },
  },
}
