// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Transactions',
  topic: {
    title: '2PC vs sagas',
    sandbox: '2PC and sagas',
    sandboxId: 'transactions/sandbox-2',
    pair: '2PC vs saga',
    order: 50,
  },
  families: [
    {
      id: 'transactions/blocking',
      title: 'Two-phase commit',
      lessons: ['transactions/one-says-no', 'transactions/2pc-vs-saga-2'],
    },
    { id: 'transactions/payment', title: 'Idempotency keys', lessons: ['transactions/unknown-payment'] },
    { id: 'transactions/outbox', title: 'Transactional outbox', lessons: ['transactions/no-conductor-2'] },
  ],
  successors: {
    'transactions/orchestrator-dies': 'transactions/2pc-vs-saga-2',
    'transactions/lost-either-way': 'transactions/unknown-payment',
    'transactions/taken-for-failed': 'transactions/unknown-payment',
    'transactions/bank-total': 'transactions/2pc-vs-saga-2',
    'transactions/last-seat': 'transactions/2pc-vs-saga-2',
    'transactions/dies-before-vote': 'transactions/one-says-no',
    'transactions/dies-after-yes': 'transactions/one-says-no',
    'transactions/dies-before-decision': 'transactions/coordinator-dies',
    'transactions/dies-between-sends': 'transactions/dies-after-decision',
    'transactions/deadlock': 'transactions/deadlock-found',

    'transactions/2pc-vs-saga': 'transactions/2pc-vs-saga-2',
    'transactions/no-conductor': 'transactions/no-conductor-2',
  },
  glossary,
}
