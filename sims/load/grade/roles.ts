// Selects the components of a design by their role.

import { type Component, isCacheKind, isQueueKind } from '../../../src/design/index.ts'
import { parseDesign } from '../../../src/design/legacy/grammar2/parse.ts'
import type { Wired } from '../compile/defaults.ts'
import { carriesRequests, downstreamOf, wiresTo } from '../compile/wiring.ts'
import type { Challenge, Given, Role, Selector } from './challenge.ts'

export interface GradedDesign extends Wired {
  readonly challenge: Challenge
}

export function parseChallengeDesign(text: string) {
  const parsed = parseDesign(text)
  if (!parsed.ok) throw new Error(`assertion failed: ${text}: ${parsed.error}`)
  return parsed.value.design
}

const declared = new WeakMap<Given, Component>()

export function componentOf(given: Given): Component {
  if (!declared.has(given)) {
    const component = parseChallengeDesign(given.declaration).components[0]!
    declared.set(given, { ...component, options: { ...component.options, ...given.options } })
  }
  return declared.get(given)!
}

export function findGiven({ givens = [] }: Challenge, { name, kind }: Component): Given | undefined {
  return givens.find((given) => isSameName(componentOf(given).name, name) && componentOf(given).kind === kind)
}

export function isSameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase()
}

export function isExternal({ challenge }: GradedDesign, component: Component): boolean {
  return findGiven(challenge, component)?.isExternal === true
}

export function hasRole(graded: GradedDesign, component: Component, selector: Selector): boolean {
  if (typeof selector !== 'string')
    return isSameName(component.name, selector.name) && findGiven(graded.challenge, component) !== undefined
  if (isExternal(graded, component)) return false
  const { kind } = component
  const callers = wiresTo(graded.wires, component)
  const roles: Record<Role, boolean> = {
    service: kind === 'service',
    api: kind === 'service' && callers.some(({ role }) => role !== 'consume'),
    consumer: callers.some(({ role }) => role === 'consume'),
    database: kind === 'store' && callers.some(carriesRequests),
    cache: isCacheKind(kind),
    queue: isQueueKind(kind),
    log: kind === 'log' || (kind === 'queue' && Number(component.options.partitions) > 0),
    limiter: kind === 'limiter' || Number(component.options.rateLimit) > 0,
    counter: callers.length > 0 && callers.every(({ connections }) => connections[0]!.options.sharedLimit),
  }
  return roles[selector]
}

export function listUsers({ design }: Pick<Wired, 'design'>): Component[] {
  return design.components.filter(({ kind }) => kind === 'users')
}

/** The components that match the selector and are reachable from the users. */
export function selectComponents(graded: GradedDesign, selector: Selector): Component[] {
  return downstreamOf(graded.wires, listUsers(graded)).filter((each) => hasRole(graded, each, selector))
}

export function describeSelector(selector: Selector): string {
  return typeof selector === 'string' ? `a ${selector}` : selector.name
}
