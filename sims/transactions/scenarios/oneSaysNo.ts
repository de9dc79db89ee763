// Lesson: two-phase commit without failures. One order gets all yes votes, and another gets one no. In the variant, a
// vote is lost.

import { guaranteesHold, isOk, MS, operation, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  isOf,
  isQuiet,
  onMessage,
  order,
  requestSentBy,
  shop,
  tookUs,
  topology,
  valueAt,
  valueIn,
} from './cluster.ts'
import { latencyOf, longestLock } from './tradeoffs.ts'

const ORDER_MS = 50
/** At this time the stock database's vote on the first order is in flight. */
const VOTE_MS = ORDER_MS + 45
const SECOND_MS = 250
const VOTE_TIMEOUT_MS = 250
/** The vote's index among the messages from stock to k1. The vote is sent after the Worked message. */
const VOTE = 1

const first = isOf('c1.1')
const second = isOf('c2.1')

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'twoPhase' &&
  isOk(story, 'c1', 0) &&
  story.count('votesYes', first) === 3 &&
  story.count('votesNo', second) === 1 &&
  story.count('votesYes', second) === 2 &&
  valueIn(story, 'stock', story.intervention('second')!, 'item') === 0 &&
  story.count('aborts', second) >= 2

export const oneSaysNo: Scenario = {
  id: 'transactions/one-says-no',
  sim: 'transactions',
  title: 'Two-phase commit: what if two vote yes and one votes no?',
  blurb: 'Two-phase commit, step by step, without failures: one order is committed, and one is aborted.',
  question: 'One item is left, and two clients order it. How do three databases agree on each order?',
  learnt: 'Two-phase commit is all or nothing: it commits only if every participant has voted yes.',
  minutes: 3,
  seed: '1',
  topology: topology(shop(1), 2),
  settings: { ...STEADY_LATENCY, voteTimeoutUs: VOTE_TIMEOUT_MS * MS },
  rules: [],
  interventions: [order('first', ORDER_MS, 'c1'), order('second', SECOND_MS, 'c2')],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'first'),
      say: '{node} places an order that must update three databases atomically: stock, card and courier.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.last('worked', first),
        say: 'All three databases lock their rows and stage their changes. Nothing is visible yet.',
      },
      {
        at: (story) => story.last('asksToPrepare', first),
        say: 'Phase 1: {node} asks all participants to prepare {tx}.',
      },
      {
        at: (story) => story.last('votesYes', first),
        say: 'All three vote yes, and sync that vote to disk before sending it. From now on none may decide on its own.',
      },
      {
        at: (story) => story.last('decides', first),
        show: 'log',
        say: '{node} has three yes votes and logs “commit”. The decision is final once it is on disk.',
      },
      {
        at: (story) => story.last('commits', first),
        say: 'Phase 2: all three participants have been told to commit. The changes are visible, and the locks are released.',
      },
      {
        at: (story) => requestSentBy(story, 'second'),
        say: '{node} places an order too. The item is sold out.',
      },
      { at: (story) => story.last('votesNo', second), say: '{node} votes no on {tx}: it is sold out.' },
      {
        at: (story) => story.last('decides', second),
        say: 'One no is enough. {node} decides to abort {tx}.',
      },
      {
        at: (story) => story.last('aborts', second),
        say: 'The card and courier databases roll back, so c2 pays nothing.',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.last('votesNo', second) : null),
    question: 'The stock database votes no on c2’s order. The other two vote yes. What do they do then?',
    options: [
      {
        text: 'They commit: they voted yes',
        feedback:
          'Then c2 would pay for nothing. A yes is a promise to follow the decision, not the decision.',
      },
      {
        text: 'They abort as well',
        feedback: 'All or nothing: they are told to abort, and drop changes that nobody has seen.',
      },
      {
        text: 'They wait until an item is in stock again',
        feedback: 'A no is final. The transaction is aborted.',
      },
    ],
    answer: (story) => (valueAt(story, 'card', 'c2') === 1_000 && isQuiet(story) ? 1 : 0),
  },
  contrast: {
    say: 'Now the stock database’s yes vote on c1’s order is lost',
    change: { add: [onMessage('lost', VOTE_MS, 'drop', 'stock', 'k1', VOTE)] },
    claims: [
      guaranteesHold,
      {
        text: 'A missing vote counts as a no, so the order aborts although all three voted yes',
        holds: (story) =>
          operation(story, 'c1', 0)?.outcome === 'fail' && story.count('votesYes', first) === 3,
      },
      {
        text: 'c1 waited for the full vote timeout',
        holds: (story) => (tookUs(operation(story, 'c1', 0)) ?? 0) > VOTE_TIMEOUT_MS * MS,
      },
      { text: 'The last item goes to c2 instead', holds: (story) => isOk(story, 'c2', 0) },
    ],
    tradeoff: {
      title: 'A lost vote aborts the order, and holds its locks until the timeout.',
      sides: [{ name: 'All votes arrive' }, { name: 'One vote lost' }],
      rows: [latencyOf('c1'), longestLock],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'c1 has its order', holds: (story) => isOk(story, 'c1', 0) },
    {
      text: 'c2 is rejected, and has paid nothing',
      holds: (story) =>
        operation(story, 'c2', 0)?.outcome === 'fail' && valueAt(story, 'card', 'c2') === 1_000,
    },
    {
      text: 'One item, one payment and one courier are gone',
      holds: (story) =>
        valueAt(story, 'stock', 'item') === 0 &&
        valueAt(story, 'card', 'c1') === 960 &&
        valueAt(story, 'courier', 'slot') === 49,
    },
    { text: 'Nobody holds a lock, and nobody is in doubt', holds: isQuiet },
  ],
}
