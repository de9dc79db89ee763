// Two lessons in which the holder pauses for longer than its lease, and then resumes without knowing that the lease has
// expired. In one lesson the storage accepts every write, and in the other the storage checks fencing tokens. Based on
// Kleppmann 2016.

import { withFields } from '../../../src/kit/index.ts'
import type { Beat, Scenario, Story } from '../system.ts'
import {
  add,
  believesItHoldsLock,
  bothCounted,
  breaks,
  enforceRule,
  faultOnHolder,
  finalFileValue,
  guaranteesHold,
  incrementRequestBeat,
  isOk,
  lostUpdate,
  MS,
  nodeCommand,
  noteAbout,
  STEADY_LATENCY,
  topology,
} from './cluster.ts'
import { doubleHolders, fencedWrites, increments, occurrences } from './tradeoffs.ts'

const PAUSE_MS = 130
const RESUME_MS = 900

/** The configuration shared by both lessons, whose runs are identical up to the late write. */
const COMMON: Pick<
  Scenario,
  'sim' | 'topology' | 'settings' | 'interventions' | 'seed' | 'durationUs' | 'opensAt'
> = {
  sim: 'leases',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, renews: false, checksClock: false },
  interventions: [
    add('add1', 50, 'c1'),
    nodeCommand('pause', PAUSE_MS, 'pause', 'w1'),
    add('add2', 200, 'c2'),
    nodeCommand('resume', RESUME_MS, 'resume', 'w1'),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.intervention('add1'),
}

const lateWrite = (story: Story) => noteAbout(story, 'writes', 'w1', RESUME_MS * MS)

/** Claim: w1 and w2 both believed that they held the lock when w2 acquired it. */
const doubleHolderClaim = {
  text: 'w1 still believes it holds the lock, and sends its write',
  holds: (story: Story) => {
    const second = noteAbout(story, 'holds', 'w2')
    return (
      second !== null &&
      noteAbout(story, 'holds', 'w1') !== null &&
      second.atUs < (lateWrite(story)?.atUs ?? 0)
    )
  },
}

const beatsBeforeLateWrite: readonly Beat[] = [
  incrementRequestBeat,
  {
    at: (story) => {
      const known = noteAbout(story, 'knows', 'w1')
      const token = known === null ? null : story.node('w1', known.row, 'worker').memory?.held?.token
      if (known === null || token == null || known.atUs > PAUSE_MS * MS) return null
      const { value } = known.fields
      return withFields({ row: known.row, node: 'w1' }, { token, value, next: value + 1 })
    },
    say: '{node} holds the lock with token {token}. It has read {value} from the file and is about to write {next}.',
  },
  {
    at: (story) => faultOnHolder(story, 'pause', 'w1'),
    say: '{node} freezes in a long garbage collection pause.',
  },
  {
    at: (story) =>
      story.first('runsOut', ({ row, fields }) => fields.worker === 'w1' && story.node('w1', row).paused),
    say: '{worker}’s lease expires. The lock server cannot tell a pause from a crash, so it frees the lock.',
  },
  {
    at: (story) =>
      story.first('holds', ({ node, row }) => node === 'w2' && believesItHoldsLock(story, 'w1', row)),
    say: '{node} acquires the lock with token {token}. Now two workers believe that they hold it.',
  },
  {
    at: (story) => noteAbout(story, 'stores', 'w2'),
    say: '{worker} reads the file and writes {value}.',
  },
  {
    at: (story) => faultOnHolder(story, 'resume', 'w1'),
    say: '{node} resumes, unaware that any time has passed.',
  },
]

