// A topological order that is repaired locally as edges are added, and rejects an edge that would close a cycle.

import type { Budget } from '../checkContext.ts'
import { postorder } from '../components.ts'
import type { Edge } from '../cycle.ts'

/** Moving this many nodes costs one budget step. Moving a node is much cheaper than visiting its edges. */
const MOVES_PER_STEP = 64

export class TopologicalOrder<E extends Edge> {
  readonly positions: Int32Array
  private readonly nodes: Int32Array
  private readonly incoming: E[][]
  private readonly budget: Budget

  /**
   * `edges` must be acyclic. `preferred` lists all nodes in the preferred order. A node is moved earlier only if an
   * edge requires it.
   */
  constructor(preferred: readonly number[], edges: readonly E[], budget: Budget) {
    this.budget = budget
    this.incoming = preferred.map(() => [])
    for (const edge of edges) this.incoming[edge.to]!.push(edge)
    const predecessors = this.incoming.map((list) => list.map(({ from }) => from))
    this.nodes = Int32Array.from(postorder(preferred, predecessors))
    this.positions = new Int32Array(preferred.length)
    for (const [position, node] of this.nodes.entries()) this.positions[node] = position
  }

  isBefore(from: number, to: number): boolean {
    return this.positions[from]! < this.positions[to]!
  }

  /** Returns null if the edge was added, or else the shortest cycle that it would close. */
  add(edge: E): E[] | null {
    this.budget.used++
    if (!this.isBefore(edge.from, edge.to)) {
      const ancestors = this.findAncestors(edge)
      if (ancestors.has(edge.to)) {
        const cycle = [edge]
        while (cycle.at(-1)!.to !== edge.from) cycle.push(ancestors.get(cycle.at(-1)!.to)!)
        return cycle
      }
      this.moveBefore(edge.to, [...ancestors.keys()])
    }
    this.incoming[edge.to]!.push(edge)
    return null
  }

  remove(edge: E): void {
    const edges = this.incoming[edge.to]!
    edges.splice(edges.lastIndexOf(edge), 1)
  }

  /**
   * Searches backward from `edge.from` for the nodes that are not yet ordered before `edge.to`. Maps each node found to
   * the next edge on its path to `edge.from`.
   */
  private findAncestors(edge: E): ReadonlyMap<number, E> {
    const ancestors = new Map([[edge.from, edge]])
    for (const node of ancestors.keys()) {
      if (ancestors.has(edge.to)) break
      this.budget.used++
      for (const each of this.incoming[node]!)
        if (!this.isBefore(each.from, edge.to) && !ancestors.has(each.from)) ancestors.set(each.from, each)
    }
    return ancestors
  }

  private moveBefore(target: number, moved: number[]): void {
    const { nodes, positions } = this
    moved.sort((a, b) => positions[a]! - positions[b]!)
    const [first, last] = [positions[target]!, positions[moved.at(-1)!]!]
    let gap = 0
    for (let at = last; at >= first; at--) {
      if (nodes[at] === moved.at(-1 - gap)) gap++
      else nodes[at + gap] = nodes[at]!
    }
    nodes.set(moved, first)
    for (let at = first; at <= last; at++) positions[nodes[at]!] = at
    this.budget.used += Math.floor((last - first) / MOVES_PER_STEP)
  }
}
