// Draws a node's card from its local state only, without the annotations that depend on other nodes.

import type { LocalViewRenderer } from '../../../src/kit/index.ts'
import type { System } from '../system.ts'
import { drawCache, drawMember } from './cards.ts'

export const knowing: LocalViewRenderer<System> = {
  self({ self, nowUs, settings }) {
    const scene = { nodes: [self], nowUs, settings }
    return self.process === 'member' ? drawMember(self, scene) : drawCache(self, scene)
  },
}
