// Warns about options that have no effect where they are set, by checking what their specs say that they need.

import { max, sum } from 'd3-array'
import { ACTIONS } from '../../../src/design/actions.ts'
import type { Flow } from '../../../src/design/design.ts'
import {
  type Component,
  componentOptions,
  connectionOptions,
  type Design,
  formatValue,
  isManaged,
  isQueueKind,
  type Notice,
  type OptionSpec,
  type Options,
  warning,
} from '../../../src/design/index.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { ALL_OPTIONS } from '../../../src/design/options/catalog.ts'
import { FLOW_OPTIONS, flowOptions } from '../../../src/design/options/flows.ts'
import { defaultOf, type Requirement, type Situation } from '../../../src/design/options/spec.ts'
import { findProduct } from '../../../src/design/products/catalog.ts'
import { isPubSub } from '../../../src/design/stream.ts'
import { isSameJson } from '../../../src/kit/index.ts'
import {
  callOptionsInEffect,
  optionsInEffect,
  PER_CALL_OPTIONS,
  routingDefaults,
  type Wired,
} from './defaults.ts'
import { hasFlows, workloadOfFlow } from './flowCalls.ts'
import type { Rule } from './rule.ts'
import { findIdleStepOptions } from './stepModel.ts'
import { asyncModeOf, hasInterchangeableTargets, isAwaited, type Wire } from './wire.ts'
import { downstreamOf, wiresTo } from './wiring.ts'

const ROUNDING = 0.01

/** A component, or one of its calls. */
interface Owner extends Wired {
  readonly component: Component
  /** All calls of a component, or the one call. */
  readonly calls: readonly Wire[]
  readonly stated: Options
  readonly inEffect: Options
}

const SITUATIONS: Readonly<
  Record<Situation, readonly [holds: (owner: Owner, key: string) => boolean, otherwise: string]>
> = {
  jobQueue: [
    ({ component }) => component.kind === 'queue',
    'it applies to a job queue, and not to an event log',
  ],
  eventLog: [
    ({ component }) => component.kind === 'log' && !isPubSub(component),
    'it applies to an event log, and not to a job queue or pub/sub',
  ],
  calls: [({ calls }) => calls.length > 0, 'it applies to outgoing connections, and there are none'],
  managedCallee: [
    ({ calls }) => calls.some(({ targets }) => targets.every(isManaged)),
    'it is connected to no managed service',
  ],
  affectedCall: [
    ({ calls, design }, key) => calls.some((wire) => changesRouting(wire, key, design)),
    'it makes no call to which that applies',
  ],
  checkedCaller: [
    ({ component, calls, wires, design }) =>
      calls.some((wire) => isAwaited(wire) && !wire.cache && !wire.connections[0]!.options.optional) &&
      wiresTo(wires, component).some(
        (wire) => wire.from.options.healthCheckUs ?? routingDefaults(wire, design).healthCheckUs,
      ),
    'it needs both a caller that checks its health and a required dependency',
  ],
  actionFlow: [
    // A challenge can provide a component that its answer need not call.
    ({ component, wires, design: { flows = [] } }) =>
      wiresTo(wires, component).length === 0 ||
      flows.some((flow) => actionOf(flow) && flow.hops.some(({ to }) => to === component.name)),
    'no flow with an action reaches it',
  ],
  interchangeableTargets: [
    ({ calls }) => calls.some(hasInterchangeableTargets),
    'it has no target whose servers can stand in for each other',
  ],
  queueDownstream: [
    ({ component, wires }) => downstreamOf(wires, [component]).some(({ kind }) => isQueueKind(kind)),
    'no request reaches a queue',
  ],
  ownWorkload: [
    (owner, key) => !hasFlows(owner.design) || isCarriedByFlows(owner, key),
    'each request flow sets its own',
  ],
  awaitedCall: [({ calls }) => !calls.some(asyncModeOf), 'the caller does not wait for them'],
  requestCall: [
    ({ calls }) => calls.every(({ role, uses }) => uses ?? (role !== 'lookup' && role !== 'fallback')),
    'the cache decides which requests make them',
  ],
}

/** Proposed flows divide the workload of their users, and round their shares. */
function isCarriedByFlows({ component, design, stated }: Owner, key: string): boolean {
  // Free text writes out “no keys” and “no writes” where its author said nothing.
  if (key !== 'rate' && stated[key] === 0) return true
  const flows = design.flows!.filter(({ from }) => from === component.name)
  const workloads = flows.map((flow) => workloadOfFlow(design, flow))
  const rate = sum(workloads, (each) => each.rate)
  const writes = sum(workloads, (each) => each.rate * each.writes) / rate
  const carried = { rate, writes, keys: max(workloads, (each) => each.keys) }[key]
  return Math.abs(Number(carried) - Number(stated[key])) <= ROUNDING * Number(stated[key])
}

