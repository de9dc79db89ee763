// Draws a region's card for the "See as one node" view, using only that region's local state.

import { CLIENT, type LocalViewRenderer } from '../../../src/kit/index.ts'
import type { System } from '../system.ts'
import { defaultKey } from './picture.ts'
import { drawRegion } from './regionCard.ts'

export const knowing: LocalViewRenderer<System> = {
  self({ self, nodes, settings }) {
    if (self.process !== 'leader') return { ...CLIENT, caption: 'client' }
    const regions = nodes.filter(({ process }) => process === 'leader').map(({ id }) => id)
    const key = self.disk.log.at(-1)?.key ?? defaultKey({ settings })
    return drawRegion(self, { settings, regions, key, observed: null })
  },
}
