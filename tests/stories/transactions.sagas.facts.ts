// What the stories of sagas and payments say, step by step.

import { isSettled, valueAt } from '../../sims/transactions/scenarios/cluster.ts'
import { amountCharged } from '../../sims/transactions/scenarios/paid.ts'
import { isOk, operation } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, required } from './facts.ts'
import {
  asks,
  asksToPay,
  changed,
  isPaidOnce,
  isPrepared,
  isRunning,
  isUp,
  paid,
  said,
  value,
  wentDown,
} from './transactionsMoments.ts'

export const facts: Facts = {
  'transactions/no-such-charge': {
    steps: [
      asksToPay,
      (m) => paid(m) === 0,
      (m) => paid(m) === 0,
      (m) => paid(m) === 0,
      ({ story }) => story.follows('newKeyEachTry'),
      (m) => paid(m) === 40 && paid(m, 'c1', m.row - 1) === 0,
      (m) => paid(m) === 40,
      (m) => paid(m) === 40 && paid(m, 'c1', m.row - 1) === 40 && isPaidOnce(m),
    ],
    atEnd: {
      guaranteesHold,
      'c1 pays once': ({ story }) => amountCharged(story, 'c1') === 40,
      'Psp knew of no charge when it was asked': ({ story }) =>
        story.count('looksUp', ({ fields }) => fields.status === 'none') === 1,
      'c1 is told that all is done': ({ story }) => isOk(story, 'c1', 0),
    },
  },
  'transactions/writes-first': {
    steps: [
      asksToPay,
      ({ story }) => story.follows('chargesBeforeForce'),
      wentDown('card'),
      (m) => !isUp(m, 'card'),
      required((m) => isUp(m, 'card') && m.story.count('takes') === 0),
      (m) => paid(m) === 0,
      (m) => value(m, 'stock', 'item') === 5 && paid(m) === 0,
    ],
    question: wentDown('card'),
    feedback: [
      ({ story }) => story.follows('chargesBeforeForce'),
      ({ story }) => story.follows('chargesBeforeForce'),
    ],
    atEnd: {
      guaranteesHold,
      'c1 is told that it was undone': ({ story }) => operation(story, 'c1', 0)?.outcome === 'fail',
      'The item is back': ({ story }) => valueAt(story, 'stock', 'item') === 5,
    },
  },
  'transactions/provider-cannot-vote': {
    steps: [
      (m) => asks(m) && ['twoPhase', 'threePhase', 'paxosCommit'].includes(String(m.story.settings.protocol)),
      (m) => !isPrepared(m, 'c1.1', ['card']),
      (m) => paid(m, said(m, 2)) === 0,
      (m) => isPrepared(m, 'c1.1', ['card']),
      (m) => value(m, 'courier', 'slot') === 0,
      always,
      required((m) => m.story.count('takes') === 0),
    ],
    atEnd: {
      guaranteesHold,
      'The money is reserved': ({ story }) => story.count('keepsReady') === 1,
      'It is released': ({ story }) => story.count('letsGo') === 1,
      'c1 is told that nothing came of it': ({ story }) => operation(story, 'c1', 0)?.outcome === 'fail',
      'No item is gone': ({ story }) => valueAt(story, 'stock', 'item') === 5,
    },
  },
  'transactions/undo-first': {
    steps: [
      asks,
      (m) => value(m, 'card', 'c1') === 1_000,
      always,
      (m) => value(m, 'card', 'c1') === 1_000 && m.story.follows('noTombstone'),
      (m) => value(m, 'stock', 'item') === 5,
      (m) => value(m, 'card', 'c1') === 1_000,
      changed('card', 'c1', 0),
    ],
    question: (m) => m.story.intervention('arrives')! > m.row && value(m, 'stock', 'item') === 5,
    feedback: [({ story }) => story.follows('noTombstone'), ({ story }) => story.follows('noTombstone')],
    atEnd: {
      guaranteesHold,
      'c1 is told that it was undone': ({ story }) => operation(story, 'c1', 0)?.outcome === 'fail',
      'c1 has all its money': ({ story }) => valueAt(story, 'card', 'c1') === 1_000,
      'The item is back': ({ story }) => valueAt(story, 'stock', 'item') === 5,
    },
  },
  'transactions/two-sagas': {
    steps: [
      (m) => asks(m) && isRunning('orchestrated')(m),
      (m) => value(m, m.told.node!, 'a1') === 100 && m.story.follows('noSemanticLock'),
      (m) => said(m, 1) === 'a1',
      (m) => value(m, 'stock', 'a1') === 110,
      (m) => value(m, 'stock', 'a1') === 115,
    ],
    question: (m) => value(m, 'stock', 'a1') === 100,
    feedback: [always, (m) => value(m, 'stock', 'a1') === 100],
    atEnd: {
      guaranteesHold,
      'Alice has $115': ({ story }) => valueAt(story, 'stock', 'a1') === 115,
      'Both are told that all is done': ({ story }) =>
        isOk(story, 'c1', 0) && isOk(story, 'c2', 0) && isSettled(story),
      'The second had to wait for the semantic lock to go': ({ story }) => story.count('rowIsHeld') > 0,
    },
  },
  'transactions/seat-reserved': {
    steps: [
      (m) => asks(m) && value(m, 'stock', 'item') === 1,
      (m) => value(m, 'stock', 'item') === 1 && m.story.follows('noSemanticLock'),
      (m) => value(m, 'stock', 'item') === 1,
      (m) => value(m, 'stock', 'item') === 0 && value(m, 'card', 'c1') === 960,
      (m) => value(m, 'stock', 'item') === 0 && value(m, 'card', 'c2') === 1_000,
      (m) => m.operations.some(({ client, outcome }) => client === 'c2' && outcome === 'fail'),
    ],
    question: (m) => value(m, 'stock', 'item') === 1 && value(m, 'card', 'c1') === 1_000,
    feedback: [always, always],
    atEnd: {
      guaranteesHold,
      'c1 has the seat, and none is left': ({ story }) =>
        isOk(story, 'c1', 0) && valueAt(story, 'stock', 'item') === 0,
      'c2 is rejected, and has paid nothing': ({ story }) =>
        operation(story, 'c2', 0)?.outcome === 'fail' && valueAt(story, 'card', 'c2') === 1_000,
      'c2 had to wait for the semantic lock to go': ({ story }) => story.count('rowIsHeld') > 0,
    },
  },
}
