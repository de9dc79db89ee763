// Checks that a design meets the challenge's functional requirement. A component replies "OK" to any request, so a
// design without a database would be fast and never lose a write. The wiring must therefore route every request to the
// required components.

import { type Component, isQueueKind, type Options } from '../../../src/design/index.ts'
import { kindName } from '../../../src/design/text/vocabulary.ts'
import { isReplicated } from '../compile/databases.ts'
import { routingDefaults } from '../compile/defaults.ts'
import { hasFlows, shareOfFlow } from '../compile/flowCalls.ts'
import { asyncModeOf, type Stop, wiresOfFlow } from '../compile/wire.ts'
import { carriesRequests, type Wire, wiresFrom } from '../compile/wiring.ts'
import type { Operation, Route, Selector } from './challenge.ts'
import {
  componentOf,
  describeSelector,
  type GradedDesign,
  hasRole,
  isExternal,
  isSameName,
  listUsers,
} from './roles.ts'

const OBSTACLES = {
  unwritten: 'The database that it reads does not receive every write.',
  optional: 'One of the calls that lead there is optional, so a request can succeed without it.',
  partial: 'One of the calls that lead there is made for only some of the requests.',
  forgotten: 'One of the calls that lead there is fire and forget, so a request can succeed without it.',
  readOnly: 'One of the steps that lead there only reads.',
  queued: 'A queue in between answers before the work is done.',
  buffered: 'A write-back cache in between acknowledges writes that it holds only in memory.',
  scattered: 'Requests are not routed by key, so a key ends up on several database servers.',
}
type Obstacle = keyof typeof OBSTACLES

/** The requests of one flow or, without flows, of one group of users. */
interface Traffic {
  readonly label: string
  readonly options: Options
  readonly wires: readonly Wire[]
}

interface Walk {
  readonly graded: GradedDesign
  readonly wires: readonly Wire[]
  readonly operation: Operation
  readonly allowed: readonly Obstacle[]
  /** If set, each component only needs to receive the requests for the keys that are routed to it. */
  readonly isPerKey?: true
}

/**
 * Returns null if the design satisfies every route in one of the alternative sets. Otherwise returns the first problem
 * found in the set that the design comes closest to satisfying.
 */
export function findBrokenRoute(graded: GradedDesign): string | null {
  const problems = graded.challenge.job.anyOf!.map((routes) =>
    routes.flatMap((route) => checkRoute(graded, route)),
  )
  return problems.sort((a, b) => a.length - b.length)[0]![0] ?? null
}

function listTraffic({ design, wires }: GradedDesign, { name, options }: Component): Traffic[] {
  if (!hasFlows(design)) return [{ label: `from ${name}`, options, wires }]
  return design.flows!.flatMap((flow, i) =>
    flow.from === name && shareOfFlow(design, flow) > 0
      ? { label: `in the flow “${flow.name}”`, options: flow.options, wires: wiresOfFlow(wires, i) }
      : [],
  )
}

function operationsOf({ options }: Component | Traffic): Operation[] {
  const share = Number(options.writes)
  return share === 0 ? ['reads'] : share === 1 ? ['writes'] : ['writes', 'reads']
}

function checkRoute(graded: GradedDesign, route: Route): string[] {
  const { through, mayQueue, mayFail } = route
  const allowed = ([mayQueue && 'queued', mayFail && 'optional'] as const).filter(
    (each) => each !== undefined,
  )
  const tests = through.map((selector) => (each: Component) => hasRole(graded, each, selector))
  const groups = listUsers(graded).filter(({ name }) => name === (route.users ?? name))
  const sources = groups.flatMap((users) => listTraffic(graded, users).map((traffic) => ({ users, traffic })))
  return sources.flatMap(({ users, traffic }) =>
    operationsOf(traffic).flatMap((operation) => {
      const holds = (...more: Obstacle[]) =>
        reaches({ graded, wires: traffic.wires, operation, allowed: [...allowed, ...more] }, users, tests)
      if (operation !== (route.only ?? operation) || holds()) return []
      const obstacle = (Object.keys(OBSTACLES) as Obstacle[]).find((each) => holds(each))
      const reason = obstacle === undefined ? findMissing(graded, through) : OBSTACLES[obstacle]
      const noun = operationsOf(users).length === 1 ? 'request' : operation.slice(0, -1)
      return `Every ${noun} ${traffic.label} must reach ${through.map(describeSelector).join(', then ')}. ${reason}`
    }),
  )
}

