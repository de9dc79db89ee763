// What the stories of commit protocols and locks say, step by step.

import type { Memory } from '../../sims/transactions/protocol/state.ts'
import { isOf, isSettled, tookUs, valueAt } from '../../sims/transactions/scenarios/cluster.ts'
import * as coordinatorDies from '../../sims/transactions/scenarios/coordinatorDies.ts'
import * as deadlockFound from '../../sims/transactions/scenarios/deadlockFound.ts'
import * as lookAgain from '../../sims/transactions/scenarios/lookAgain.ts'
import * as paxosCommit from '../../sims/transactions/scenarios/paxosCommit.ts'
import * as replicated from '../../sims/transactions/scenarios/replicated.ts'
import * as threePhase from '../../sims/transactions/scenarios/threePhase.ts'
import * as tooFewAcceptors from '../../sims/transactions/scenarios/tooFewAcceptors.ts'
import type { Story } from '../../sims/transactions/system.ts'
import { by, isOk, MS, nodeNamed, operation } from '../../src/kit/index.ts'
import { always, type Fact, type Facts, guaranteesHold, required } from './facts.ts'
import {
  areChangesStaged,
  asks,
  changed,
  isAnswered,
  isBack,
  isFree,
  isLost,
  isPrepared,
  isRunning,
  isTold,
  isUp,
  isWaiting,
  latest,
  SITES,
  said,
  task,
  value,
} from './transactionsMoments.ts'

const countYesVotes = (story: Story) => story.count('votesYes', isOf('c1.1'))

/** The time from when the deadlock formed until its victim was aborted, or null if there was no victim. */
function waitedUs(story: Story): number | null {
  const [waits, givesWay] = [story.last('waitsForLock'), story.first('endsCircle')]
  return waits === null || givesWay === null ? null : givesWay.atUs - waits.atUs
}

const secondTransferResult = (story: Story) => operation(story, 'c2', 0)?.result

const conflicts = (story: Story) => story.count('rowLocked') + story.count('rowChanged')

const hasPaidOnce: Fact = ({ story }) =>
  valueAt(story, 'stock', 'item') === 4 && valueAt(story, 'card', 'c1') === 960

