// The first CAP lesson: a partitioned replica either serves a stale read (AP) or returns an error (CP).

import {
  between,
  by,
  clientRows,
  cut,
  guaranteesHold,
  heal,
  MS,
  operation,
  read,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  appliedValueAt,
  completionWithValue,
  hasLoggedWrite,
  labeledTopology,
  onPrimary,
  requestOf,
} from './cluster.ts'

const START_US = 190 * MS
const HEAL_US = 1_000 * MS

const partitionedRead = (story: Story) => operation(story, 'c2', 1)

/** The acknowledgement of Alice's second write, if n3 has missed that write. */
function missedWrite(story: Story): StoryNote<'completed'> | null {
  const done = completionWithValue(story, 'c1', 2)
  const isMissed =
    done !== null &&
    hasLoggedWrite(story, 'n2', done.row, 'x', 2) &&
    !hasLoggedWrite(story, 'n3', done.row, 'x', 2)
  return isMissed && story.intervention('cut') !== null ? done : null
}

function readOfStaleReplica(story: Story): StoryNote<'invoked'> | null {
  const [request, missed] = [requestOf(story, 'read'), missedWrite(story)]
  return request !== null &&
    missed !== null &&
    missed.row < request.row &&
    appliedValueAt(story, 'n3', request.row, 'x') === 1
    ? request
    : null
}

export const capIntro: Scenario = {
  id: 'replication/cap-intro',
  sim: 'replication',
  title: 'CAP theorem: consistency or availability?',
  blurb:
    'A network partition isolates one replica. It can return old data or an error, but not the latest value.',
  question: 'What should a replica do when it cannot reach the others?',
  learnt:
    'During a network partition, an AP system stays available but can return stale data. The alternative is CP.',
  minutes: 3,
  seed: '1',
  topology: labeledTopology(3, 2),
  settings: { ...STEADY_LATENCY, acks: 'one', whenCutOff: 'answer', clientRetries: 0 },
  rules: [],
  interventions: [
    write('x1', 200, 'c1', 'x', 1),
    read('before', 330, 'c2', 'x'),
    cut('cut', 420, { name: 'Network partition', links: between(['n1', 'n2', 'm', 'c1'], ['n3', 'c2']) }),
    write('x2', 440, 'c1', 'x', 2),
    read('read', 850, 'c2', 'x', { to: 'n3' }),
    heal('heal', HEAL_US / MS),
  ],
  durationUs: 1_400 * MS,
  opensAt: (story) => story.at(START_US),
  press: { label: 'Write x=1', does: 'next' },
  beats: [
    {
      at: (story) => (onPrimary(story, 'x1') === null ? null : story.at(START_US)),
      say: 'Alice and Bob share a database copied across three servers. A manager monitors their health.',
    },
    {
      at: (story) =>
        story.first(
          'completed',
          ({ node, row, fields }) =>
            node === 'c1' &&
            fields.value === 1 &&
            ['n2', 'n3'].every((id) => hasLoggedWrite(story, id, row, 'x', 1)),
        ),
      say: 'Alice writes x=1 to the primary, which copies it to both replicas.',
    },
    {
      at: (story) =>
        story.first(
          'completed',
          ({ node, row, fields }) =>
            node === 'c2' && fields.value === 1 && !hasLoggedWrite(story, 'n1', row, 'x', 2),
        ),
      say: 'Bob gets a response (availability), and it is the latest value (consistency).',
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'A network partition cuts Bob and n3 off from everyone else.',
    },
    { at: missedWrite, say: 'Alice writes x=2 and gets an OK, but the update cannot reach n3.' },
    { at: readOfStaleReplica, say: 'Bob reads x from n3, the only server he can reach.' },
    {
      at: (story) => readOfStaleReplica(story) && story.first('staleRead'),
      say: 'n3 answers anyway, so Bob reads a stale value. This is AP: available, but not consistent.',
    },
    {
      at: (story) =>
        missedWrite(story) &&
        story.first('staleRead') &&
        story.first(
          'appended',
          ({ node, row }) => node === 'n3' && hasLoggedWrite(story, 'n3', row, 'x', 2),
          HEAL_US,
        ),
      say: 'Only after the partition heals does n3 catch up to x=2.',
    },
  ],
  predict: {
    at: readOfStaleReplica,
    question: 'n3 is configured to always answer. What does Bob read?',
    options: [
      {
        text: 'x=1, the old value',
        feedback: 'n3 can only return what it has, and it missed Alice’s write.',
      },
      {
        text: 'x=2, the latest value',
        feedback: 'No message crosses the partition, so n3 cannot know about x=2.',
      },
    ],
    answer: (story) => (partitionedRead(story)?.result === 1 ? 0 : null),
  },
  contrast: {
    say: 'The same partition, but now an isolated replica rejects requests',
    change: { settings: { whenCutOff: 'refuse' } },
    claims: [
      guaranteesHold,
      {
        text: 'n3 cannot tell whether its copy is current, so it rejects Bob’s read',
        holds: (story) => story.count('refused', by('n3')) === 1,
      },
      {
        text: 'Bob gets an error instead of stale data. This is CP: consistent, but not available',
        holds: (story) => partitionedRead(story)?.outcome === 'fail' && story.count('staleRead') === 0,
      },
    ],
    tradeoff: {
      title: 'In a partition, AP returns stale data. CP returns errors.',
      sides: [
        {
          name: 'AP (stay available)',
          chooseWhen: 'An old answer is better than none: feeds, like counts, shopping carts.',
          systems: 'Cassandra at consistency level ONE',
        },
        {
          name: 'CP (stay consistent)',
          chooseWhen: 'A wrong answer is worse than none: locks, balances, inventory.',
          systems: 'etcd',
        },
      ],
      rows: [clientRows.staleReads, clientRows.failures],
      pictureAt: (story) => partitionedRead(story)?.completedRow ?? null,
    },
  },
  claims: [
    guaranteesHold,
    {
      text: 'Every request succeeds',
      holds: ({ history }) => history.every(({ outcome }) => outcome === 'ok'),
    },
    {
      text: 'Bob reads a stale value',
      holds: (story) => partitionedRead(story)?.result === 1 && story.count('staleRead') === 1,
    },
  ],
}
