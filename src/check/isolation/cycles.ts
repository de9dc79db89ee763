// Finds dependency cycles, classifies them by their edges, and turns them into evidence.

import { cyclicEdges } from '../components.ts'
import { pathBetween, shortestCycle } from '../cycle.ts'
import { type History, precedes } from '../history.ts'
import { checkMessage } from '../messages.ts'
import type { Anomaly } from '../verdict.ts'
import { type Dependency, dependenciesOf, Events } from './graph.ts'
import { ANOMALY_NAMES, anomalyNamed, type Violation } from './levels.ts'

export type Cycle = readonly Dependency[]

/**
 * Limits the quadratic search for G-single cycles. If the limit is reached, the general search still finds a forbidden
 * cycle.
 */
const MAX_EDGE_VISITS = 10_000_000

const REASONS = { ww: 'wroteFirst', wr: 'wasRead', rw: 'readBefore', realtime: 'endedBefore' } as const

export function findCycleOf(
  kinds: readonly Dependency['kind'][],
  size: number,
  edges: readonly Dependency[],
): Cycle | null {
  return shortestCycle(
    size,
    edges.filter(({ kind }) => kinds.includes(kind)),
  )
}

/** Returns a short cycle of the most severe class present, or null if there is no forbidden cycle. */
export function findCycle(
  size: number,
  edges: readonly Dependency[],
  allowsWriteSkew: boolean,
): Cycle | null {
  const cyclic = cyclicEdges(size, edges)
  if (cyclic.length === 0) return null
  const events = new Events(size, true)
  const forbidden = cyclicEdges(events.count, events.graphOf(cyclic))
  if (forbidden.length === 0) return allowsWriteSkew ? null : shortestCycle(size, cyclic)
  return (
    findCycleOf(['ww', 'realtime'], size, cyclic) ??
    findCycleOf(['ww', 'wr', 'realtime'], size, cyclic) ??
    findSingleAntiDependency(size, dependenciesOf(forbidden)) ??
    dependenciesOf(shortestCycle(events.count, forbidden)!)
  )
}

function findSingleAntiDependency(size: number, edges: readonly Dependency[]): Cycle | null {
  const outgoing: Dependency[][] = Array.from({ length: size }, () => [])
  for (const edge of edges) if (edge.kind !== 'rw') outgoing[edge.from]!.push(edge)
  const candidates = edges
    .filter(({ kind }) => kind === 'rw')
    .slice(0, Math.ceil(MAX_EDGE_VISITS / edges.length))
  let best: Cycle | null = null
  for (const edge of candidates) {
    const maxLength: number = best === null ? size : best.length - 2
    const path = pathBetween(edge.to, edge.from, outgoing, maxLength)
    if (path !== null) best = [edge, ...path]
  }
  return best
}

export function explainCycle(found: Cycle, history: History): Violation {
  const cycle = found.some(({ kind }) => kind === 'realtime') ? shortenByRealTime(found, history) : found
  const operations = cycle.map(({ kind, key, from, to }) => ({
    id: history[from]!.id,
    reason: checkMessage(REASONS[kind], history[to]!.id, key),
  }))
  return { anomaly: classify(cycle), operations }
}

/**
 * Explains a set of alternative cycles. Every possible version order contains at least one of these cycles, but it is
 * not known which. Only the least severe of the cycles' anomalies is therefore proven, and that anomaly is reported.
 */
export function explainAlternatives(cycles: readonly Cycle[], history: History): Violation {
  const rank = ({ anomaly }: Violation): number => ANOMALY_NAMES.indexOf(anomaly.name)
  const alternatives = cycles.map((cycle) => explainCycle(cycle, history))
  if (alternatives.length === 1) return alternatives[0]!
  const { anomaly, operations } = alternatives.reduce((a, b) => (rank(b) > rank(a) ? b : a))
  const others = new Set(alternatives.flatMap((each) => each.operations.map(({ id }) => id)))
  for (const { id } of operations) others.delete(id)
  const supporting = [...others].map((id) => ({ id, reason: checkMessage('inOtherCycle') }))
  return { anomaly, operations: [...operations, ...supporting], isFromSearch: true }
}

/**
 * Shortens a cycle by replacing consecutive edges with one direct real-time edge. The graph omits transitive real-time
 * edges, so a cycle may pass through many unrelated transactions.
 */
function shortenByRealTime(cycle: Cycle, history: History): Cycle {
  const starts = cycle.map(({ from }) => history[from]!.calledAt)
  const first = starts.indexOf(starts.reduce((a, b) => Math.min(a, b)))
  const edges = [...cycle.slice(first), ...cycle.slice(0, first)]
  const shortened: Dependency[] = []
  for (let i = 0; i < edges.length; i++) {
    const { from } = edges[i]!
    const last = edges.findLastIndex(({ to }) => precedes(history[from]!, history[to]!))
    shortened.push(last > i ? { kind: 'realtime', key: '', from, to: edges[last]!.to } : edges[i]!)
    i = Math.max(i, last)
  }
  return shortened
}

function classify(cycle: Cycle): Anomaly {
  const kinds = cycle.map(({ kind }) => kind)
  const suffix = kinds.includes('realtime') ? '-realtime' : ''
  const antiDependencies = kinds.filter((kind) => kind === 'rw').length
  if (antiDependencies === 0) return anomalyNamed(`${kinds.includes('wr') ? 'G1c' : 'G0'}${suffix}`)
  if (antiDependencies === 1) {
    const isOverwrite = cycle.every(
      ({ kind, key }) => (kind === 'ww' || kind === 'rw') && key === cycle[0]!.key,
    )
    return isOverwrite ? anomalyNamed('G-single', 'lost update') : anomalyNamed(`G-single${suffix}`)
  }
  const areAdjacent = kinds.some((kind, i) => kind === 'rw' && kinds.at(i - 1) === 'rw')
  return anomalyNamed(`${areAdjacent ? 'G2-item' : 'G-nonadjacent'}${suffix}`)
}
