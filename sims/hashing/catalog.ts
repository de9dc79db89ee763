// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Caching and sharding',
  otherChapters: {
    'Load and overload': ['hashing/slow-shard'],
    'Replication and quorums': ['hashing/same-host'],
    Transactions: ['hashing/two-posts'],
  },
  topic: {
    title: 'Consistent hashing',
    pair: 'Ring vs mod N',
    order: 40,
  },
  glossary,
  families: [
    {
      id: 'hashing/keys-moved',
      title: 'Consistent hashing',
      lessons: ['hashing/intro-2', 'hashing/uneven-ring'],
    },
    { id: 'hashing/fan-out', title: 'Shard keys', lessons: ['hashing/latest-posts', 'hashing/celebrity'] },
  ],
  successors: {
    'hashing/node-fails': 'hashing/intro-2',
    'hashing/weights': 'hashing/uneven-ring',
    'hashing/hot-range': 'hashing/latest-posts',
    'hashing/zone-dies': 'hashing/same-host',
    'hashing/node-away': 'quorum/sloppy-quorum',
    'hashing/dead-node': 'hashing/intro-2',
    'hashing/intro': 'hashing/intro-2',
  },
}