function changesRouting(wire: Wire, key: string, design: Design): boolean {
  const routingWith = (value: boolean) =>
    routingDefaults(
      { ...wire, from: { ...wire.from, options: { ...wire.from.options, [key]: value } } },
      design,
    )
  return !isSameJson(routingWith(true), routingWith(false))
}

function isMet(key: string, wanted: Requirement[string], { stated, inEffect }: Owner): boolean {
  const value = inEffect[key]
  if (wanted === false) return (stated[key] ?? false) === false
  // An option without a value differs between the component's calls, and is then on for some of them.
  if (wanted === true) return Boolean(value ?? PER_CALL_OPTIONS.includes(key))
  return value === undefined || wanted.includes(String(value))
}

function advise(key: string, wanted: Requirement[string]): string {
  const spec = ALL_OPTIONS.find((each) => each.key === key)!
  if (typeof wanted !== 'boolean')
    return `set “${spec.title}” to ${wanted.map((value) => formatValue(spec, value)).join(' or ')}`
  const [on, off] = spec.type === 'switch' ? ['turn on', 'turn off'] : ['set', 'remove']
  return `${wanted ? on : off} “${spec.title}”`
}

/** Ends the sentence "It has no effect on api", or returns null if the option has an effect. */
function explainIdle({ key, situation, needs = [{}] }: OptionSpec, owner: Owner): string | null {
  const unmet = needs.map((each) => Object.entries(each).find((need) => !isMet(...need, owner)))
  if (!unmet.includes(undefined)) return ` until you ${unmet.map((each) => advise(...each!)).join(', or ')}`
  if (situation === undefined) return null
  const [holds, otherwise] = SITUATIONS[situation]
  return holds(owner, key) ? null : `, because ${otherwise}`
}

/** Turning off what is off anyway asks for nothing. */
function listRequested(specs: readonly OptionSpec[], stated: Options): OptionSpec[] {
  return specs.filter((spec) => spec.key in stated && (stated[spec.key] || defaultOf(spec, stated)))
}

function describeIdle(specs: readonly OptionSpec[], owner: Owner, subject: string): string[] {
  return listRequested(specs, owner.stated).flatMap((spec) => {
    const explanation = explainIdle(spec, owner)
    return explanation === null ? [] : `“${spec.title}” has no effect on ${subject}${explanation}.`
  })
}

export const checkIdleOptions: Rule = ({ component, name, label, outgoing, wired }) => {
  const { kind, options, product } = component
  const inEffect = optionsInEffect(component, wired)
  const owner = { ...wired, component, calls: outgoing, stated: options, inEffect }
  // A product brings options for features that its user may never turn on.
  const copied = findProduct(product)?.options ?? {}
  const own = componentOptions(component).filter(({ key }) => options[key] !== copied[key])
  const ofCalls = outgoing.flatMap((wire) =>
    wire.connections
      .filter(({ from }) => from === name)
      .flatMap((call) =>
        describeIdle(
          connectionOptions(kind),
          {
            ...owner,
            calls: [wire],
            stated: call.options,
            inEffect: { ...inEffect, ...callOptionsInEffect(wire, call) },
          },
          `calls from ${label} to ${labelIn(wired.design, call.to)}`,
        ),
      ),
  )
  return [...describeIdle(own, owner, label), ...ofCalls]
}

function explainIdleInFlow(spec: OptionSpec, flow: Flow, design: Design): string | null {
  const action = actionOf(flow)
  const { keys, writes } = workloadOfFlow(design, flow)
  if (action && !flowOptions(action).includes(spec))
    return `the action “${ACTIONS[action].title}” decides which keys it reads and writes`
  if (spec.key === 'writes' && keys === 0) return 'its requests have no keys'
  if (spec.key === 'newKeys' && writes === 0) return 'its share of writes is 0%'
  return spec.key === 'keys' && keys !== flow.options.keys ? `its steps need keys, so it has ${keys}` : null
}

export function findIdleFlowOptions(design: Design, flow: Flow): Notice[] {
  const own = listRequested(FLOW_OPTIONS, flow.options).flatMap((spec) => {
    const reason = explainIdleInFlow(spec, flow, design)
    return reason === null ? [] : { spec, reason, place: '' }
  })
  const ofSteps = findIdleStepOptions(flow).map(({ hop, ...idle }) => ({
    ...idle,
    place: `the step to ${labelIn(design, hop.to)} in `,
  }))
  return [...own, ...ofSteps].map(({ spec, reason, place }) =>
    warning(
      `“${spec.title}” has no effect on ${place}the flow “${flow.name}”, because ${reason}.`,
      flow.from,
    ),
  )
}
