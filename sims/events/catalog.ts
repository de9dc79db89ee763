// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Events and messaging',
  topic: {
    title: 'Event streams',
    order: 70,
  },
  families: [
    {
      id: 'events/offsets',
      title: 'Consumer offsets',
      lessons: ['events/offset-after', 'events/exactly-once', 'events/projector-stops'],
    },
  ],
  glossary,
  successors: {
    'events/own-write': 'events/projector-stops',
    'events/offset-first': 'events/offset-after',
  },
}
