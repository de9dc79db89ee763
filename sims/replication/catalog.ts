// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Sync vs async replication',
    sandbox: 'Primary and replicas',
    sandboxId: 'replication/sandbox-2',
    question: 'Can failover lose a write?',
    order: 30,
    isFeatured: true,
    core: [
      'replication/sync-vs-async',
      'replication/slow-replica',
      'replication/semi-sync',
      'replication/old-primary',
      'replication/read-your-writes',
      'replication/chain',
    ],
  },
  glossary,
  courses: [
    {
      id: 'replication',
      title: 'Replication and CAP',
      order: 30,
      says: 'What an acknowledged write is worth, and what a partition costs.',
      parts: [
        part(
          'Sync, async and data loss',
          'replication',
          'sync-vs-async acked-and-lost slow-replica semi-sync fallback',
        ),
        part('Failover', 'replication', 'old-primary partial-cut'),
        part(
          'CAP theorem',
          'replication',
          'cap-intro cap consistent-and-available uptime per-operation latency',
        ),
        part('Conflicts and clocks', 'replication', 'conflict clocks'),
        part('Read replicas and lag', 'replication', 'read-your-writes mine-and-yours read-replicas'),
        part('Chain replication', 'replication', 'chain chain-reads'),
        part('Backups', 'replication', 'mistake'),
      ],
    },
  ],
}
