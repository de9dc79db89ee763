// What the core lessons on transactions say, step by step.

import { isSettled, valueAt } from '../../sims/transactions/scenarios/cluster.ts'
import { amountCharged } from '../../sims/transactions/scenarios/paid.ts'
import * as twoPhaseVsSaga from '../../sims/transactions/scenarios/twoPhaseVsSaga.ts'
import { isOk, operation } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, type Moment } from './facts.ts'
import { asks, isFree, isLost, isPrepared, isTold, isUp, paid, task, value } from './transactionsMoments.ts'

const BOTH = ['stock', 'card']
const shopState = (m: Moment) => `${value(m, 'stock', 'item')} items, $${value(m, 'card', 'c1')}`
const isBlocked = (m: Moment) => !isUp(m, 'k1') && isPrepared(m, 'c1.2', ['stock'])
const unacked = (m: Moment) => Object.keys(m.node('stock').memory.outbox).length

export const facts: Facts = {
  'transactions/2pc-vs-saga-2': {
    steps: [
      (m) => asks(m),
      (m) => isPrepared(m, 'c1.1', BOTH),
      (m) => isFree(m, 'c1.1', BOTH) && shopState(m) === '2 items, $10',
      (m) => m.story.first('votesNo')?.node === 'card' && isPrepared(m, 'c1.2', ['stock']),
      (m) => isBlocked(m),
      (m) => isBlocked(m) && task(m, 'stock', 'c2.1')?.phase === 'waits',
      (m) => isBlocked(m) && isTold(m, 'c2', 'fail'),
    ],
    question: (m) => isBlocked(m),
    feedback: [always, always, (m) => m.story.first('votesNo')?.node === 'card'],
    takeaway: (m) => m.story.count('lockTimeout') > 0 && value(m, 'stock', 'item') === 2,
    followUp: [
      (m) => !isUp(m, 'k1') && shopState(m) === '1 items, $10',
      (m) => isTold(m, 'c2', 'fail') && value(m, 'stock', 'item') === 0,
      (m) => isUp(m, 'k1') && value(m, 'stock', 'item') === 1,
    ],
    atEnd: {
      guaranteesHold,
      'Bob times out': ({ story }) => twoPhaseVsSaga.bobTimesOut(story) !== null,
      'Only the first order takes effect': ({ story }) =>
        valueAt(story, 'stock', 'item') === 2 && valueAt(story, 'card', 'c1') === 10,
    },
  },
  'transactions/no-conductor-2': {
    steps: [
      (m) => asks(m),
      (m) => value(m, 'stock', 'item') === 4 && unacked(m) === 1,
      (m) => shopState(m) === '4 items, $960',
      (m) => unacked(m) === 0,
      (m) => isLost('stock', 'card')(m) && shopState(m) === '3 items, $960',
      (m) => !isUp(m, 'stock') && m.node('stock').disk.log.at(-1).emits.tx === 'c1.2',
      (m) => m.told.node === 'stock' && unacked(m) === 1,
      (m) => shopState(m) === '3 items, $920',
    ],
    question: (m) => !isUp(m, 'stock'),
    feedback: [always, always, (m) => m.node('card').memory.steps['c1.2/2'] === undefined],
    takeaway: (m) => shopState(m) === '3 items, $920',
    followUp: [
      (m) => !m.story.follows('noStepKey') && shopState(m) === '3 items, $920',
      (m) => !isUp(m, 'stock') && m.node('stock').disk.log.at(-1).emits.tx === 'c1.2',
      (m) => shopState(m) === '3 items, $880',
    ],
    atEnd: {
      guaranteesHold,
      'Both orders are reserved and paid for': ({ story }) =>
        valueAt(story, 'stock', 'item') === 3 && valueAt(story, 'card', 'c1') === 920,
      'Alice gets her answer': ({ story }) => isOk(story, 'c1', 1) && isSettled(story),
    },
  },
  'transactions/one-says-no': {
    steps: [
      (m) => asks(m),
      (m) => value(m, 'stock', 'item') === 1 && !isFree(m),
      (m) => !isPrepared(m) && !isFree(m),
      (m) => isPrepared(m),
      (m) => isPrepared(m) && m.told.fields!.outcome === 'commit',
      (m) => isFree(m) && shopState(m) === '0 items, $960',
      (m) =>
        value(m, 'stock', 'item') === 0 &&
        m.story.last('votesNo', ({ fields }) => fields.tx === 'c2.1')?.node === 'stock',
      (m) => m.told.fields!.outcome === 'abort',
      (m) => isFree(m, 'c2.1') && value(m, 'card', 'c2') === 1_000,
    ],
    question: (m) => m.story.count('votesYes', ({ fields }) => fields.tx === 'c2.1') === 2,
    feedback: [always, always, always],
    followUp: [
      (m) => !isUp(m, 'card') && m.node('card').disk.log.at(-1).kind === 'prepared',
      (m) => m.operations[0]!.outcome === 'ok' && !isUp(m, 'card') && isFree(m),
      (m) => isPrepared(m, 'c1.1', ['card']),
      (m) => shopState(m) === '0 items, $960',
    ],
    atEnd: {
      guaranteesHold,
      'c1 has its order': ({ story }) => isOk(story, 'c1', 0),
      'c2 is rejected, and has paid nothing': ({ story }) =>
        operation(story, 'c2', 0)?.outcome === 'fail' && valueAt(story, 'card', 'c2') === 1_000,
      'One item, one payment and one courier are gone': ({ story }) =>
        valueAt(story, 'stock', 'item') === 0 &&
        valueAt(story, 'card', 'c1') === 960 &&
        valueAt(story, 'courier', 'slot') === 49,
      'Nobody holds a lock, and nobody is in doubt': ({ story }) => isSettled(story),
    },
  },
  'transactions/unknown-payment': {
    steps: [
      (m) => asks(m) && paid(m) === 0,
      (m) => m.told.fields!.key === 'c1.1/2' && paid(m) === 0,
      (m) => paid(m) === 40,
      (m) => isLost('psp', 'card')(m),
      (m) => m.notes.some(({ code, fields }) => code === 'charges' && fields.key === 'c1.1/2'),
      (m) => m.story.first('keyKnown')!.row < m.row && paid(m) === 40,
      (m) => isTold(m, 'c1') && paid(m) === 40,
    ],
    question: isLost('psp', 'card'),
    feedback: [(m) => paid(m) === 40, (m) => paid(m) === 40, always],
    followUp: [
      (m) => !isUp(m, 'card') && paid(m) === 40,
      (m) => m.story.count('recoversCharges') === 1 && m.told.fields!.key === 'c1.1/2',
      (m) => m.story.count('keyKnown') > 0 && paid(m) === 40,
    ],
    atEnd: {
      guaranteesHold,
      'c1 pays once': ({ story }) => amountCharged(story, 'c1') === 40,
      'The books say so too': ({ story }) => valueAt(story, 'card', 'c1') === 960,
      'The provider was asked twice': ({ story }) => story.count('keyKnown') === 1,
      'c1 is told that all is done': ({ story }) => isOk(story, 'c1', 0),
    },
  },
}
