// What holds on every seed in the lessons of transactions.facts.ts.

import { isOf, isSettled, paidOnce, tookUs, valueAt } from '../../sims/transactions/scenarios/cluster.ts'
import * as coordinatorDies from '../../sims/transactions/scenarios/coordinatorDies.ts'
import * as deadlockFound from '../../sims/transactions/scenarios/deadlockFound.ts'
import * as lookAgain from '../../sims/transactions/scenarios/lookAgain.ts'
import * as paxosCommit from '../../sims/transactions/scenarios/paxosCommit.ts'
import * as replicated from '../../sims/transactions/scenarios/replicated.ts'
import * as threePhase from '../../sims/transactions/scenarios/threePhase.ts'
import * as tooFewAcceptors from '../../sims/transactions/scenarios/tooFewAcceptors.ts'
import type { Story } from '../../sims/transactions/system.ts'
import { by, guaranteesHold, isOk, MS, nodeNamed, operation } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

const countYesVotes = (story: Story) => story.count('votesYes', isOf('c1.1'))

/** The time from when the deadlock formed until its victim was aborted, or null if there was no victim. */
function waitedUs(story: Story): number | null {
  const [waits, givesWay] = [story.last('waitsForLock'), story.first('endsCircle')]
  return waits === null || givesWay === null ? null : givesWay.atUs - waits.atUs
}

const secondTransferResult = (story: Story) => operation(story, 'c2', 0)?.result

const conflicts = (story: Story) => story.count('rowLocked') + story.count('rowChanged')