function findMissing(graded: GradedDesign, through: readonly Selector[]): string {
  const missing = through.find(
    (selector) => !graded.design.components.some((each) => hasRole(graded, each, selector)),
  )
  if (missing === undefined) return 'No chain of calls takes all of them there.'
  if (typeof missing === 'string') return `The design uses no ${missing}.`
  const given = graded.challenge.givens!.find((each) => isSameName(componentOf(each).name, missing.name))!
  const { name, kind } = componentOf(given)
  return `Add a ${kindName(kind)} named ${name}.`
}

type Test = (component: Component) => boolean

function reaches(walk: Walk, start: Component, tests: readonly Test[]): boolean {
  // Results are memoized by component and by the number of `tests` passed so far along the path. A queue can be part of
  // a cycle, so revisiting a component that is still being visited returns false.
  const known = new Map<string, boolean>()
  const visit = (component: Stop, passed: number): boolean => {
    const key = `${component.name} ${component.visit} ${passed}`
    if (!known.has(key)) known.set(key, false).set(key, decide(component, passed))
    return known.get(key)!
  }
  const decide = (component: Component, before: number): boolean => {
    const passed = before + Number(tests[before]!(component) && holdsData(walk, component))
    if (passed === tests.length) return true
    const wires = wiresFrom(walk.wires, component)
    const leadsOn = (wire: Wire) =>
      isFollowed(walk, wire) &&
      wire.targets[walk.isPerKey && isByKey(walk, wire) ? 'some' : 'every']((each) => visit(each, passed))
    // The consumers of a queue compete for its jobs.
    const isCompeting = isQueueKind(component.kind) && !hasRole(walk.graded, component, 'log')
    return isCompeting ? wires.length > 0 && wires.every(leadsOn) : wires.some(leadsOn)
  }
  return visit(start, 0)
}

function listWriters(graded: GradedDesign): Component[] {
  return listUsers(graded).filter((users) => operationsOf(users).includes('writes'))
}

function holdsData({ graded, operation, allowed }: Walk, component: Component): boolean {
  const writers = listWriters(graded)
  const isExempt = operation === 'writes' || allowed.includes('unwritten') || writers.length === 0
  if (isExempt || component.kind !== 'store' || isExternal(graded, component)) return true
  const writes: Omit<Walk, 'wires'> = {
    graded,
    operation: 'writes',
    allowed: [...allowed, 'queued', 'buffered'],
    isPerKey: true,
  }
  return writers.some((users) =>
    listTraffic(graded, users)
      .filter((traffic) => operationsOf(traffic).includes('writes'))
      .every(({ wires }) => reaches({ ...writes, wires }, users, [(each) => each === component])),
  )
}

function isByKey({ graded }: Walk, wire: Wire): boolean {
  return (wire.from.options.routing ?? routingDefaults(wire, graded.design).routing) === 'key'
}

function isFollowed(walk: Walk, wire: Wire): boolean {
  const { role, targets, connections } = wire
  if (role === 'consume') return walk.allowed.includes('queued')
  if (role === 'lookup' || role === 'fallback' || !carriesRequests(wire)) return false
  const asyncMode = asyncModeOf(wire)
  if (asyncMode === 'changes' && walk.operation === 'reads') return false
  const { operations = 'all', optional, share = 1 } = connections[0]!.options
  const isSplit = targets.some(
    (each) => each.kind === 'store' && (targets.length > 1 || (each.count > 1 && !isReplicated(each))),
  )
  const obstacles: Partial<Record<Obstacle, unknown>> = {
    optional,
    forgotten: asyncMode === 'forget',
    queued: asyncMode === 'changes',
    readOnly: walk.operation === 'writes' && connections[0]!.operation === 'read',
    partial: (role !== 'balanced' && share !== 1) || (operations !== 'all' && operations !== walk.operation),
    buffered: walk.operation === 'writes' && wire.from.options.writePolicy === 'back',
    scattered: isSplit && !isByKey(walk, wire) && listWriters(walk.graded).length > 0,
  }
  return Object.entries(obstacles).every(
    ([name, isThere]) => !isThere || walk.allowed.includes(name as Obstacle),
  )
}
