// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Raft',
    question: 'How is a leader elected?',
    sandboxId: 'raft/sandbox-2',
    order: 10,
    isFeatured: true,
    core: [
      'raft/intro',
      'raft/leader-dies',
      'raft/split-vote',
      'raft/quorum-lost',
      'raft/two-leaders',
      'raft/diverged-logs',
    ],
  },
  glossary,
  courses: [
    {
      id: 'consensus',
      title: 'Consensus',
      order: 10,
      says: 'How Raft elects a leader, replicates its log and survives crashes.',
      parts: [
        part('Leader election', 'raft', 'intro leader-dies first-election split-vote'),
        part('Majorities and split brain', 'raft', 'quorum-lost two-leaders'),
        part('Log replication', 'raft', 'diverged-logs figure-8'),
        part('Unstable leaders', 'raft', 'deaf-follower stuck-leader'),
      ],
    },
    {
      id: 'running-raft',
      title: 'Running Raft',
      order: 20,
      says: 'Snapshots, planned restarts, and servers that join and leave.',
      parts: [
        part('Snapshots', 'raft', 'disk-full install-snapshot'),
        part('Hand-over and follower reads', 'raft', 'hand-over follower-reads'),
        part('Adding and replacing servers', 'raft', 'three-become-five wrong-address replace-server'),
        part('Membership gone wrong', 'raft', 'removed-server new-disk published-bug'),
      ],
    },
  ],
}
