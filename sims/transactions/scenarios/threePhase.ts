// Lesson: three-phase commit does not block when the coordinator crashes, but in a partition one side commits and the
// other aborts.

import { between, guaranteesHold, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, isSettled, order, requestSentBy, shop, topology } from './cluster.ts'
import { longestInDoubt, splitDecisions, TWO_PHASE } from './tradeoffs.ts'

const ORDER_MS = 50
/**
 * At this time all participants have voted, and the pre-commit messages to the card and courier sites are less than
 * halfway along their links.
 */
const CUT_MS = ORDER_MS + 55
export const HEAL_MS = 1_500
const COORDINATOR_SIDE = ['k1', 'stock', 'c1']
const ISOLATED_SIDE = ['card', 'courier']

export const at = (story: Story, code: 'preCommits' | 'commits' | 'aborts', node: string) =>
  story.first(code, (note) => note.node === node && note.fields.tx === 'c1.1')

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'threePhase' &&
  at(story, 'preCommits', 'stock') !== null &&
  at(story, 'commits', 'stock') !== null &&
  at(story, 'commits', 'card') === null &&
  at(story, 'aborts', 'courier') !== null &&
  story.last('finishesAlone')!.atUs < HEAL_MS * MS

export const threePhase: Scenario = {
  id: 'transactions/three-phase',
  sim: 'transactions',
  title: 'Three-phase commit: does a third phase help?',
  blurb: 'Three-phase commit does not block when the coordinator crashes. This time the network splits.',
  question:
    'The coordinator reaches one of three databases. Each side believes that the other has crashed. What happens?',
  learnt:
    'Three-phase commit does not block when a node crashes. But in a partition, one side can commit and the other abort.',
  minutes: 4,
  after: 'transactions/coordinator-dies',
  seed: '1',
  topology: topology(shop(5), 1),
  settings: {
    latencyMinUs: 9_800,
    latencyMaxUs: 10_200,
    protocol: 'threePhase',
    voteTimeoutUs: 200 * MS,
    clientTimeoutUs: 3_000 * MS,
  },
  rules: [],
  interventions: [
    order('order', ORDER_MS, 'c1'),
    {
      id: 'near',
      atUs: 40 * MS,
      do: { kind: 'latency', links: [['k1', 'stock']], latency: { kind: 'constant', us: 4 * MS } },
    },
    {
      id: 'cut',
      atUs: CUT_MS * MS,
      do: { kind: 'cut', name: 'card and courier cut off', links: between(COORDINATOR_SIDE, ISOLATED_SIDE) },
    },
    { id: 'heal', atUs: HEAL_MS * MS, do: { kind: 'heal' } },
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order. All three databases are asked to vote.',
      about: 'c1>k1',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('tellsItWillCommit'),
        say: 'All vote yes. Before committing, {node} sends everyone a pre-commit message, which is the extra phase.',
        about: ['k1>stock: pre-commit', 'k1>card: pre-commit'],
        why: 'Pre-commit tells the participants that everyone voted yes. That is meant to let them finish without the coordinator.',
      },
      {
        at: (story) => story.intervention('cut'),
        say: 'A network partition separates the card and courier databases from the coordinator.',
        about: 'partition',
      },
      {
        at: (story) => at(story, 'preCommits', 'stock'),
        say: '{node} receives the pre-commit. The card and courier databases do not.',
        about: ['stock/transactions: pre-commit', 'card/transactions: voted yes'],
      },
      {
        at: (story) => story.first('decides'),
        say: '{node} gets no response from two databases and assumes that they have crashed. All had voted yes, so it commits.',
        about: 'k1/decision log: commit',
      },
      {
        at: (story) => at(story, 'commits', 'stock'),
        say: '{node} commits: the item is sold.',
        about: 'stock/inventory: 4',
      },
      {
        at: (story) => story.first('takesLead'),
        say: '{node} hears nothing from the coordinator and assumes that it has crashed. It takes over.',
        about: '{node}/status: took over',
      },
      {
        at: (story) => story.first('finishesAlone'),
        say: 'Neither database on this side received the pre-commit, so they abort.',
        about: 'card/transactions: aborted',
        why: 'The protocol assumes that every running node gets the pre-commit before anyone commits. A partition breaks that assumption.',
      },
      {
        at: (story) => story.intervention('heal'),
        say: 'The partition heals. The item is sold but unpaid, because each side mistook the partition for a crash.',
        about: ['stock/transactions: committed', 'card/transactions: aborted'],
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('cut') : null),
    question:
      'Only the stock database gets the pre-commit before the partition takes effect. What do the two sides do?',
    options: [
      {
        text: 'All wait until the partition heals',
        feedback: 'That would be two-phase commit. Three-phase commit was designed so that nobody waits.',
      },
      {
        text: 'Both sides commit',
        feedback: 'The card and courier databases never learn that all voted yes.',
      },
      {
        text: 'One side commits, the other aborts',
        feedback: 'Each side assumes that the other has crashed. Neither has.',
      },
    ],
    answer: (story) => (story.violations.some(({ invariant }) => invariant === 'ac1') ? 2 : 0),
  },
  contrast: {
    say: 'Now the same partition with two-phase commit',
    change: { settings: { protocol: 'twoPhase' } },
    claims: [
      {
        text: 'The card and courier databases cannot reach the coordinator, so they keep their locks',
        about: ['card/transactions: locked', 'courier/transactions: locked'],
        holds: (story) => story.count('inquires') > 0,
      },
      guaranteesHold,
      {
        text: 'The isolated databases waited for the partition to heal instead of deciding alone',
        about: ['card/transactions: committed', 'courier/transactions: committed'],
        holds: (story) => story.count('finishesAlone') === 0,
      },
      {
        text: 'All three reach the same decision',
        about: [
          'stock/transactions: committed',
          'card/transactions: committed',
          'courier/transactions: committed',
        ],
        holds: isSettled,
      },
    ],
    tradeoff: {
      title: 'In a partition, 3PC can split the decision. 2PC blocks instead.',
      sides: [
        {
          name: 'Three-phase commit (3PC)',
          chooseWhen: 'Message delays are bounded and partitions cannot happen, which is rare.',
        },
        TWO_PHASE,
      ],
      rows: [splitDecisions, longestInDoubt],
      pictureAt: (story) => story.at((HEAL_MS - 1) * MS),
    },
  },
}
