// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Replication and quorums',
  otherChapters: {
    'Five big ideas': ['quorum/two-operations', 'quorum/not-uptime'],
  },
  topic: {
    title: 'Quorums (leaderless)',
    sandboxId: 'quorum/sandbox-2',
    pair: 'CP vs AP',
    order: 20,
  },
  glossary,
  families: [
    { id: 'quorum/availability', title: 'Quorum availability', lessons: ['quorum/fast-or-consistent'] },
    {
      id: 'quorum/partition',
      title: 'Network partitions',
      lessons: ['quorum/cap-intro', 'quorum/sloppy-quorum'],
    },
  ],
  successors: {
    'quorum/answer-or-refuse': 'quorum/sloppy-quorum',
    'quorum/older-wins': 'multileader/intro',
    'quorum/conflict-by-rule': 'multileader/cart',
    'quorum/quick-or-fresh': 'quorum/fast-or-consistent',
  },
}
