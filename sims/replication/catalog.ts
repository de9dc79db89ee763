// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Replication and quorums',
  otherChapters: {
    'Five big ideas': ['replication/latency'],
  },
  topic: {
    title: 'Primary and replicas',
    sandboxId: 'replication/sandbox-2',
    pair: 'Sync vs async',
    order: 30,
  },
  glossary,
  families: [
    {
      id: 'replication/lost-write',
      title: 'Lost writes',
      lessons: ['replication/sync-vs-async', 'replication/old-primary', 'replication/outage-github-2018'],
    },
    {
      id: 'replication/read-your-writes',
      title: 'Read your writes',
      lessons: ['replication/read-your-writes'],
    },
  ],
  keywords: {
    'replication/outage-github-2018': 'GitHub, 2018, outage, postmortem, incident, MySQL, Orchestrator',
  },
  termStories: { failover: ['replication/outage-github-2018'] },
  successors: {
    'replication/per-operation': 'quorum/two-operations',
    'replication/uptime': 'quorum/not-uptime',
    'replication/cap': 'replication/cap-intro',
    'replication/consistent-and-available': 'replication/cap-intro',
    'replication/cap-intro': 'quorum/cap-intro',
    'replication/conflict': 'quorum/conflict-at-heal',
    'replication/clocks': 'multileader/intro',
    'replication/mistake': 'load/backups',
  },
}
