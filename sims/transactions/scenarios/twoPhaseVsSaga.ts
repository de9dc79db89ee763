// Lesson: the coordinator crashes during an order that cannot be paid for. 2PC blocks, and a saga compensates.

import { by, count, crash, guaranteesHold, isOk, MS, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  FIXED_DELAYS,
  firstAfter,
  hasFixedDelays,
  isOf,
  isStep,
  lastOf,
  order,
  requestSentBy,
  SHOP_LABELS,
  TIMERS,
  topology,
  votesInFlight,
  withLabels,
} from './cluster.ts'
import { halfFinished, longestLock, occurrences, SAGA, TWO_PHASE } from './tradeoffs.ts'
import { twoPhaseVsSagaEnding } from './twoPhaseVsSagaEnding.ts'

const [FIRST, SECOND] = ['c1.1', 'c1.2']
/** Under 2PC, both votes are in flight at this time. In the saga, only step 1 has committed. */
const CRASH_MS = 357

export const bobTimesOut = (story: Story) =>
  story.first('isRefused', ({ node, fields }) => node === 'c2' && fields.why === 'lockTimeout')
const stockAborts = (story: Story) => firstAfter(story, 'back', 'aborts', isOf(SECOND))

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'twoPhase' &&
  story.follows('letsGoAtVote') &&
  hasFixedDelays(story) &&
  story.settings.workloadEveryUs === 0 &&
  story.count('commits', isOf(FIRST)) === 2 &&
  story.count('votesNo', ({ atUs }) => atUs < CRASH_MS * MS) === 1 &&
  story.first('waitsForLock', by('stock')) !== null &&
  story.intervention('crash') !== null &&
  bobTimesOut(story) !== null &&
  stockAborts(story) !== null

