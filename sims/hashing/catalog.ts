// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Consistent hashing',
    question: 'Add a node. Which keys move?',
    order: 40,
    isFeatured: true,
    core: [
      'hashing/intro',
      'hashing/uneven-ring',
      'hashing/node-fails',
      'hashing/cache-dies',
      'hashing/celebrity',
      'hashing/partition-key',
    ],
  },
  glossary,
  courses: [
    {
      id: 'sharding',
      title: 'Sharding',
      order: 40,
      says: 'How data is spread over many nodes, and what happens when nodes come and go.',
      parts: [
        part('Consistent hashing', 'hashing', 'intro node-joins uneven-ring node-fails weights cache-dies'),
        part('Rebalancing', 'hashing', 'on-its-way join-at-peak'),
        part('Shard keys and queries', 'hashing', 'latest-posts partition-key two-posts slow-shard'),
        part('Hot keys and shards', 'hashing', 'celebrity celebrity-helped hot-range'),
        part('Failure domains', 'hashing', 'same-host zone-dies node-away'),
        part('Finding the shard', 'hashing', 'directory-down two-views'),
      ],
    },
  ],
}
