// The shared input of the "why not?" explanations: the replicas, the current primary and the master's state.

import type { MasterDisk, MasterMemory } from '../../protocol/masterState.ts'
import { activePrimaryOf, type LiveReplica, type Replica, replicasIn } from '../../replicas.ts'
import type { PictureView } from '../../system.ts'

export interface Scene {
  readonly view: PictureView
  readonly replicas: readonly Replica[]
  readonly chief: LiveReplica | null
  readonly master: {
    readonly id: string
    readonly disk: MasterDisk
    readonly memory: MasterMemory | null
  } | null
}

export function sceneOf(view: PictureView): Scene {
  const replicas = replicasIn(view)
  const master = view.nodes.find((node) => node.process === 'master') ?? null
  return { view, replicas, chief: activePrimaryOf(replicas), master }
}
