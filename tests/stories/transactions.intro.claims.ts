// What holds on every seed in the lessons of transactions.intro.facts.ts.

import { isSettled, valueAt } from '../../sims/transactions/scenarios/cluster.ts'
import { amountCharged } from '../../sims/transactions/scenarios/paid.ts'
import * as twoPhaseVsSaga from '../../sims/transactions/scenarios/twoPhaseVsSaga.ts'
import { guaranteesHold, isOk, operation } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

export const claims: Claims = {
  'transactions/2pc-vs-saga-2': [
    guaranteesHold,
    { text: 'Bob times out', holds: (story) => twoPhaseVsSaga.bobTimesOut(story) !== null },
    {
      text: 'Only the first order takes effect',
      holds: (story) => valueAt(story, 'stock', 'item') === 2 && valueAt(story, 'card', 'c1') === 10,
    },
  ],
  'transactions/no-conductor-2': [
    guaranteesHold,
    {
      text: 'Both orders are reserved and paid for',
      holds: (story) => valueAt(story, 'stock', 'item') === 3 && valueAt(story, 'card', 'c1') === 920,
    },
    { text: 'Alice gets her answer', holds: (story) => isOk(story, 'c1', 1) && isSettled(story) },
  ],
  'transactions/one-says-no': [
    guaranteesHold,
    { text: 'c1 has its order', holds: (story) => isOk(story, 'c1', 0) },
    {
      text: 'c2 is rejected, and has paid nothing',
      holds: (story) =>
        operation(story, 'c2', 0)?.outcome === 'fail' && valueAt(story, 'card', 'c2') === 1_000,
    },
    {
      text: 'One item, one payment and one courier are gone',
      holds: (story) =>
        valueAt(story, 'stock', 'item') === 0 &&
        valueAt(story, 'card', 'c1') === 960 &&
        valueAt(story, 'courier', 'slot') === 49,
    },
    { text: 'Nobody holds a lock, and nobody is in doubt', holds: isSettled },
  ],
  'transactions/unknown-payment': [
    guaranteesHold,
    { text: 'c1 pays once', holds: (story) => amountCharged(story, 'c1') === 40 },
    { text: 'The books say so too', holds: (story) => valueAt(story, 'card', 'c1') === 960 },
    { text: 'The provider was asked twice', holds: (story) => story.count('keyKnown') === 1 },
    { text: 'c1 is told that all is done', holds: (story) => isOk(story, 'c1', 0) },
  ],
}
