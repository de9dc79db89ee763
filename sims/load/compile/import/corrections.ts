// Corrects the components that grammar 2 models wrongly. Each correction applies only where the old model gave a wrong
// answer, and never overrides what the text states.

import { type Component, componentOptions, type Options, pairsOf } from '../../../../src/design/index.ts'
import { keepOptions } from '../../../../src/design/options/catalog.ts'
import type { Product } from '../../../../src/design/products.ts'
import { BETWEEN_ZONES_US } from '../../../../src/kit/topology/regionText.ts'
import { distanceUs, type Wired } from '../defaults.ts'
import { Estimates } from '../demand.ts'
import { wiresFrom } from '../wiring.ts'

interface Subject {
  readonly component: Component
  readonly product: Product
  readonly wired: Wired
  /** True if the reader chose the replication mode, because the text names none. */
  readonly isModeGuessed: boolean
}

export interface Correction {
  readonly options: Options
  /** What changes, as a sentence. Null if the options have no effect until the design is edited. */
  readonly change: string | null
}

type Corrector = (subject: Subject) => Correction | null

const manage: Corrector = ({ component, product, wired, isModeGuessed }) => {
  const { name, kind, count, options } = component
  const hasOwnProtocol =
    ('replication' in options && !isModeGuessed) ||
    ['r', 'w', 'readFrom', 'lagUs'].some((key) => key in options)
  if (hasOwnProtocol || spansRegions(component, wired)) return null
  const { replication: _, ...own } = keepOptions(options, componentOptions({ kind, options: {} }))
  const servers = 'shards' in own || 'replication' in options ? 1 : count
  const change = `${name} is a managed, replicated service instead of ${count === 1 ? 'one server' : `${count} servers`}.`
  if (!('workers' in own || 'capacity' in own)) return { options: { ...product.options, ...own }, change }
  // The text sized each server, so the one node gets their total capacity.
  const workers = Math.min(MAX_WORKERS, servers * new Estimates(wired).number(component, 'workers'))
  const capacity = 'capacity' in own && { capacity: Math.min(MAX_CAPACITY, servers * Number(own.capacity)) }
  return { options: { ...own, managed: true, workers, ...capacity }, change }
}

const MAX_WORKERS = 10_000
const MAX_CAPACITY = 1_000_000_000

const postgres: Corrector = ({ component: { name, options }, product, isModeGuessed }) => {
  const isSync = options.replication === 'sync'
  // The reader guesses sync only for Multi-AZ, where the provider replaces a lost standby.
  if (isSync && isModeGuessed) return null
  const change = isSync
    ? `${name} waits for one standby, and blocks while none is up, as PostgreSQL does.`
    : null
  return { options: { ...options, ...product.options }, change }
}

const mysql: Corrector = ({ component: { name, options }, product }) => ({
  options: { ...options, ...product.options },
  change:
    options.replication === 'semi-sync'
      ? `${name} falls back to async while no replica is up, as MySQL does.`
      : null,
})

const aurora: Corrector = (subject) => {
  const { component, wired } = subject
  // Aurora replicates between regions asynchronously.
  if (!isAsyncByGuess(subject) || spansRegions(component, wired)) return null
  return {
    options: { ...component.options, replication: 'sync' },
    change: `${component.name} uses sync replication, because an Aurora failover loses no acknowledged write.`,
  }
}

const mongodb: Corrector = (subject) => {
  if (!isAsyncByGuess(subject)) return null
  const { name, kind, count, options } = subject.component
  // Raft has neither replica reads nor manual failover here.
  const replication = options.readFrom === 'replicas' || options.failover === 'manual' ? 'semi-sync' : 'raft'
  const all = { ...options, replication, nodes: count }
  return {
    options: keepOptions(all, componentOptions({ kind, options: all })),
    change: `${name} uses ${replication} replication, because MongoDB acknowledges a write once a majority has it.`,
  }
}

/** With exponential service times, one job in a thousand takes seven times the mean. */
const SLOWEST_JOB_FACTOR = 7

const rabbitmq: Corrector = ({ component, product, wired }) => {
  const { name, options } = component
  const estimates = new Estimates(wired)
  const isRedelivered = wiresFrom(wired.wires, component).some(
    ({ targets: [consumer], connections: [call] }) => {
      const factor = consumer!.options.distribution === 'constant' ? 1 : SLOWEST_JOB_FACTOR
      const isSlow = factor * estimates.responseUs(consumer!) >= estimates.number(component, 'visibilityUs')
      return isSlow && !('extendUs' in call!.options)
    },
  )
  if ('visibilityUs' in options) return null
  return {
    options: { ...options, ...product.options },
    change: isRedelivered
      ? `${name} does not redeliver a slow job while its consumer is alive, like RabbitMQ.`
      : null,
  }
}

const proxy: Corrector = ({ component: { options }, product }) => {
  const { panicMode: _, ...own } = options
  return { options: { ...product.options, ...own }, change: null }
}

const CORRECTORS: Readonly<Record<string, Corrector>> = {
  aurora,
  dynamodb: manage,
  haproxy: proxy,
  mongodb,
  mysql,
  nginx: proxy,
  postgres,
  rabbitmq,
  s3: manage,
  sqs: manage,
}

export function correctProduct(subject: Subject): Correction | null {
  return CORRECTORS[subject.product.id]?.(subject) ?? null
}

/** In grammar 2, stating a health check interval also turned on Envoy's panic mode. It matters from three servers on. */
export function correctPanic(component: Component, { wires }: Wired): Correction | null {
  const { panicMode, ...options } = component.options
  const hasPool = wiresFrom(wires, component).some(
    ({ targets: [callee] }) => callee!.count > 2 && callee!.kind !== 'store' && callee!.kind !== 'log',
  )
  if (!panicMode || !hasPool || options.healthCheckUs === 0) return null
  return {
    options,
    change: `${component.name} keeps avoiding unhealthy servers when most are down. Only Envoy has panic mode by default.`,
  }
}

function isAsyncByGuess({ component: { options }, isModeGuessed }: Subject): boolean {
  return isModeGuessed && options.replication === 'async' && !('lagUs' in options)
}

function spansRegions({ placement }: Component, { design }: Wired): boolean {
  const pairs = pairsOf(placement.map(({ region }) => region))
  return pairs.some((pair) => distanceUs(design, ...pair) > BETWEEN_ZONES_US)
}
