// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Consensus and coordination',
  topic: {
    title: 'Raft',
    sandboxId: 'raft/sandbox-2',
    order: 10,
  },
  families: [
    {
      id: 'raft/election',
      title: 'Leader election',
      lessons: ['raft/intro', 'raft/leader-dies-2', 'raft/split-vote'],
    },
    {
      id: 'raft/partition',
      title: 'Partitioned leaders',
      lessons: ['raft/two-leaders', 'raft/outage-cloudflare-2020'],
    },
  ],
  successors: {
    'raft/first-election': 'raft/intro',
    'raft/first-failover': 'raft/leader-dies-2',
    'raft/quorum-lost': 'raft/two-leaders',
    'raft/leader-dies': 'raft/leader-dies-2',
  },
  glossary,
  keywords: {
    'raft/outage-cloudflare-2020': 'Cloudflare, 2020, outage, postmortem, incident, etcd, PreVote',
  },
  termStories: { prevote: ['raft/outage-cloudflare-2020'] },
}
