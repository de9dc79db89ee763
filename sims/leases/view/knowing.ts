// Draws a node's card from its local state only, without the annotations that depend on other nodes.

import type { LocalViewRenderer } from '../../../src/kit/index.ts'
import type { LeasesSystem } from '../system.ts'
import { assignTokenHues, drawServer } from './cards.ts'

export const knowing: LocalViewRenderer<LeasesSystem> = {
  self: ({ self, nowUs, settings, broken }) =>
    self.process === 'client'
      ? undefined
      : drawServer(self, { nowUs, settings, broken, hueFor: assignTokenHues([self]) }),
}
