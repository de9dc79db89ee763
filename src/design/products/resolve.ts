// Turns what an input says about a component into the component. Free text, diagrams and the product picker all end here,
// so a product and a count mean the same in each.

import { groupSizeOf, modeOf, type ReplicationMode, replicationOf } from '../database.ts'
import { type Component, EMPTY_DESIGN, labelOf, normalize, type Options } from '../design.ts'
import { type DesignEditResult, setCount, setOption } from '../edit.ts'
import { readBrokerOptions, replicationFactorOf } from '../options/brokers.ts'
import { impliedMode, optionsOfKind } from '../options/catalog.ts'
import { formatOption } from '../options/match.ts'
import { SCALING_OPTIONS } from '../options/servers.ts'
import type { OptionSpec } from '../options/spec.ts'
import { hasBrokers } from '../stream.ts'
import { productOptions } from './catalog.ts'
import type { Product } from './family.ts'
import type { ConsistencyLevel } from './replicationTerms.ts'
import { sizeServerless } from './serverless.ts'

/** A component as an input describes it. Its options are only those that the input states. */
export interface Description extends Omit<Component, 'product' | 'count'> {
  readonly product: Product | undefined
  readonly count: number | undefined
  /** The words about the component, which can say more than the reader of the input understood. */
  readonly text?: string
  /** Its servers are in distant regions, rather than in the zones of one. */
  readonly isMultiRegion?: boolean
  readonly hasChangeCapture?: boolean
  /** The number of copies of the data, whatever the replication mode. */
  readonly replicationFactor?: number | undefined
  readonly levels?: readonly ConsistencyLevel[]
}

export interface Resolved {
  readonly component: Component
  /** What was guessed or could not be applied, as sentences. */
  readonly remarks: readonly string[]
}

/** The options and count to apply on top of the product's. */
interface Sizing {
  readonly options: Options
  readonly count?: number | undefined
  readonly remarks: readonly string[]
}

/** These count the copies of the data, without saying how it is replicated. */
const COPY_OPTIONS = ['replicas', 'nodes', 'n']
/** The provider of a managed service decides these. */
const SIZE_OPTIONS = ['replication', 'shards', ...COPY_OPTIONS, ...SCALING_OPTIONS.map(({ key }) => key)]
const SHARDED = /(?<!\b(?:not|non|no)[ -])\b(?:sharded|sharding|partitioned (?:by|on))\b/i
const MULTI_AZ = /(?<!\b(?:not|non|no)[ -])\bmulti[ -]?az\b/i
const MIN_MAJORITY_GROUP = 3

export function resolveComponent(stated: Description): Resolved {
  const { name, label, kind, product, placement } = stated
  const usual = product ? productOptions({ ...product, kind }) : {}
  const description = withStandby(stated, usual)
  const mode = chooseMode(usual, description)
  if (product && mode === 'quorum' && modeOf(usual) === mode && description.hasChangeCapture)
    return resolveAsGeneric(description, product)
  const isManaged = usual.managed === true && mode === 'none' && !description.isMultiRegion
  const sizing = isManaged ? sizeManaged(usual, description) : sizeServers(usual, mode, description)
  const inherited = product ? productOptions({ ...product, kind }, toModeOption(mode, usual)) : {}
  const plain = {
    name,
    ...(label !== undefined && { label }),
    kind,
    ...(product && { product: product.id }),
    count: 1,
    placement: [],
    options: isManaged ? inherited : omit(inherited, ['managed']),
  }
  const { component, remarks } = configure(plain, sizing)
  // A managed service that spans zones survives the loss of any one, so its node is in none of them.
  const sites = isManaged && placement.length > 1 ? [] : placement
  const [placed] = normalize({ ...EMPTY_DESIGN, components: [{ ...component, placement: sites }] }).components
  const leveled = applyLevels(placed!, description.levels ?? [])
  return { ...leveled, remarks: [...remarks, ...leveled.remarks, ...checkFactor(component, description)] }
}

/** Multi-AZ gives a database that would be one server a sync standby, which the provider replaces if it is lost. */
function withStandby(description: Description, usual: Options): Description {
  const { kind, options, count = 1, text = '' } = description
  const isReplicated = usual.managed || 'replication' in usual || 'replication' in options
  if (kind !== 'store' || isReplicated || !MULTI_AZ.test(text)) return description
  const standby = {
    replication: 'sync',
    ...(count === 1 && { replicas: 1 }),
    ...(usual.waitsForStandby === true && { waitsForStandby: false }),
  }
  return { ...description, options: { ...standby, ...options } }
}

/** Sets more options on a component that is already resolved. */
export function applySettings(
  component: Component,
  options: Options,
  levels: readonly ConsistencyLevel[],
): Resolved {
  const configured = configure(component, { options, remarks: [] })
  const leveled = applyLevels(configured.component, levels)
  return { ...leveled, remarks: [...configured.remarks, ...leveled.remarks] }
}

