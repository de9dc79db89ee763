// Notes that explain how a design's arrows were interpreted and which defaults apply.

import {
  type Component,
  componentOptions,
  findComponent,
  formatOption,
  formatQuantity,
  isCacheKind,
  isQueueKind,
  isRouterKind,
  labelOf,
  type Notice,
  note,
  wordsOf,
} from '../../../src/design/index.ts'
import { IMPLIED_WORKLOAD } from '../../../src/design/options/servers.ts'
import { CALL_TEMPLATE } from '../../../src/design/planTemplates.ts'
import { findProduct, productOptions } from '../../../src/design/products/catalog.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import { canResend, optionsInEffect, type Wired } from './defaults.ts'
import type { Estimates } from './demand.ts'
import { formatRate } from './problem.ts'
import { applyRules, namesOf, type Rule } from './rule.ts'
import { describeStreamRisks } from './streams.ts'
import { carriesRequests, originOf, type Wire } from './wiring.ts'

function isAlways({ role, connections: [call] }: Wire): boolean {
  const { share = 1, operations = 'all' } = call!.options
  return role === 'call' && !call!.isAsync && share === 1 && operations === 'all'
}

const explainCalls: Rule = ({ component, label, outgoing, wired: { wires } }) => {
  const { kind } = component
  const calls = namesOf(
    outgoing.filter((wire) => wire.role === 'call' && carriesRequests(wire) && !wire.connections[0]!.isAsync),
  )
  const stemOf = (each: string) => each.replace(/-?(?:\d+|\b[a-z])$/i, '')
  const siblings = calls.filter((each) =>
    calls.some((other) => other !== each && stemOf(other) === stemOf(each)),
  )
  const balanced = outgoing
    .filter(
      ({ role, connections }) =>
        role === 'balanced' && !connections.some(({ options }) => 'share' in options),
    )
    .flatMap(({ targets }) => targets.filter(({ placement }) => placement.length === 0).map(labelOf))
  const drawn = outgoing.filter(
    ({ role, connections }) => role === 'fallback' && connections[0]!.from === component.name,
  )
  return [
    ...outgoing.filter(({ role }) => role === 'lookup').map((lookup) => describeLookup(lookup, wires)),
    drawn.length > 0 &&
      `${label} reaches ${joinWithAnd(namesOf(drawn))} through its cache, and directly only while the cache is down.`,
    siblings.length > 1 &&
      `${label} calls each of ${siblings.join(', ')} for every request. Put a load balancer in between to pick one.`,
    isRouterKind(kind) &&
      new Set(balanced.map((each) => wordsOf(each)[0])).size > 1 &&
      `${label} sends each request to any one of ${balanced.join(', ')}. It does not route by path.`,
    kind === 'store' && calls.length > 0 && `${label} waits for ${joinWithAnd(calls)} on every request.`,
    kind === 'queue' &&
      outgoing.length > 1 &&
      `${joinWithAnd(namesOf(outgoing))} compete for the jobs of ${label}. Make it an event log to give each one every job.`,
  ]
}

/**
 * Authors often draw several arrows from the users in order to split the traffic, but every request actually follows
 * all of the arrows.
 */
const explainPaths: Rule = ({ component, label, outgoing }) => {
  const paths = namesOf(outgoing.filter(isAlways))
  if (component.kind !== 'users' || paths.length < 2) return []
  return [`Every request of ${label} calls ${joinWithAnd(paths)}. To split the traffic, add request flows.`]
}

const explainFills: Rule = ({
  component: { kind, options },
  label,
  incoming,
  outgoing,
  wired: { wires },
}) => {
  const origins = [
    ...outgoing,
    ...incoming.filter(({ role }) => role === 'lookup').map((lookup) => originOf(lookup, wires)),
  ]
  const lagging = origins
    .flatMap(({ targets }) => targets)
    .find((each) => each.options.readFrom === 'replicas')
  return [
    isCacheKind(kind) &&
      !('versionCheck' in options) &&
      lagging !== undefined &&
      `${label} rejects stale fills from the replicas of ${labelOf(lagging)}. Redis and Memcached keep them until the TTL: for that, turn off “Version check”.`,
  ]
}

const explainDefaults: Rule = ({ component, label, estimates, wired }) => {
  const { kind, count, options } = findComponent(wired.design, component.name)!
  const isPlain = kind === 'store' && (options.replication ?? 'none') === 'none'
  const [keys, writes] = [estimates.number(component, 'keys'), estimates.number(component, 'writes')]
  const isLowered = !('writes' in options) && writes < IMPLIED_WORKLOAD.writes
  return [
    isPlain && count > 1 && !('shards' in options) && `${label} is ${count} shards without replicas.`,
    kind === 'users' &&
      !wired.design.flows?.length &&
      keys > 0 &&
      !('keys' in options) &&
      `Workload of ${label}: ${keys} keys, ${formatQuantity('share', writes)} writes${isLowered ? ', few enough for the stated hit rate' : ''}.`,
    kind === 'limiter' &&
      !('rateLimit' in options) &&
      `${label} admits ${formatRate(estimates.number(component, 'rateLimit'))}.`,
  ]
}

