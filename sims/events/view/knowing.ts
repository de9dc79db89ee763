// Draws a node's card from its local state only, without the annotations that depend on other nodes.

import type { LocalViewRenderer } from '../../../src/kit/index.ts'
import type { EventsSystem } from '../system.ts'
import { drawProjector, drawWriter } from './cards.ts'

export const knowing: LocalViewRenderer<EventsSystem> = {
  self({ self }) {
    if (self.process === 'client') return undefined
    return self.process === 'writer'
      ? drawWriter(self)
      : drawProjector(self, {
          log: [],
          dropped: [],
          durable: Math.max(self.disk.offset, self.memory?.end ?? 0),
        })
  },
}
