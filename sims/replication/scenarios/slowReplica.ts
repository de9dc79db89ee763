// Lesson: waiting for all backups versus waiting for any one backup. If one backup has a slow disk, this choice
// determines the write latency, and also what happens when that backup crashes.

import {
  count,
  crash,
  guaranteesHold,
  isOk,
  MS,
  operation,
  type Row,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  completionWithValue,
  hasLoggedWrite,
  latenciesUs,
  requestOf,
  slowDisk,
  tookUs,
  topology,
} from './cluster.ts'

const CRASH_US = 900 * MS
/** A latency threshold that separates the writes that wait for the slow disk from those that do not. */
export const SLOW_US = 65 * MS

export const firstWriteLatenciesUs = (story: Story) => latenciesUs(story, 'c1').slice(0, 4)

/** Returns the primary's backups if the primary must wait for all of them. Otherwise returns an empty list. */
function waitsFor(story: Story, primary: string, row: Row): readonly string[] {
  // In a modified run, the primary may be down at this row.
  const configuration = story.node(primary, row, 'replica').memory?.configuration
  if (configuration?.members[0] !== primary) return []
  const others: readonly string[] = configuration?.members.filter((id: string) => id !== primary) ?? []
  return configuration?.acks === others.length ? others : []
}

/** Finds the note that records n2 storing the first write while the primary is still waiting for n3. */
function waitsForSlow(story: Story): StoryNote<'stored'> | null {
  return story.first(
    'stored',
    ({ node, row, fields }) =>
      fields.replica === 'n2' &&
      waitsFor(story, node, row).includes('n3') &&
      !hasLoggedWrite(story, 'n3', row - 1, 'x', 2) &&
      operation(story, 'c1', 0)?.outcome === 'ok',
    200 * MS,
  )
}

export const slowReplica: Scenario = {
  id: 'replication/slow-replica',
  sim: 'replication',
  title: 'Synchronous replication: must every replica have a write?',
  blurb: 'One replica has a slow disk. If a write waits for all replicas, every client feels it.',
  question: 'n3’s disk is slow, and every write waits for all replicas. What does that cost?',
  learnt:
    'If every replica must have a write, the slowest one sets the pace, and a crashed one stops all writes until it is removed.',
  minutes: 4,
  after: 'replication/acked-and-lost',
  seed: '2',
  topology: topology(3, 1),
  settings: { acks: 'all' },
  rules: [],
  interventions: [
    slowDisk('slow-disk', 180, 'n3', 50),
    ...[1, 2, 3, 4].map((value) => write(`x${value}`, 200 + value, 'c1', 'x', value)),
    crash('crash', CRASH_US / MS, 'n3'),
    write('x5', 905, 'c1', 'x', 5),
  ],
  durationUs: 1_600 * MS,
  opensAt: (story) => story.intervention('x1'),
  press: { label: 'Send four writes', does: 'next' },
  beats: [
    {
      at: (story) => requestOf(story, 'x1'),
      say: '{node} sends four writes in sequence. n3 has a slow disk: each fsync takes 50 ms.',
      about: ['c1/status', 'n3'],
    },
    {
      at: waitsForSlow,
      say: 'n2 has the first write on disk. The primary waits for n3 as well.',
      about: ['n2/log', 'n1/status: n3'],
      show: 'log',
    },
    {
      at: (story) =>
        waitsForSlow(story) === null
          ? null
          : story.first('committed', ({ fields }) => fields.acks === 2, 200 * MS),
      say: 'Once n3 has it too, {node} commits the write. The slowest replica sets the pace.',
      about: 'n3>n1: ack',
      why: 'Synchronous replication promises a copy on every replica. The primary cannot reply before the last one confirms.',
      show: 'sequence',
    },
    { at: (story) => story.intervention('crash'), say: 'n3 crashes.', about: 'n3: crashed' },
    {
      at: (story) =>
        story.first('taken', ({ node, row }) => waitsFor(story, node, row).includes('n3'), CRASH_US),
      say: '{node} appends the next write, {key}={value}, and waits for n3, which is down.',
      about: ['{node}/log: {key}={value}', '{node}/status: n3'],
      why: 'The primary cannot tell a crashed replica from a slow one. It must wait until the manager changes the group.',
    },
    {
      at: (story) =>
        story.first(
          'fences',
          ({ fields }) => fields.why === 'memberSilent' && fields.replica === 'n3',
          CRASH_US,
        ),
      say: 'The failover manager has not heard from {replica} for {silentUs:ms} and removes it from the group.',
      about: 'm/timed out: {replica}',
    },
    {
      at: (story) => {
        const last = completionWithValue(story, 'c1', 5, CRASH_US)
        const [waited, left] = [
          tookUs(operation(story, 'c1', 4)),
          last === null ? [] : waitsFor(story, 'n1', last.row),
        ]
        return last === null || waited === null || left.join() !== 'n2'
          ? null
          : withFields({ row: last.row, node: last.node }, { tookUs: waited })
      },
      say: '{node} gets an OK after {tookUs:ms}. From now on, writes wait only for n2.',
      about: 'n1>c1: OK',
    },
  ],
  predict: {
    at: waitsForSlow,
    question: 'n2 has the write. n3’s disk needs 50 ms. When does c1 get an OK?',
    options: [
      {
        text: 'Now: it is on two of three',
        feedback: 'That is enough for semi-sync, but this primary waits for every replica.',
      },
      {
        text: 'When n3 has it too',
        feedback: 'The slowest replica sets the pace of every write.',
      },
      {
        text: 'Never: n3 counts as failed',
        feedback: 'n3 is slow, but it still sends heartbeats to the failover manager.',
      },
    ],
    answer: (story) => ((firstWriteLatenciesUs(story)[0] ?? 0) > SLOW_US ? 1 : null),
  },
  contrast: {
    say: 'The same slow disk with semi-sync replication: one replica is enough',
    change: { settings: { acks: 'one' } },
    claims: [
      guaranteesHold,
      {
        text: 'No write had to wait for the slow disk',
        about: 'c1/status',
        holds: (story) => firstWriteLatenciesUs(story).every((us) => us < SLOW_US),
      },
      {
        text: 'The next write still succeeds, because n2’s acknowledgment is enough',
        about: 'c1/status: OK',
        holds: (story) => isOk(story, 'c1', 4),
      },
    ],
    tradeoff: {
      title: 'Sync waits for the slowest replica. Semi-sync guarantees fewer copies.',
      sides: [
        { name: 'Sync (all replicas)', chooseWhen: 'Any replica must be safe to promote.' },
        {
          name: 'Semi-sync (one replica)',
          chooseWhen: 'One slow or failed replica must not stall writes.',
          systems: 'PostgreSQL with quorum commit (ANY 1)',
        },
      ],
      rows: [
        requestLatencyRow('Write latency with a slow disk', 'c1'),
        requestLatencyRow('Write latency after n3 crashes', 'c1', 4),
        (story) =>
          count('Copies when the first write commits', 1 + (story.first('committed')?.fields.copies ?? 0)),
      ],
    },
  },
}
