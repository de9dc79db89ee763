// Helpers that select nodes by process and narrow the types of their `disk` and `memory` accordingly.

import type { NodeView } from '../../engine/observer.ts'

type Node = Pick<NodeView, 'id' | 'process'>

export function nodesRunning<N extends Node, P extends N['process']>(
  nodes: readonly N[],
  process: P,
): (N & { readonly process: P })[] {
  return nodes.filter((node): node is N & { readonly process: P } => node.process === process)
}

/** Narrows a node's type to the given process. Throws if the node runs another process. */
export function asProcess<N extends Node, P extends N['process']>(
  node: N,
  process: P,
): N & { readonly process: P } {
  if (node.process !== process)
    throw new Error(`assertion failed: ${node.id} runs ${node.process}, not ${process}`)
  return node as N & { readonly process: P }
}
