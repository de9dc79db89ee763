// Builds runnable nodes from a topology in grammar 1. Each server of a component becomes one node, which carries all of
// the component's options.

import { distanceBetween, distancesProblem, locatedIn } from '../../../kit/cluster/distances.ts'
import type { Json, Plan, ScenarioNode } from '../../../kit/index.ts'
import { readTopology } from '../../../kit/topology/readTopology.ts'
import type { Box, Mention, Span, Topology } from '../../../kit/topology/topology.ts'
import { MAX_NODES } from '../../../kit/topology/topology.ts'
import { idsOf } from '../../naming.ts'
import { COMMIT_US } from '../../options/calls.ts'
import type { Scaling } from '../../plan.ts'
import { CALL_TEMPLATE, nodeTemplateOf, SCALER_TEMPLATE, TAKE_TEMPLATE } from '../../planTemplates.ts'
import { withScaler } from '../../scaling.ts'
import { optionsFor, type ParsedOption, readOption } from './options.ts'

export type Built =
  | { readonly ok: true; readonly value: readonly ScenarioNode[] }
  | ({ readonly ok: false; readonly error: string } & Span)

/** Names that imply a component's kind, unless a kind is given explicitly. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  users: ['users', 'user', 'clients', 'client', 'people', 'visitors', 'app'],
  balancer: ['lb', 'balancer', 'proxy', 'ingress'],
  queue: ['queue', 'jobs', 'log', 'topic', 'inbox'],
  cache: ['cache', 'redis', 'memcached', 'cdn'],
  store: ['db', 'database', 'store', 'postgres', 'mysql', 'ledger', 'disk'],
}

const KEYED_KINDS: ReadonlySet<string> = new Set(['cache', 'store'])

/** The workload and the capacities are stated here, so that they stay as released if the defaults of designs change. */
const SERVER = { ...nodeTemplateOf('service'), workers: 4, workUs: 20_000 }
const DEFAULTS: Readonly<Record<string, Readonly<Record<string, Json>>>> = {
  users: { ...nodeTemplateOf('users'), rate: 100, keys: 0, writes: 0 },
  service: SERVER,
  worker: SERVER,
  queue: nodeTemplateOf('queue'),
  store: { ...nodeTemplateOf('store'), workers: 8, workUs: 10_000 },
  balancer: nodeTemplateOf('balancer'),
  cache: nodeTemplateOf('cache'),
}

const BOX_KINDS = Object.keys(DEFAULTS)

/** Builds the nodes of a built-in topology. Throws if the text is invalid. */
export function nodesFromLine(text: string): readonly ScenarioNode[] {
  const built = nodesOf(text)
  if (!built.ok) throw new Error(`assertion failed: ${text}: ${built.error}`)
  return built.value
}

export function nodesOf(text: string): Built {
  const read = readTopology(text)
  return read.ok ? (distancesProblem(text, read.value.distances) ?? build(read.value)) : read
}

type Kinds = ReadonlyMap<string, string>

interface Problem extends Span {
  readonly error: string
}

function build(topology: Topology): Built {
  const problems: Problem[] = []
  const kinds = kindsOf(topology, problems)
  const said = topology.mentions.map((mention) => parseOptionsOf(mention, kinds, problems))
  const circle = findCycle(topology, kinds)
  if (circle !== null) problems.push(circle)
  problems.push(...findMissingDistances(topology))
  const scalings = scalingsOf(topology, said, problems)
  const [problem] = problems
  if (problem !== undefined) return { ok: false, ...problem }
  const nodes: readonly ScenarioNode[] = topology.boxes.flatMap((box) => {
    const plan = planOf(box, kinds, topology, said)
    const process = Number(plan.partitions ?? 0) > 0 ? 'log' : kinds.get(box.name)!
    const located = locatedIn(box.region, topology.regions, topology.distances)
    return idsOf(box).map((id) => ({ id, process, plan, ...located }))
  })
  const value = scalings.reduce((all, [box, scaling]) => withScaler(all, box, scaling), nodes)
  return { ok: true, value }
}

