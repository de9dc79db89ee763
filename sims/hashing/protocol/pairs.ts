// Two-key writes. The client writes the keys in sequence, without locks. If the keys are on different nodes, the first
// write can succeed and the second fail. Making the two writes atomic would need a transaction.

import type { Operation } from '../../../src/kit/index.ts'
import type { NodeView } from '../system.ts'
import { pairOf } from './keys.ts'

/** Lists the two-key writes that the client gave up on after only one of the two keys was written. */
export function listPartialWrites(
  nodes: readonly NodeView[],
  history: readonly Operation[],
): readonly Operation[] {
  const disks = nodes.filter((node) => node.process === 'store').map(({ disk }) => disk)
  // Check only two-key writes with unknown outcomes. An acknowledged one was applied to both keys, even if one key has
  // since been overwritten.
  const isGivenUp = ({ f, outcome }: Operation) => f === 'both' && outcome === 'unknown'
  return history.filter((operation) => {
    if (!isGivenUp(operation)) return false
    const has = pairOf(operation.key).map((key) =>
      disks.some(({ data }) => data[key]?.value === operation.value),
    )
    return has[0] !== has[1]
  })
}

/**
 * Lists the single-key operations, excluding those on keys that a two-key write touched. Only these operations can be
 * checked one key at a time.
 */
export function listSingleKeyOperations(history: readonly Operation[]): readonly Operation[] {
  const paired = new Set(history.flatMap(({ f, key }) => (f === 'both' ? pairOf(key) : [])))
  return history.filter(({ f, key }) => (f === 'read' || f === 'write') && !paired.has(key))
}
