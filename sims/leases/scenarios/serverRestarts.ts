// Lesson: a restarted lock server has forgotten the holder. The server preserves safety by keeping the last token on
// disk and waiting for the old lease to expire.

import type { Row } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  add,
  breaks,
  incrementRequestBeat,
  MS,
  nodeCommand,
  noteAbout,
  STEADY_LATENCY,
  topology,
  waitUs,
} from './cluster.ts'
import { doubleHolders, lockWait, wastedWork } from './tradeoffs.ts'

const CRASH_MS = 120
export const BACK_MS = 160

/**
 * Returns the trace row of the lock server's crash, provided that w1 holds the lease at that time. Otherwise returns
 * null.
 */
function serverCrash(story: Story): Row | null {
  const row = story.intervention('crash')
  return row !== null && story.node('lock', row - 1, 'lock').memory!.lease?.worker === 'w1' ? row : null
}

export const serverRestarts: Scenario = {
  id: 'leases/server-restarts',
  sim: 'leases',
  title: 'If the lock server restarts, what must it remember?',
  blurb: 'The lock server restarts and forgets who holds the lock, while the holder is still working.',
  question: 'The lock server remembers only the last token. When is it safe to grant the lock again?',
  learnt:
    'A lock server that has forgotten the holder must wait until that lease has expired or the lock is released.',
  minutes: 4,
  after: 'leases/fencing-token',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, renews: false, workUs: 200 * MS, askEveryUs: 20 * MS },
  rules: [],
  interventions: [
    add('add1', 50, 'c1'),
    nodeCommand('crash', CRASH_MS, 'crash', 'lock'),
    add('add2', 130, 'c2'),
    nodeCommand('back', BACK_MS, 'restart', 'lock'),
  ],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.intervention('add1'),
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    incrementRequestBeat,
    {
      at: (story) => noteAbout(story, 'grants', 'w1'),
      say: 'The lock server grants the lock to {worker}. It saves only the token, {token}, and the TTL to disk.',
      about: ['lock/last token: {token}', 'lock/holder: {worker}'],
    },
    {
      at: serverCrash,
      say: 'The lock server crashes while w1 is working. It forgets who holds the lock.',
      about: ['lock/holder', 'w1/token'],
    },
    {
      at: (story) => story.first('waitsOut'),
      say: 'The server restarts. Token {token} had a TTL of {ttlUs:ms}, so its holder may be active for that long.',
      about: ['lock/blocked for: {ttlUs:ms}', 'lock/last token: {token}'],
      why: 'Leases were kept only in memory. Their holders do not know about the crash, and keep working.',
    },
    {
      at: (story) => noteAbout(story, 'isClosed', 'w2'),
      say: '{worker} requests the lock, and has to wait up to {leftUs:ms}.',
      about: ['lock/blocked for: {leftUs:ms}', 'lock>w2'],
      why: 'After one full TTL, any earlier lease must have expired. Waiting avoids a disk write for every renewal.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (story.first('waitsOut') === null ? null : noteAbout(story, 'isLetGo', 'w1')),
      say: '{worker} finishes and releases token {token}, so the server knows that the lock is free.',
      about: ['w1>lock: {token}', 'lock/status: free'],
    },
    {
      at: (story) =>
        story.first('waitsOut') === null || noteAbout(story, 'isLetGo', 'w1') === null
          ? null
          : noteAbout(story, 'holds', 'w2'),
      say: '{node} acquires the lock with token {token}.',
      about: 'w2/token: {token}',
    },
  ],
  predict: {
    at: (story) => story.first('waitsOut'),
    question: 'The lock server is back and does not know who held the lock. w2 asks for it. Does w2 get it?',
    options: [
      {
        text: 'Yes: no holder is listed',
        feedback: 'The server has forgotten the holder. That does not mean that there is none.',
      },
      {
        text: 'No: someone may still hold it',
        feedback:
          'A holder was promised one TTL at most. After that, or when it releases the lock, the lock is free.',
      },
    ],
    answer: (story) => (noteAbout(story, 'isClosed', 'w2') === null ? null : 1),
  },
  contrast: {
    say: 'Now the lock server grants the lock immediately after restarting',
    change: { rules: ['forgetsLeases'] },
    claims: [
      {
        ...breaks('oneLease', 'w2 acquires the lock while w1 holds it'),
        about: ['lock/holder: w2', 'w1/token'],
      },
      {
        text: 'The storage rejects w1’s write, so w1 must redo its work',
        about: 'file>w1: rejected',
        holds: (story) =>
          (waitUs(story, 'w2') ?? 0) < 100 * MS && noteAbout(story, 'isFenced', 'w1') !== null,
      },
    ],
    tradeoff: {
      title: 'Granting immediately after a restart creates two lock holders.',
      sides: [{ name: 'Wait out old leases' }, { name: 'Grant immediately' }],
      rows: [doubleHolders, wastedWork, lockWait],
    },
  },
}