export const twoHolders: Scenario = {
  ...COMMON,
  id: 'leases/two-holders',
  title: 'Distributed lock: can two clients hold it at once?',
  blurb: 'The lock holder pauses until after its lease expires, then resumes.',
  question: 'Two clients each increment a counter under a lock with a TTL. What is the final value?',
  learnt:
    'A paused client does not notice that its lease has expired, so a distributed lock alone cannot prevent lost updates.',
  minutes: 4,
  rules: ['noFencing'],
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    ...beatsBeforeLateWrite,
    {
      at: (story) => lostUpdate(story, 'w1'),
      say: '{worker} writes {value}, overwriting w2’s result. The storage does not check tokens, so w2’s update is lost.',
    },
  ],
  predict: {
    at: (story) => faultOnHolder(story, 'resume', 'w1'),
    question: 'w2 has written 1, and now w1 sends its write. What will the file contain?',
    options: [
      {
        text: '2: both increments count',
        feedback: 'w1 read the file before w2 wrote, so its value does not include w2’s update.',
      },
      {
        text: '1: one increment is lost',
        feedback: 'w1 read 0 and writes 1. The lock that should have kept w2 away had expired.',
      },
      {
        text: '1, and w1 is told that its lock is gone',
        feedback: 'The write goes straight to the storage, which knows nothing about the lock.',
      },
    ],
    answer: (story) => (lostUpdate(story, 'w1') === null ? null : 1),
  },
  contrast: {
    say: 'Now the storage checks fencing tokens: it rejects any token older than the newest it has seen',
    change: { add: [enforceRule('noFencing')] },
    claims: [
      {
        text: 'w1 writes with token 33, but the storage has already seen 34 and rejects the write',
        holds: (story) =>
          story.count('refusesToken', ({ fields }) => fields.token === 33 && fields.newest === 34) === 1,
      },
      {
        text: 'w1 acquires the lock again and rereads the file',
        holds: (story) => noteAbout(story, 'knows', 'w1', RESUME_MS * MS) !== null,
      },
      guaranteesHold,
      doubleHolderClaim,
      { ...bothCounted, text: 'w1’s retry succeeds, so fencing has preserved both increments' },
    ],
    tradeoff: {
      title: 'A lease alone loses an update. A fencing token stops the stale write.',
      sides: [{ name: 'Lease only' }, { name: 'Lease with fencing token' }],
      rows: [increments, fencedWrites, doubleHolders],
      pictureAt: (story) => (lostUpdate(story, 'w1') ?? story.first('refusesToken'))?.row ?? null,
    },
  },
  claims: [
    breaks('noStaleWrite', 'the holder of 33 writes after the holder of 34'),
    breaks('noLostUpdate', 'w2’s update is lost'),
    doubleHolderClaim,
    {
      text: 'Both clients are told that it is done, and the file counts one',
      holds: (story) => isOk(story, 'c1') && isOk(story, 'c2') && finalFileValue(story) === 1,
    },
  ],
}

export const fencingToken: Scenario = {
  ...COMMON,
  id: 'leases/fencing-token',
  title: 'Fencing tokens: who stops an old lock holder?',
  blurb: 'Each lock grant carries an increasing token, and the storage remembers the highest.',
  question: 'w1’s write arrives after its lease has expired. What can detect that?',
  learnt:
    'With fencing tokens, the storage itself can reject an old lock holder. It only compares two numbers.',
  minutes: 4,
  after: 'leases/two-holders',
  rules: [],
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    ...beatsBeforeLateWrite,
    {
      at: (story) => noteAbout(story, 'refusesToken', 'w1'),
      say: '{worker} writes with token {token}. The storage has already seen token {newest}, so it rejects the write.',
    },
    {
      at: (story) => noteAbout(story, 'holds', 'w1', RESUME_MS * MS),
      say: '{node} requests the lock again, and acquires it with token {token}.',
    },
    {
      at: (story) => story.last('finishes', ({ fields }) => fields.value === 2),
      say: '{node} has read the new value, and the file holds {value}: both updates count.',
    },
  ],
  predict: {
    at: (story) => faultOnHolder(story, 'resume', 'w1'),
    question: 'w1 sends its write with token {token}. What does the storage do?',
    options: [
      {
        text: 'It asks the lock server who has the lock',
        feedback:
          'The response could be outdated when it arrives. The storage can compare two tokens by itself.',
      },
      {
        text: 'It rejects the write: it has seen a newer token',
        feedback:
          'The storage only compares two numbers. The lock server guarantees that the larger one is newer.',
      },
      {
        text: 'It accepts the write: w1 has acquired the lock',
        feedback: 'It did, but w2 has since acquired the lock and written with a newer token.',
      },
    ],
    answer: (story) => (noteAbout(story, 'refusesToken', 'w1') === null ? null : 1),
  },
  contrast: {
    say: 'Now the storage uses compare-and-set: it accepts a write only if the file is unchanged since it was read',
    change: { settings: { storage: 'versions' } },
    claims: [
      guaranteesHold,
      { ...bothCounted, text: 'The conditional write cost w1 one retry' },
      {
        text: 'The file has changed since w1 read it, so the write is rejected',
        holds: (story) => story.count('refusesVersion') === 1 && story.count('refusesToken') === 0,
      },
    ],
    tradeoff: {
      title: 'Fencing tokens and compare-and-set both stop the stale write.',
      sides: [
        {
          name: 'Fencing token',
          chooseWhen: 'The storage can track the newest token, and some writes are blind.',
        },
        {
          name: 'Compare-and-set',
          chooseWhen: 'The storage has conditional writes, and each update changes one object.',
        },
      ],
      rows: [
        increments,
        occurrences('Rejected for a stale token', 'refusesToken', 'neither'),
        occurrences('Rejected for a stale version', 'refusesVersion', 'neither'),
      ],
    },
  },
  claims: [
    guaranteesHold,
    doubleHolderClaim,
    bothCounted,
    {
      text: 'Token 33 is rejected because of token 34',
      holds: (story) =>
        story.first('refusesToken')?.fields.token === 33 && story.first('refusesToken')?.fields.newest === 34,
    },
  ],
}
