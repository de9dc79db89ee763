// Two lessons in which the holder pauses for longer than its lease, and then resumes without knowing that the lease has
// expired. In one lesson the storage accepts every write, and in the other the storage checks fencing tokens. Based on
// Kleppmann 2016.

import { labelNodes, withFields } from '../../../src/kit/index.ts'
import type { Claim, Scenario, Story } from '../system.ts'
import {
  add,
  believesItHoldsLock,
  bothCounted,
  enforceRule,
  faultOnHolder,
  guaranteesHold,
  incrementRequestBeat,
  lostUpdate,
  MS,
  nodeCommand,
  noteAbout,
  PAUSE_MS,
  STEADY_LATENCY,
  topology,
} from './cluster.ts'
import { fencingTokenEnding, twoHoldersEnding } from './endings.ts'
import { doubleHolders, fencedWrites, increments, occurrences } from './tradeoffs.ts'

const RESUME_MS = 900
const LABELS = {
  lock: 'Lock server',
  w1: 'Worker A',
  w2: 'Worker B',
  file: 'Storage',
  c1: 'Alice',
  c2: 'Bob',
}

/** The configuration shared by both lessons, whose runs are identical up to the late write. */
const COMMON: Pick<
  Scenario,
  'sim' | 'topology' | 'settings' | 'interventions' | 'seed' | 'durationUs' | 'opensAt'