const explainBudgets: Rule = ({ name, label, outgoing, wired }) =>
  outgoing
    .flatMap(({ connections }) => connections)
    .filter(
      ({ from, options }) =>
        from === name && canResend(options) && options.retryBudget === CALL_TEMPLATE.budget,
    )
    .map(
      ({ to }) =>
        `Calls from ${label} to ${labelOf(findComponent(wired.design, to)!)} have a retry budget of ${formatQuantity('share', CALL_TEMPLATE.budget)}, the default in free text. When most calls fail, few are retried.`,
    )

const TELEMETRY =
  /^(?:metrics?|logs|logging|logger|shipper|monitoring|telemetry|tracing|paging|alerting|prometheus|datadog|jaeger|splunk|cloudwatch)$/

/** Arrows that a diagram's author rarely means for every request. */
const explainSurprises: Rule = ({ component, label, outgoing, estimates }) => {
  const always = outgoing.filter(isAlways).flatMap(({ targets }) => targets)
  const services = always.filter(({ kind }) => kind === 'service').map(labelOf)
  const { reads, writes } = estimates.demandOf(component)
  const isGateway = component.product === 'gateway' || wordsOf(component.name).includes('gateway')
  return [
    isGateway &&
      services.length > 1 &&
      `${label} calls each of ${services.join(', ')} for every request. Add request flows to split the traffic.`,
    ...always.map(
      (target) =>
        isQueueKind(target.kind) &&
        reads > 0 &&
        writes > 0 &&
        `${label} publishes reads to ${labelOf(target)} as well as writes. Restrict the call to writes, or add request flows.`,
    ),
    ...always.map(
      (target) =>
        component.kind === 'service' &&
        wordsOf(target.name).some((word) => TELEMETRY.test(word)) &&
        `Every request to ${label} waits for ${labelOf(target)}. If that is telemetry, make the connection asynchronous.`,
    ),
  ]
}

const explainFlowCaches: Rule = ({ label, outgoing, wired: { wires } }) =>
  outgoing
    .filter(({ role }) => role === 'lookup')
    .map(
      (lookup) =>
        `${describeLookup(lookup, wires)} Every write by ${label} there also invalidates the key, even in a flow without a cache step. Flows share their keys.`,
    )

const explainProduct: Rule = ({ component, wired }) => {
  const product = findProduct(component.product)
  return [
    product !== undefined && { text: `${product.title}: ${product.note}`, code: 'productNote' },
    ...describeProduct(component, wired),
  ]
}

export function findNotes(wired: Wired, estimates: Estimates): Notice[] {
  // With flows, each request follows the path that its flow spells out, apart from cache invalidations.
  const implied = wired.design.flows?.length
    ? [explainFlowCaches]
    : [explainCalls, explainPaths, explainSurprises, explainFills]
  return applyRules([...implied, explainDefaults, explainBudgets, explainProduct], note, wired, estimates)
}

export function describeLookup(lookup: Wire, wires: readonly Wire[]): string {
  return `${labelOf(lookup.from)} reads ${namesOf([lookup])} first, and ${namesOf([originOf(lookup, wires)])} only on a miss.`
}

/** Changing one of these options changes what the product guarantees, unlike a change to its size or timing. */
const DEFINING_OPTIONS = ['replication', 'managed', 'pubSub', 'waitsForStandby', 'leaseRenewal']

function describeProduct(component: Component, wired: Wired): string[] {
  const { kind, count, options } = component
  const label = labelOf(component)
  const product = findProduct(component.product)
  if (product === undefined) return describeStreamRisks(component)
  const usual = productOptions({ ...product, kind })
  const actual = optionsInEffect(component, wired)
  const changed = componentOptions(component)
    .filter(({ key }) => DEFINING_OPTIONS.includes(key) && key in usual && usual[key] !== actual[key])
    .map((spec) => formatOption(spec, actual[spec.key]!))
  const notes = [...describeStreamRisks(component)]
  if (changed.length > 0)
    notes.push(`${label} differs from the usual ${product.title} setup: ${changed.join(', ')}.`)
  if (usual.brokers && !options.brokers)
    notes.push(`Broker failures of ${label} are not simulated. Set its “Brokers” option.`)
  if (kind === 'queue' && count > 1 && !options.managed)
    notes.push(`${label} is ${count} separate queues, without replication.`)
  return notes
}
