// What a node sees of itself: its own card, without the marks that need the state of other nodes.

import type { Knowing } from '../../../src/kit/index.ts'
import type { System } from '../system.ts'
import { drawCache, drawMember } from './cards.ts'

export const knowing: Knowing<System> = {
  self({ self, nowUs, settings }) {
    const scene = { nodes: [self], nowUs, settings }
    return self.process === 'member' ? drawMember(self, scene) : drawCache(self, scene)
  },
}
