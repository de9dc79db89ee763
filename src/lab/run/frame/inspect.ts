// Node state for the inspector. The state is copied because the world keeps mutating it, and long lists are truncated
// to keep frames small.

import type { World } from '../../../engine/world.ts'
import type { Json } from '../../../kit/engineTypes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { InspectedNode } from '../frame.ts'
import { statusOf } from './clusterOf.ts'

const MAX_ITEMS = 30

type State = Record<'disk' | 'memory', unknown>

export function readState({ readableState }: Sim, { disk, memory }: State): State {
  return readableState?.({ disk, memory }) ?? { disk, memory }
}

export function inspectNodes(sim: Sim, world: World): InspectedNode[] {
  return world.nodes.map((node) => ({
    id: node.id,
    process: node.process,
    status: statusOf(node),
    ...(copyTruncated(readState(sim, node)) as Record<keyof State, Json>),
    unsyncedWrites: node.diskState.journal.length,
    timers: world.timersOf(node.id).map(({ name, dueUs }) => ({ name, dueUs })),
  }))
}

/** Deep-copies plain state. A long list is reduced to its last items, preceded by a count of the omitted ones. */
export function copyTruncated(value: unknown): Json {
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json
  if (Array.isArray(value)) {
    const hidden = value.length - MAX_ITEMS
    const shown = (hidden > 0 ? value.slice(hidden) : value).map(copyTruncated)
    return hidden > 0 ? [`… ${hidden} before`, ...shown] : shown
  }
  const copy = { ...value } as Record<string, Json>
  for (const key in copy) {
    const field = copy[key]
    // Most fields are scalars, which the spread has already copied.
    if (typeof field === 'object' || field === undefined) copy[key] = copyTruncated(field)
  }
  return copy
}

/**
 * Returns a full copy of one node's state, or of every node's state keyed by node id. Returns null for an unknown node.
 */
export function stateOf(sim: Sim, { nodes }: World, node?: string): unknown {
  const copy = (state: State) => structuredClone(readState(sim, state))
  if (node === undefined) return Object.fromEntries(nodes.map((each) => [each.id, copy(each)]))
  const found = nodes.find(({ id }) => id === node)
  return found === undefined ? null : copy(found)
}
