// Keeps a design's flows consistent when its components and connections change.

import { type Design, type Flow, findComponent, type Hop } from './design.ts'
import { isCacheKind, type Kind } from './kinds.ts'
import { fitOperation } from './operations.ts'
import { findStopsFrom, renumberVisits, startOf } from './visits.ts'

export function holdsData(kind: Kind): boolean {
  return kind === 'store' || isCacheKind(kind)
}

/** Replaces each hop with any number of hops. */
export function replaceHops(design: Design, replace: (hop: Hop, flow: Flow) => readonly Hop[]): Design {
  const flows = design.flows?.map((flow) => ({
    ...flow,
    hops: flow.hops.flatMap((hop) => replace(hop, flow)),
  }))
  return flows === undefined ? design : { ...design, flows }
}

/** Drops the flows that lost their users, and the hops that lost their connection or can no longer be reached. */
export function repairFlows({ flows = [], ...design }: Design): Design {
  const repaired = flows
    .filter(({ from }) => findComponent(design, from)?.kind === 'users')
    .map((flow) => ({ ...flow, hops: renumberVisits(repairHops(flow, design)) }))
  return repaired.length === 0 ? design : { ...design, flows: repaired }
}

function repairHops(flow: Flow, design: Design): Hop[] {
  const isConnected = (hop: Hop) =>
    design.connections.some(({ from, to }) => from === hop.from && to === hop.to)
  const reached = findStopsFrom(flow.hops.filter(isConnected), flow.from)
  // The callers whose current group of parallel hops still has a member.
  const started = new Set<string>()
  return flow.hops.flatMap(({ isParallel, ...hop }) => {
    if (!isParallel) started.delete(startOf(hop))
    if (!reached.has(startOf(hop)) || !isConnected(hop)) return []
    const hasPartner = started.has(startOf(hop))
    started.add(startOf(hop))
    return {
      ...fitOperation(hop, findComponent(design, hop.to)!.kind),
      ...(isParallel && hasPartner && { isParallel }),
    }
  })
}
