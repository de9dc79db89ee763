// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: '2PC vs sagas',
    sandbox: '2PC and sagas',
    sandboxId: 'transactions/sandbox-2',
    question: 'Block, or compensate?',
    order: 50,
    isFeatured: true,
    core: [
      'transactions/2pc-vs-saga',
      'transactions/one-says-no',
      'transactions/coordinator-dies',
      'transactions/bank-total',
      'transactions/unknown-payment',
      'transactions/no-conductor',
    ],
  },
  glossary,
  courses: [
    {
      id: 'transactions',
      title: 'Transactions',
      order: 50,
      says: 'All or nothing across several databases: two-phase commit, sagas and payments.',
      parts: [
        part('Two-phase commit', 'transactions', '2pc-vs-saga one-says-no coordinator-dies'),
        part(
          'Crashes during two-phase commit',
          'transactions',
          'dies-before-vote dies-after-yes dies-before-decision dies-after-decision dies-between-sends dies-before-ack',
        ),
        part(
          'Commit without blocking',
          'transactions',
          'three-phase replicated paxos-commit too-few-acceptors',
        ),
        part('Locks and deadlocks', 'transactions', 'deadlock deadlock-found look-again'),
        part(
          'Sagas',
          'transactions',
          'orchestrator-dies no-conductor bank-total last-seat seat-reserved two-sagas',
        ),
        part('Idempotency', 'transactions', 'asked-twice asked-while-under-way name-taken'),
        part(
          'Payments',
          'transactions',
          'unknown-payment undo-first lost-either-way taken-for-failed no-such-charge writes-first provider-cannot-vote',
        ),
      ],
    },
  ],
}