function applyLevels(component: Component, levels: readonly ConsistencyLevel[]): Resolved {
  if (levels.length === 0) return { component, remarks: [] }
  const group = replicationOf(component.options)
  const subjectOf = ({ phrase }: ConsistencyLevel) => `“${phrase}” on ${titleOf(component)}`
  if (group.protocol !== 'quorum')
    return {
      component,
      remarks: levels.map(
        (level) => `${subjectOf(level)} is ignored: only a leaderless database has consistency levels.`,
      ),
    }
  const entries = levels.flatMap(({ keys, quorumOf }) => keys.map((key) => [key, quorumOf(group.n)]))
  const remarks = levels
    .filter(({ isLocal }) => isLocal && component.placement.length > 1)
    .map(
      (level) =>
        `${subjectOf(level)} counts the replicas of all regions, because local quorums are not simulated.`,
    )
  return configure(component, { options: Object.fromEntries(entries), remarks })
}

/** A database takes its replication factor as options. That of a log follows from its brokers. */
function checkFactor(component: Component, { replicationFactor }: Description): string[] {
  if (replicationFactor === undefined || (component.kind === 'store' && !component.options.managed)) return []
  const actual = hasBrokers(component) ? replicationFactorOf(component.options) : null
  const reason =
    actual === null ? 'its replicas are not simulated' : `with its brokers, the factor is ${actual}`
  return actual === replicationFactor
    ? []
    : [`RF=${replicationFactor} on ${titleOf(component)} is ignored: ${reason}.`]
}

function resolveAsGeneric(description: Description, { title }: Product): Resolved {
  const { component, remarks } = resolveComponent({ ...description, product: undefined })
  const remark = `${titleOf(description)} runs as a generic database, because change data capture from ${title} is not simulated.`
  return { component, remarks: [remark, ...remarks] }
}

/** The stated replication mode, or else the product's, or else the one that the other options need. */
function chooseMode(
  usual: Options,
  { kind, options, count = 1, isMultiRegion, replicationFactor = 1 }: Description,
): ReplicationMode {
  if (kind !== 'store' || 'replication' in options) return modeOf(options)
  const mode = modeOf(usual)
  const tuning = omit(options, COPY_OPTIONS)
  if (usual.managed && !isMultiRegion) return impliedMode(tuning) ?? 'none'
  if (mode === 'none')
    return impliedMode(options) ?? ((usual.managed && count > 1) || replicationFactor > 1 ? 'async' : 'none')
  // Products that replicate synchronously within a region do so asynchronously between regions.
  if (mode !== 'quorum' && ('lagUs' in options || (mode === 'sync' && isMultiRegion))) return 'async'
  const fits = optionsOfKind(kind).every(
    ({ key, modes }) => !(key in tuning) || !modes || modes.includes(mode),
  )
  if (fits || mode === 'quorum') return mode
  // Raft has neither replica reads nor manual failover here, and semi-sync is the closest mode that has.
  return impliedMode(tuning) === 'quorum' ? 'quorum' : 'semi-sync'
}

function toModeOption(replication: ReplicationMode, usual: Options): Options {
  return replication === modeOf(usual) ? {} : { replication }
}

/** One node stands for all the servers, so it gets their total capacity if the input gives that of one. */
function sizeManaged(usual: Options, description: Description): Sizing {
  if (usual.concurrencyLimit) return sizeFunction(description)
  const { options: stated, count = 1 } = description
  const servers = 'shards' in stated ? Number(stated.shards) : count
  const options = omit(stated, SIZE_OPTIONS)
  const isSized = count > 1 || SIZE_OPTIONS.some((key) => key in stated)
  const remark = `${titleOf(description)} is a managed service, so its provider scales it. One node stands for all its servers, shards and replicas.`
  const remarks = isSized ? [remark] : []
  if ('workers' in stated) options.workers = Number(stated.workers) * servers
  if ('capacity' in stated) options.capacity = Number(stated.capacity) * servers
  return { options, remarks }
}

function sizeFunction(description: Description): Sizing {
  const { product, options: stated, count = 1, text = '' } = description
  const { capacity, ...others } = omit(stated, SIZE_OPTIONS)
  const { options, instances, unapplied } = sizeServerless(product!, others, text)
  const scaling = SCALING_OPTIONS.filter(({ key }) => key in stated && key !== 'autoscaling')
  const dropped = [
    ...unapplied,
    ...(count > 1 && count !== instances ? [`${count} servers`] : []),
    ...scaling.map((spec) => formatOption(spec, stated[spec.key]!)),
    ...(stated.autoscaling && scaling.length === 0 ? ['autoscaling'] : []),
  ]
  const title = titleOf(description)
  const remarks = [
    dropped.length > 0 &&
      `Not applied to ${title}: ${dropped.map((words) => `“${words}”`).join(', ')}. It scales out at once, without cold starts, up to its concurrency limit.`,
    capacity !== undefined && `${title} is serverless, so its capacity is read as a rate limit.`,
  ].filter((remark) => remark !== false)
  return { options: { ...(capacity && { rateLimit: capacity }), ...options }, remarks }
}

