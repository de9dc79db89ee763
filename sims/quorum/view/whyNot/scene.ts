// Shared input for the "why not" explanations: the nodes with their state, and key placement.

import { haltText, isDisconnected, type NodeId } from '../../../../src/kit/index.ts'
import { preferenceList } from '../../protocol/ring.ts'
import type { Disk, Memory } from '../../protocol/state.ts'
import type { PictureView } from '../../system.ts'

export interface Replica {
  readonly id: NodeId
  readonly disk: Disk
  /** Null while the node is down. */
  readonly memory: Memory | null
}

export interface Scene {
  readonly view: PictureView
  readonly replicas: readonly Replica[]
}

export function sceneOf(view: PictureView): Scene {
  const replicas = view.nodes
    .filter((node) => node.process === 'replica')
    .map(({ id, disk, memory }): Replica => ({ id, disk, memory }))
  return { view, replicas }
}

/** The key's home replicas. */
export function homeIn({ view, replicas }: Scene, key: string): readonly NodeId[] {
  const { n } = view.settings
  return preferenceList(
    replicas.map(({ id }) => id),
    key,
    Math.min(n, replicas.length),
  )
}

/** Why `from` cannot reach `to`, such as "has crashed" or "is cut off from n1". Null if it can. */
export function unreachableReason(view: PictureView, from: NodeId, to: NodeId): string | null {
  return haltText(view, to) ?? (isDisconnected(view, from, to) ? `is cut off from ${from}` : null)
}