> = {
  sim: 'leases',
  seed: '1',
  topology: labelNodes(topology(2), LABELS),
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
export const doubleHolderClaim: Claim = {
  text: 'Worker A still believes it holds the lock, and sends its write',
  about: 'w1>file: token 33',
  why: 'Fencing does not change the worker. It still cannot notice its own pause, so the check has to happen where the write arrives.',
  hidesOtherMessages: true,
  holds: (story: Story) => {
    const second = noteAbout(story, 'holds', 'w2')
    return (
      second !== null &&
      noteAbout(story, 'holds', 'w1') !== null &&
      second.atUs < (lateWrite(story)?.atUs ?? 0)
    )
  },
}

const isFencing = (story: Story) => story.settings.storage === 'tokens' && story.follows('noFencing')

/** The worker's first read, provided that the storage records and enforces its token. */
function fencedRead(story: Story, worker: string) {
  return isFencing(story) && story.follows('readsUnfenced') ? noteAbout(story, 'reads', worker) : null
}

export const twoHolders: Scenario = {
  ...COMMON,
  id: 'leases/two-holders',
  ending: twoHoldersEnding,
  unusedParts: ['writes done', 'last token'],
  title: 'Distributed lock: can two clients hold it at once?',
  blurb: 'The lock holder pauses until after its lease expires, then resumes.',
  question:
    'Alice and Bob each add 1 to a counter, protected by a lock that expires. What is the final value?',
  learnt:
    'A paused client does not notice that its lease has expired, so a distributed lock alone cannot prevent lost updates.',
  minutes: 4,
  rules: ['noFencing'],
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    {
      ...incrementRequestBeat,
      say: 'Alice asks Worker A to add {count} to a counter in a shared file. Workers take a lock first, so that no update is lost.',
    },
    {
      at: (story) => {
        const known = noteAbout(story, 'knows', 'w1')
        const token = known === null ? null : story.node('w1', known.row, 'worker').memory?.held?.token
        if (known === null || token == null || known.atUs > PAUSE_MS * MS) return null
        const { value } = known.fields
        return withFields({ row: known.row, node: 'w1' }, { token, value, next: value + 1 })
      },
      say: '{node} gets a lease (a lock that expires) and its number, token {token}. It reads {value} and will write {next}.',
      about: ['w1/token: {token}', 'w1/read: file={value}', 'lock/lease'],
      why: 'The lock is a lease: it expires after a time to live (TTL), so a crashed holder cannot block everyone forever. Each grant has a number, its token.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => faultOnHolder(story, 'pause', 'w1'),
      say: '{node} freezes in a long garbage collection pause.',
      about: ['w1', 'lock/lease'],
      why: 'Garbage collection, swapping or a VM migration can stop a process between any two instructions. The lock server’s clock keeps running.',
      source: 'Kleppmann 2016, How to do distributed locking',
    },
    {
      at: (story) =>
        story.first('runsOut', ({ row, fields }) => fields.worker === 'w1' && story.node('w1', row).paused),
      say: 'Worker A’s lease expires. The lock server cannot tell a pause from a crash, so it frees the lock.',
      about: ['lock/status: free', 'w1/lease: expired'],
      hidesOtherMessages: true,
      why: 'A paused worker and a dead worker are both silent. Waiting for proof could block every other worker forever.',
    },
    {
      at: (story) =>
        story.first('holds', ({ node, row }) => node === 'w2' && believesItHoldsLock(story, 'w1', row)),
      say: '{node}, which is adding 1 for Bob, acquires the lock with token {token}. Now two workers believe that they hold it.',
      about: ['w1/token', 'w2/token: {token}'],
      why: 'The lock server has made no mistake: only one lease is valid. But Worker A runs no code while paused, so it cannot learn that.',
    },
    {
      at: (story) => noteAbout(story, 'stores', 'w2'),
      say: 'Worker B reads the file and writes {value}. Bob’s increment is in the storage.',
      about: ['w2>file: write {value}', 'file/file: {value}'],
      why: 'Worker A has not written yet, so Worker B started from the same value. Its lease is valid, so it has no reason to expect another writer.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => faultOnHolder(story, 'resume', 'w1'),
      say: '{node} resumes, unaware that any time has passed.',
      about: ['w1/token: {token}', 'w1/read'],
      why: 'A process continues at its next instruction. Its token and the value that it read are still in memory, although both are out of date.',
    },
    {
      at: (story) => lostUpdate(story, 'w1'),
      say: 'Worker A writes {value} on an expired lease, overwriting Worker B’s result. The storage accepts any token, so Bob’s increment is lost.',
      about: ['w1>file: write {value}', 'file/status: lost', 'w1/lease: expired'],
      why: 'Both workers started from the same value, so two increments added only one. Both clients get OK, and nothing reports an error.',
      hidesOtherMessages: true,
    },
  ],
  predict: {
    at: (story) => faultOnHolder(story, 'resume', 'w1'),
    question: 'Worker B has written 1, and now Worker A sends its write. What will the file contain?',
    options: [
      {
        text: '2: both increments count',
        feedback:
          'Worker A read the file before Worker B wrote, so its value does not include Worker B’s update.',
      },
      {
        text: '1: one increment is lost',
        feedback: 'Worker A read 0 and writes 1. The lock that should have kept Worker B away had expired.',
      },
      {
        text: '1, and Worker A is told that its lock is gone',
        feedback: 'The write goes straight to the storage, which knows nothing about the lock.',
      },
    ],
    answer: (story) => (lostUpdate(story, 'w1') === null ? null : 1),
  },
  contrast: {
    say: 'Now the storage checks fencing tokens: it rejects any token older than the newest it has seen',
    why: 'Tokens increase with every grant. A lower token therefore proves that the lock has since gone to someone else.',
    about: 'file/status: rejects',
    change: { add: [enforceRule('noFencing')] },
    claims: [
      {
        text: 'Worker A writes with token 33, but the storage has already seen 34 and rejects the write',
        about: ['file/highest token: 34', 'file>w1: 33 < 34'],
        why: 'The storage saw 34 on Worker B’s requests. It checks and writes in one atomic step, so no other write can come between the two.',
        hidesOtherMessages: true,
        holds: (story) =>
          story.count('refusesToken', ({ fields }) => fields.token === 33 && fields.newest === 34) === 1,
      },
      {
        text: 'Worker A acquires the lock again and rereads the file',
        about: ['w1/token: 35', 'w1/read: file=1'],
        why: 'A new token alone is not enough. The old result was based on an outdated value, so Worker A must redo the work.',
        holds: (story) => noteAbout(story, 'knows', 'w1', RESUME_MS * MS) !== null,
      },
      guaranteesHold,
      doubleHolderClaim,
      {
        ...bothCounted,
        text: 'Worker A’s retry succeeds, so fencing has preserved both increments',
        about: 'file/file: 2',
        why: 'The retry started from Worker B’s result. Two workers still believed that they held the lock, but only the newer one could write.',
      },
    ],
    tradeoff: {
      title: 'A lease alone loses an update. A fencing token stops the stale write.',
      sides: [{ name: 'Lease only' }, { name: 'Lease with fencing token' }],
      rows: [increments, fencedWrites, doubleHolders],
      pictureAt: (story) => (lostUpdate(story, 'w1') ?? story.first('refusesToken'))?.row ?? null,
    },
  },
}

