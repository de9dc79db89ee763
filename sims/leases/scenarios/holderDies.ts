// Lesson: the holder crashes, and the other workers wait until its lease expires. A shorter TTL shortens the wait, but
// causes slow holders to be mistaken for dead ones.

import { by, count, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  add,
  faultOnHolder,
  guaranteesHold,
  incrementRequestBeat,
  MS,
  nodeCommand,
  noteAbout,
  STEADY_LATENCY,
  topology,
  waitUs,
} from './cluster.ts'
import { lockWait } from './tradeoffs.ts'

const CRASH_MS = 130
const SLOW_MS = 1_500
const CALM_MS = 2_000

const leasesLost = (story: Story) => story.count('leaseOut', by('w2')) + story.count('hearsLost', by('w2'))
const hasLostLease = (story: Story) => leasesLost(story) > 0

/** Finds the first time that the server refuses w2's request because the crashed w1 still holds the lock. */
function firstRefusal(story: Story): StoryNote<'isHeld'> | null {
  return story.first(
    'isHeld',
    ({ row, fields }) => fields.worker === 'w2' && fields.holder === 'w1' && !story.node('w1', row).up,
  )
}

export const holderDies: Scenario = {
  id: 'leases/holder-dies',
  sim: 'leases',
  title: 'If the lock holder crashes, who waits, and for how long?',
  blurb: 'The lock server cannot tell that the holder has crashed, so it waits for the lease to expire.',
  question: 'w1 crashes while it holds the lock. When does w2 get it, and why not sooner?',
  learnt:
    'A crashed holder blocks others until its lease expires. A shorter TTL recovers faster, but slow holders can lose the lock.',
  minutes: 4,
  after: 'leases/fencing-token',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, ttlUs: 1_000 * MS, clientTimeoutUs: 2_500 * MS },
  rules: [],
  interventions: [
    add('add1', 50, 'c1'),
    nodeCommand('crash', CRASH_MS, 'crash', 'w1'),
    add('add2', 150, 'c2'),
    nodeCommand('restart', 1_250, 'restart', 'w1'),
    {
      id: 'slow',
      atUs: SLOW_MS * MS,
      do: { kind: 'latency', links: 'all', latency: { kind: 'constant', us: 60 * MS } },
    },
    add('add3', SLOW_MS, 'c2'),
    { id: 'calm', atUs: CALM_MS * MS, do: { kind: 'heal', fault: 'slow' } },
  ],
  durationUs: 3_000 * MS,
  opensAt: (story) => story.intervention('add1'),
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    incrementRequestBeat,
    {
      at: (story) => faultOnHolder(story, 'crash', 'w1'),
      say: '{node} crashes while it holds the lock. It can no longer release it.',
      about: ['w1', 'lock/holder: w1'],
    },
    {
      at: firstRefusal,
      say: '{worker} requests the lock and is told that {holder} holds it. A crashed holder looks like a slow one.',
      about: 'lock>w2: {holder}',
    },
    {
      at: (story) =>
        faultOnHolder(story, 'crash', 'w1') === null ? null : noteAbout(story, 'runsOut', 'w1'),
      say: '{worker}’s lease expires, and the lock is free. No crash detection was needed.',
      about: 'lock/holder',
      why: 'The holder must keep renewing its lease. A crashed one cannot, so the lock frees itself within one TTL.',
    },
    {
      at: (story) => {
        const done = story.first('isDone', ({ fields }) => fields.worker === 'w2')
        const waited = waitUs(story, 'w2')
        return done === null || waited === null ? null : withFields(done, { waitedUs: waited })
      },
      say: '{worker} got the lock after {waitedUs:ms}, and tells {node} that the file holds {value}.',
      about: 'w2>c2: {value}',
    },
    {
      at: (story) => (story.intervention('slow') === null ? null : story.intervention('add3')),
      say: 'The network slows down, and c2 requests another increment.',
      about: 'c2>w2',
    },
    {
      at: (story) =>
        hasLostLease(story) ? null : story.first('isDone', ({ node }) => node === 'c2', SLOW_MS * MS),
      say: '{worker} keeps its lease despite the slow network, because the TTL is long enough.',
      about: 'w2',
      why: 'A renewal only has to arrive before the deadline. A long TTL tolerates delays, at the cost of slower failover.',
    },
  ],
  predict: {
    at: firstRefusal,
    question: 'w1 is down, and its lease runs for {leftUs:ms} more. When does w2 get the lock?',
    options: [
      {
        text: 'Immediately: the lock server sees that w1 is gone',
        feedback: 'The server sees only silence. w1 could be slow or partitioned, and still write.',
      },
      {
        text: 'When the lease has expired',
        feedback: 'The server must honor the full lease, whether w1 is up or down.',
      },
      {
        text: 'When w1 is back and releases the lock',
        feedback: 'After its restart w1 does not even know that it held the lock. That is why leases expire.',
      },
    ],
    answer: (story) => {
      const over = noteAbout(story, 'runsOut', 'w1')
      const given = noteAbout(story, 'holds', 'w2')
      return over !== null && given !== null && given.atUs > over.atUs ? 1 : null
    },
  },
  contrast: {
    say: 'Now the lease lasts 100 ms instead of 1 second',
    change: { settings: { ttlUs: 100 * MS } },
    claims: [
      guaranteesHold,

      {
        text: 'The short TTL made failover fast, but now w2 loses its lease although it is healthy',
        about: ['w2/lease', 'lock/holder'],
        holds: (story) => (waitUs(story, 'w2') ?? Infinity) < 200 * MS && hasLostLease(story),
      },
    ],
    tradeoff: {
      title: 'A short TTL recovers faster, but takes the lock from slow holders.',
      sides: [
        {
          name: 'TTL of 1 second',
          chooseWhen: 'Pauses and delays are common, and redoing work is expensive.',
        },
        { name: 'TTL of 100 ms', chooseWhen: 'Failover must be fast, and latency is low and predictable.' },
      ],
      rows: [lockWait, (story) => count('Leases lost by healthy w2', leasesLost(story))],
    },
  },
}
