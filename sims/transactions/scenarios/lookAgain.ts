// Lesson: optimistic versus pessimistic concurrency control. Four transfers contend for the same two accounts. The
// later ones either fail validation or, in the variant, wait for locks.

import {
  duration,
  guaranteesHold,
  isOk,
  MS,
  operation,
  STEADY_LATENCY,
  tell,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { accountsTopology, order, requestSentBy, tookUs } from './cluster.ts'
import { confirmedRequests, longestLockWait } from './tradeoffs.ts'

const TRANSFER = { name: 'transfer', from: 'a1', to: 'a2', amount: 10 } as const
const CLIENTS = ['c1', 'c2', 'c3', 'c4'] as const
const SECOND_TRY_MS = 400

const firstConflict = (story: Story) =>
  story.notes.find((note) => note.code === 'rowLocked' || note.code === 'rowChanged') ?? null
const isEarly = ({ node, atUs }: StoryNote) => node === 'stock' && atUs < SECOND_TRY_MS * MS
/**
 * Finds the first successful validation. Returns null unless all four transactions have finished their work phase by
 * then.
 */
function firstVote(story: Story): StoryNote | null {
  const [worked, validates] = [story.last('workedFreely', isEarly), story.first('validates')]
  if (worked === null || validates === null || validates.row < worked.row) return null
  return story.count('workedFreely', isEarly) === 4 ? validates : null
}
export const countOutcomes = (story: Story, outcome: string) =>
  CLIENTS.filter((client) => operation(story, client, 0)?.outcome === outcome).length
/** The highest latency among the four clients' first transfers. NaN if any of them has not completed. */
export const slowestUs = (story: Story) =>
  Math.max(...CLIENTS.map((client) => tookUs(operation(story, client, 0)) ?? Number.NaN))

export const lookAgain: Scenario = {
  id: 'transactions/look-again',
  sim: 'transactions',
  title: 'Optimistic or pessimistic: lock first, or check at the end?',
  blurb: 'Optimistic concurrency control: four transfers between the same accounts, without locks.',
  question: 'Nobody locks anything, so all four can work at once. How many of them succeed?',
  learnt:
    'Optimistic concurrency control never waits for locks, but aborts on conflict. It suits workloads with low contention.',
  minutes: 4,
  after: 'transactions/deadlock-found',
  seed: '1',
  topology: accountsTopology('DB', 4, 1),
  settings: {
    ...STEADY_LATENCY,
    concurrency: 'validation',
    workOrder: 'inOrder',
    lockTimeoutUs: 1_000 * MS,
    voteTimeoutUs: 2_000 * MS,
    clientTimeoutUs: 3_000 * MS,
  },
  rules: [],
  interventions: [
    ...CLIENTS.map((client, i) => tell(`move-${client}`, 50 + 8 * i, client, TRANSFER)),
    tell('again', SECOND_TRY_MS, 'c2', TRANSFER),
    order('other', SECOND_TRY_MS, 'c3'),
  ],
  durationUs: 700 * MS,
  opensAt: (story) => story.intervention('move-c1'),
  press: { label: 'Start four transfers', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'move-c1'),
      say: 'Four clients transfer $10 from Alice to Bob, a few milliseconds apart. {node} is the first.',
      about: 'c1>k1: $10',
    },
    {
      at: (story) =>
        story.count('workedFreely', isEarly) === 4 ? story.last('workedFreely', isEarly) : null,
      say: 'With optimistic concurrency control, reads take no locks. All four transfers read Alice’s $100.',
      about: ['stock/transactions: no lock', 'stock/accounts ($): 100'],
      why: 'Each transaction only remembers which versions it read. The check for conflicts is put off until the vote.',
    },
    {
      at: (story) => story.first('validates'),
      say: '{node} validates {tx}. Its rows are unchanged, so {node} locks them and votes yes.',
      about: '{node}/transactions: voted yes',
    },
    {
      at: firstConflict,
      say: '{tx} fails validation because another transaction got to {key} first, so {node} votes no.',
      about: '{node}>k1: no',
      why: 'Its new balance was computed from a value that another transaction is replacing. Committing both would lose an update.',
    },
    {
      at: (story) => story.first('isRefused'),
      say: '{node} is told that {request} was aborted. It never waited for a lock, but its work is wasted.',
      about: '{node}/status: aborted',
    },
    {
      at: (story) => (isOk(story, 'c2', 0) ? null : requestSentBy(story, 'again')),
      say: '{node} tries again, and at the same moment c3 places an order: same databases, different rows.',
      about: 'c2>k1',
    },
    {
      at: (story) =>
        !isOk(story, 'c2', 0) && isOk(story, 'c2', 1) && isOk(story, 'c3', 1) ? story.last('isDone') : null,
      say: 'Both commit. Transactions that touch different rows do not conflict.',
      about: ['k1>c2: OK', 'k1>c3: OK'],
    },
  ],
  predict: {
    at: firstVote,
    question: 'All four have done their work, and the first votes yes. What happens to the other three?',
    options: [
      {
        text: 'They commit one after the other',
        feedback: 'Each of them read a balance of $100, which is stale once the first transfer commits.',
      },
      {
        text: 'They are aborted',
        feedback: 'What they read has changed, or is about to. Their clients have to try again.',
      },
    ],
    answer: (story) => (countOutcomes(story, 'fail') === 3 ? 1 : null),
  },
  contrast: {
    say: 'Now the same four transfers with pessimistic locking',
    change: { settings: { concurrency: 'locks' } },
    claims: [
      {
        text: 'The first transfer has locked Alice’s account, so the next one queues behind it',
        about: 'stock/transactions: waits for',
        holds: (story) => story.count('waitsForLock') > 0,
      },
      guaranteesHold,
      {
        text: 'All four transfers commit, one after the other',
        about: ['stock/accounts ($): 60', 'c4/status: done'],
        holds: (story) => countOutcomes(story, 'ok') === 4 && story.count('waitsForLock') >= 3,
      },
      {
        text: 'The last one spent most of its time waiting for locks',
        about: ['stock/accounts ($): 60', 'c4/status: done'],
        holds: (story) => slowestUs(story) > 200 * MS,
      },
      {
        text: 'No transaction was aborted, so no work was wasted',
        about: 'stock/transactions: committed',
        holds: (story) => story.count('isRefused') === 0,
      },
    ],
    tradeoff: {
      title: 'Under contention, optimistic transactions abort and pessimistic ones wait.',
      sides: [
        { name: 'Optimistic', chooseWhen: 'Conflicts are rare, and retries are cheap.' },
        { name: 'Pessimistic', chooseWhen: 'Many transactions update the same rows.' },
      ],
      rows: [
        confirmedRequests,
        longestLockWait,
        (story) => duration('Slowest transfer', slowestUs(story) || null),
      ],
    },
  },
}
