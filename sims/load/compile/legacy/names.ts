// Detects misleading names in grammar 2 text: those that imply a topology or a safeguard that the design lacks.

import {
  type Component,
  type Design,
  databaseOf,
  isCacheKind,
  isManaged,
  isQueueKind,
  isUnnamedZone,
  type Notice,
  regionsOf,
  warning,
  wordsOf,
} from '../../../../src/design/index.ts'
import { hasBrokers } from '../../../../src/design/stream.ts'
import { isAutoscaled, type Wired } from '../defaults.ts'
import { type Wire, wiresFrom, wiresTo } from '../wiring.ts'

/**
 * Validates a component. Returns a message that says what the component lacks and how to add it, or false if nothing is
 * missing. `wires` are the component's incoming and outgoing calls.
 */
type Check = (component: Component, wires: readonly Wire[]) => string | false

const advise = ({ name }: Component, fact: string, option: string) => `${fact}. Write “${name} ${option}”`
const modeOf = ({ options }: Component) => options.replication ?? 'none'

const checkServers: Check = (component) => {
  if (component.count > 1 || hasBrokers(component) || isManaged(component)) return false
  if (isQueueKind(component.kind)) return 'a queue or log is one durable node without replication'
  return component.kind === 'store'
    ? advise(component, 'it is one server', `(primary + 2 replicas)” or “${component.name} (4 shards)`)
    : advise(component, 'it is one server', 'x3')
}

const checkCopies: Check = (component, wires) => {
  const { kind } = component
  if (isManaged(component)) return false
  if (kind === 'store')
    return modeOf(component) === 'none' && advise(component, 'it has no replicas', '(primary + 2 replicas)')
  if (isCacheKind(kind))
    return 'a cache has no replicas. With several servers, as in “x3”, they split the keys'
  return checkServers(isQueueKind(kind) ? { ...component, count: 1 } : component, wires)
}

const checkShards: Check = (component, wires) =>
  component.kind === 'store'
    ? databaseOf(component).shards === 1 && advise(component, 'it has one shard', '(4 shards)')
    : component.kind === 'queue'
      ? advise(component, 'it has no partitions', '(12 partitions)')
      : component.kind !== 'log' && checkServers(component, wires)

const checkMode =
  (mode: string, fact: string): Check =>
  (component, wires) =>
    component.kind === 'store'
      ? modeOf(component) !== mode && advise(component, fact, `(${mode})`)
      : checkCopies(component, wires)

const checkPlaces =
  (option: string): Check =>
  (component) =>
    component.placement.length < 2 && advise(component, 'it runs in one place', `(${option})`)

const checkCalls =
  (key: string, option: string): Check =>
  (_, wires) =>
    !wires.some(({ connections }) => connections.some(({ options }) => options[key])) &&
    `none of its calls has that option. Put it on an arrow, as in “-[${option}]->”`

const checkScaling: Check = (component) =>
  !isAutoscaled(component) &&
  (component.kind === 'service'
    ? advise(component, 'its size is fixed', '(autoscale 2-10)')
    : 'only services autoscale')

const checkKeys: Check = (component) =>
  !component.options.idempotencyKeys &&
  'a retry can be applied twice. Give “idempotency keys” to a service or a database'

const checkLimit: Check = (component) =>
  component.kind !== 'limiter' &&
  !('rateLimit' in component.options) &&
  advise(component, 'it has no rate limit', '(rate limit 100 req/s)')

const CLAIMS = (
  [
    [
      'multi-?(?:master|primary|leader)|active-active|leaderless|quorum',
      checkMode('quorum', 'only one server accepts writes'),
    ],
    ['raft|paxos|consensus', checkMode('raft', 'it does not use consensus')],
    ['multi-?(?:az|zone)', checkPlaces('3 zones')],
    ['(?:multi|cross)-?region|geo-(?:replicated|distributed|redundant)', checkPlaces('in us and eu')],
    [
      'replica-?set|replicated|replicas|mirrored|ha(?!-proxy)|high(?:ly)?-availab(?:le|ility)|redundant|' +
        'fault-tolerant|failover|sentinel|active-(?:passive|standby)|master-slave|primary-(?:replica|standby|secondary)',
      checkCopies,
    ],
    [
      'replica|replication|standby',
      (component, wires) => component.kind === 'store' && checkCopies(component, wires),
    ],
    ['sharded|partitioned|shards', checkShards],
    ['cluster(?:ed|s)?|distributed|ensemble|fleet|farm|load-balanced', checkServers],
    ['auto-?scal(?:ed|ing)|asg', checkScaling],
    [
      'geo|geodns',
      (component, wires) => component.kind === 'balancer' && checkPlaces('in us and eu')(component, wires),
    ],
    ['sticky|affinity', () => 'sessions are not modeled'],
    ['idempotent', checkKeys],
    ['rate-?limited|throttled', checkLimit],
    ['circuit-?breaker|resilience4j', checkCalls('breakerThreshold', 'circuit breaker')],
    ['retrying', checkCalls('retries', '2 retries')],
    ['bulkhead(?:ed)?', checkCalls('poolSize', 'bulkhead 10')],
  ] satisfies [string, Check][]
).map(([words, check]) => ({ pattern: new RegExp(`(?:^|-)(${words})(?=-|$)`), check }))

/**
 * Matches names such as "failover manager". Such a name describes what the component does to other components, not a
 * feature that it has, so it is never flagged as misleading.
 */
const AGENT = /-(?:manager|controller|monitor|coordinator|agent|operator)s?$/

export function findMisleadingNames(written: Design, { design, wires }: Wired): Notice[] {
  return design.components.flatMap((resolved, i) => {
    const component = { ...resolved, options: { ...written.components[i]!.options, ...resolved.options } }
    const calls = [...wiresTo(wires, component), ...wiresFrom(wires, component)]
    return [...checkName(component, calls), ...checkRegions(component, design)].map((text) =>
      warning(text, component.name),
    )
  })
}

function checkName(component: Component, wires: readonly Wire[]): string[] {
  const words = wordsOf(component.name).join('-')
  if (component.kind === 'users' || AGENT.test(words)) return []
  const found = CLAIMS.flatMap(({ pattern, check }) => {
    const word = pattern.exec(words)?.[1]
    const lack = word !== undefined && check(component, wires)
    return lack ? [{ word, lack }] : []
  })
  return found
    .filter(({ lack }, i) => found.findIndex((other) => other.lack === lack) === i)
    .map(({ word, lack }) => `“${word}” in the name ${component.name} has no effect: ${lack}.`)
}

/** "3 regions" makes up numbered regions, which are not the ones that the text names elsewhere. */
function checkRegions({ name, placement }: Component, design: Design): string[] {
  const isNumbered = (region: string) => /^region-\d$/.test(region)
  const named = regionsOf(design).filter((region) => !isNumbered(region) && !isUnnamedZone(region))
  if (named.length === 0 || !placement.some(({ region }) => isNumbered(region))) return []
  const list = named.join(' and ')
  return [`The regions of ${name} are separate from ${list}. To share them, write “${name} (in ${list})”.`]
}
