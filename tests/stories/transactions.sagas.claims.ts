// What holds on every seed in the lessons of transactions.sagas.facts.ts.

import { isSettled, valueAt } from '../../sims/transactions/scenarios/cluster.ts'
import { amountCharged } from '../../sims/transactions/scenarios/paid.ts'
import { guaranteesHold, isOk, operation } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

export const claims: Claims = {
  'transactions/no-such-charge': [
    guaranteesHold,
    { text: 'c1 pays once', holds: (story) => amountCharged(story, 'c1') === 40 },
    {
      text: 'psp knew of no charge when it was asked',
      holds: (story) => story.count('looksUp', ({ fields }) => fields.status === 'none') === 1,
    },
    { text: 'c1 is told that all is done', holds: (story) => isOk(story, 'c1', 0) },
  ],
  'transactions/writes-first': [
    guaranteesHold,
    { text: 'psp was never asked for money', holds: (story) => story.count('takes') === 0 },
    {
      text: 'c1 is told that it was undone',
      holds: (story) => operation(story, 'c1', 0)?.outcome === 'fail',
    },
    { text: 'The item is back', holds: (story) => valueAt(story, 'stock', 'item') === 5 },
  ],
  'transactions/provider-cannot-vote': [
    guaranteesHold,
    { text: 'The money is reserved', holds: (story) => story.count('keepsReady') === 1 },
    { text: 'It is never charged', holds: (story) => story.count('takes') === 0 },
    { text: 'It is released', holds: (story) => story.count('letsGo') === 1 },
    {
      text: 'c1 is told that nothing came of it',
      holds: (story) => operation(story, 'c1', 0)?.outcome === 'fail',
    },
    { text: 'No item is gone', holds: (story) => valueAt(story, 'stock', 'item') === 5 },
  ],
  'transactions/undo-first': [
    guaranteesHold,
    {
      text: 'c1 is told that it was undone',
      holds: (story) => operation(story, 'c1', 0)?.outcome === 'fail',
    },
    { text: 'c1 has all its money', holds: (story) => valueAt(story, 'card', 'c1') === 1_000 },
    { text: 'The item is back', holds: (story) => valueAt(story, 'stock', 'item') === 5 },
  ],
  'transactions/two-sagas': [
    guaranteesHold,
    { text: 'Alice has $115', holds: (story) => valueAt(story, 'stock', 'a1') === 115 },
    {
      text: 'Both are told that all is done',
      holds: (story) => isOk(story, 'c1', 0) && isOk(story, 'c2', 0) && isSettled(story),
    },
    {
      text: 'The second had to wait for the semantic lock to go',
      holds: (story) => story.count('rowIsHeld') > 0,
    },
  ],
  'transactions/seat-reserved': [
    guaranteesHold,
    {
      text: 'c1 has the seat, and none is left',
      holds: (story) => isOk(story, 'c1', 0) && valueAt(story, 'stock', 'item') === 0,
    },
    {
      text: 'c2 is rejected, and has paid nothing',
      holds: (story) =>
        operation(story, 'c2', 0)?.outcome === 'fail' && valueAt(story, 'card', 'c2') === 1_000,
    },
    { text: 'c2 had to wait for the semantic lock to go', holds: (story) => story.count('rowIsHeld') > 0 },
  ],
}