/**
 * Finds cross-region calls for which no distance is specified. Components without a region are exempt, and so are
 * topologies that specify no distances at all.
 */
function findMissingDistances({ boxes: all, mentions, distances }: Topology): readonly Problem[] {
  if (distances.length === 0) return []
  return mentions.flatMap(({ box, by, from, to }) => {
    const [here, there] = [box, by].map((name) => all.find((one) => one.name === name)?.region)
    if (!here || !there || here === there || distanceBetween(distances, here, there)) return []
    return [{ error: `${box} is in ${here}, which has no distance to ${there}`, from, to }]
  })
}

function scalingsOf(
  { boxes: all, mentions }: Topology,
  said: readonly (readonly ParsedOption[])[],
  problems: Problem[],
): readonly (readonly [string, Scaling])[] {
  return all.flatMap(({ name, count, from, to }) => {
    const own = mentions.flatMap((mention, i) => (mention.box === name ? said[i]! : []))
    const fields = fieldsOf(own.filter(({ spec }) => spec.about === 'scaled'))
    if (Object.keys(fields).length === 0) return []
    const scaling: Scaling = { ...SCALER_TEMPLATE, ...fields }
    const otherNodes = all.reduce((sum, box) => sum + box.count, 0) - count
    const suggested = Math.min(scaling.min + 8, MAX_NODES - otherNodes)
    if (scaling.min >= count)
      problems.push({
        error: `“${name}” has no room to scale beyond ${count}. Write ${name}*${suggested} to allow up to ${suggested} servers`,
        from,
        to,
      })
    return [[name, scaling] as const]
  })
}

/** Determines each component's kind. A service downstream of a queue is treated as a worker that consumes the queue. */
function kindsOf(topology: Topology, problems: Problem[]): Kinds {
  const kinds = new Map(topology.boxes.map((box) => [box.name, kindOf(box, topology, problems)]))
  for (const { box, by, from, to } of topology.mentions) {
    if (by === null || kinds.get(by) !== 'queue') continue
    const kind = kinds.get(box)!
    if (kind === 'service') kinds.set(box, 'worker')
    else if (kind !== 'worker')
      problems.push({
        error: `“${box}” is a ${kind} and cannot consume jobs. Put a service in front of it`,
        from,
        to,
      })
  }
  return kinds
}

function kindOf({ name, kind, from, to }: Box, { mentions }: Topology, problems: Problem[]): string {
  if (kind !== null) {
    if (BOX_KINDS.includes(kind)) return kind
    problems.push({
      error: `Unknown component type “${kind}”. Use one of: ${BOX_KINDS.join(', ')}`,
      from,
      to,
    })
    return 'service'
  }
  const plain = name.toLowerCase().replace(/\d+$/, '')
  const named = Object.keys(NAMES).find((one) => NAMES[one]!.includes(plain))
  if (named !== undefined) return named
  // A component that makes calls but receives none is a source of load.
  const isAsked = mentions.some(({ box, by }) => box === name && by !== null)
  return !isAsked && mentions.some(({ by }) => by === name) ? 'users' : 'service'
}

function parseOptionsOf(
  { box, by, options }: Mention,
  kinds: Kinds,
  problems: Problem[],
): readonly ParsedOption[] {
  const specs = optionsFor(kinds.get(box)!, by === null ? null : kinds.get(by)!)
  return options.flatMap(({ text, from, to }) => {
    const said = readOption(text, specs)
    if (said !== null && typeof said !== 'string') return [said]
    const known = specs.slice(0, 6).map(({ phrase }) => phrase.template.replace(/\{(\w+)\}/, '…'))
    const error = said ?? `Unknown option “${text}” for ${box}. Try ${known.join(', ')}`
    problems.push({ error, from, to })
    return []
  })
}

