// Warnings about unfinished flows, and about the parts of a design that its flows leave idle or stale.

import type { Flow } from '../../../src/design/design.ts'
import {
  type Component,
  type Design,
  isQueueKind,
  labelOf,
  type Notice,
  warning,
} from '../../../src/design/index.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { labelVisit } from '../../../src/design/visits.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import type { Estimates } from './demand.ts'
import { FlowCaches } from './flowCaches.ts'
import { reachableHops } from './flowCalls.ts'
import { findIdleFlowOptions } from './idleOptions.ts'
import { applyRules, namesOf, type Rule } from './rule.ts'
import { asyncModeOf, isAwaited, type Wire } from './wire.ts'
import { carriesRequests, downstreamOf, findLeaseWire } from './wiring.ts'

function checkHops(design: Design, flow: Flow): Notice[] {
  const { name, from, hops } = flow
  const reachable = reachableHops(design, flow)
  if (reachable.length === 0)
    return [
      warning(`The flow “${name}” has no step from ${labelIn(design, from)}, so it sends no requests.`, from),
    ]
  return hops
    .filter((hop) => !reachable.includes(hop))
    .map((hop) =>
      warning(
        `The flow “${name}” never reaches ${labelVisit(labelIn(design, hop.from), hop.fromVisit)}, so its step to ${labelIn(design, hop.to)} does not run.`,
        hop.from,
      ),
    )
}

const checkUnused: Rule = ({ component, name, label, incoming, outgoing, wired: { design, wires } }) => {
  if (component.kind === 'users' && !design.flows!.some(({ from }) => from === name))
    return [`No flow starts at ${label}, so they send no requests.`]
  const unused = outgoing.filter(
    (wire) => wire.uses!.length === 0 && carriesRequests(wire) && wire !== findLeaseWire(component, wires),
  )
  return [
    component.kind !== 'users' &&
      !component.options.notifiesUsers &&
      incoming.length === 0 &&
      `Nothing calls ${label}, so it gets no requests.`,
    ...unused.map(
      (wire) =>
        `No flow uses the connection from ${label} to ${joinWithAnd(namesOf([wire]))}, so it is idle.`,
    ),
  ]
}

const checkCircularWait: Rule = ({ component, name, label, wired: { wires } }) => [
  downstreamOf(wires, [component], isAwaited).some(
    (stop) => stop !== component && stop.name === name && stop.kind === 'service',
  ) &&
    `${label} waits for a call that returns to ${labelOf(component)}, which can deadlock under load. Responses need no arrow, and a webhook is asynchronous.`,
]

/** In a flow, a component is checked only if the flow reaches it. */
const ifReached =
  (rule: Rule): Rule =>
  (subject) =>
    subject.incoming.length + subject.outgoing.length > 0 ? rule(subject) : []

export const checkCapture: Rule = ({ component, label, outgoing, estimates, wired: { design, wires } }) => {
  const feeds = outgoing.filter((wire) => asyncModeOf(wire) === 'changes')
  if (feeds.length === 0 || estimates.demandOf(component).writes > 0) return []
  // A job writes even if its request was a read, and the estimates omit a write-back cache's flushes.
  const writers = design.components.filter(
    ({ kind, options }) => isQueueKind(kind) || options.writePolicy === 'back',
  )
  if (downstreamOf(wires, writers).includes(component)) return []
  return feeds.map(
    (wire) =>
      `${label} gets no writes, so change data capture sends nothing to ${joinWithAnd(namesOf([wire]))}.`,
  )
}

function checkInvalidation(all: readonly Wire[]): Rule {
  const caches = new FlowCaches(all)
  return ({ component, name, label, estimates, wired: { design, wires } }) => {
    if (component.kind !== 'store' || estimates.demandOf(component).writes === 0) return []
    const isInvalidated = (cache: Component) =>
      wires.some(({ targets }) => targets.some((target) => target.name === cache.name)) ||
      wires.some((wire) => caches.describeHop(wire).invalidates!.some(({ box }) => box === cache.name))
    return design.components
      .filter(
        (cache) =>
          cache.kind === 'cache' && caches.keyspacesOf(cache).includes(name) && !isInvalidated(cache),
      )
      .map(
        (cache) =>
          `Writes to ${label} do not invalidate ${labelOf(cache)}, which serves the old value until its TTL expires.`,
      )
  }
}

/** `pathRules` depend on a request's path, so they run once per flow. A warning that flows share is listed once. */
export function findFlowWarnings(pathRules: readonly Rule[], estimates: Estimates): Notice[] {
  const { design, wires } = estimates.wired
  const rules = [...pathRules, checkCircularWait, checkInvalidation(wires)].map(ifReached)
  const byFlow = estimates.flows.map((flow) => applyRules(rules, warning, flow.wired, flow))
  const distinct = new Map(byFlow.flat().map((notice) => [notice.text, notice]))
  const named = [...distinct].map(([text, notice]) => {
    const flows = design.flows!.filter((_, i) => byFlow[i]!.some((each) => each.text === text))
    return { ...notice, text: `In ${joinWithAnd(flows.map(({ name }) => `“${name}”`))}: ${text}` }
  })
  return [
    ...design.flows!.flatMap((flow) => [...checkHops(design, flow), ...findIdleFlowOptions(design, flow)]),
    ...applyRules([checkUnused], warning, estimates.wired, estimates),
    ...named,
  ]
}
