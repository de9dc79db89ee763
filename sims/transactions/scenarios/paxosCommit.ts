// Lesson: a coordinator crash under Paxos Commit. The three coordinators act as acceptors and store the votes, so
// another coordinator can finish the transaction.

import { by, count, crash, guaranteesHold, isOk, MS, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  firstAfter,
  isOf,
  LONG_TIMEOUTS,
  order,
  requestSentBy,
  shop,
  topology,
} from './cluster.ts'
import { latencyOf, longestInDoubt } from './tradeoffs.ts'

const ORDER_MS = 50
/** At this time all votes have been sent, and none has arrived. */
const CRASH_MS = 97
export const OTHER_MS = 300
export const BACK_MS = 1_200
const TX = 'c1.1'

export const isFirstOrder = isOf(TX)
export const lastEndUs = (story: Story, code: 'commits' | 'aborts') =>
  story.last(code, isFirstOrder)?.atUs ?? BACK_MS * MS

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'paxosCommit' &&
  story.count('takesOver', isFirstOrder) > 0 &&
  story.count('waitsForLock', isOf('c2.1')) > 0 &&
  story.count('commits', isFirstOrder) === 3 &&
  lastEndUs(story, 'commits') < BACK_MS * MS &&
  story.count('proposesYes', isFirstOrder) > 0 &&
  isOk(story, 'c2', 0)

export const paxosCommit: Scenario = {
  id: 'transactions/paxos-commit',
  sim: 'transactions',
  title: 'Paxos Commit: if the coordinator crashes, can another one finish?',
  blurb: 'The votes are stored on three coordinators, so one crash does not block the transaction.',
  question: 'If the coordinator crashes when all have voted yes, must everyone wait for it?',
  learnt:
    'In Paxos Commit a majority of acceptors stores every vote, so another coordinator can find the outcome and finish.',
  minutes: 5,
  after: 'transactions/replicated',
  seed: '3',
  topology: topology(shop(5), 2, 3),
  settings: { ...LONG_TIMEOUTS, protocol: 'paxosCommit', inquireUs: 200 * MS },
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
      at: (story) => (story.settings.protocol === 'paxosCommit' ? requestSentBy(story, 'order') : null),
      say: '{node} places an order. The coordinator k1 leads it, and all three coordinators can store votes: they are the acceptors.',
      about: 'c1>k1',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.last('votesYes', isFirstOrder),
        say: 'All three databases have voted yes. They send their votes to two of the three acceptors: a majority.',
        about: [
          'stock/transactions: voted yes',
          'card/transactions: voted yes',
          'courier/transactions: voted yes',
        ],
        why: 'Any two majorities share an acceptor. Once a majority has stored a vote, every later leader will find it.',
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'The coordinator k1 crashes before it gets the votes.',
        about: 'k1: crashed',
      },
      {
        at: (story) => story.first('acceptsAll', by('k2')),
        show: 'log',
        say: '{node} has all three votes, and writes them to disk.',
        about: 'k2/votes on c1.1: yes',
      },
      {
        at: (story) => firstAfter(story, 'crash', 'inquires', isFirstOrder),
        say: '{node} asks for the outcome of {tx}. k1 does not answer.',
        about: '{node}/status: blocked',
      },
      {
        at: (story) => story.first('takesOver', isFirstOrder),
        say: '{node} takes over {tx} from k1. It asks the acceptors for the votes that they have stored.',
        about: 'k2>k3: ballot',
      },
      {
        at: (story) => story.first('proposesYes', isFirstOrder),
        say: 'A majority of acceptors respond, and every database has a stored yes vote, so {node} must propose commit.',
        about: 'k2>k3: propose commit',
        why: 'k1 may already have committed on the basis of these votes. Proposing the stored values ensures that both leaders reach the same outcome.',
      },
      {
        at: (story) => story.first('isChosen', isFirstOrder),
        say: 'A majority accepts the proposal. {tx} is committed, without k1.',
        about: 'k3>k2: accepted',
      },
      {
        at: (story) => story.last('commits', isFirstOrder),
        say: 'All three databases have committed and released their locks. k1 is still down.',
        about: [
          'stock/transactions: committed',
          'card/transactions: committed',
          'courier/transactions: committed',
        ],
      },
      {
        at: (story) => story.first('isDone', by('c2')),
        say: '{node}’s order, which was waiting for those locks, now commits.',
        about: 'k2>c2: OK',
      },
      {
        at: (story) => story.intervention('back'),
        say: 'The coordinator k1 restarts. It can learn the outcome from the other acceptors.',
        about: 'k1',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? firstAfter(story, 'crash', 'inquires', isFirstOrder) : null),
    question: 'The coordinator k1 is down, and never announced a decision. What happens to the order?',
    options: [
      {
        text: 'Nothing, until k1 is back',
        feedback: 'That would be two-phase commit. Here two other coordinators can find out the votes.',
      },
      {
        text: 'It is aborted, before k1 is back',
        feedback:
          'k2 stored every yes vote, so the order may already be committed. Aborting would be unsafe.',
      },
      {
        text: 'It is committed, before k1 is back',
        feedback: 'k2 stored every yes vote. A new leader that finds those votes must propose commit.',
      },
    ],
    answer: (story) => {
      if (lastEndUs(story, 'commits') < BACK_MS * MS) return 2
      return lastEndUs(story, 'aborts') < BACK_MS * MS ? 1 : 0
    },
  },
  contrast: {
    say: 'Now plain two-phase commit, where only k1 receives the votes',
    change: { settings: { protocol: 'twoPhase' } },
    claims: [
      {
        text: 'k1 has crashed, and no other coordinator can take over. c2’s order blocks on the locks',
        about: ['k1: crashed', 'k2/status: waits'],
        holds: (story) => story.count('waitsForLock') > 0,
      },
      guaranteesHold,
      {
        text: 'All three databases stay blocked until k1 restarts, and then abort',
        about: 'k1>card: abort',
        holds: (story) =>
          story.count('commits', isFirstOrder) === 0 &&
          (story.first('aborts', isFirstOrder)?.atUs ?? 0) > BACK_MS * MS,
      },
    ],
    tradeoff: {
      title: 'Paxos Commit survives a coordinator crash, at the cost of extra disk writes.',
      sides: [
        { name: 'Paxos Commit', chooseWhen: 'A coordinator crash must not block transactions.' },
        {
          name: 'Two-phase commit (2PC)',
          chooseWhen: 'A coordinator restarts quickly enough that you can wait for it.',
        },
      ],
      rows: [
        longestInDoubt,
        latencyOf('c2'),
        (story) => count('Disk syncs per transaction', story.truth.forced / Math.max(1, story.truth.begun)),
      ],
      pictureAt: (story) => story.at((BACK_MS - 1) * MS),
    },
  },
}
