// Converts a grammar 2 design to version 3 with the same nodes, by writing out what grammar 2 derived from context.
// Released links depend on these rules, so they are frozen.

import {
  type Component,
  type Connection,
  type Design,
  findComponent,
  isCacheKind,
  type Options,
  type TextReading,
  withZoneDistances,
} from '../../../../src/design/index.ts'
import { completeDesign, impliesElection } from '../../../../src/design/legacy/grammar2/complete.ts'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { keepUnsampled, withOldCapacities } from '../../../../src/design/migrate.ts'
import { IMPLIED_WORKLOAD, SCALING_OPTIONS, USERS_OPTIONS } from '../../../../src/design/options/servers.ts'
import { defaultsOf } from '../../../../src/design/options/spec.ts'
import { CALL_TEMPLATE } from '../../../../src/design/planTemplates.ts'
import { DESIGN_VERSION } from '../../../../src/design/version.ts'
import { S } from '../../../../src/kit/util/time.ts'
import {
  canResend,
  LOOKUP_TIMEOUT_US,
  optionsInEffect,
  roundTripUs,
  routingDefaults,
  type Wired,
} from '../defaults.ts'
import { carriesRequests, downstreamOf, wireDesign, wiresFrom } from '../wiring.ts'

/**
 * The default TTL for a cache with a stated hit rate. The TTL is long enough that expiry does not lower the hit rate.
 */
const LONG_TTL_US = 3_600 * S

export function resolveText(text: string): TextReading<Design> {
  const parsed = parseDesign(text)
  return parsed.ok ? { ok: true, value: resolveStored(completeDesign(parsed.value.design).design) } : parsed
}

/** Stored text keeps the default capacities that it was written for, unlike free text that is imported now. */
export function resolveStored(legacy: Design): Design {
  return keepUnsampled(withOldCapacities(resolveDesign(legacy)))
}

/** Takes the result of `completeDesign`. */
export function resolveDesign(legacy: Design): Design {
  const design = withZoneDistances(legacy)
  const wired = { design, wires: wireDesign(design) }
  return {
    version: DESIGN_VERSION,
    ...design,
    components: design.components.map((each) => ({
      ...each,
      options: {
        ...resolveOptions(each, wired),
        ...resolvePanic(each, wired),
        ...(each.kind === 'log' && { startsAssigned: false }),
      },
    })),
    connections: design.connections.map((each) => ({ ...each, options: resolveCall(each, wired) })),
  }
}

function resolveOptions(component: Component, wired: Wired): Options {
  const { kind, options } = component
  const { slice } = wired.design
  if (kind === 'users') return resolveWorkload(component, wired)
  if (kind === 'service') return resolveService(component)
  if (kind === 'store' && inheritsKeys(component, wired)) return { idempotencyKeys: true, ...options }
  // In grammar 2, a slice divides only the values that the text states.
  if (kind === 'log' && slice > 1)
    return { partitions: Number(optionsInEffect(component, wired).partitions) * slice, ...options }
  return 'hitRate' in options ? { ttlUs: LONG_TTL_US, ...options } : options
}

function resolveService(service: Component): Options {
  const { idempotencyKeys: _, ...options } = service.options
  return {
    ...(SCALING_OPTIONS.some(({ key }) => key in options) && { autoscaling: true }),
    ...(impliesElection(service) && { leaderElection: true }),
    ...options,
  }
}

/** A service passes its idempotency keys on to every database behind it. */
function inheritsKeys(store: Component, { design, wires }: Wired): boolean {
  const keyed = design.components.filter(({ kind, options }) => kind === 'service' && options.idempotencyKeys)
  return downstreamOf(wires, keyed, carriesRequests).includes(store)
}

/** Stating a health check interval also turned on panic mode. */
function resolvePanic(component: Component, { design, wires }: Wired): Options {
  const { options } = component
  if (!('healthCheckUs' in options) || 'panicThreshold' in options) return {}
  const from = { ...component, options: { ...options, panicMode: true } }
  const matters = wiresFrom(wires, component).some(
    (wire) =>
      routingDefaults(wire, design).panicThreshold !==
      routingDefaults({ ...wire, from }, design).panicThreshold,
  )
  return matters ? { panicMode: true } : {}
}

function resolveCall(call: Connection, { design, wires }: Wired): Options {
  const wire = wiresFrom(wires, findComponent(design, call.from)!).find(({ connections }) =>
    connections.includes(call),
  )!
  const extraUs = wire.role === 'lookup' ? roundTripUs(wire, design) : 0
  const hasBudget = wire.connections.some(({ options }) => 'retryBudget' in options)
  return {
    ...(extraUs > 0 && { timeoutUs: LOOKUP_TIMEOUT_US + extraUs }),
    ...call.options,
    ...(canResend(call.options) && !hasBudget && { retryBudget: CALL_TEMPLATE.budget }),
  }
}

function resolveWorkload(users: Component, wired: Wired): Options {
  const all = { ...impliedWorkload(users, wired), ...users.options }
  const defaults = defaultsOf(USERS_OPTIONS, all)
  return Object.fromEntries(
    Object.entries(all).filter(([key, value]) => key in users.options || value !== defaults[key]),
  )
}

/**
 * The default workload for a group of users. Requests are given keys if the design has caches, shards or replicas,
 * because those components need keys.
 */
function impliedWorkload(users: Component, { design, wires }: Wired): Options {
  const { options } = users
  const reached = downstreamOf(wires, [users])
  const calls = reached.flatMap((component) => wiresFrom(wires, component))
  const needsWrites =
    reached.some(
      (each) =>
        'shards' in each.options ||
        (each.options.replication ?? 'none') !== 'none' ||
        'idempotencyKeys' in each.options ||
        impliesElection(each),
    ) ||
    calls.some(
      ({ role, connections }) =>
        role === 'lookup' || connections.some((call) => 'operations' in call.options),
    )
  const needsKeys = needsWrites || 'writes' in options || reached.some(({ kind }) => isCacheKind(kind))
  return {
    keys: 0,
    writes: 0,
    ...(needsKeys && { keys: IMPLIED_WORKLOAD.keys * design.slice }),
    // For backward compatibility, users with "100 keys" in front of a cache have a read-only workload.
    ...(needsKeys && (needsWrites || !('keys' in options)) && { writes: impliedWrites(reached) }),
    // Every execution of a singleton job is a write.
    ...(reached.some(impliesElection) && { writes: 1 }),
  }
}

/**
 * The default fraction of requests that are writes. Every write causes a cache miss, so the fraction is capped at half
 * the miss rate implied by the design's stated hit rates.
 */
function impliedWrites(reached: readonly Component[]): number {
  const missRate = reached.reduce((rate, { options }) => rate * (1 - Number(options.hitRate ?? 0)), 1)
  return Math.min(IMPLIED_WORKLOAD.writes, Number((missRate / 2).toPrecision(2)))
}
