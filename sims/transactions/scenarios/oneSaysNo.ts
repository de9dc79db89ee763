// Lesson: two-phase commit in detail. One order gets all yes votes, and another gets one no. The variant loses a vote.

import { guaranteesHold, isOk, MS, operation, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  isOf,
  isSettled,
  onMessage,
  order,
  requestSentBy,
  SHOP_LABELS,
  shop,
  TIMERS,
  tookUs,
  topology,
  valueAt,
  valueIn,
  votesInFlight,
  withLabels,
} from './cluster.ts'
import { oneSaysNoEnding } from './oneSaysNoEnding.ts'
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

const lastVote = (story: Story) =>
  Math.max(story.last('votesNo', second)!.row, story.last('votesYes', second)!.row)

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
  topology: withLabels(topology(shop(1), 2), SHOP_LABELS),
  unusedParts: TIMERS,
  settings: { ...STEADY_LATENCY, voteTimeoutUs: VOTE_TIMEOUT_MS * MS },
  rules: [],
  interventions: [order('first', ORDER_MS, 'c1'), order('second', SECOND_MS, 'c2')],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Place the order', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => requestSentBy(story, 'first'),
      say: 'Alice orders the last item. Three databases, the participants, must all commit or all abort: Stock, Payment and Courier.',
      about: ['c1>k1', 'stock/inventory: 1'],
      why: 'Each database has its own write-ahead log, so no single local commit covers the order. Checkout coordinates them with two-phase commit.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.last('worked', first),
        say: 'Each participant stages its change: one item, $40 and one delivery slot. Nothing is committed yet.',
        about: ['stock/inventory: 1 → 0', 'card/cards ($): 1000 → 960', 'courier/inventory: 50 → 49'],
        why: 'These are ordinary open transactions. Any participant can still roll back on its own, and nobody else sees the new values.',
      },
      {
        at: (story) => story.last('asksToPrepare', first),
        say: 'Phase 1: the coordinator asks every participant to prepare, which means “can you promise to commit?”',
        about: ['k1>stock: prepare', 'k1>card: prepare', 'k1>courier: prepare'],
        why: 'A plain COMMIT could succeed in one database and fail in the next. Preparing brings out every reason to fail while all can still roll back.',
      },
      {
        at: (story) => {
          const row = votesInFlight(story)
          return row === null ? null : Math.max(row, story.last('votesYes', first)!.row)
        },
        say: 'All three log their change and vote yes. They are now in doubt: none may decide on its own.',
        about: ['stock>k1: vote yes', 'card>k1: vote yes', 'courier>k1: vote yes'],
        why: 'The coordinator will rely on each promise, so it has to survive a crash. That costs every participant an fsync before it replies.',
      },
      {
        at: (story) => story.last('decides', first),
        say: 'With three yes votes, the coordinator logs “commit”. Once that record is on disk, the decision is final.',
        about: ['k1/decision log: commit', 'k1/votes on Alice#1: yes'],
        why: 'This one write is the commit point for all three databases. After any crash, the record says how the order must end.',
      },
      {
        at: (story) => story.last('commits', first),
        say: 'Phase 2: all three are told to commit. They apply the change and release their locks.',
        about: ['k1>stock: commit', 'k1>card: commit', 'k1>courier: commit'],
        why: 'The participants commit at slightly different times. Each keeps its rows locked until then, so no other order can act on half of this one.',
      },
      {
        at: lastVote,
        say: 'Bob orders too. Payment and Courier vote yes, but Stock has 0 items and votes no.',
        about: ['stock>k1: vote no', 'card/transactions: voted yes', 'courier/transactions: voted yes'],
        why: 'Each participant checks only its own constraints. Bob has the money and a slot is free, but the inventory cannot go below zero.',
      },
      {
        at: (story) => story.last('decides', second),
        say: 'One no is enough. The coordinator tells the other two to abort.',
        about: ['k1>card: abort', 'k1>courier: abort'],
        why: 'A majority works for replicas, because they hold the same data. These databases each hold a different part of the order, so none can be outvoted.',
        showsAnswer: true,
      },
      {
        at: (story) => story.last('aborts', second),
        say: 'Payment and Courier roll back, although they voted yes. Bob pays nothing.',
        about: ['card/cards ($): Bob 1000', 'courier/transactions: aborted', 'stock/status: refused'],
        why: 'Their changes were only staged, so they can simply be discarded. Unlike in a saga, there is nothing to refund.',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? lastVote(story) : null),
    question: 'Stock votes no on Bob’s order. The other two vote yes. What do those two do next?',
    options: [
      {
        text: 'They commit: they are the majority',
        feedback: 'Then Bob would pay for nothing. A yes is only a promise to follow the decision.',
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
    answer: (story) => (valueAt(story, 'card', 'c2') === 1_000 && isSettled(story) ? 1 : 0),
  },
  contrast: {
    say: 'Now the same orders, but the network loses one vote',
    about: 'c1>k1',
    why: 'Every participant is healthy and able to commit. The coordinator, however, can only act on the votes that reach it.',
    change: { add: [onMessage('lost', VOTE_MS, 'drop', 'stock', 'k1', VOTE)] },
    claims: [
      guaranteesHold,
      {
        text: 'All three vote yes, but Stock’s vote is dropped',
        holds: (story) => story.intervention('lost') !== null && story.count('votesYes', first) === 3,
        about: 'stock>k1: vote yes',
        why: 'To the coordinator, a lost yes looks the same as a lost no or a crash. All three keep their locks while it waits.',
      },
      {
        text: 'The coordinator times out and counts the missing vote as a no. Alice’s request fails',
        holds: (story) =>
          operation(story, 'c1')?.outcome === 'fail' &&
          tookUs(operation(story, 'c1'))! > VOTE_TIMEOUT_MS * MS,
        about: ['k1>c1: missing vote', 'k1/status: no Stock vote'],
        why: 'The coordinator may abort at any time before it logs a commit, because nobody can have committed yet. A participant that voted yes has no such freedom.',
      },
      {
        text: 'Bob’s order was waiting for her locks. He gets the last item instead',
        holds: (story) => isOk(story, 'c2', 0),
        about: ['k1>c2: OK', 'k1/decision log: commit'],
        why: 'The abort left all three databases unchanged. The lost message cost time and one order, but the data stayed consistent.',
      },
    ],
    tradeoff: {
      title: 'A lost vote aborts the order, and holds its locks until the timeout.',
      sides: [{ name: 'All votes arrive' }, { name: 'One vote lost' }],
      rows: [latencyOf('c1', 'Alice'), longestLock],
      pictureAt: (story) => operation(story, 'c1')?.completedRow ?? null,
    },
  },
  ending: oneSaysNoEnding,
}
