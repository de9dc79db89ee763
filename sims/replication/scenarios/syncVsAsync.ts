// The first replication lesson. The link to the replica fails before the primary does, so one run shows all three costs:
// async loses a write, and sync is both slower and blocked while the replica is unreachable.

import {
  between,
  by,
  clientRows,
  crash,
  cut,
  guaranteesHold,
  MS,
  operation,
  read,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { completionWithValue, hasLoggedWrite, labeledTopology, onPrimary, tookUs } from './cluster.ts'
import { ending } from './syncVsAsyncEnding.ts'

const START_US = 190 * MS
const CRASH_US = 560 * MS
const LINK = between(['n1'], ['n2'])

/**
 * Returns the acknowledgement of Alice's write of x=value, with its latency. At that point n2 must have the write if
 * `isReplicated` is true, and must lack it otherwise. Returns null if not.
 */
function acknowledged(story: Story, value: number, isReplicated: boolean): StoryNote<'completed'> | null {
  const done = completionWithValue(story, 'c1', value)
  if (
    done?.fields.result !== 'writeDone' ||
    hasLoggedWrite(story, 'n2', done.row, 'x', value) !== isReplicated
  )
    return null
  return withFields(done, {
    tookUs: tookUs(story.history.find((one) => one.completedRow === done.row) ?? null),
  })
}

function retriedOnSurvivor(story: Story): StoryNote<'completed'> | null {
  const done = story.count('retries') > 0 ? acknowledged(story, 2, true) : null
  if (done === null || story.node('n1', done.row).up) return null
  return story.node('n2', done.row, 'replica').memory?.configuration?.members.join() === 'n2' ? done : null
}

export const finalRead = (story: Story) => operation(story, 'c1', 2)
const unsafeCrash = (story: Story) =>
  (acknowledged(story, 2, false)?.atUs ?? CRASH_US) < CRASH_US ? onPrimary(story, 'crash') : null

export const syncVsAsync: Scenario = {
  id: 'replication/sync-vs-async',
  sim: 'replication',
  title: 'Sync vs async replication: when is a write safe?',
  blurb:
    'The primary can confirm a write immediately, or wait until its replica has a copy. Each has a cost.',
  question: 'Should the primary wait for its replica before it confirms a write?',
  learnt: 'Async replication is fast, but a failover can lose writes that were already acknowledged.',
  minutes: 3,
  seed: '1',
  topology: labeledTopology(2, 1),
  unusedParts: ['epoch', 'lease', 'timed out', 'timeout', 'n1 timeout', 'n2 timeout', 'applied'],
  settings: { acks: 'none', latencyMinUs: 5 * MS, latencyMaxUs: 5 * MS, clientTimeoutUs: 400 * MS },
  rules: [],
  interventions: [
    {
      id: 'distance',
      atUs: 150 * MS,
      do: { kind: 'latency', links: LINK, latency: { kind: 'constant', us: 20 * MS } },
    },
    write('x1', 200, 'c1', 'x', 1),
    cut('cut', 450, { name: 'Link down', links: LINK }),
    write('x2', 500, 'c1', 'x', 2),
    crash('crash', CRASH_US / MS, 'n1'),
    read('read', 1_100, 'c1', 'x', { to: 'n2' }),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at(START_US),
  press: { label: 'Write x=1', does: 'next' },
  beats: [
    {
      at: (story) => (onPrimary(story, 'x1') === null ? null : story.at(START_US)),
      say: 'The primary n1 handles writes. The replica n2 keeps a copy in case n1 fails.',
      about: ['n1: primary', 'n2: replica'],
      why: 'A copy only helps if it does not fail with the original, so it usually lives in another data center. That distance makes every message between the two slow.',
    },
    {
      at: (story) => acknowledged(story, 1, false),
      say: 'Async replication: Alice writes x=1 and gets an OK in {tookUs:ms}, before n2 has a copy.',
      about: ['n1>c1: OK', 'n2/log'],
      why: 'With asynchronous replication, the primary replies as soon as the write is on its own disk. It sends the write to the replica too, but does not wait for it. Alice therefore never pays for the distance between the servers.',
      source: 'PostgreSQL manual, “Streaming Replication”',
    },
    {
      at: (story) =>
        acknowledged(story, 1, false) &&
        story.first('appended', ({ node, row }) => node === 'n2' && hasLoggedWrite(story, 'n2', row, 'x', 1)),
      say: 'The copy reaches n2 a moment later. This delay is replication lag.',
      about: ['n1>n2: x=1', 'n2/log: x=1'],
      why: 'The write has to cross the network and reach a second disk. That normally takes milliseconds, but it can grow to minutes under load.',
    },
    {
      at: (story) => acknowledged(story, 1, true),
      say: 'Alice gets her OK only after n2 has x=1, so the write takes {tookUs:ms}.',
      about: ['n1>c1: OK', 'n2/log: x=1'],
      why: 'The write travels to n2, and the confirmation travels back. Every write pays for this round trip, even when nothing fails.',
      isForChangedRuns: true,
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'The link between n1 and n2 goes down.',
      about: 'n1~n2',
      why: 'Links fail independently of servers. Both servers still reach the manager, so both look healthy.',
    },
    {
      at: (story) => acknowledged(story, 2, false),
      say: 'Alice writes x=2 and gets an OK, although only n1 has it.',
      about: ['n1/log: x=2', 'n2/log', 'n1>c1: OK'],
      why: 'An async primary never waits for its replica, so a broken link does not slow it down. It plans to resend the write later.',
    },
    {
      at: (story) =>
        story.intervention('cut') === null
          ? null
          : story.first(
              'taken',
              ({ node, row, fields }) =>
                node === 'n1' &&
                fields.value === 2 &&
                story.node('n1', row, 'replica').memory?.configuration?.acks === 1,
            ),
      say: 'Alice writes x=2, but n1 cannot reach n2, so the write blocks.',
      about: ['n1/status: waits', 'c1/status: waiting'],
      why: 'An OK now promises two copies. n1 cannot make the second one, so it must not reply.',
      isForChangedRuns: true,
    },
    {
      at: (story) => onPrimary(story, 'crash'),
      say: 'The primary n1 crashes.',
      about: 'n1: crashed',
      why: 'A server can lose power at any moment. It gets no chance to finish its work first.',
    },
    {
      at: (story) => story.first('activated', by('n2'), CRASH_US),
      say: 'Failover: the manager notices the crash and promotes n2 to primary.',
      about: ['m/primary: n2', 'n2/log'],
      why: 'n1’s heartbeats have stopped, and it may never return. The manager restores service with the only copy that it can reach.',
    },
    {
      at: retriedOnSurvivor,
      say: 'Alice retries and gets an OK after {tookUs:ms}. The failover removed n1, so n2 has no replica to wait for.',
      about: ['n2>c1: OK', 'n2/log: x=2'],
      why: 'Alice never got an OK, so she knew that she had to retry. Until another replica joins, new writes have only one copy.',
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        unsafeCrash(story) !== null && finalRead(story)?.result === 1 ? finalRead(story)!.completedRow : null,
      say: 'Alice reads x=1. Her write of x=2 is lost, even though she got an OK.',
      about: ['n2>c1: 1', 'n1/log: x=2', 'n2/log: x=1'],
      why: 'The new primary’s log now defines the database, and x=2 is not in it. Alice had no reason to retry, because she was told that the write succeeded.',
    },
  ],
  predict: {
    at: unsafeCrash,
    question: 'Alice got an OK for x=2. What will she read once n2 takes over?',
    options: [
      { text: 'x=2', feedback: 'With async replication, OK only means that the primary has the write.' },
      { text: 'An error', feedback: 'n2 does not know that it missed a write, so it answers normally.' },
      { text: 'x=1', feedback: 'The only copy of x=2 was on the server that crashed.' },
    ],
    answer: (story) => (finalRead(story)?.result === 1 ? 2 : null),
  },
  contrast: {
    say: 'The same failures with sync replication: n1 waits for n2 before it replies',
    about: 'n1/status: must reach n2',
    why: 'The write was lost because the OK came before the copy. Synchronous replication reverses that order.',
    change: { settings: { acks: 'all' } },
    claims: [
      guaranteesHold,
      {
        text: 'Alice reads x=2. She waited longer, but no acknowledged write was lost',
        about: 'n2>c1: 2',
        why: 'Every write that n1 acknowledged was already on n2. The failure cost Alice time instead of data.',
        holds: (story) => finalRead(story)?.result === 2 && story.count('writeLost') === 0,
      },
    ],
    tradeoff: {
      title: 'Async can lose writes. Sync is slower and can block.',
      sides: [
        {
          name: 'Async',
          chooseWhen: 'Latency matters most, and you can afford to lose the last few writes.',
          systems: 'PostgreSQL and MySQL by default',
        },
        {
          name: 'Sync',
          chooseWhen: 'An acknowledged write must survive a failover: payments, orders.',
          systems: 'PostgreSQL with a synchronous standby',
        },
      ],
      rows: [
        clientRows.lostWrites,
        requestLatencyRow('Normal write latency', 'c1'),
        requestLatencyRow('Write latency during the failure', 'c1', 1),
      ],
      pictureAt: (story) => finalRead(story)?.completedRow ?? null,
    },
  },
  ending,
}
