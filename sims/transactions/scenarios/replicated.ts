// Lesson: a coordinator crash with decisions stored in a Raft cluster. Another coordinator finishes the transaction
// without manual intervention.

import { by, count, crash, guaranteesHold, MS, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, isOf, LONG_TIMEOUTS, order, requestSentBy, shop, topology } from './cluster.ts'
import { latencyOf, longestInDoubt } from './tradeoffs.ts'

/** Late enough that a Raft leader has been elected with any seed. */
const ORDER_MS = 1_500
const CRASH_MS = ORDER_MS + 47
export const OTHER_MS = ORDER_MS + 250
export const BACK_MS = ORDER_MS + 1_700

export const lastEnded = (story: Story) => story.last('aborts', isOf('c1.1'))

const goesAsScripted = (story: Story) =>
  story.settings.place === 'replicated' &&
  story.count('proposesAbort') > 0 &&
  story.count('waitsForLock', isOf('c2.1')) > 0 &&
  story.count('votesYes', isOf('c1.1')) === 3 &&
  story.count('aborts', isOf('c1.1')) === 3 &&
  lastEnded(story)!.atUs < BACK_MS * MS &&
  story.first('isDone', by('c2')) !== null

export const replicated: Scenario = {
  id: 'transactions/replicated',
  sim: 'transactions',
  title: 'Consensus: if the coordinator crashes, can another one decide?',
  blurb: 'Two-phase commit, with the decision stored on three Raft servers.',
  question: 'If the coordinator crashes after all vote yes, who can unblock the participants?',
  learnt:
    'If the decision is replicated by consensus, another coordinator can finish the transaction after a crash.',
  minutes: 5,
  after: 'transactions/coordinator-dies',
  seed: '3',
  topology: [...topology(shop(5), 2, 2), ...['r1', 'r2', 'r3'].map((id) => ({ id, process: 'server' }))],
  settings: {
    ...LONG_TIMEOUTS,
    place: 'replicated',
    clientTimeoutUs: 1_000 * MS,
  },
  rules: [],
  interventions: [
    order('order', ORDER_MS, 'c1'),
    crash('crash', CRASH_MS, 'k1'),
    order('other', OTHER_MS, 'c2'),
    restart('back', BACK_MS, 'k1'),
  ],
  durationUs: 4_500 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.place === 'replicated' ? requestSentBy(story, 'order') : null),
      say: '{node} places an order. There are two coordinators, and the decision is stored on three Raft servers.',
      about: 'c1>k1',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.last('votesYes', isOf('c1.1')),
        say: 'All three databases have voted yes. Now they are in doubt.',
        about: [
          'stock/transactions: voted yes',
          'card/transactions: voted yes',
          'courier/transactions: voted yes',
        ],
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'The coordinator k1 crashes before it gets the votes.',
        about: 'k1: crashed',
      },
      {
        at: (story) => story.first('proposesAbort'),
        say: 'A participant asks {node} for the outcome. {node} has no record of the votes, so it can only safely propose abort.',
        about: 'k2/proposals: abort',
        why: 'A commit needs every vote, and the votes went to k1. If k1 had already stored a commit, this proposal would lose to it.',
      },
      {
        at: (story) => story.first('clusterSays'),
        say: 'The Raft servers have decided to abort. From now on nobody can commit this order, not even k1.',
        about: 'r2/decisions: abort',
        why: 'The first decision in the Raft log wins. Every coordinator has to go through that log before it announces an outcome.',
        showsAnswer: true,
      },
      {
        at: (story) => lastEnded(story),
        say: 'All three databases have aborted and released their locks. k1 is still down.',
        about: ['stock/transactions: aborted', 'card/transactions: aborted', 'courier/transactions: aborted'],
      },
      {
        at: (story) => story.first('isDone', by('c2')),
        say: '{node}’s order, which was waiting for those locks, now commits.',
        about: 'k2>c2: OK',
      },
      {
        at: (story) => story.intervention('back'),
        say: 'The coordinator k1 restarts. Consensus let the others decide its order while it was down.',
        about: 'k1',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('crash') : null),
    question: 'The coordinator k1 is down, and all participants have voted yes. Can k2 decide in its place?',
    options: [
      {
        text: 'No: only k1 knows the votes',
        feedback:
          'k2 need not know the votes. It only has to make sure that k1 can no longer decide otherwise.',
      },
      {
        text: 'Yes: the Raft servers keep one decision, whoever proposes it',
        feedback:
          'If k1 had proposed to commit first, k2 would be told so. It had not, so k2’s abort is the decision.',
      },
    ],
    answer: (story) => ((lastEnded(story)?.atUs ?? 0) < BACK_MS * MS ? 1 : 0),
  },
  contrast: {
    say: 'Now the decision is stored only on k1’s disk',
    change: { settings: { place: 'apart' } },
    claims: [
      {
        text: 'k1 has crashed, and k2 cannot read its log. c2’s order blocks on the locks',
        about: ['k1: crashed', 'courier/transactions: waits for'],
        holds: (story) => story.count('waitsForLock') > 0,
      },
      guaranteesHold,
      {
        text: 'All three databases stay blocked until k1 restarts',
        about: 'k1>card: abort',
        holds: (story) => (lastEnded(story)?.atUs ?? 0) > BACK_MS * MS,
      },
    ],
    tradeoff: {
      title: 'Replicating the decision shortens blocking, but adds consensus to every commit.',
      sides: [
        { name: 'Decision stored in Raft', chooseWhen: 'A coordinator crash must not block transactions.' },
        {
          name: 'Single coordinator',
          chooseWhen: 'A coordinator restarts quickly enough that you can wait for it.',
        },
      ],
      rows: [
        longestInDoubt,
        latencyOf('c2'),
        (story) =>
          count('Decisions proposed to Raft', story.count('proposesCommit') + story.count('proposesAbort')),
      ],
      pictureAt: (story) => story.at((BACK_MS - 1) * MS),
    },
  },
}