function planOf(
  box: Box,
  kinds: Kinds,
  { mentions, boxes: all }: Topology,
  said: readonly (readonly ParsedOption[])[],
): Plan {
  const kind = kinds.get(box.name)!
  const idsAt = (name: string) => idsOf(all.find((one) => one.name === name)!)
  const optionsOf = (name: string) => mentions.flatMap((mention, i) => (mention.box === name ? said[i]! : []))
  const own = optionsOf(box.name)
  const about = (...which: readonly ParsedOption['spec']['about'][]) =>
    fieldsOf(own.filter(({ spec }) => which.includes(spec.about)))
  const asks = {
    ...about(...(kind === 'users' ? (['asks', 'asked'] as const) : (['asks'] as const))),
  }
  const calls: Record<string, Json> = {}
  const takes: Record<string, Json> = {}
  mentions.forEach((mention, i) => {
    const fields = (which: string) => fieldsOf(said[i]!.filter(({ spec }) => spec.about === which))
    // Calls to stores and caches are routed by key, because each server holds a different subset of the keys.
    const choose = KEYED_KINDS.has(kinds.get(mention.box)!) ? 'key' : CALL_TEMPLATE.choose
    const ownsKeys = kinds.get(mention.box) === 'store' || isLog(optionsOf(mention.box))
    const wire = { ...CALL_TEMPLATE, choose, ownsKeys, ...asks, ...fields('asked') }
    if (mention.by === box.name) calls[mention.box] = { ...wire, to: idsAt(mention.box), step: mention.step }
    else if (mention.box === box.name && mention.by !== null && kinds.get(mention.by) === 'queue') {
      const { commitUs = COMMIT_US, ...take } = fields('takes')
      const from = idsAt(mention.by)
      const source = optionsOf(mention.by)
      const { sessionUs } = fieldsOf(source)
      const session = sessionUs !== undefined && { logSessionUs: sessionUs }
      takes[mention.by] = { ...TAKE_TEMPLATE, ...take, ...(isLog(source) && { commitUs, ...session }), from }
    }
  })
  const chosen = about('users', 'cache', 'box', 'queue')
  // Closed-loop users replace the default arrival rate. An explicit rate adds open-loop traffic.
  const plan = withCapacity({ ...DEFAULTS[kind], ...('people' in chosen && { rate: 0 }), ...chosen })
  return { box: box.name, ...plan, calls, ...(kind === 'worker' && { takes }) }
}

/** A log is a queue with partitions. */
function isLog(said: readonly ParsedOption[]): boolean {
  return said.some(({ spec }) => spec.key === 'partitions')
}

function fieldsOf(said: readonly ParsedOption[]): Record<string, Json> {
  return Object.fromEntries(said.map(({ spec, value }) => [spec.key, value]))
}

/** Converts a stated capacity into a service time, or into a rate limit for a component without workers. */
function withCapacity({ capacity, ...plan }: Record<string, Json>): Record<string, Json> {
  if (capacity === undefined) return plan
  if (plan.workers === 0) return { ...plan, limit: capacity }
  return { ...plan, workUs: Math.round((Number(plan.workers) * 1_000_000) / Number(capacity)) }
}

/**
 * Finds a cycle of synchronous calls, in which a request would never complete. Cycles through a queue are allowed,
 * because producers do not wait for consumers.
 */
function findCycle({ mentions }: Topology, kinds: Kinds): Problem | null {
  const asked = (name: string) =>
    kinds.get(name) === 'queue' ? [] : mentions.filter(({ by }) => by === name).map(({ box }) => box)
  for (const { box, by, from, to } of mentions) {
    if (by === null || kinds.get(by) === 'queue') continue
    const way = pathBetween(box, by, asked)
    if (way !== null)
      return {
        error: `Circular dependency: ${[by, ...way].join(' calls ')}. Remove a call or put a queue in between`,
        from,
        to,
      }
  }
  return null
}

function pathBetween(
  from: string,
  to: string,
  asked: (name: string) => readonly string[],
): readonly string[] | null {
  const ways: (readonly string[])[] = [[from]]
  const seen = new Set([from])
  for (let way = ways.shift(); way !== undefined; way = ways.shift()) {
    const last = way.at(-1)!
    if (last === to) return way
    for (const next of asked(last)) {
      if (seen.has(next)) continue
      seen.add(next)
      ways.push([...way, next])
    }
  }
  return null
}