export const twoPhaseVsSaga: Scenario = {
  id: 'transactions/2pc-vs-saga-2',
  sim: 'transactions',
  title: '2PC vs sagas: block, or compensate?',
  blurb: 'One order changes two databases, and the server in charge crashes halfway through.',
  question: 'One order must change two databases. What happens if it is interrupted halfway?',
  learnt:
    'Two-phase commit is all or nothing, but it blocks: while the coordinator is down, a database that voted yes must keep its locks.',
  minutes: 5,
  seed: '1',
  topology: withLabels(topology({ stock: { item: 3 }, card: { c1: 50, c2: 100 } }, 2, 2), {
    ...SHOP_LABELS,
    k1: 'Shop A',
    k2: 'Shop B',
  }),
  unusedParts: [...TIMERS, 'decision log'],
  settings: {
    ...FIXED_DELAYS,
    workloadKeys: 2,
    lockTimeoutUs: 700 * MS,
    voteTimeoutUs: 2_500 * MS,
    idleUs: 2_500 * MS,
    inquireUs: 200 * MS,
    clientTimeoutUs: 2_000 * MS,
  },
  rules: [],
  interventions: [
    order('first', 50, 'c1'),
    order('second', 300, 'c1'),
    crash('crash', CRASH_MS, 'k1'),
    order('bob', 400, 'c2'),
    restart('back', 1_340, 'k1'),
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Place the order', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => requestSentBy(story, 'first'),
      say: 'Alice orders a $40 item. Stock and Payment are separate databases, and both must change, or neither.',
      about: ['c1>k1', 'stock/inventory: 3', 'card/cards ($): 50'],
      why: 'A database can only commit or roll back its own rows. If just one of these two commits, the shop gives an item away or charges for nothing.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: votesInFlight,
        say: 'Two-phase commit (2PC), phase 1: Shop A, the coordinator, asks whether both can commit. With their rows locked, both vote yes.',
        about: ['stock>k1: vote yes', 'card>k1: vote yes', 'stock/transactions: locked'],
        why: 'A yes vote is a promise to commit if told to. The lock keeps other orders away from the row, so that the promise can still be kept later.',
      },
      {
        at: (story) => lastOf(story, 'commits', FIRST, 2),
        say: 'Phase 2: the coordinator says commit, and both unlock. That leaves 2 items, and Alice has $10.',
        about: ['k1>stock: commit', 'k1>card: commit', 'card/cards ($): 10'],
        why: 'Only the coordinator sees all the votes, so it makes the decision. It commits only if every vote is yes.',
      },
      {
        at: (story) => story.intervention('crash')! - 1,
        say: 'Alice orders again, but cannot afford it. Payment votes no. Stock has locked the item and votes yes.',
        about: ['card>k1: vote no', 'stock>k1: vote yes', 'stock/transactions: locked'],
        why: 'Each database checks only its own rows. Stock has items left, and knows nothing about Alice’s balance.',
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'The coordinator crashes before it can announce a decision. Stock is in doubt: it has voted, but does not know the outcome.',
        about: ['k1: crashed', 'stock/transactions: voted yes'],
        why: 'Votes go only to the coordinator, so Stock never saw the no. Some implementations let participants ask each other, but that does not help if all voted yes.',
      },
      {
        at: (story) => story.first('waitsForLock', by('stock')),
        say: 'Stock must keep its lock. Bob orders through a second server, Shop B, and has to wait for that lock.',
        about: ['k2>stock', 'stock/transactions: waits for'],
        why: 'For all Stock knows, Payment has been told to commit, or to abort. Either guess could leave half an order, so it waits, and so does everyone who needs that row.',
        showsAnswer: true,
      },
      {
        at: bobTimesOut,
        say: 'Bob times out, although every server that he needs is running. The item stays locked until Shop A is back.',
        about: ['stock/transactions: locked', 'k2>c2: lock timeout', 'k1: crashed'],
        why: 'Shop B cannot free the lock, because any decision would be on Shop A’s disk. This is how one crash spreads to other customers.',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('crash') : null),
    question:
      'Stock voted yes, and has not seen Payment’s vote. The coordinator is down. What does Stock do?',
    options: [
      {
        text: 'Keep its lock and wait',
        feedback: 'After voting yes, a database has to wait for the decision.',
      },
      {
        text: 'Time out and abort',
        feedback: 'For all Stock knows, Payment voted yes and was told to commit.',
      },
      { text: 'Commit anyway', feedback: 'Payment voted no, so Alice would get the item for free.' },
    ],
    answer: (story) => (story.count('abortsAlone') === 0 ? 0 : 1),
  },
  contrast: {
    say: 'Now the same orders as sagas: Shop A, the orchestrator, has one database commit after the other, without a vote',
    about: 'k1: orchestrator',
    why: 'A saga splits one transaction into a sequence of local ones. No lock is held between the steps, so a finished step cannot simply be rolled back.',
    source: 'Garcia-Molina and Salem, “Sagas” (1987)',
    change: { settings: { protocol: 'orchestrated' } },
    claims: [
      guaranteesHold,
      {
        text: 'Alice’s first order takes two steps: Stock commits, and then Payment commits',
        holds: (story) => isOk(story, 'c1', 0),
        about: ['k1/steps of saga Alice#1: done', 'stock/inventory: 2', 'card/cards ($): 10'],
        why: 'When nothing fails, the result is the same as with 2PC. The orchestrator saves its progress after each step, so that it can resume after a crash.',
      },
      {
        text: 'Her second order takes an item, and then Shop A crashes. Stock shows 1: a partial result, since nobody has paid',
        holds: (story) => story.intervention('crash') !== null && story.count('does', isStep('c1.2/1')) === 1,
        about: ['k1: crashed', 'stock/inventory: 1'],
        why: 'Step 1 committed without waiting for Payment. Everyone can see its effect, although the order may still fail.',
      },
      {
        text: 'Nothing is locked, so this time Bob’s order succeeds while Shop A is down',
        holds: (story) => isOk(story, 'c2', 0),
        about: ['k2>c2: OK', 'stock/inventory: 0'],
        why: 'Stock released its lock as soon as its own step committed. The crash delays only the orders that Shop A was running.',
      },
      {
        text: 'Shop A restarts and resumes Alice’s stalled order. Payment refuses step 2, but step 1 has already committed',
        holds: (story) => story.count('stepRefused') === 1,
        about: ['card>k1: insufficient', 'card/cards ($): Alice 10', 'stock/inventory: 0'],
        why: 'Alice has only $10. Stock cannot roll back to its earlier count, because that would also erase Bob’s purchase.',
      },
      {
        text: 'So the saga compensates: a new transaction puts Alice’s item back, and the stock goes from 0 to 1',
        holds: (story) => story.count('undoes', by('stock')) === 1,
        about: ['k1>stock: undo', 'stock/inventory: 1', 'stock/saga steps: +1'],
        why: 'A compensation is application code that reverses a step, such as a restock or a refund. You have to write it yourself, and the orchestrator retries it until it succeeds.',
      },
    ],
    tradeoff: {
      title: '2PC blocks. A saga exposes partial results, then compensates.',
      sides: [TWO_PHASE, SAGA],
      rows: [
        longestLock,
        (story) => count('Bob’s orders that timed out', story.count('isRefused', by('c2'))),
        halfFinished,
        occurrences('Compensations', 'undoes'),
      ],
      pictureAt: (story) => (bobTimesOut(story) ?? story.first('undoes'))?.row ?? null,
    },
  },
  ending: twoPhaseVsSagaEnding(CRASH_MS),
}
