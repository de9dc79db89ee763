// Nodes for the inspector. State is copied, because the world goes on with its
// own; long logs are cut to their ends, because a frame must stay small.

import type { World } from '../../../engine/world.ts'
import type { Json } from '../../../kit/engineTypes.ts'
import type { InspectedNode } from '../frame.ts'
import { statusOf } from './clusterOf.ts'

/** Items of a log that the inspector shows. */
const MAX_ITEMS = 30

export function inspectNodes(world: World): InspectedNode[] {
  return world.nodes.map((node) => ({
    id: node.id,
    process: node.process,
    status: statusOf(node),
    disk: clipped(node.disk),
    memory: clipped(node.memory),
    unsyncedWrites: node.diskState.journal.length,
    timers: world.timersOf(node.id).map(({ name, dueUs }) => ({ name, dueUs })),
  }))
}

/** A copy of plain state; of a long list only the end, after a word on how much is left out. */
export function clipped(value: unknown): Json {
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json
  if (Array.isArray(value)) {
    const hidden = value.length - MAX_ITEMS
    const shown = (hidden > 0 ? value.slice(hidden) : value).map(clipped)
    return hidden > 0 ? [`… ${hidden} before`, ...shown] : shown
  }
  const copy = { ...value } as Record<string, Json>
  for (const key in copy) copy[key] = clipped(copy[key])
  return copy
}

/** State of one node, or of all by name, in full; null for an unknown one. */
export function stateOf({ nodes }: World, node?: string): unknown {
  const copy = ({ disk, memory }: { disk: unknown; memory: unknown }) => structuredClone({ disk, memory })
  if (node === undefined) return Object.fromEntries(nodes.map((each) => [each.id, copy(each)]))
  const found = nodes.find(({ id }) => id === node)
  return found === undefined ? null : copy(found)
}
