// Draws a node's card from its local state only, without the annotations that depend on other nodes.

import { type LocalViewRenderer, PLAIN_NODE } from '../../../src/kit/index.ts'
import type { LoadSystem } from '../system.ts'
import { listEntries } from './cacheEntries.ts'
import { drawCard } from './cards.ts'
import { GLYPHS } from './picture.ts'

export const knowing: LocalViewRenderer<LoadSystem> = {
  self({ self }) {
    const [glyph, letter] = GLYPHS[self.process]!
    const card = drawCard(self, { nodes: [self] }, self.process === 'cache' ? listEntries(self) : [])
    return { ...PLAIN_NODE, ...card, glyph, letter, caption: self.process }
  },
}
