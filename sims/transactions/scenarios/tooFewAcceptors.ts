// Lesson: Paxos Commit without a majority of acceptors. The leader must wait, even though it has every vote.

import { by, crash, MS, restart, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, isOf, order, requestSentBy, shop, topology } from './cluster.ts'
import { itemsLeft, revenue, splitDecisions } from './tradeoffs.ts'

const ORDER_MS = 50
export const BACK_MS = 1_200
/**
 * The time at which the leader crashes in the variant, where it notifies sites one at a time. By then it has sent the
 * outcome to only one site.
 */
const DIES_MS = 133
const TX = 'c1.1'

export const isFirstOrder = isOf(TX)

export function endedUs(story: Story): readonly number[] {
  return (['commits', 'aborts'] as const).flatMap((code) => {
    const first = story.first(code, isFirstOrder)
    return first === null ? [] : [first.atUs]
  })
}

const isBroken = (story: Story, promise: string) =>
  story.violations.some(({ invariant }) => invariant === promise)

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'paxosCommit' &&
  story.follows('countsMinority') &&
  story.count('votesYes', isFirstOrder) === 3 &&
  story.count('commits', isFirstOrder) === 3 &&
  Math.min(...endedUs(story)) > BACK_MS * MS

export const tooFewAcceptors: Scenario = {
  id: 'transactions/too-few-acceptors',
  sim: 'transactions',
  title: 'Paxos Commit: two of three acceptors are down. Can the leader decide?',
  blurb: 'With three acceptors, Paxos Commit tolerates one crash. Here two have crashed.',
  question: 'If the leader k1 has a yes from all participants on disk, can it commit?',
  learnt:
    'Without a majority of its acceptors, Paxos Commit can neither commit nor abort. Three acceptors survive one crash, five survive two.',
  minutes: 4,
  after: 'transactions/paxos-commit',
  seed: '1',
  topology: topology(shop(5), 1, 3),
  settings: { ...STEADY_LATENCY, protocol: 'paxosCommit', clientTimeoutUs: 1_500 * MS },
  rules: [],
  interventions: [
    crash('crash-k2', 30, 'k2'),
    crash('crash-k3', 40, 'k3'),
    order('order', ORDER_MS, 'c1'),
    restart('back-k3', BACK_MS, 'k3'),
    restart('back-k2', BACK_MS + 100, 'k2'),
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.protocol === 'paxosCommit' ? requestSentBy(story, 'order') : null),
      say: '{node} places an order. The coordinators are also the acceptors. Two of the three, k2 and k3, are down.',
      about: ['c1>k1', 'k2: crashed', 'k3: crashed'],
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('acceptsAll', by('k1')),
        say: '{node} has three yes votes, and writes them to disk.',
        about: 'k1/votes on c1.1: yes',
      },
      {
        at: (story) => story.first('heardAccepted', by('k1')),
        say: 'One acceptor has stored the votes: {node} itself. A majority needs one more, and the other two are down.',
        about: 'k1/status: 1 accepted',
        why: 'k2 and k3 could later form a majority without k1. They would find no votes and abort, so committing now is unsafe.',
      },
      {
        at: (story) => story.first('inquires'),
        say: '{node} asks for the outcome of {tx}. It is not decided yet, so all databases keep their locks.',
        about: ['stock/transactions: locked', 'card/transactions: locked', 'courier/transactions: locked'],
      },
      {
        at: (story) => story.first('claims', by('k1')),
        say: '{node} starts a new ballot, but even aborting requires a majority.',
        about: 'k1/status: needs 2',
        why: 'k1 cannot tell a crash from a partition. The other two might have received the votes and committed.',
        showsAnswer: true,
      },
      {
        at: (story) => story.intervention('back-k3'),
        say: 'The coordinator k3 restarts. Two of three acceptors are a majority.',
        about: 'k3',
      },
      {
        at: (story) => story.first('isChosen'),
        say: 'A majority has stored the votes. {tx} is committed.',
        about: 'k1/decision log: commit',
      },
      {
        at: (story) => story.last('commits', isFirstOrder),
        say: 'All three databases have committed. With five acceptors, two could be down and nobody would have to wait.',
        about: [
          'stock/transactions: committed',
          'card/transactions: committed',
          'courier/transactions: committed',
        ],
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.first('heardAccepted', by('k1')) : null),
    question:
      'The leader k1 has three yes votes on disk, and both other acceptors are down. What can it safely do?',
    options: [
      {
        text: 'Commit: all voted yes',
        feedback:
          'If k1 told one database and crashed, the other two acceptors could restart, know nothing of it, and abort.',
      },
      {
        text: 'Abort: that is always safe',
        feedback:
          'In general k1 cannot know that k2 did not get the votes before it crashed. Then k2 and k3 could commit.',
      },
      {
        text: 'Neither: it waits for one of the two',
        feedback:
          'Two of three must store the outcome, so that any two of three will find it. k1 waits for one of them.',
      },
    ],
    answer: (story) => {
      const firstUs = Math.min(...endedUs(story))
      if (firstUs > BACK_MS * MS) return 2
      return story.count('commits', isFirstOrder) > 0 ? 0 : 1
    },
  },
  contrast: {
    say: 'Now k1 decides without a majority, tells one database, and crashes',
    change: {
      rules: ['countsMinority'],
      settings: { sendGapUs: 20 * MS },
      add: [crash('dies', DIES_MS, 'k1')],
    },
    claims: [
      {
        text: 'k1 commits although no other acceptor has the votes',
        about: 'k1/decision log: commit',
        holds: (story) => isBroken(story, 'onlyChosen'),
      },
      {
        text: 'k2 and k3 restart, find no votes, and abort an order that the stock database has committed',
        about: ['stock/transactions: committed', 'card/transactions: aborted'],
        holds: (story) =>
          isBroken(story, 'ac1') &&
          story.count('commits', (note) => isFirstOrder(note) && note.node === 'stock') === 1 &&
          story.count('aborts', isFirstOrder) === 2,
      },
    ],
    tradeoff: {
      title: 'Deciding without a majority splits the transaction.',
      sides: [{ name: 'Majority of acceptors' }, { name: 'One acceptor' }],
      rows: [splitDecisions, itemsLeft, revenue],
    },
  },
}
