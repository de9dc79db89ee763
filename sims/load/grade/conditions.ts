// Applies a challenge's fixed conditions to a design: the traffic, the capacity of each server, and external
// components. Every overridden value is reported.

import {
  type Component,
  componentOptions,
  type Design,
  isCacheKind,
  normalize,
  type Options,
  type Result,
  USERS_OPTIONS,
  withZoneDistances,
} from '../../../src/design/index.ts'
import { withOldCapacity } from '../../../src/design/migrate.ts'
import { FLOW_DEFAULTS } from '../../../src/design/options/flows.ts'
import { findProduct } from '../../../src/design/products/catalog.ts'
import { isSameJson, joinWithAnd } from '../../../src/kit/index.ts'
import { distanceUs, optionsInEffect, type Wired } from '../compile/defaults.ts'
import { hasFlows } from '../compile/flowCalls.ts'
import { sliceDesign } from '../compile/slice.ts'
import { wireDesign } from '../compile/wiring.ts'
import { fixActionFlows } from './actionFlows.ts'
import type { Challenge } from './challenge.ts'
import { copyFlows, fixFlows, renameUsers } from './flowTraffic.ts'
import { describeOption } from './optionText.ts'
import {
  componentOf,
  findGiven,
  type GradedDesign,
  hasRole,
  isSameName,
  listUsers,
  sampleOfChallenge,
  serverOf,
  workloadOf,
} from './roles.ts'

/** Hardware options, which the challenge fixes and a design cannot choose. */
const HARDWARE = ['workers', 'serviceUs', 'capacity', 'distribution', 'resampled', 'lagUs', 'startupUs']
/** Only a component that the challenge provides can act on the outside world. */
const EFFECTS = ['notifiesUsers', 'chargesCards']
const DETECTION = ['healthCheckUs', 'ejectAfter', 'ejectUs', 'maxEjected', 'panicThreshold', 'visibilityUs']
const COUNTER: Options = { workers: 8, serviceUs: 80 }

export interface Conditioned {
  readonly design: Design
  readonly overrides: readonly string[]
}

export function applyConditions(challenge: Challenge, written: Wired): Result<Conditioned> {
  const overrides: string[] = []
  const workload = workloadOf(challenge)
  const matched = matchUsers(challenge, fixScale(challenge, written, overrides), workload, overrides)
  if (!matched.ok) return matched
  const before: GradedDesign = { challenge, design: matched.value, wires: wireDesign(matched.value) }
  const components = before.design.components
    .map((each) => fixComponent(each, before, workload))
    .map((each) => (challenge.sample === undefined ? withOldCapacity(each) : each))
  const fixed = normalize({ ...before.design, components, distances: workload.distances })
  const design = withZoneDistances(fixed)
  const after = { design, wires: wireDesign(design) }
  overrides.push(...design.components.flatMap((_, i) => describeChanges(i, before, after)))
  for (const { between, us } of before.design.distances)
    if (us !== distanceUs(after.design, ...between))
      overrides.push(
        `The latency between ${joinWithAnd(between)} is fixed at ${distanceUs(after.design, ...between) / 1000}ms.`,
      )
  if (!hasFlows(design)) return { ok: true, value: { design, overrides } }
  const traffic = challenge.flows
    ? { ok: true as const, value: fixActionFlows(design, challenge.flows) }
    : fixFlows(design)
  if (!traffic.ok) return traffic
  overrides.push(...traffic.value.overrides)
  return { ok: true, value: { design: { ...design, flows: traffic.value.flows }, overrides } }
}

/** A submission cannot choose how few of its requests are simulated. */
function fixScale(challenge: Challenge, written: Wired, overrides: string[]): Design {
  const sample = sampleOfChallenge(challenge)
  const { sample: own = sample } = written.design
  if (own !== sample)
    overrides.push(`The design runs with “sample 1:${sample}” instead of “sample 1:${own}”.`)
  return { ...resolveSlice(challenge, written, overrides), sample }
}

/**
 * Scales a full-size design down if it declares the same scale factor (`slice`) as the challenge. Any other declared
 * factor is removed.
 */
function resolveSlice({ slice = 1 }: Challenge, written: Wired, overrides: string[]): Design {
  const { design } = written
  if (design.slice === slice) return sliceDesign(written)
  if (design.slice > 1)
    overrides.push(`“slice 1:${design.slice}” was removed: every server as written runs and is charged for.`)
  return { ...design, slice: 1 }
}

/**
 * Renames the design's groups of users so that they exactly match the challenge's groups. Returns an error if they
 * cannot be matched.
 */
function matchUsers(
  challenge: Challenge,
  design: Design,
  workload: Design,
  overrides: string[],
): Result<Design> {
  const groups = workload.components.map(({ name }) => name)
  const own = listUsers({ design }).map(({ name }) => name)
  const groupOf = (name: string) =>
    groups.find((group) => isSameName(group, name)) ?? (own.length === 1 ? groups[0] : undefined)
  const matched = own.map(groupOf)
  const needed = challenge.sharesEntry ? groups.slice(0, 1) : groups
  const isTaken = design.components.some(
    ({ name, kind }) => kind !== 'users' && groups.some((group) => isSameName(group, name)),
  )
  if (isTaken || matched.includes(undefined) || needed.some((group) => !matched.includes(group)))
    return {
      ok: false,
      error: `The traffic of this challenge comes from ${joinWithAnd(groups)}, but in the design it comes from ${joinWithAnd(own)}. Use the challenge’s names`,
    }
  const rename = (name: string) => (own.includes(name) ? groupOf(name)! : name)
  for (const name of own) if (rename(name) !== name) overrides.push(`${name} runs as ${rename(name)}.`)
  const renamed: Design = {
    ...design,
    components: design.components.map((each) => ({ ...each, name: rename(each.name) })),
    connections: design.connections.map((call) => ({ ...call, from: rename(call.from) })),
    ...(design.flows && { flows: design.flows.map((flow) => renameUsers(flow, rename)) }),
  }
  const followers = challenge.sharesEntry ? workload.components.slice(1) : []
  return {
    ok: true,
    value: followers.reduce((all, group) => follow(all, group, groups[0]!, overrides), renamed),
  }
}

