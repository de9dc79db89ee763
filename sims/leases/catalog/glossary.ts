// The glossary terms that this system introduces.

import type { Topic } from '../../../src/kit/catalog/index.ts'

export const glossary: readonly Topic[] = [
  {
    title: 'Locks and races',
    order: 70,
    terms: [
      {
        names: 'distributed lock',
        says: 'Mutual exclusion across machines: only one client may hold the lock at a time.',
        also: 'Redlock, Chubby, Redis lock, ZooKeeper lock, etcd lock, mutex, leader lock, unlock, lock, locking',
        stories:
          'leases: two-holders, fencing-token, holder-dies, anothers-lock, server-restarts, look-at-the-clock',
      },
      {
        names: 'lease',
        says: 'A lock or role that expires unless it is renewed, so a crashed holder cannot block others forever.',
        also: 'TTL, lock timeout, expiry',
        stories:
          'leases: two-holders, holder-dies, server-restarts, clock-is-set, look-at-the-clock; replication: old-primary, partial-cut',
      },
      {
        names: 'fencing',
        says: 'Each new lock holder or primary gets a higher token, and the storage rejects requests with an older one.',
        also: 'fencing token, epoch, generation, zombie, STONITH, token, fence',
        stories:
          'leases: fencing-token, storage-restarts, anothers-lock, clock-is-set; replication: old-primary, semi-sync',
      },
      {
        names: 'process pause',
        says: 'A process is suspended without noticing, as in garbage collection. Its lease can expire in the meantime.',
        also: 'GC pause, garbage collection, stop the world, VM pause',
        stories:
          'leases: two-holders, fencing-token, look-at-the-clock, anothers-lock, storage-restarts; replication: old-primary',
      },
      {
        names: 'lost update',
        says: 'Two clients read and modify the same value, and one write overwrites the other.',
        also: 'read-modify-write, concurrent update',
        stories:
          'isolation: lost-update; leases: two-holders, look-at-the-clock, storage-restarts; transactions: two-sagas, look-again',
      },
      {
        names: 'race condition',
        says: 'The result depends on the timing of concurrent operations, as when a value changes between check and use.',
        also: 'check-then-act, TOCTOU',
        stories:
          'transactions: seat-reserved, asked-while-under-way; leases: look-at-the-clock; events: stale-decision',
      },
    ],
  },
]
