// Draws a node's card for the "See as one node" view, using only the node's local state. A node cannot know that its
// copy is stale.

import { CLIENT, type LocalViewRenderer } from '../../../src/kit/index.ts'
import type { QuorumSystem } from '../system.ts'
import { drawReplica } from './replicaCard.ts'

export const knowing: LocalViewRenderer<QuorumSystem> = {
  self({ self, nodes, settings, broken, nowUs }) {
    if (self.process !== 'replica') return { ...CLIENT, caption: 'client' }
    const ring = nodes.filter(({ process }) => process === 'replica').map(({ id }) => id)
    return drawReplica(self, {
      settings,
      broken,
      nowUs,
      ring,
      newest: new Map(),
      isOutranked: () => false,
      activeKey: undefined,
      loss: null,
    })
  },
}
