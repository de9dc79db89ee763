// Lesson: a primary is paused, is replaced, and resumes unaware of the failover. It cannot serve clients even though
// nobody has notified it, because its lease has expired and the other replicas are fenced.

import { breaks, clientRows, guaranteesHold, MS, operation, write } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { completionWithValue, isPrimary, onPrimary, requestOf, topology, valueAt } from './cluster.ts'

const PAUSE_US = 300 * MS
const RESUME_US = 900 * MS
const FENCED_AGAIN_US = 1_500 * MS

const answerOfN1 = (story: Story) =>
  story.first('answered', ({ node }) => node === 'n1', RESUME_US)?.row ?? null

/** Whether n1 still considers itself the primary when it resumes, although n2 is already in a newer epoch. */
function isReplaced(story: Story): boolean {
  const row = story.intervention('resume')
  if (row === null) return false
  const [old, other] = ['n1', 'n2'].map((id) => story.node(id, row - 1, 'replica'))
  return (
    old!.paused &&
    isPrimary(old!) &&
    (other!.memory?.configuration?.epoch ?? 0) > old!.memory!.configuration!.epoch
  )
}

export const oldPrimary: Scenario = {
  id: 'replication/old-primary',
  sim: 'replication',
  title: 'What if the old primary comes back?',
  blurb: 'The primary was only paused. When it resumes, it does not know that it was replaced.',
  question: 'n1 resumes after a pause and finds a pending write. Can it accept it?',
  learnt: 'A primary must stop serving when its lease expires. This prevents split brain after a long pause.',
  minutes: 5,
  after: 'replication/acked-and-lost',
  seed: '6',
  topology: topology(3, 2),
  settings: { acks: 'one' },
  rules: [],
  interventions: [
    write('x5', 200, 'c1', 'x', 5),
    { id: 'pause', atUs: PAUSE_US, do: { kind: 'pause', node: 'n1' } },
    write('x7', 700, 'c2', 'x', 7, { to: 'n2' }),
    write('x9', 895, 'c1', 'x', 9, { to: 'n1' }),
    { id: 'resume', atUs: RESUME_US, do: { kind: 'resume', node: 'n1' } },
  ],
  durationUs: 2_000 * MS,
  opensAt: (story) => story.intervention('pause'),
  press: { label: 'Pause n1', does: 'next' },
  beats: [
    {
      at: (story) => onPrimary(story, 'pause'),
      say: 'The primary n1 is paused, for example by a long garbage collection. To the others it looks like a crash.',
    },
    {
      at: (story) =>
        story.first(
          'fences',
          ({ row, fields }) =>
            fields.why === 'primarySilent' && fields.replica === 'n1' && story.node('n1', row).paused,
          PAUSE_US,
        ),
      say: 'After {silentUs:ms} without a heartbeat from {replica}, the failover manager starts a failover with a new epoch, {epoch}.',
    },
    {
      at: (story) => story.first('activated', ({ node }) => node !== 'n1', PAUSE_US),
      say: 'Once n1’s lease has expired, {node} becomes the primary.',
    },
    {
      at: (story) => completionWithValue(story, 'c2', 7),
      say: '{server} writes {key}={value} for {node}.',
    },
    {
      at: (story) => {
        const request = requestOf(story, 'x9')
        return request !== null && request.fields.server === 'n1' && story.node('n1', request.row).paused
          ? request
          : null
      },
      say: '{node} sends {key}={value} to n1, which is still paused.',
    },
    {
      at: (story) => (isReplaced(story) ? story.intervention('resume') : null),
      say: 'n1 resumes, unaware that it has been replaced.',
    },
    {
      at: (story) => story.first('leaseOut', ({ node }) => node === 'n1', RESUME_US),
      say: '{node}’s lease was last renewed {silentUs:ms} ago and has expired, so it stops acting as primary.',
    },
    {
      at: (story) =>
        story.first(
          'completed',
          ({ node, fields }) => node === 'c1' && fields.value === 9 && fields.server !== 'n1',
          RESUME_US,
        ),
      say: '{node} retries at {server}, which accepts {key}={value}.',
    },
  ],
  predict: {
    at: (story) => (isReplaced(story) ? story.intervention('resume') : null),
    question:
      'n1 resumes and finds c1’s write pending. It has not heard of the new primary. What does it do?',
    options: [
      {
        text: 'It accepts the write as primary',
        feedback: 'Its lease expired during the pause, so it can no longer act as primary.',
      },
      {
        text: 'It checks its lease and rejects the write',
        feedback: 'The expired lease is enough to tell n1 that it may have been replaced.',
      },
      {
        text: 'It asks the new primary first',
        feedback: 'It does not know that there is one.',
      },
    ],
    answer: (story) => (answerOfN1(story) === null && story.follows('noFencing') ? 1 : null),
  },
  contrast: {
    say: 'The same pause, with fencing disabled until 1,500 ms',
    change: {
      rules: ['noFencing'],
      add: [{ id: 'fence', atUs: FENCED_AGAIN_US, do: { kind: 'rule', rule: 'noFencing', broken: false } }],
    },
    claims: [
      breaks('onePrimary', 'n1 and n2 both act as primary'),
      { text: 'n1 accepts c1’s write', holds: (story) => answerOfN1(story) !== null },
      {
        text: 'Reconciling their logs loses an acknowledged write',
        holds: (story) =>
          valueAt(story, 'n1', 'x') === valueAt(story, 'n2', 'x') && story.count('writeLost') > 0,
      },
    ],
    tradeoff: {
      title: 'Without fencing, split brain loses an acknowledged write.',
      sides: [{ name: 'With fencing' }, { name: 'Without fencing' }],
      rows: [clientRows.lostWrites],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'n1 answers nobody after the pause', holds: (story) => answerOfN1(story) === null },
    {
      text: 'Both writes are acknowledged, and in the end all hold x=9',
      holds: (story) =>
        operation(story, 'c1', 1)?.outcome === 'ok' &&
        operation(story, 'c2', 0)?.outcome === 'ok' &&
        ['n1', 'n2', 'n3'].every((id) => valueAt(story, id, 'x') === 9),
    },
  ],
}
