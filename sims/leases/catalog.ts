// This system's entries in the appendix and the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Distributed locks',
    question: 'Can two clients hold the same lock?',
    order: 80,
  },
  families: [
    {
      id: 'leases/pause',
      title: 'Leases and fencing',
      lessons: ['leases/two-holders', 'leases/fencing-token'],
    },
  ],
  glossary,
}
