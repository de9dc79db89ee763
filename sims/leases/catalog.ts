// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Distributed locks',
    question: 'Can two clients hold the same lock?',
    order: 80,
    core: ['leases/two-holders', 'leases/fencing-token', 'leases/holder-dies', 'leases/clock-is-set'],
  },
  glossary,
  courseParts: {
    messaging: [
      part('Expired locks and fencing', 'leases', 'two-holders fencing-token anothers-lock'),
      part('Crashes', 'leases', 'holder-dies server-restarts storage-restarts'),
      part('Clocks', 'leases', 'look-at-the-clock clock-is-set'),
    ],
  },
}
