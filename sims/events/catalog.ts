// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Event streams',
    question: 'Is a message processed exactly once?',
    order: 70,
    core: [
      'events/projector-stops',
      'events/own-write',
      'events/offset-first',
      'events/offset-after',
      'events/exactly-once',
      'events/rebuild',
    ],
  },
  glossary,
  courses: [
    {
      id: 'messaging',
      title: 'Messaging and locks',
      order: 60,
      says: 'Event logs, delivery guarantees, read models and distributed locks.',
      parts: [
        part('Delivery and offsets', 'events', 'exactly-once offset-first offset-after one-record'),
        part('Read models and lag', 'events', 'projector-stops own-write stale-decision burst'),
        part('Replay', 'events', 'rebuild as-of'),
      ],
    },
  ],
}
