// Depth-first traversal of large directed graphs, without recursion.

import type { Edge } from './cycle.ts'

/**
 * Returns the nodes in depth-first postorder, visiting `roots` in the given order. Except within cycles, each node
 * comes after all nodes reachable from it.
 */
export function postorder(roots: Iterable<number>, neighbors: readonly (readonly number[])[]): number[] {
  const nextNeighbor = new Int32Array(neighbors.length)
  const isVisited = new Uint8Array(neighbors.length)
  const order: number[] = []
  for (const root of roots) {
    const stack = isVisited[root] ? [] : [root]
    while (stack.length > 0) {
      const node = stack.at(-1)!
      isVisited[node] = 1
      const neighbor = neighbors[node]![nextNeighbor[node]!++]
      if (neighbor === undefined) order.push(stack.pop()!)
      else if (!isVisited[neighbor]) stack.push(neighbor)
    }
  }
  return order
}

/** The edges that lie on a cycle: those inside a strongly connected component (Kosaraju's algorithm). */
export function cyclicEdges<E extends Edge>(size: number, edges: readonly E[]): readonly E[] {
  if (edges.length === 0) return edges
  const successors: number[][] = Array.from({ length: size }, () => [])
  const predecessors: number[][] = Array.from({ length: size }, () => [])
  for (const { from, to } of edges) {
    successors[from]!.push(to)
    predecessors[to]!.push(from)
  }
  const component = new Int32Array(size).fill(-1)
  for (const root of postorder(successors.keys(), successors).reverse()) {
    const stack = [root]
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      if (component[node] !== -1) continue
      component[node] = root
      for (const from of predecessors[node]!) stack.push(from)
    }
  }
  return edges.filter(({ from, to }) => component[from] === component[to])
}