export const facts: Facts = {
  'transactions/coordinator-dies': {
    steps: [
      asks,
      (m) =>
        value(m, 'stock', 'item') === 5 && SITES.every((site) => task(m, site, said(m, 0)) !== undefined),
      (m) => isPrepared(m),
      (m) => !isUp(m, 'k1') && isPrepared(m),
      (m) => asks(m) && isPrepared(m) && m.story.count('waitsForLock', ({ row }) => row > m.row) > 0,
      (m) => !isUp(m, 'k1') && isPrepared(m, said(m, 0)),
      (m) => isUp(m, 'k1') && !m.node('k1').disk.log.some(({ kind }: { kind: string }) => kind === 'commit'),
      (m) => m.story.count('decides', ({ params }) => params[0] === said(m, 1)) === 0,
      (m) => isFree(m) && value(m, 'stock', 'item')! - value(m, 'courier', 'slot')! === 5 - 50,
    ],
    question: (m) => isPrepared(m) && !isUp(m, 'k1'),
    feedback: [always, always, always],
    atEnd: {
      guaranteesHold,
      'All three had voted yes': ({ story }) => countYesVotes(story) === 3,
      'None of them releases its locks before the coordinator is back': ({ story }) =>
        (story.first('aborts', isOf('c1.1'))?.atUs ?? 0) > coordinatorDies.BACK_MS * MS &&
        story.count('commits', isOf('c1.1')) === 0,
      'In the end nothing is locked, and item and courier are taken together or not at all': ({ story }) =>
        isSettled(story) &&
        5 - (valueAt(story, 'stock', 'item') ?? 0) === 50 - (valueAt(story, 'courier', 'slot') ?? 0),
      'c2, who came later, had to wait for the coordinator as well': ({ story }) =>
        (tookUs(operation(story, 'c2', 0)) ?? 0) > (coordinatorDies.BACK_MS - coordinatorDies.OTHER_MS) * MS,
      'c1 asked again when the coordinator was back': ({ story }) => story.count('retries', by('c1')) > 0,
    },
  },
  'transactions/replicated': {
    steps: [
      (m) => asks(m) && m.story.settings.place === 'replicated',
      (m) => isPrepared(m),
      (m) => !isUp(m, 'k1') && isPrepared(m),
      (m) => m.told.node !== 'k1' && !isUp(m, 'k1') && m.story.first('inquires')!.row < m.row,
      (m) => m.story.count('commits', ({ params }) => params[0] === 'c1.1') === 0,
      (m) => isFree(m) && !isUp(m, 'k1') && value(m, 'card', 'c1') === 1_000,
      (m) => isAnswered(m) && m.story.count('waitsForLock', ({ row }) => row < m.row) > 0,
      (m) => isUp(m, 'k1') && isFree(m),
    ],
    question: (m) => isPrepared(m) && !isUp(m, 'k1'),
    feedback: [always, (m) => m.story.count('proposesAbort', ({ node }) => node === 'k2') > 0],
    atEnd: {
      guaranteesHold,
      'All had voted yes': ({ story }) => story.count('votesYes', isOf('c1.1')) === 3,
      'The doubt ended while k1 was down': ({ story }) =>
        (replicated.lastEnded(story)?.atUs ?? replicated.BACK_MS * MS) < replicated.BACK_MS * MS,
      'c2 was served while k1 was down': ({ story }) =>
        (tookUs(operation(story, 'c2', 0)) ?? replicated.BACK_MS * MS) <
        (replicated.BACK_MS - replicated.OTHER_MS) * MS,
      'In the end everything is free': ({ story }) => isSettled(story),
    },
  },
  'transactions/paxos-commit': {
    steps: [
      (m) => asks(m) && isRunning('paxosCommit')(m),
      (m) => isPrepared(m),
      (m) => !isUp(m, 'k1') && isPrepared(m),
      always,
      (m) => isPrepared(m, said(m, 0)) && !isUp(m, 'k1'),
      (m) => m.told.node !== 'k1' && !isUp(m, 'k1'),
      (m) => isPrepared(m) && !isUp(m, 'k1'),
      (m) => !isUp(m, 'k1'),
      (m) => isFree(m) && !isUp(m, 'k1') && value(m, 'card', 'c1') === 960,
      (m) => isAnswered(m) && m.story.count('waitsForLock', ({ row }) => row < m.row) > 0,
      isBack('k1'),
    ],
    question: (m) => !isUp(m, 'k1') && isPrepared(m),
    feedback: [isRunning('paxosCommit'), isRunning('paxosCommit'), isRunning('paxosCommit')],
    atEnd: {
      guaranteesHold,
      'All had voted yes': ({ story }) => story.count('votesYes', paxosCommit.isFirstOrder) === 3,
      'All three committed while k1 was down': ({ story }) =>
        story.count('commits', paxosCommit.isFirstOrder) === 3 &&
        paxosCommit.lastEndUs(story, 'commits') < paxosCommit.BACK_MS * MS,
      'c2 was served while k1 was down': ({ story }) =>
        (tookUs(operation(story, 'c2', 0)) ?? paxosCommit.BACK_MS * MS) <
        (paxosCommit.BACK_MS - paxosCommit.OTHER_MS) * MS,
      'In the end c1 is told that it has it': ({ story }) => isOk(story, 'c1', 0),
      'In the end everything is free': ({ story }) => isSettled(story),
    },
  },
  'transactions/too-few-acceptors': {
    steps: [
      (m) => asks(m) && !isUp(m, 'k2') && !isUp(m, 'k3') && isRunning('paxosCommit')(m),
      (m) => isPrepared(m),
      (m) => said(m, 0) === m.told.node && !isUp(m, 'k2') && !isUp(m, 'k3'),
      (m) => isPrepared(m, said(m, 0)),
      (m) => isPrepared(m),
      (m) => isUp(m, 'k3') && isUp(m, 'k1'),
      (m) => isUp(m, 'k3'),
      (m) => isFree(m) && value(m, 'card', 'c1') === 960,
    ],
    question: (m) => !isUp(m, 'k2') && !isUp(m, 'k3') && isPrepared(m),
    feedback: [always, always, always],
    atEnd: {
      guaranteesHold,
      'All had voted yes': ({ story }) => story.count('votesYes', tooFewAcceptors.isFirstOrder) === 3,
      'Nobody ended it before a second acceptor was there': ({ story }) =>
        Math.min(...tooFewAcceptors.endedUs(story)) > tooFewAcceptors.BACK_MS * MS,
      'Then it is a commit everywhere': ({ story }) =>
        story.count('commits', tooFewAcceptors.isFirstOrder) === 3 && isOk(story, 'c1', 0),
      'One item is gone, and c1 has paid once': hasPaidOnce,
      'In the end everything is free': ({ story }) => isSettled(story),
    },
  },
  'transactions/three-phase': {
    steps: [
      asks,
      (m) => isPrepared(m) && isRunning('threePhase')(m),
      always,
      (m) =>
        task(m, m.told.node!, 'c1.1')!.isPre &&
        !task(m, 'card', 'c1.1')!.isPre &&
        !task(m, 'courier', 'c1.1')!.isPre,
      (m) => said(m, 1) === 'commit' && isUp(m, 'card') && isUp(m, 'courier'),
      changed('stock', 'item', -1),
      isBack('k1'),
      (m) => said(m, 1) === 'abort' && ['card', 'courier'].includes(m.told.node!),
      (m) => value(m, 'stock', 'item') === 4 && value(m, 'card', 'c1') === 1_000,
    ],
    question: (m) => m.story.count('preCommits', ({ node }) => node !== 'stock') === 0,
    feedback: [
      isRunning('threePhase'),
      (m) => m.story.count('preCommits', ({ node }) => node !== 'stock') === 0,
      (m) => m.story.nodes.every(({ id }) => isUp(m, id)),
    ],
    atEnd: {
      'The participants disagree': ({ story }) =>
        story.violations.some(({ invariant }) => invariant === 'ac1'),
      'The stock commits, and card and courier abort': ({ story }) =>
        threePhase.at(story, 'commits', 'stock') !== null && threePhase.at(story, 'commits', 'card') === null,
      'Nobody waited for the heal': ({ story }) =>
        (story.last('finishesAlone')?.atUs ?? threePhase.HEAL_MS * MS) < threePhase.HEAL_MS * MS,
    },
  },
  'transactions/asked-twice': {
    steps: [
      asks,
      (m) => isPrepared(m) && said(m, 1) === 'commit',
      isLost('k1', 'c1'),
      asks,
      changed('stock', 'item', 0),
      (m) => isAnswered(m) && value(m, 'stock', 'item') === 4,
    ],
    atEnd: {
      guaranteesHold,
      'One item is gone, and c1 has paid once': hasPaidOnce,
      'c1 is told': ({ story }) => isOk(story, 'c1', 0) && story.count('orderAgain') === 1,
    },
  },
  'transactions/asked-while-under-way': {
    steps: [
      asks,
      (m) => m.story.settings.recognises !== 'check',
      asks,
      (m) => m.story.count('isDone', ({ row }) => row < m.row) === 0,
      (m) => isAnswered(m) && value(m, 'stock', 'item') === 4 && m.story.settings.recognises !== 'check',
    ],
    atEnd: {
      guaranteesHold,
      'One item is gone, and c1 has paid once': hasPaidOnce,
      'c1 asked more than once, and is told that it is done': ({ story }) =>
        isOk(story, 'c1', 0) && story.count('retries') > 0,
    },
  },
  'transactions/name-taken': {
    steps: [
      asks,
      (m) => isPrepared(m) && said(m, 1) === 'commit',
      isLost('k1', 'c1'),
      asks,
      changed('stock', 'item', 0),
      (m) => isTold(m, m.told.node!, 'unknown') && value(m, 'stock', 'item') === 4,
    ],
    atEnd: {
      guaranteesHold,
      'One item is gone, and c1 has paid once': hasPaidOnce,
      'c1 does not know whether its order was placed': ({ story }) =>
        operation(story, 'c1', 0)?.outcome === 'unknown',
    },
  },
  'transactions/deadlock-found': {
    steps: [
      asks,
      (m) => task(m, m.told.node!, said(m, 0))?.phase === 'waits',
      (m) => isWaiting(m, 'c1.1') && isWaiting(m, 'c2.1'),
      (m) => task(m, m.told.node!, said(m, 1))?.phase === 'waits',
      (m) => m.story.last('waitsForLock', ({ row }) => row < m.row)?.params[0] === said(m, 1),
      (m) => task(m, m.told.node!, said(m, 0), m.row - 1)?.phase === 'waits',
      (m) => isAnswered(m) && m.story.count('lockTimeout', ({ row }) => row < m.row) === 0,
    ],
    question: (m) => m.story.count('probes', ({ row }) => row <= m.row) === 2,
    feedback: [always, always, (m) => m.story.count('endsCircle') === 1],
    atEnd: {
      guaranteesHold,
      'Each waits for a lock held by the other': ({ story }) => story.count('waitsForLock') === 2,
      'c2.1 is aborted, because it began to wait last': ({ story }) =>
        story.count('endsCircle') === 1 && secondTransferResult(story) === 'deadlock',
      'c1.1 is done': ({ story }) => isOk(story, 'c1', 0),
      'No lock times out': ({ story }) => story.count('lockTimeout') === 0,
      'The deadlock lasts less than half as long as a timeout': ({ story }) =>
        (waitedUs(story) ?? deadlockFound.LOCK_TIMEOUT_US) < deadlockFound.LOCK_TIMEOUT_US / 2,
      'In the end nothing is locked': ({ story }) => isSettled(story),
    },
  },
  'transactions/look-again': {
    steps: [
      asks,
      (m) =>
        value(m, 'stock', 'a1') === 100 && m.story.count('waitsForLock', ({ row }) => row <= m.row) === 0,
      (m) => task(m, m.told.node!, said(m, 0))?.phase === 'prepared',
      (m) => task(m, m.told.node!, said(m, 0))?.phase !== 'prepared',
      (m) => isTold(m, m.told.node!, 'fail') && m.story.count('waitsForLock') === 0,
      (m) => m.story.history.filter(({ invokedUs }) => invokedUs === m.atUs).length === 2,
      required((m) => ['c2', 'c3'].every((client) => latest(m, client)?.outcome === 'ok')),
    ],
    question: (m) => m.story.count('workedFreely', ({ node, row }) => node === 'stock' && row <= m.row) >= 4,
    feedback: [(m) => value(m, 'stock', 'a1') === 100, always],
    atEnd: {
      guaranteesHold,
      'One is done, and three are aborted': ({ story }) =>
        lookAgain.countOutcomes(story, 'ok') === 1 &&
        lookAgain.countOutcomes(story, 'fail') === 3 &&
        conflicts(story) >= 3,
      'Nobody waits for a lock, and all four are answered within 150 ms': ({ story }) =>
        story.count('waitsForLock') === 0 && lookAgain.slowestUs(story) < 150 * MS,
      'Alice has $80: two transfers, and none is lost': ({ story }) =>
        valueAt(story, 'stock', 'a1') === 80 && valueAt(story, 'card', 'a2') === 120,
      'c1 came first, and is done': ({ story }) => story.count('isDone', by('c1')) === 1 && isSettled(story),
    },
  },
  'transactions/dies-after-decision': {
    steps: [
      asks,
      areChangesStaged,
      required((m) => !isUp(m, 'k1') && isPrepared(m) && m.node('k1').disk.log.at(-1)?.kind === 'commit'),
      (m) => isPrepared(m, said(m, 0)) && !isUp(m, 'k1'),
      (m) => m.node('k1').disk.log.some(({ kind }: { kind: string }) => kind === 'commit'),
      required((m) => isFree(m, said(m, 0)) && value(m, 'card', 'c1') === 960),
    ],
    atEnd: {
      guaranteesHold,
      'In the end everyone is free': ({ story }) => isSettled(story) && nodeNamed(story, 'k1').up,
    },
  },
  'transactions/dies-before-ack': {
    steps: [
      asks,
      areChangesStaged,
      required((m) => !isUp(m, 'card') && m.node('card').disk.log.at(-1)?.kind === 'prepared'),
      (m) =>
        !isUp(m, 'card') && (m.node(m.told.node!).memory as Memory).deals[said(m, 0)]?.outcome === 'commit',
      (m) => isPrepared(m, 'c1.1', ['card']),
      required(changed('card', 'c1', -40)),
    ],
    atEnd: {
      guaranteesHold,
      'In the end everyone is free': ({ story }) => isSettled(story) && nodeNamed(story, 'card').up,
    },
  },
}