function follow(design: Design, group: Component, leader: string, overrides: string[]): Design {
  const { components, connections } = design
  const { name } = group
  const calls = connections.filter(({ from }) => from === leader).map((call) => ({ ...call, from: name }))
  const own = connections.filter(({ from }) => from === name)
  if (!isSameJson(own, calls)) overrides.push(`${name} always makes the same calls as ${leader}.`)
  return {
    ...design,
    components: components.some((each) => each.name === name) ? components : [...components, group],
    connections: [...connections.filter((call) => !own.includes(call)), ...calls],
    ...(design.flows && { flows: copyFlows(design.flows, leader, name) }),
  }
}

function fixComponent(component: Component, graded: GradedDesign, workload: Design): Component {
  const { challenge } = graded
  const { name, kind, options, label } = component
  const replace = (keys: readonly string[], fixed: Options): Options => ({
    ...Object.fromEntries(Object.entries(options).filter(([key]) => !keys.includes(key))),
    ...fixed,
  })
  if (kind === 'users') {
    const group = workload.components.find((each) => each.name === name)!
    // Routes and drills read the keys and writes from the design, so it states them.
    const { keys, writes } = optionsInEffect(group, { design: workload, wires: [] })
    return {
      ...group,
      ...(label && { label }),
      options: replace(
        USERS_OPTIONS.map(({ key }) => key),
        { keys: keys!, writes: writes!, ...group.options },
      ),
    }
  }
  const place = (each: Component): Component =>
    each.placement.length > 0 || challenge.homeRegion === undefined
      ? each
      : { ...each, placement: [{ region: challenge.homeRegion, count: each.count }] }
  const given = findGiven(challenge, component)
  if (given?.isExternal) {
    const keys = Object.keys(options).filter((key) => key !== 'idempotencyKeys')
    return place({
      ...componentOf(given),
      name,
      ...(label && { label }),
      options: replace(keys, componentOf(given).options),
    })
  }
  const fixed = given ? componentOf(given).options : fixedOptionsOf(component, graded)
  const { sessionUs, visibilityUs } = challenge
  const canFailOver = graded.wires.some(({ from, targets }) => from.name === name && targets[0]!.count > 1)
  const defaults = sessionUs !== undefined &&
    canFailOver &&
    hasRole(graded, component, 'log') && { sessionUs }
  return place({
    ...component,
    options: {
      ...defaults,
      ...(kind === 'queue' && visibilityUs && { visibilityUs }),
      ...replace([...HARDWARE, ...EFFECTS, ...listInheritedDetection(component)], fixed),
    },
  })
}

function fixedOptionsOf(component: Component, graded: GradedDesign): Options {
  const { kind } = component
  if (kind === 'store' && hasRole(graded, component, 'counter')) return COUNTER
  if (isCacheKind(kind)) return serverOf(graded.challenge, 'cache').options
  return kind === 'service' || kind === 'store' ? serverOf(graded.challenge, kind).options : {}
}

/** Failure detection that came with a product is no choice of the author, so a drill does not hold it against them. */
function listInheritedDetection({ product, options }: Component): string[] {
  const inherited = findProduct(product)?.options ?? {}
  return DETECTION.filter((key) => options[key] === inherited[key])
}

function describeChanges(index: number, before: Wired, after: Wired): string[] {
  const [was, is] = [before, after].map((wired) => describeValues(wired.design.components[index]!, wired))
  const changed = [...new Set([...was!.keys(), ...is!.keys()])].filter(
    (key) => was!.get(key) !== is!.get(key),
  )
  const list = (values: ReadonlyMap<string, string>) =>
    changed.flatMap((key) => values.get(key) ?? []).join(', ')
  const { name } = after.design.components[index]!
  return changed.length === 0
    ? []
    : [`${name} runs with ${list(is!) || 'its defaults'} instead of ${list(was!) || 'its defaults'}.`]
}

function describeValues(component: Component, wired: Wired): Map<string, string> {
  const values = optionsInEffect(component, wired)
  const regions = component.placement.map(({ region }) => region)
  const isPerFlow = (key: string) =>
    component.kind === 'users' && hasFlows(wired.design) && key in FLOW_DEFAULTS
  return new Map([
    ['count', `x${component.count}`],
    ['placement', regions.length === 0 ? 'no region' : `region ${joinWithAnd(regions)}`],
    // The capacity is omitted, because it is derived from the worker count and the service time.
    ...componentOptions(component)
      .filter(({ key }) => key in values && key !== 'capacity' && !isPerFlow(key))
      .map((spec): [string, string] => [spec.key, describeOption(spec, values[spec.key]!)]),
  ])
}
