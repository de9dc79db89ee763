// Works out which data each cache holds when flows use it differently: its origins, keyspaces and invalidations.

import type { FlowHopPlan } from '../../../src/design/flowPlan.ts'
import { type Component, isCacheKind } from '../../../src/design/index.ts'
import { callKeyOf, isAwaited, type Wire, wiresOfFlow } from './wire.ts'
import { carriesRequests, downstreamOf, originOf, wiresFrom, wiresTo } from './wiring.ts'

/** The source of cached values. Two flows share entries only if their origins have the same name. */
interface Origin {
  readonly name: string
  readonly targets: readonly Component[]
  /** The targets, and everything that they wait for in the flow. */
  readonly behind: readonly Component[]
  readonly stores: readonly Component[]
}

const isVisitTo = (component: Component) => (stop: Component) => stop.name === component.name
const isOnPath = (wire: Wire) => isAwaited(wire) && carriesRequests(wire)

function describeOrigin(calls: readonly Wire[], flowWires: readonly Wire[]): Origin {
  const targets = calls.flatMap((wire) => wire.targets)
  const behind = downstreamOf(flowWires, targets, isOnPath)
  const stores = behind.filter(({ kind }) => kind === 'store')
  const names = (stores.length > 0 ? stores : behind).map(({ name }) => name)
  return { name: [...new Set(names)].sort().join(' '), targets, behind, stores }
}

export class FlowCaches {
  private readonly wires: readonly Wire[]
  private readonly known = new Map<Component, readonly Origin[]>()

  constructor(wires: readonly Wire[]) {
    this.wires = wires
  }

  /** The cache's origin for each hop that has one. */
  originsOf(cache: Component): readonly Origin[] {
    if (!this.known.has(cache)) {
      const uses = wiresTo(this.wires, cache).flatMap((wire) => wire.uses!)
      this.known.set(
        cache,
        uses.flatMap((use) =>
          use.targets.filter(isVisitTo(cache)).flatMap((stop) => this.originFor(use, stop) ?? []),
        ),
      )
    }
    return this.known.get(cache)!
  }

  /** The names of the cache's keyspaces. A balancer's hop cannot translate keys for just one target. */
  keyspacesOf(cache: Component): string[] {
    const names = [...new Set(this.originsOf(cache).map(({ name }) => name))]
    return wiresTo(this.wires, cache).some(({ role }) => role === 'balanced') ? names.slice(0, 1) : names
  }

  describeHop(use: Wire): Pick<FlowHopPlan, 'keyspace' | 'isCacheOnly' | 'invalidates'> {
    const target = use.targets[0]!
    const invalidates = this.listInvalidations(use)
    if (!isCacheKind(target.kind) || use.targets.length > 1) return { invalidates }
    const origin = this.originFor(use, target)
    const name = (origin ?? this.findTouchedOrigin(use, target))?.name
    return { invalidates, ...this.keyspaceIn(target, name), ...(origin === null && { isCacheOnly: true }) }
  }

  private originFor(use: Wire, cache: Component): Origin | null {
    const flowWires = wiresOfFlow(this.wires, use.flow!)
    const calls =
      use.role === 'lookup' ? [originOf(use, flowWires)] : wiresFrom(flowWires, cache).filter(isOnPath)
    return calls.length === 0 ? null : describeOrigin(calls, flowWires)
  }

  /** A hop without an origin is about the cached database that its flow uses elsewhere, or else the first one. */
  private findTouchedOrigin(use: Wire, cache: Component): Origin | undefined {
    const reached = wiresOfFlow(this.wires, use.flow!).flatMap(({ targets }) => targets)
    const origins = this.originsOf(cache)
    return origins.find(({ stores }) => stores.some((store) => reached.some(isVisitTo(store)))) ?? origins[0]
  }

  private keyspaceIn(cache: Component, name = ''): Pick<FlowHopPlan, 'keyspace'> {
    const names = this.keyspacesOf(cache)
    return names.length < 2 ? {} : { keyspace: [names.indexOf(name), names.length] }
  }

  /** Cache-aside belongs to the caller: if it uses a cache in any flow, its writes to the origin invalidate that cache. */
  private listInvalidations(use: Wire): NonNullable<FlowHopPlan['invalidates']> {
    if (!isOnPath(use) || use.role === 'fallback' || use.role === 'lookup') return []
    const { name } = describeOrigin([use], wiresOfFlow(this.wires, use.flow!))
    return wiresFrom(this.wires, use.from).flatMap((wire) => {
      const cache = wire.targets[0]!
      const isUsed =
        cache.kind === 'cache' && wire.targets.length === 1 && isAwaited(wire) && wire.uses!.length > 0
      if (!isUsed || use.targets.some(isVisitTo(cache)) || !this.keyspacesOf(cache).includes(name)) return []
      return { box: callKeyOf(wire), ...this.keyspaceIn(cache, name) }
    })
  }
}
