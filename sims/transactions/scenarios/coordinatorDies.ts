// Lesson: the coordinator crashes after all participants have voted yes. The participants must hold their locks, and
// cannot resolve the transaction by waiting or by asking each other. A second client is blocked because the stock row
// is locked.

import { crash, MS, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  firstAfter,
  isOf,
  LONG_TIMEOUTS,
  lastOf,
  order,
  requestSentBy,
  SHOP,
  shop,
  topology,
} from './cluster.ts'
import { longestInDoubt, splitDecisions } from './tradeoffs.ts'

const ORDER_MS = 50
/** At this time all votes have been sent, and no decision has been made. */
const CRASH_MS = 97
/**
 * The crash time in the scenario's variant, when the commit has been sent to one participant but not yet to the next.
 */
const LATER_MS = 133
export const OTHER_MS = 300
export const BACK_MS = 1_200

const TX = 'c1.1'

/** Whether the coordinator is down and all three participants are in doubt until the coordinator restarts. */
function isBlocked(story: Story): boolean {
  const row = story.intervention('back')
  if (row === null || story.node('k1', row - 1).up) return false
  return SHOP.every(
    (site) => story.node(site, row - 1, 'participant').memory?.tasks[TX]?.phase === 'prepared',
  )
}

export const coordinatorDies: Scenario = {
  id: 'transactions/coordinator-dies',
  sim: 'transactions',
  title: 'Two-phase commit: what if the coordinator crashes after the votes?',
  blurb: 'Two-phase commit: three databases have voted yes, and the coordinator is down.',
  question: 'All three databases have voted yes, and the coordinator is down. What can they safely do?',
  learnt:
    'Two-phase commit can block: after a yes vote, participants keep their locks until they learn the outcome.',
  minutes: 5,
  seed: '3',
  topology: topology(shop(5), 2, 2),
  settings: LONG_TIMEOUTS,
  rules: [],
  interventions: [
    order('order', ORDER_MS, 'c1'),
    crash('crash', CRASH_MS, 'k1'),
    order('other', OTHER_MS, 'c2'),
    restart('back', BACK_MS, 'k1'),
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order that must update three databases atomically: stock, card and courier.',
      about: 'c1>k1',
    },
    {
      at: (story) => lastOf(story, 'worked', TX, 3),
      say: 'All three databases have locked their rows and staged their changes, which are not visible yet.',
      about: [
        'stock/transactions: holds lock',
        'card/transactions: holds lock',
        'courier/transactions: holds lock',
      ],
    },
    {
      at: (story) => lastOf(story, 'votesYes', TX, 3),
      say: 'k1 sends prepare, and all three vote yes. They are now in doubt: none may decide on its own.',
      about: [
        'stock/transactions: voted yes',
        'card/transactions: voted yes',
        'courier/transactions: voted yes',
      ],
      why: 'A yes vote hands the decision to the coordinator. Each database must stay able to commit or abort, so it keeps its locks.',
    },
    {
      at: (story) => (isBlocked(story) ? story.intervention('crash') : null),
      say: 'The coordinator k1 crashes before it gets the votes.',
      about: 'k1: crashed',
    },
    {
      at: (story) =>
        isBlocked(story) && story.follows('letsGoAtVote') ? requestSentBy(story, 'other') : null,
      say: '{node} orders through k2 and needs the same locked rows. k2 cannot free them, because only k1 knows the decision.',
      about: ['c2>k2', 'stock/transactions: locked'],
    },
    {
      at: (story) => (isBlocked(story) ? firstAfter(story, 'crash', 'inquires', isOf(TX)) : null),
      say: '{node} asks the coordinator for the outcome of {tx}. There is no reply.',
      about: '{node}>k1: decided?',
      why: 'The coordinator may have told another database either outcome before it crashed. Any guess could contradict that.',
    },
    {
      at: (story) => (isBlocked(story) ? story.intervention('back') : null),
      show: 'log',
      say: 'The coordinator restarts. Its log has no decision.',
      about: 'k1/decision log: no record',
    },
    {
      at: (story) => story.first('presumes', ({ fields }) => fields.tx === TX && fields.outcome === 'abort'),
      say: 'With no decision in its log, {node} tells {from} to abort. This rule is called presumed abort.',
      about: 'k1>{from}: abort',
      why: 'A commit is always logged before it is announced. Without a record, nobody can have committed.',
    },
    {
      at: (story) => (isBlocked(story) ? lastOf(story, 'aborts', TX, 3) : null),
      say: 'c1’s order is aborted, and all three databases finally release their locks.',
      about: ['stock/transactions: aborted', 'card/transactions: aborted', 'courier/transactions: aborted'],
    },
  ],
  predict: {
    at: (story) => (isBlocked(story) ? firstAfter(story, 'crash', 'inquires', isOf(TX)) : null),
    question: 'All three voted yes, and the coordinator is down. What can they safely do?',
    options: [
      {
        text: 'Abort after a timeout',
        feedback:
          'None of them knows what the coordinator did before it crashed. It may have told another one to commit.',
      },
      {
        text: 'Commit, since all voted yes',
        feedback:
          'A participant does not know the other votes, and the coordinator may have decided to abort.',
      },
      {
        text: 'Keep their locks and wait',
        feedback: 'Any unilateral choice could contradict the coordinator, so a participant can only wait.',
      },
    ],
    answer: (story) => (story.count('abortsAlone') === 0 ? 2 : null),
  },
  contrast: {
    say: 'Now participants abort on a timeout, and k1 crashes just after sending its first commit',
    change: {
      rules: ['abortsAfterYes'],
      settings: { sendGapUs: 20 * MS },
      without: ['crash'],
      add: [crash('later', LATER_MS, 'k1')],
    },
    claims: [
      {
        text: 'The stock database receives the decision and commits. The other two never hear it',
        about: 'stock/transactions: committed',
        holds: (story) => story.count('commits') > 0,
      },
      {
        text: 'Another database times out and aborts the same order. The item is sold but never paid for',
        about: ['stock/transactions: committed', 'card/transactions: aborted'],
        holds: (story) => story.violations.some(({ invariant }) => invariant === 'ac1'),
      },
    ],
    tradeoff: {
      title: 'Waiting blocks. Aborting on a timeout breaks atomicity if a commit was already sent.',
      sides: [{ name: 'Wait (crash before the decision)' }, { name: 'Abort on timeout (crash mid-commit)' }],
      rows: [splitDecisions, longestInDoubt],
    },
  },
}
