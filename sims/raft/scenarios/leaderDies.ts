// The leader crashes before it replies to a write. The entry was already in flight to the followers, so it survives.
// The client retries with the same serial number, and the write takes effect once.

import { crash, isWaiting, MS, operation, type Row, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { entry, isServer, n1Campaigns, onLeader, servers, stores, topology, violates } from './cluster.ts'
import { duplicateWrites } from './measures.ts'

const INITIAL_DISK = {
  currentTerm: 2,
  votedFor: null,
  log: [entry(1, 'x', 3, 1), entry(1, 'y', 2, 2), entry(2, 'x', 5, 3)],
}
export const CRASH_US = 418 * MS

/** Finds the note that records a leader appending c1's first write while c1 is still waiting for the reply. */
function firstWrite(story: Story): StoryNote<'proposed'> | null {
  return story.first('proposed', ({ row }) => isWaiting(operation(story, 'c1', 0), row))
}

/** The row of the crash if n1 is the leader and c1's request is pending at that point, otherwise null. */
function crashOfLeader(story: Story): Row | null {
  const row = onLeader(story, 'crash', 'n1')
  const asked = operation(story, 'c1', 0)
  const isWaiting =
    row !== null && asked !== null && asked.invokedRow < row && (asked.completedRow ?? row) >= row
  return isWaiting ? row : null
}

/** Returns a predicate that tests whether a note's server has x=7 in its log. */
function isHolding(story: Story) {
  return ({ node, row }: StoryNote) => stores(story.node(node, row, 'server'), 'x', 7)
}

function isRetriedOnce(story: Story): boolean {
  const isKnown = story.first('duplicateRequest', ({ fields }) => fields.why === 'executed') !== null
  return isKnown && isAppliedOnce(story)
}

export function isAppliedOnce(story: Story): boolean {
  return !story.violations.some(({ invariant }) => invariant === 'exactlyOnce')
}

export const leaderDies: Scenario = {
  id: 'raft/leader-dies',
  sim: 'raft',
  isRetired: true,
  title: 'Does a write survive when the leader dies?',
  blurb:
    'The leader crashes after receiving a write but before replying. Does the write survive the failover?',
  question: 'What happens to this write if the leader dies?',
  learnt:
    'An unacknowledged write can survive a failover. An idempotency key ensures that the retry takes effect only once.',
  minutes: 4,
  seed: '9',
  topology: [
    ...servers(5).map((id) => ({ id, process: 'server', disk: INITIAL_DISK })),
    { id: 'c1', process: 'client' },
    { id: 'c2', process: 'client' },
  ],
  settings: {},
  rules: [],
  interventions: [n1Campaigns, write('write', 400, 'c1', 'x', 7), crash('crash', 418, 'n1')],
  durationUs: 2_500 * MS,
  opensAt: (story) => firstWrite(story)?.row ?? null,
  press: { label: 'Kill the leader', does: 'next', when: (story) => crashOfLeader(story) !== null },
  beats: [
    {
      at: firstWrite,
      say: '{client} asks the leader {node} to write {key}={value}. {node} appends it to its log and sends it to its followers.',
    },
    { at: crashOfLeader, say: 'The leader n1 crashes before replying to c1.' },
    {
      at: (story) => (crashOfLeader(story) === null ? story.intervention('crash') : null),
      say: 'n1 crashes, but not as a leader with a pending request from c1.',
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        story.first(
          'appended',
          ({ node, row, fields }) =>
            fields.leader === 'n1' && stores(story.node(node, row, 'server'), 'x', 7),
          CRASH_US,
        ),
      say: 'n1 is down, but its message still arrives: {node} stores x=7.',
    },
    {
      at: (story) => story.first('candidate', ({ fields }) => fields.why === 'silence', CRASH_US),
      say: 'Without heartbeats, {node}’s election timeout expires. It becomes a candidate in term {term}.',
    },
    {
      at: (story) => story.first('elected', isHolding(story), CRASH_US),
      say: '{node} is elected with {votes:votes}. Its log has x=7.',
    },
    {
      at: (story) => story.first('committed', isHolding(story), CRASH_US),
      say: 'A majority now stores x=7. {node} commits it together with its first entry of term {term}, a no-op.',
      show: 'log',
    },
    {
      at: (story) => story.first('duplicateRequest', ({ fields }) => fields.why === 'executed', CRASH_US),
      say: '{client} times out and retries. {node} recognizes the idempotency key and does not repeat the write.',
    },
    {
      at: (story) => (isRetriedOnce(story) ? story.first('completed', undefined, CRASH_US) : null),
      say: '{server} replies to {node}. The request arrived twice and took effect once.',
    },
    {
      at: (story) =>
        isAppliedOnce(story)
          ? null
          : story.first(
              'proposed',
              ({ node, row }) => stores(story.node(node, row - 1, 'server'), 'x', 7),
              CRASH_US,
            ),
      say: '{node} does not recognize the retry and appends x=7 again.',
      show: 'log',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: crashOfLeader,
    question: 'n1 crashed before replying to c1. What happens to x=7?',
    options: [
      {
        text: 'It is lost: nobody confirmed it',
        feedback:
          'An unacknowledged write is not rolled back. The entry had already left n1, so the next leader can commit it.',
      },
      {
        text: 'It survives, and takes effect once',
        feedback: (story) =>
          isAppliedOnce(story)
            ? 'The next leader has the entry, and the idempotency key keeps the retry from being executed again.'
            : 'It survives, but without idempotency keys the retry is executed as well.',
      },
      {
        text: 'It survives, and the retry applies it twice',
        feedback: (story) =>
          isAppliedOnce(story)
            ? 'Each server remembers the last idempotency key that it executed for c1, and skips the retry.'
            : 'The next leader has the entry, and nothing keeps the retry from being executed again.',
      },
    ],
    answer: (story) => {
      const isKept = story.nodes.some((node) => isServer(node) && stores(node, 'x', 7))
      if (!isKept) return null
      return isAppliedOnce(story) ? 1 : 2
    },
  },
  contrast: {
    say: 'Now the servers ignore idempotency keys',
    change: { rules: ['noDedup'] },
    claims: [
      violates(
        'exactlyOnce',
        'The write executes twice. If it were a payment, the customer would be charged twice',
      ),
    ],
    tradeoff: {
      title: 'A retry is only safe with an idempotency key.',
      sides: [{ name: 'With idempotency keys' }, { name: 'Without idempotency keys' }],
      rows: [duplicateWrites],
    },
  },
}

/** The home page's demo: the same story on a new cluster, so that it starts in term 1 and has nothing else to explain. */
export const firstFailover: Scenario = {
  ...leaderDies,
  id: 'raft/first-failover',
  topology: topology(5, 1),
  unusedParts: ['applied', 'voted for'],
}
