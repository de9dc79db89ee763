// Compiles the operations of a flow with an action. Wiring sees each one only as a read or a write.

import { ACTIONS, type ActionId } from '../../../src/design/actions.ts'
import { type Component, type Design, findComponent, type Hop } from '../../../src/design/design.ts'
import type { DataStep, GeneratorPlan } from '../../../src/design/flowPlan.ts'
import { isCacheKind } from '../../../src/design/kinds.ts'
import { actionOf, hopDefaults, type OperationId, withoutOperation } from '../../../src/design/operations.ts'
import { nameAt } from '../../../src/design/visits.ts'
import type { Plan } from '../../../src/kit/index.ts'
import { countFanOut } from '../model/actions/population.ts'
import type { Call } from './wire.ts'

type CompiledHop = Omit<Hop, 'operation' | 'options'> &
  Pick<Call, 'operation' | 'data' | 'leadsToPush' | 'leadsToId'>

const componentAt = (design: Design, stop: string): Component => findComponent(design, nameAt(stop))!

/** The ends of `hops` are stops. */
export function compileHops(
  design: Design,
  hops: readonly Hop[],
  action: ActionId | undefined,
): CompiledHop[] {
  if (action === undefined)
    return hops.map(({ operation, options: _, ...hop }) =>
      operation === 'read' || operation === 'write' ? { ...hop, operation } : hop,
    )
  const toPush = findLeading(hops, ({ to }) => componentAt(design, to).options.notifiesUsers === true)
  const toId = findLeading(hops, ({ operation }) => operation === 'id' || operation === 'increment')
  return hops.map((hop, i) => {
    const {
      operation = defaultOperation(design, hops, hop, action),
      options,
      ...ends
    } = isRelayedRead(design, hops, hop) ? withoutOperation(hop) : hop
    const { kind, options: callee } = componentAt(design, hop.to)
    const path: CompiledHop = {
      ...ends,
      ...(toPush.has(hop) && kind !== 'store' && { leadsToPush: true }),
      ...(toId.has(hop) && { leadsToId: true }),
    }
    if (operation === undefined || kind === 'service') return path
    const values = { ...hopDefaults(action), ...options, operation } as DataStep
    const data: DataStep = {
      ...values,
      count: countFanOut(action, values.each),
      ...(kind === 'cache' && holdsFeeds(design, nameAt(hop.to)) && { holdsFeeds: true }),
      ...(callee.chargesCards === true && { isAtProvider: true }),
      ...(isKeyedWriteOf(design, hop, hops[i + 1]) && { precedesKeyedWrite: true }),
    }
    return operation === 'publish'
      ? { ...path, data }
      : { ...path, data, operation: operation === 'read' ? 'read' : 'write' }
  })
}

/** Whether the hop only repeats that an inline cache reads the rows that it was asked for. */
export function isRelayedRead(
  design: Design,
  hops: readonly Hop[],
  { from, operation, options = {} }: Hop,
): boolean {
  if (operation !== 'read' || !isCacheKind(componentAt(design, from).kind)) return false
  const asked = hops.find((hop) => hop.to === from && hop.operation === 'read')?.options
  return asked !== undefined && Object.entries(options).every(([key, value]) => asked[key] === value)
}

function holdsFeeds({ flows = [] }: Design, name: string): boolean {
  return flows.some(({ hops }) => {
    const start = hops.findIndex(({ options }) => options?.each === 'followers')
    return start >= 0 && hops.slice(start).some(({ to }) => to === name)
  })
}

function isKeyedWriteOf(design: Design, read: Hop, next: Hop | undefined): boolean {
  if (read.operation !== 'read' || next?.from !== read.from || nameAt(next.to) !== nameAt(read.to))
    return false
  const { operation = 'write', options: { key = 'subject' } = {}, from, to } = next
  const hasKeys = [from, to].some((stop) => componentAt(design, stop).options.idempotencyKeys)
  return hasKeys && key === 'subject' && (operation === 'write' || operation === 'update')
}

/** An inline cache needs the operation on only one of its two sides. */
export function defaultOperation(
  design: Design,
  hops: readonly Hop[],
  { from, to }: Hop,
  action: ActionId,
): OperationId | undefined {
  const connectionOf = (a: string, b: string) =>
    design.connections.find((each) => each.from === nameAt(a) && each.to === nameAt(b))!
  const { sharedLimit, leaseOnly } = connectionOf(from, to).options
  const { kind } = componentAt(design, to)
  const isLeafCache =
    isCacheKind(kind) && hops.every((hop) => hop.from !== to || connectionOf(to, hop.to).isAsync)
  const isRelayed =
    isCacheKind(componentAt(design, from).kind) && hops.some((hop) => hop.to === from && hop.operation)
  if ((kind !== 'store' && !isLeafCache) || isRelayed || sharedLimit || leaseOnly) return undefined
  return ACTIONS[action].writes ? 'write' : 'read'
}

/** The hops that match, and those that lead to them. */
function findLeading(hops: readonly Hop[], matches: (hop: Hop) => boolean): Set<Hop> {
  const found = new Set(hops.filter(matches))
  for (const { from } of found) for (const hop of hops) if (hop.to === from) found.add(hop)
  return found
}

export function buildDataFields({ name, kind, options }: Component, { flows = [] }: Design): Plan {
  const generators = flows.flatMap((flow, index) =>
    flow.hops
      .filter(({ to, operation }) => to === name && operation === 'id' && kind === 'service')
      .map(({ toVisit = 1, options }) => {
        const { generator, clockGuard } = { ...hopDefaults(actionOf(flow)), ...options } as GeneratorPlan
        return [index + (toVisit - 1) * flows.length, { generator, clockGuard }] as const
      }),
  )
  return {
    ...(generators.length > 0 && { generators: Object.fromEntries(generators) }),
    ...(options.notifiesUsers === true && { effect: 'push' }),
    ...(options.chargesCards === true && { effect: 'charge' }),
  }
}
