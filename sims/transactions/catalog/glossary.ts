// The glossary terms that this system introduces.

import type { Topic } from '../../../src/kit/catalog/index.ts'

export const glossary: readonly Topic[] = [
  {
    title: 'Distributed transactions',
    order: 80,
    terms: [
      {
        names: 'distributed transaction',
        says: 'An atomic change across several databases: either all of them commit or none does.',
        also: 'atomic commit, atomicity, ACID, microservices transaction, partial failure, transaction',
        stories:
          'transactions: 2pc-vs-saga, one-says-no, coordinator-dies, deadlock-found; hashing: two-posts',
      },
      {
        names: 'two-phase commit',
        says: 'Participants first prepare and vote. The coordinator then tells them to commit if all voted yes, or else to abort.',
        also: '2PC, XA, prepare, coordinator, participant, 2-phase commit',
        stories:
          'transactions: one-says-no, coordinator-dies, replicated, provider-cannot-vote, dies-after-decision, dies-before-ack',
      },
      {
        names: 'in doubt',
        says: 'A participant has voted yes and does not know the outcome. It must keep its locks.',
        also: 'blocking, prepared, coordinator failure',
        stories: 'transactions: coordinator-dies, dies-after-decision, dies-before-ack, paxos-commit',
      },
      {
        names: 'presumed abort',
        says: 'If the log holds no decision, the transaction counts as aborted.',
        also: 'presumption, coordinator recovery',
        stories: 'transactions: coordinator-dies, one-says-no',
      },
      {
        names: 'write-ahead log, WAL',
        says: 'A node logs each change to disk before acting on it, so it can recover after a crash.',
        also: 'fsync, journal, crash recovery, durability',
        stories:
          'isolation: crash-recovery; transactions: writes-first, dies-after-decision; leases: storage-restarts, server-restarts',
      },
      {
        names: 'three-phase commit',
        says: 'Adds a round to two-phase commit to avoid blocking on a crash, but can violate atomicity during a partition.',
        also: '3PC, non-blocking commit, 3-phase commit',
        stories: 'transactions: three-phase',
      },
      {
        names: 'Paxos Commit',
        says: 'Each vote is stored on a majority of acceptors, so another coordinator can finish the transaction.',
        also: 'acceptor, ballot, highly available coordinator',
        stories: 'transactions: paxos-commit, too-few-acceptors',
      },
      {
        names: 'saga',
        says: 'A chain of local transactions. If one fails, the earlier ones are undone by compensations.',
        also: 'long-running transaction, workflow, Temporal, order service',
        stories:
          'transactions: 2pc-vs-saga, no-conductor, undo-first, seat-reserved, two-sagas, provider-cannot-vote',
      },
      {
        names: 'compensation',
        says: 'An action that reverses a completed saga step, such as refunding a charge.',
        also: 'compensating transaction, rollback, refund, undo, tombstone',
        stories: 'transactions: undo-first, provider-cannot-vote, writes-first',
      },
      {
        names: 'orchestration, choreography',
        says: 'In orchestration, one service directs every saga step. In choreography, each service’s event triggers the next.',
        also: 'orchestrator, event-driven',
        stories: 'transactions: 2pc-vs-saga-2, no-conductor',
      },
      {
        names: 'semantic lock',
        says: 'A flag that marks a record as in use by a saga. It works only if every saga checks the flag.',
        also: 'reservation, pending state, countermeasure',
        stories: 'transactions: two-sagas, seat-reserved',
      },
      {
        names: 'transactional outbox',
        says: 'A change and its event are written in one transaction, so that neither exists without the other.',
        also: 'outbox, dual write, outbox pattern',
        stories: 'transactions: no-conductor',
      },
      {
        names: 'isolation',
        says: 'Concurrent transactions do not see each other’s intermediate state.',
        also: 'dirty read, serializability, intermediate state, audit',
        stories: 'transactions: 2pc-vs-saga-2',
      },
      {
        names: 'overselling',
        says: 'Selling more than the available inventory, such as booking the last seat twice.',
        also: 'double booking, inventory, last ticket, booking system',
        stories: 'transactions: seat-reserved',
      },
      {
        names: 'two-phase locking, 2PL',
        says: 'A transaction acquires all its locks before releasing any, usually at commit. This gives serializability, but can deadlock. It is distinct from two-phase commit.',
        also: 'pessimistic locking',
        stories: 'transactions: deadlock-found, look-again',
      },
      {
        names: 'deadlock',
        says: 'Transactions wait for each other’s locks, and none can continue.',
        also: 'lock cycle, wait-for graph, lock timeout, victim',
        stories: 'transactions: deadlock-found',
      },
      {
        names: 'optimistic concurrency control',
        says: 'A transaction runs without locks and validates its reads at commit. On a conflict, it aborts and can be retried.',
        also: 'OCC, optimistic locking, compare and set, CAS, ETag',
        stories: 'transactions: look-again; leases: fencing-token',
      },
    ],
  },
  {
    title: 'Retries and payments',
    order: 90,
    terms: [
      {
        names: 'idempotency key',
        says: 'A unique ID sent with every attempt of a request, so the server applies it only once.',
        also: 'idempotency, idempotent, request ID, dedup, deduplication, duplicate request, unique constraint, exactly-once payment, charging a customer twice, double charge',
        stories:
          'transactions: asked-twice, asked-while-under-way, name-taken, unknown-payment, no-such-charge; events: exactly-once, offset-after; raft: leader-dies; replication: chain',
      },
      {
        names: 'unknown outcome',
        says: 'After a timeout, the client cannot tell whether its request took effect.',
        also: 'timeout, retry, resend, backoff, ambiguous result, lost response, two generals, retries',
        stories:
          'transactions: unknown-payment, no-such-charge, asked-twice, name-taken; events: exactly-once; raft: leader-dies',
      },
      {
        names: 'exactly once',
        says: 'At-least-once delivery plus deduplication: a message may arrive twice, but takes effect once.',
        also: 'at least once, at most once, delivery semantics, effectively once, duplicate messages',
        stories: 'events: exactly-once, offset-after, one-record; transactions: asked-twice',
      },
      {
        names: 'payment provider',
        says: 'An external service that charges cards. A database rollback cannot undo its work. In the lessons, it is node psp.',
        also: 'double charge, charged twice, Stripe, payment system, authorize and capture, reconciliation',
        stories: 'transactions: unknown-payment, no-such-charge, writes-first, provider-cannot-vote',
      },
    ],
  },
]