export const claims: Claims = {
  'transactions/coordinator-dies': [
    guaranteesHold,
    { text: 'All three had voted yes', holds: (story) => countYesVotes(story) === 3 },
    {
      text: 'None of them releases its locks before the coordinator is back',
      holds: (story) =>
        (story.first('aborts', isOf('c1.1'))?.atUs ?? 0) > coordinatorDies.BACK_MS * MS &&
        story.count('commits', isOf('c1.1')) === 0,
    },
    {
      text: 'In the end nothing is locked, and item and courier are taken together or not at all',
      holds: (story) =>
        isSettled(story) &&
        5 - (valueAt(story, 'stock', 'item') ?? 0) === 50 - (valueAt(story, 'courier', 'slot') ?? 0),
    },
    {
      text: 'c2, who came later, had to wait for the coordinator as well',
      holds: (story) =>
        (tookUs(operation(story, 'c2', 0)) ?? 0) > (coordinatorDies.BACK_MS - coordinatorDies.OTHER_MS) * MS,
    },
    {
      text: 'c1 asked again when the coordinator was back',
      holds: (story) => story.count('retries', by('c1')) > 0,
    },
  ],
  'transactions/replicated': [
    guaranteesHold,
    { text: 'All had voted yes', holds: (story) => story.count('votesYes', isOf('c1.1')) === 3 },
    {
      text: 'The doubt ended while k1 was down',
      holds: (story) =>
        (replicated.lastEnded(story)?.atUs ?? replicated.BACK_MS * MS) < replicated.BACK_MS * MS,
    },
    {
      text: 'c2 was served while k1 was down',
      holds: (story) =>
        (tookUs(operation(story, 'c2', 0)) ?? replicated.BACK_MS * MS) <
        (replicated.BACK_MS - replicated.OTHER_MS) * MS,
    },
    { text: 'In the end everything is free', holds: isSettled },
  ],
  'transactions/paxos-commit': [
    guaranteesHold,
    { text: 'All had voted yes', holds: (story) => story.count('votesYes', paxosCommit.isFirstOrder) === 3 },
    {
      text: 'All three committed while k1 was down',
      holds: (story) =>
        story.count('commits', paxosCommit.isFirstOrder) === 3 &&
        paxosCommit.lastEndUs(story, 'commits') < paxosCommit.BACK_MS * MS,
    },
    {
      text: 'c2 was served while k1 was down',
      holds: (story) =>
        (tookUs(operation(story, 'c2', 0)) ?? paxosCommit.BACK_MS * MS) <
        (paxosCommit.BACK_MS - paxosCommit.OTHER_MS) * MS,
    },
    { text: 'In the end c1 is told that it has it', holds: (story) => isOk(story, 'c1', 0) },
    { text: 'In the end everything is free', holds: isSettled },
  ],
  'transactions/too-few-acceptors': [
    guaranteesHold,
    {
      text: 'All had voted yes',
      holds: (story) => story.count('votesYes', tooFewAcceptors.isFirstOrder) === 3,
    },
    {
      text: 'Nobody ended it before a second acceptor was there',
      holds: (story) => Math.min(...tooFewAcceptors.endedUs(story)) > tooFewAcceptors.BACK_MS * MS,
    },
    {
      text: 'Then it is a commit everywhere',
      holds: (story) => story.count('commits', tooFewAcceptors.isFirstOrder) === 3 && isOk(story, 'c1', 0),
    },
    paidOnce,
    { text: 'In the end everything is free', holds: isSettled },
  ],
  'transactions/three-phase': [
    {
      text: 'Guarantee violated: the participants disagree',
      holds: (story) => story.violations.some(({ invariant }) => invariant === 'ac1'),
    },
    {
      text: 'The stock commits, and card and courier abort',
      holds: (story) =>
        threePhase.at(story, 'commits', 'stock') !== null && threePhase.at(story, 'commits', 'card') === null,
    },
    {
      text: 'Nobody waited for the heal',
      holds: (story) =>
        (story.last('finishesAlone')?.atUs ?? threePhase.HEAL_MS * MS) < threePhase.HEAL_MS * MS,
    },
  ],
  'transactions/asked-twice': [
    guaranteesHold,
    paidOnce,
    { text: 'c1 is told', holds: (story) => isOk(story, 'c1', 0) && story.count('orderAgain') === 1 },
  ],
  'transactions/asked-while-under-way': [
    guaranteesHold,
    paidOnce,
    {
      text: 'c1 asked more than once, and is told that it is done',
      holds: (story) => isOk(story, 'c1', 0) && story.count('retries') > 0,
    },
  ],
  'transactions/name-taken': [
    guaranteesHold,
    paidOnce,
    {
      text: 'c1 does not know whether its order was placed',
      holds: (story) => operation(story, 'c1', 0)?.outcome === 'unknown',
    },
  ],
  'transactions/deadlock-found': [
    guaranteesHold,
    { text: 'Each waits for a lock held by the other', holds: (story) => story.count('waitsForLock') === 2 },
    {
      text: 'c2.1 is aborted, because it began to wait last',
      holds: (story) => story.count('endsCircle') === 1 && secondTransferResult(story) === 'deadlock',
    },
    { text: 'c1.1 is done', holds: (story) => isOk(story, 'c1', 0) },
    { text: 'No lock times out', holds: (story) => story.count('lockTimeout') === 0 },
    {
      text: 'The deadlock lasts less than half as long as a timeout',
      holds: (story) =>
        (waitedUs(story) ?? deadlockFound.LOCK_TIMEOUT_US) < deadlockFound.LOCK_TIMEOUT_US / 2,
    },
    { text: 'In the end nothing is locked', holds: isSettled },
  ],
  'transactions/look-again': [
    guaranteesHold,
    {
      text: 'One is done, and three are aborted',
      holds: (story) =>
        lookAgain.countOutcomes(story, 'ok') === 1 &&
        lookAgain.countOutcomes(story, 'fail') === 3 &&
        conflicts(story) >= 3,
    },
    {
      text: 'Nobody waits for a lock, and all four are answered within 150 ms',
      holds: (story) => story.count('waitsForLock') === 0 && lookAgain.slowestUs(story) < 150 * MS,
    },
    {
      text: 'Asked again, it goes through, and an order beside it too',
      holds: (story) => isOk(story, 'c2', 1) && isOk(story, 'c3', 1),
    },
    {
      text: 'Alice has $80: two transfers, and none is lost',
      holds: (story) => valueAt(story, 'stock', 'a1') === 80 && valueAt(story, 'card', 'a2') === 120,
    },
    {
      text: 'c1 came first, and is done',
      holds: (story) => story.count('isDone', by('c1')) === 1 && isSettled(story),
    },
  ],
  'transactions/dies-after-decision': [
    guaranteesHold,
    { text: 'It is a commit', holds: showsSteps('transactions/dies-after-decision', 5) },
    {
      text: 'Held up until k1 was back: stock, card, courier',
      holds: showsSteps('transactions/dies-after-decision', 2),
    },
    { text: 'In the end everyone is free', holds: (story) => isSettled(story) && nodeNamed(story, 'k1').up },
  ],
  'transactions/dies-before-ack': [
    guaranteesHold,
    { text: 'It is a commit', holds: showsSteps('transactions/dies-before-ack', 5) },
    { text: 'Held up until card was back: card', holds: showsSteps('transactions/dies-before-ack', 2) },
    {
      text: 'In the end everyone is free',
      holds: (story) => isSettled(story) && nodeNamed(story, 'card').up,
    },
  ],
}
