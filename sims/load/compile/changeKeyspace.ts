// Decides which keys change data capture invalidates in a cache with several origins, in a design without flows.

import type { Keyspace } from '../../../src/design/flowPlan.ts'
import { namesOf, type Rule } from './rule.ts'
import { asyncModeOf, isAwaited } from './wire.ts'
import { downstreamOf, originOf, type Wire, wiresTo } from './wiring.ts'

/**
 * The keyspaces of the databases whose changes a wire carries, directly or through a consumer. Null unless it carries
 * changes to a cache with several origins.
 */
export function findChangedKeyspaces(wire: Wire, wires: readonly Wire[]): Keyspace[] | null {
  if (wire.role !== 'call' || wire.uses !== undefined) return null
  const lookups = wiresTo(wires, wire.targets[0]!).filter(({ cache }) => cache?.keyspace !== undefined)
  if (lookups.length === 0) return null
  const feeds = wires.filter((each) => asyncModeOf(each) === 'changes')
  const sources = feeds.includes(wire)
    ? [wire]
    : feeds.filter(({ targets }) => downstreamOf(wires, targets).includes(wire.from))
  if (sources.length === 0) return null
  const changed = lookups.filter((lookup) => {
    const behind = downstreamOf(wires, originOf(lookup, wires).targets, isAwaited)
    return sources.some(({ from }) => behind.includes(from))
  })
  return [...new Map(changed.map(({ cache }) => cache!.keyspace!))]
}

export const checkChangedKeyspaces: Rule = ({ label, outgoing, wired: { wires } }) =>
  outgoing.map(
    (wire) =>
      (findChangedKeyspaces(wire, wires)?.length ?? 1) !== 1 &&
      `${namesOf([wire])} has several origins, and the changes from ${label} do not belong to exactly one, so they can invalidate the wrong keys. Give each origin its own cache.`,
  )
