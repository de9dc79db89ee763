// The "See as one node" view: the node's own card, without annotations that require global knowledge.

import { CLIENT, type LocalViewRenderer } from '../../../src/kit/index.ts'
import type { ReplicationSystem } from '../system.ts'
import { drawManager } from './managerCard.ts'
import { drawReplica } from './replicaCard.ts'

export const knowing: LocalViewRenderer<ReplicationSystem> = {
  self(past) {
    const { self } = past
    if (self.process === 'replica') return drawReplica(self, past, null)
    return self.process === 'master' ? drawManager(self, past) : { ...CLIENT, caption: 'client' }
  },
}
