// Records why a node may have lost data, so that a loss can still be explained after the fault has ended.

import { hasDiskWipe, hasFault } from '../../../src/kit/index.ts'
import type { NodeView, WorldView } from '../system.ts'
import type { Erasure, NodeMemo, Truth } from './truth.ts'

const MAX_ERASURES = 64

/** `memo` describes the node before the current event. */
export function recordErasure(truth: Truth, world: WorldView, node: NodeView<'store'>, memo: NodeMemo): void {
  if (node.up && !memo.up) return
  const erasure = Object.freeze({ row: world.row, node: node.id, cause: findCause(world, node) })
  truth.erasures = [...truth.erasures.slice(1 - MAX_ERASURES), erasure]
}

function findCause({ faults }: WorldView, { id, up }: NodeView<'store'>): Erasure['cause'] {
  if (up) return 'rebalancing'
  if (hasDiskWipe({ faults }, id)) return 'wipe'
  return hasFault({ faults }, 'lyingDisk', id) ? 'lyingDisk' : 'crash'
}
