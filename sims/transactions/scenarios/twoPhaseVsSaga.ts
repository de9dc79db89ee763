// The first lesson runs two transfers, first with 2PC and then as sagas. One transfer succeeds, and the coordinator
// crashes during the other.

import { by, count, crash, guaranteesHold, isOk, MS, restart, tell } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, isOf, lastOf, requestSentBy, topology, valueAt, withLabels } from './cluster.ts'
import { halfFinished, inconsistentReads, longestLock, SAGA, TWO_PHASE } from './tradeoffs.ts'

const LABELS: Readonly<Record<string, string>> = {
  k1: 'Payments',
  k2: 'Reports',
  p1: 'Bank A',
  p2: 'Bank B',
  c1: 'Alice',
  c2: 'Bob',
}
const TRANSFER = { name: 'transfer', from: 'a1', to: 'a2', amount: 10 }
const [FIRST, SECOND] = ['c1.1', 'c1.2']
/**
 * At this time, under 2PC, both votes are in flight. In the saga, step 1 has committed and step 2 has not been sent.
 */
const CRASH_MS = 359
const READS_MS = [400, 680, 960, 1_240, 2_000]

const blockedRead = (story: Story) =>
  story.first('isRefused', ({ fields }) => fields.request === 'c2.1' && fields.why === 'lockTimeout')
const hasBalances = (story: Story, a: number, b: number) =>
  valueAt(story, 'p1', 'a1') === a && valueAt(story, 'p2', 'a2') === b

function goesAsScripted(story: Story): boolean {
  const [voted, aborted] = [lastOf(story, 'votesYes', SECOND, 2), story.first('aborts', isOf(SECOND))]
  return (
    story.settings.protocol === 'twoPhase' &&
    story.settings.concurrency === 'locks' &&
    story.follows('letsGoAtVote') &&
    story.count('commits', isOf(FIRST)) === 2 &&
    voted !== null &&
    voted.atUs < CRASH_MS * MS &&
    aborted !== null &&
    aborted.row > story.intervention('back')!
  )
}

export const twoPhaseVsSaga: Scenario = {
  id: 'transactions/2pc-vs-saga',
  sim: 'transactions',
  title: '2PC vs sagas: what does a crash cost?',
  blurb: 'Move money between two banks, and crash the coordinator halfway through.',
  question: 'What do other users see when a transfer is interrupted?',
  learnt:
    'Two-phase commit with locking hides partial results, but participants must hold those locks while the coordinator is down.',
  minutes: 4,
  seed: '1',
  topology: withLabels(topology({ p1: { a1: 100 }, p2: { a2: 100 } }, 2, 2), LABELS),
  settings: {
    latencyMinUs: 10 * MS,
    latencyMaxUs: 10 * MS,
    diskSyncUs: 8 * MS,
    clientTimeoutUs: 1_500 * MS,
    workload: 'transfers',
    workloadKeys: 2,
  },
  rules: [],
  interventions: [
    tell('first', 50, 'c1', TRANSFER),
    tell('second', 300, 'c1', TRANSFER),
    crash('crash', CRASH_MS, 'k1'),
    restart('back', 1_540, 'k1'),
    ...READS_MS.map((atMs, i) => tell(`read${i + 1}`, atMs, 'c2', { name: 'audit' })),
  ].sort((a, b) => a.atUs - b.atUs),
  durationUs: 2_200 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Transfer $10', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'first'),
      say: 'Alice transfers $10 from Bank A to Bank B. Both balances must change, or neither.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('asksToPrepare', isOf(FIRST)),
        say: 'Two-phase commit (2PC), phase 1: a coordinator locks both accounts and asks the banks to prepare.',
      },
      {
        at: (story) => story.first('decides', isOf(FIRST)),
        say: 'Both banks vote yes, which is a promise to commit if told to.',
      },
      {
        at: (story) => lastOf(story, 'commits', FIRST, 2),
        say: 'Phase 2: the coordinator says commit. Both balances change, and the locks are released.',
      },
      {
        at: (story) => lastOf(story, 'votesYes', SECOND, 2),
        say: 'Alice transfers another $10. Again, both banks lock the account and vote yes.',
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'The coordinator crashes before it announces a decision.',
      },
      {
        at: blockedRead,
        say: 'The banks must keep their locks and wait. Bob asks Reports for both balances, and times out.',
        showsAnswer: true,
      },
      {
        at: (story) => lastOf(story, 'aborts', SECOND, 2),
        say: 'The coordinator restarts and aborts the undecided transfer. Only now are the locks released.',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('crash') : null),
    question: 'Both banks voted yes, and the coordinator is down. What do they do?',
    options: [
      {
        text: 'Keep their locks and wait',
        feedback: 'After voting yes, a participant has to wait for the decision.',
      },
      {
        text: 'Time out and abort',
        feedback: 'Aborting is unsafe: the other bank might have been told to commit.',
      },
      {
        text: 'Commit anyway',
        feedback: 'Committing is unsafe: the other bank might have been told to abort.',
      },
    ],
    answer: (story) => (story.count('abortsAlone') === 0 ? 0 : 1),
  },
  contrast: {
    say: 'Now the same transfer as a saga: an orchestrator runs one local transaction at a time',
    change: { settings: { protocol: 'orchestrated' } },
    claims: [
      guaranteesHold,
      {
        text: 'Step 1: Bank A commits the debit immediately, without waiting for Bank B',
        holds: (story) => story.count('does', by('p1')) > 0,
      },
      {
        text: 'Step 2: Bank B commits the credit. Had it refused, a compensating action would refund Bank A',
        holds: (story) => story.count('does', by('p2')) > 0,
      },
      {
        text: 'During the second transfer, the orchestrator crashes between the debit and the credit',
        holds: (story) =>
          story.intervention('crash') !== null &&
          story.count('does', ({ atUs }) => atUs < CRASH_MS * MS) === 3,
      },
      {
        text: 'Nothing is locked, so Bob’s read succeeds. But he sees a total of $190 instead of $200',
        holds: (story) => story.first('isTold')?.fields.total === 190,
      },
      {
        text: 'The orchestrator restarts and finishes the transfer. Bob’s next read shows $200',
        holds: (story) => hasBalances(story, 80, 120) && story.last('isTold')?.fields.total === 200,
      },
    ],
    tradeoff: {
      title: '2PC blocks. A saga exposes partial results.',
      sides: [TWO_PHASE, SAGA],
      rows: [
        longestLock,
        {
          measure: (story) =>
            count('Reads blocked', story.count('isRefused', by('c2')), story.count('asks', by('c2'))),
        },
        halfFinished,
        inconsistentReads,
      ],
      pictureAt: (story) => (blockedRead(story) ?? story.first('isTold'))?.row ?? null,
    },
  },
  claims: [
    guaranteesHold,
    {
      text: 'All four reads during the outage fail',
      holds: (story) => story.count('isRefused', by('c2')) === 4,
    },
    { text: 'The read after it sees $200', holds: (story) => story.first('isTold')?.fields.total === 200 },
    {
      text: 'Alice’s retry completes the second transfer',
      holds: (story) => isOk(story, 'c1', 1) && hasBalances(story, 80, 120),
    },
  ],
}
