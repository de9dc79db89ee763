// This system's entries in the appendix and the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Quorums (leaderless)',
    sandboxId: 'quorum/sandbox-2',
    pair: 'CP vs AP',
    question: 'How many replicas must answer?',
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
