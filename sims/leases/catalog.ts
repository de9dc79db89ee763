// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Consensus and coordination',
  topic: {
    title: 'Distributed locks',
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
