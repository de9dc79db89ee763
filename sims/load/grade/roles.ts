// Selects the components of a design by their role.

import { type Component, type Design, isCacheKind, isQueueKind } from '../../../src/design/index.ts'
import { kindName } from '../../../src/design/text/vocabulary.ts'
import { memoize } from '../../../src/kit/util/memoize.ts'
import { parseStatements } from '../compile/builtIn.ts'
import type { Wired } from '../compile/defaults.ts'
import { carriesRequests, downstreamOf, wiresTo } from '../compile/wiring.ts'
import type { Challenge, Given, Role, Selector, ServerKind } from './challenge.ts'

export interface GradedDesign extends Wired {
  readonly challenge: Challenge
}

/** The defaults of new components. They are stated here, because every challenge's limits depend on them. */
const REAL_SERVERS: Challenge['servers'] = {
  service: 'workers=8, service-time=4ms',
  store: 'workers=8, service-time=400us',
}

/** Grading asks for the same few statements many times. */
const parse = memoize(parseStatements)

export function workloadOf({ workload }: Challenge): Design {
  return parse(workload)
}

export function componentOf({ declaration }: Given): Component {
  return parse(declaration).components[0]!
}

export function sampleOfChallenge({ sample = 1 }: Challenge): number {
  return sample
}

/** A server of this kind, with the options that the challenge fixes. */
export function serverOf(challenge: Challenge, kind: ServerKind): Component {
  const servers = { ...(challenge.sample !== undefined && REAL_SERVERS), ...challenge.servers }
  const options = kind in servers ? `[${servers[kind]}]` : ''
  return parse(`server: ${kindName(kind)} ${options}`).components[0]!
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