export const fencingToken: Scenario = {
  ...COMMON,
  id: 'leases/fencing-token',
  ending: fencingTokenEnding,
  opensAt: (story) => noteAbout(story, 'reads', 'w1')?.row ?? story.intervention('add1'),
  unusedParts: ['writes done', 'last token'],
  title: 'Fencing tokens: who stops an old lock holder?',
  blurb: 'Each lock grant carries an increasing token, and the storage remembers the highest.',
  question: 'Worker A’s write arrives after its lease has expired. What can detect that?',
  learnt:
    'With fencing tokens, the storage itself can reject an old lock holder. It only compares two numbers.',
  minutes: 4,
  after: 'leases/two-holders',
  rules: [],
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    {
      at: (story) => fencedRead(story, 'w1'),
      say: 'The same counter, now with fencing. Worker A sends token {token} with every request, and the storage remembers the highest token it has seen.',
      about: ['w1>file: token {token}', 'file/highest token: {token}'],
      why: 'A worker can pause right after checking its own lease. Only the storage can check and write in one atomic step.',
      source: 'Kleppmann 2016, How to do distributed locking',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        story.first(
          'holds',
          ({ node, row }) =>
            node === 'w2' && story.node('w1', row).paused && believesItHoldsLock(story, 'w1', row),
        ),
      say: 'As before, Worker A pauses and its lease expires. Worker B gets the next token, {token}, but nobody tells the storage.',
      about: ['w1/lease: expired', 'lock>w2: token {token}', 'file/highest token'],
      why: 'The lock server never talks to the storage. Its only duty is to give each new holder a higher token than the last.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => {
        const read = fencedRead(story, 'w2')
        return read !== null && believesItHoldsLock(story, 'w1', read.row) ? read : null
      },
      say: 'Worker B’s first read raises the highest token to {token}. From now on, Worker A is fenced off: its token is too low.',
      about: ['w2>file: token {token}', 'file/highest token: {token}', 'w1/token'],
      why: 'Reads must raise the token too. Otherwise, Worker A could write between Worker B’s read and write, and Worker B would overwrite that update.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (isFencing(story) ? noteAbout(story, 'stores', 'w2') : null),
      say: 'Worker B writes {value}. Its token, {token}, matches the highest, so the storage accepts the write.',
      about: ['w2>file: write {value}, token {token}', 'file/highest token: {token}'],
      why: 'A token belongs to a lease, not to one request. Its holder can reuse it until the storage sees a higher one.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => {
        const resumed = faultOnHolder(story, 'resume', 'w1')
        const finished = noteAbout(story, 'finishes', 'w2')
        if (resumed === null || finished === null || finished.row > resumed.row) return null
        return story.node('lock', resumed.row, 'lock').memory?.lease === null ? resumed : null
      },
      say: 'Worker B has finished, and the lock is free. Worker A resumes, still holding token {token}.',
      about: ['lock/status: free', 'w1/token: {token}'],
      why: 'Nobody is competing for the file now. But Worker A computed its result before Worker B wrote, and does not know that.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => noteAbout(story, 'refusesToken', 'w1'),
      say: 'Worker A writes with token {token}. The storage has already seen token {newest}, so it rejects the write.',
      about: ['file/highest token: {newest}', 'file>w1: {token} < {newest}'],
      why: 'Tokens only increase, so a lower one belongs to an earlier holder. The storage needs no clock and no call to the lock server.',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        story.first(
          'isFenced',
          ({ node, row }) =>
            node === 'w1' &&
            isFencing(story) &&
            story.node('file', row, 'storage').disk.log.at(-1)?.worker === 'w2',
        ),
      say: 'The rejection tells Worker A that it lost the lock, so it starts over. Worker B’s write is intact.',
      about: ['file>w1: rejected', 'file/highest token', 'file/file'],
      why: 'Worker A must get a new token and read the file again before it adds Alice’s increment. The pause costs repeated work, but no data.',
      hidesOtherMessages: true,
    },
  ],
  predict: {
    at: (story) => faultOnHolder(story, 'resume', 'w1'),
    question: 'Worker A is about to write with token {token}. What does the storage do?',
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
        text: 'It accepts the write: Worker A has acquired the lock',
        feedback: 'It did, but Worker B has since acquired the lock and written with a newer token.',
      },
    ],
    answer: (story) => (noteAbout(story, 'refusesToken', 'w1') === null ? null : 1),
  },
  contrast: {
    say: 'Now the storage uses compare-and-set: it accepts a write only if the file is unchanged since it was read',
    why: 'Many stores know nothing about tokens, but do offer conditional writes. Each write names the version that it read, like If-Match in HTTP.',
    about: ['w1/status: v0', 'file/accepted writes: v1', 'file/status: rejects'],
    change: { settings: { storage: 'versions' } },
    claims: [
      guaranteesHold,
      {
        ...bothCounted,
        text: 'Worker A reads the file again and retries, so both increments count',
        about: ['file/file: 2', 'file/accepted writes: v2'],
        hidesOtherMessages: true,
        why: 'Nobody changed the file during the second attempt, so the versions matched. The lock now only reduces conflicts, and the version check keeps the data correct.',
      },
      {
        text: 'Worker A read version 0, but the file is now at version 1 (v1), so the write is rejected',
        about: ['file>w1: now v1', 'w1/status: v0', 'file/accepted writes: v1'],
        why: 'Every accepted write creates a new version, as Worker B’s did. The mismatch reveals the conflict, whoever holds the lock.',
        hidesOtherMessages: true,
        holds: (story) => story.count('refusesVersion') === 1 && story.count('refusesToken') === 0,
      },
    ],
    tradeoff: {
      title: 'Fencing tokens and compare-and-set both stop the stale write.',
      sides: [
        {
          name: 'Fencing token',
          chooseWhen: 'The storage can track the newest token, and some writes do not read first.',
        },
        {
          name: 'Compare-and-set',
          chooseWhen: 'The storage has conditional writes, and each update changes one object.',
        },
      ],
      rows: [
        increments,
        occurrences('Rejected for a stale token', 'refusesToken'),
        occurrences('Rejected for a stale version', 'refusesVersion'),
      ],
      pictureAt: (story) => (story.first('refusesToken') ?? story.first('refusesVersion'))?.row ?? null,
    },
  },
}
