// Notes that explain how a design's arrows were interpreted and which defaults apply.

import {
  formatQuantity,
  isCacheKind,
  isRouterKind,
  type Notice,
  note,
  wordsOf,
} from '../../../src/design/index.ts'
import type { Wired } from './defaults.ts'
import { IMPLIED_WORKLOAD } from './defaults.ts'
import { type Estimates, totalOf } from './demand.ts'
import { formatRate } from './problem.ts'
import { applyRules, namesOf, type Rule } from './rule.ts'
import { carriesRequests, originOf, type Wire } from './wiring.ts'

const explainCalls: Rule = ({ component, name, outgoing, wired: { wires } }) => {
  const { kind } = component
  const calls = namesOf(outgoing.filter((wire) => wire.role === 'call' && carriesRequests(wire)))
  const stemOf = (each: string) => each.replace(/-?(?:\d+|\b[a-z])$/i, '')
  const siblings = calls.filter((each) =>
    calls.some((other) => other !== each && stemOf(other) === stemOf(each)),
  )
  const balanced = outgoing
    .filter(
      ({ role, connections }) =>
        role === 'balanced' && !connections.some(({ options }) => 'share' in options),
    )
    .flatMap(({ targets }) =>
      targets.filter(({ placement }) => placement.length === 0).map((each) => each.name),
    )
  const drawn = outgoing.filter(
    ({ role, connections }) => role === 'fallback' && connections[0]!.from === name,
  )
  return [
    ...outgoing
      .filter(({ role }) => role === 'lookup')
      .map(
        (lookup) =>
          `${name} reads ${namesOf([lookup])} first, and ${namesOf([originOf(lookup, wires)])} only on a miss.`,
      ),
    drawn.length > 0 &&
      `${name} reaches ${namesOf(drawn).join(' and ')} through its cache, and directly only while the cache is down.`,
    siblings.length > 1 &&
      `${name} calls each of ${siblings.join(', ')} for every request. Put a load balancer in between to pick one.`,
    isRouterKind(kind) &&
      new Set(balanced.map((each) => wordsOf(each)[0])).size > 1 &&
      `${name} sends each request to any one of ${balanced.join(', ')}. It does not route by path.`,
    kind === 'store' && calls.length > 0 && `${name} waits for ${calls.join(' and ')} on every request.`,
    kind === 'queue' &&
      outgoing.length > 1 &&
      `${namesOf(outgoing).join(' and ')} compete for the jobs of ${name}. Write ${name}:log to give each one every job.`,
  ]
}

/**
 * Authors often draw several arrows from the users in order to split the traffic, but every request actually follows
 * all of the arrows.
 */
const explainPaths: Rule = ({ component, name, outgoing, estimates }) => {
  const isAlways = ({ role, connections: [call] }: Wire) =>
    role === 'call' && (call!.options.share ?? 1) === 1 && (call!.options.operations ?? 'all') === 'all'
  const paths = namesOf(outgoing.filter(isAlways))
  if (component.kind !== 'users' || paths.length < 2) return []
  const rate = Math.ceil(totalOf(estimates.demandOf(component)) / paths.length) || 1
  return [
    `Every request of ${name} calls ${paths.join(' and ')}. To split the traffic, start each path from its own users, as in “other-users (${rate} req/s) -> ${paths.at(-1)}”.`,
  ]
}

const explainFills: Rule = ({ component: { kind, options }, name, incoming, outgoing, wired: { wires } }) => {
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
      `${name} rejects stale fills from the replicas of ${lagging.name}. Redis and Memcached keep them until the TTL: for that, write “${name} (no version check)”.`,
  ]
}

const explainDefaults: Rule = ({ component, name, estimates }) => {
  const { kind, count, options } = component
  const isPlain = kind === 'store' && (options.replication ?? 'none') === 'none'
  const [keys, writes] = [estimates.number(component, 'keys'), estimates.number(component, 'writes')]
  const isLowered = !('writes' in options) && writes < IMPLIED_WORKLOAD.writes
  return [
    isPlain && count > 1 && !('shards' in options) && `${name} is ${count} shards without replicas.`,
    kind === 'users' &&
      keys > 0 &&
      !('keys' in options) &&
      `Workload of ${name}: ${keys} keys, ${formatQuantity('share', writes)} writes${isLowered ? ', few enough for the stated hit rate' : ''}.`,
    kind === 'limiter' &&
      !('rateLimit' in options) &&
      `${name} admits ${formatRate(estimates.number(component, 'rateLimit'))}.`,
  ]
}

export function findNotes(wired: Wired, estimates: Estimates): Notice[] {
  return applyRules([explainCalls, explainPaths, explainFills, explainDefaults], note, wired, estimates)
}
