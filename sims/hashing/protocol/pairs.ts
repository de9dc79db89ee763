// Two posts that are to change together, written one after the other by a client that holds nothing. If they are on two
// nodes the first can be done and the second not; making them one is what transactions are for.

import type { Operation } from '../../../src/kit/index.ts'
import type { NodeView } from '../system.ts'
import { pairOf } from './keys.ts'

/** Pairs of which one post has been written and the other has not, and nobody is about to. */
export function halfDone(nodes: readonly NodeView[], history: readonly Operation[]): readonly Operation[] {
  const disks = nodes.filter((node) => node.process === 'store').map(({ disk }) => disk)
  // An acknowledged pair was written whole, even if one of its keys has been overwritten since.
  const isGivenUp = ({ f, outcome }: Operation) => f === 'both' && outcome === 'unknown'
  return history.filter((operation) => {
    if (!isGivenUp(operation)) return false
    const has = pairOf(operation.key).map((key) =>
      disks.some(({ data }) => data[key]?.value === operation.value),
    )
    return has[0] !== has[1]
  })
}

/** Operations on one post that no pair was about: what a checker of single keys can judge. */
export function singles(history: readonly Operation[]): readonly Operation[] {
  const paired = new Set(history.flatMap(({ f, key }) => (f === 'both' ? pairOf(key) : [])))
  return history.filter(({ f, key }) => (f === 'read' || f === 'write') && !paired.has(key))
}