function sizeServers(usual: Options, mode: ReplicationMode, description: Description): Sizing {
  const { kind, count, text = '' } = description
  if (kind === 'store') return sizeDatabase(usual, mode, description)
  const options = { ...(usual.brokers ? readBrokerOptions(text) : {}), ...description.options }
  return { options, count: 'brokers' in options ? undefined : count, remarks: [] }
}

function sizeDatabase(usual: Options, mode: ReplicationMode, description: Description): Sizing {
  const { product, count, text = '' } = description
  const options = {
    ...toModeOption(mode, usual),
    ...toFactorOptions(mode, description),
    ...toGroupOptions(mode, description.options),
  }
  if ('shards' in options) return { options, count: mode === 'none' ? undefined : count, remarks: [] }
  const size = groupSizeOf({ ...usual, ...options })
  if (size !== null && count !== undefined) {
    const minShards = /\bcluster\b/i.test(text) ? product?.family.minClusterShards : undefined
    if (minShards !== undefined && count >= minShards)
      return sizeCluster(options, count, minShards, description)
    const isSizeStated = mode !== 'quorum' && description.replicationFactor !== undefined
    const maxSize = isSizeStated ? size : Math.max(size, product?.family.maxGroupSize ?? specOf('nodes').max)
    if (count > maxSize) return toShards(options, count, size, description)
  }
  if (!SHARDED.test(text) || (size === null && count !== undefined)) return { options, count, remarks: [] }
  const spec = specOf('shards')
  const shards = spec.bare![1]
  const remark = `${titleOf(description)} is sharded without a count, so ${formatOption(spec, shards)} are assumed.`
  return { options: { ...options, shards }, count, remarks: [remark] }
}

function sizeCluster(options: Options, count: number, minShards: number, description: Description): Sizing {
  const replicas = Number(options.replicas ?? (count >= 2 * minShards ? 1 : 0))
  const group = replicas === 0 ? { replication: 'none' } : { replicas }
  return toShards({ ...options, ...group }, count, replicas + 1, description)
}

function toShards(options: Options, count: number, size: number, description: Description): Sizing {
  const shards = Math.ceil(count / size)
  const layout = size === 1 ? 'without replicas' : `of ${size} nodes each`
  const total = shards * size === count ? '' : `, which makes ${shards * size} servers`
  const remark = `The ${count} servers of ${titleOf(description)} are read as ${shards} shards ${layout}${total}.`
  return { options: { ...options, shards }, remarks: [remark] }
}

function toFactorOptions(mode: ReplicationMode, { replicationFactor: factor }: Description): Options {
  if (factor === undefined || mode === 'none') return {}
  if (mode === 'quorum') return { n: factor }
  if (mode === 'raft') return { nodes: factor }
  return factor === 1 ? { replication: 'none' } : { replicas: factor - 1 }
}

/** Raft and quorum groups have nodes instead of replicas, and need three for a majority to survive a crash. */
function toGroupOptions(mode: ReplicationMode, stated: Options): Options {
  if ((mode !== 'raft' && mode !== 'quorum') || !('replicas' in stated)) return stated
  return { nodes: Math.max(MIN_MAJORITY_GROUP, Number(stated.replicas) + 1), ...omit(stated, ['replicas']) }
}

/** Applies the options as edits, which refuse what does not fit. The catalog lists an option after those that it needs. */
function configure(plain: Component, { options, count, remarks: guesses }: Sizing): Resolved {
  const { name, kind } = plain
  const remarks = [...guesses]
  let design = normalize({ ...EMPTY_DESIGN, components: [plain] })
  const apply = (edited: DesignEditResult) => {
    if (edited.ok) design = edited.value
    else remarks.push(`A setting of ${titleOf(plain)} was not applied: ${edited.error}.`)
  }
  // A capacity takes precedence over a service time, and setting either clears the other.
  const applicable = 'capacity' in options ? omit(options, ['serviceUs']) : options
  // It comes first, because setting it resizes a product's workers, which the input can also state.
  for (const key of new Set(['capacity', ...optionsOfKind(kind).map((spec) => spec.key)]))
    if (key in applicable) apply(setOption(design, name, key, applicable[key]!))
  const [configured] = design.components as [Component]
  if (count === undefined || count === configured.count) return { component: configured, remarks }
  // The count of an unreplicated database is kept as written, so that a note can say that it means shards.
  if (kind === 'store' && modeOf(configured.options) === 'none')
    return { component: { ...configured, count }, remarks }
  apply(setCount(design, name, count))
  return { component: design.components[0]!, remarks }
}

function titleOf(component: Pick<Component, 'name' | 'label'>): string {
  return `“${labelOf(component)}”`
}

function specOf(key: string): OptionSpec {
  return optionsOfKind('store').find((spec) => spec.key === key)!
}

export function omit(options: Options, keys: readonly string[]): Record<string, Options[string]> {
  return Object.fromEntries(Object.entries(options).filter(([key]) => !keys.includes(key)))
}
