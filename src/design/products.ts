// The product table: the options that make a component behave like a real product, and where the model differs.
// Each comment gives the vendor's figure, and docs/importing.md links to its source.
// Choosing a product copies its options into the component, so a change to this table never changes a stored design.

import { MS, S } from '../kit/util/time.ts'
import { modeOf } from './database.ts'
import { type Component, type Design, findComponent, normalize, type Options } from './design.ts'
import { type DesignEditResult, setKind } from './edit.ts'
import type { Kind } from './kinds.ts'
import { kindOfName } from './kindWords.ts'
import { componentOptions, keepOptions } from './options/catalog.ts'

export interface Product {
  readonly id: string
  readonly title: string
  /** Lowercase words and phrases that name the product in a label, besides its id. */
  readonly aliases: readonly string[]
  readonly kind: Kind
  readonly options: Options
  /** How the model differs from the real product. */
  readonly note: string
}

/** The provider scales a managed service, so its workers are never the bottleneck. */
const MANAGED = { managed: true, workers: 1_000 }
/** S3 takes a consistent 100 to 200 ms for a small object. */
const OBJECT_STORE = {
  managed: true,
  workers: 10_000,
  serviceUs: 150 * MS,
  distribution: 'constant',
  wholeObjects: true,
}
/** This panic threshold is so low that unhealthy servers get traffic only when no server is healthy. */
export const LAST_RESORT_PANIC = 0.005

/** If a label names two products, as "Aurora PostgreSQL" does, the earlier row wins. */
export const PRODUCTS: readonly Product[] = [
  {
    id: 'aurora',
    title: 'Aurora',
    aliases: [],
    kind: 'store',
    options: {
      replication: 'sync',
      replicas: 1,
      sharedStorage: true, // Six copies, apart from the instances.
      failoverUs: 30 * S, // "Often less than 60 seconds".
    },
    note: 'Sync replication stands in for the shared volume, so readers do not lag, and losing both the manager and a reader stops the writer. A reader that missed writes can replace a crashed writer, but not a partitioned or paused one.',
  },
  {
    id: 'postgres',
    title: 'PostgreSQL',
    aliases: ['postgresql', 'pg'],
    kind: 'store',
    options: {
      waitsForStandby: true,
      failoverUs: 30 * S, // Patroni's `ttl`.
    },
    note: 'Replicas fail over as with Patroni in failsafe mode. Capacity depends on your queries, so set the service time.',
  },
  {
    id: 'mysql',
    title: 'MySQL',
    aliases: [],
    kind: 'store',
    options: {
      semiSyncTimeoutUs: 10 * S, // `rpl_semi_sync_source_timeout`.
      failoverUs: 60 * S, // "Typically 60–120 seconds" on RDS Multi-AZ.
      servesWithoutLease: true,
    },
    note: 'A failover takes as long as on Amazon RDS, but only sync replication (Multi-AZ) fences the old primary. Capacity depends on your queries, so set the service time.',
  },
  {
    id: 'mongodb',
    title: 'MongoDB',
    aliases: ['mongo'],
    kind: 'store',
    options: {
      replication: 'raft',
      failoverUs: 10 * S, // `electionTimeoutMillis`.
    },
    note: 'Raft stands in for a replica set with w: majority. Its reads are linearizable, which is stronger than MongoDB’s default.',
  },
  {
    id: 'dynamodb',
    title: 'DynamoDB',
    aliases: ['dynamo db', 'ddb'],
    kind: 'store',
    options: {
      ...MANAGED,
      serviceUs: 5 * MS, // "Single-digit milliseconds".
      keyReadLimit: 3_000, // Capacity units per partition key.
      keyWriteLimit: 1_000,
    },
    note: 'Reads use ConsistentRead, items are at most 1 KB, and every hot key has a partition of its own.',
  },
  {
    id: 'cassandra',
    title: 'Cassandra',
    aliases: [],
    kind: 'store',
    options: { replication: 'quorum' },
    note: 'Quorum replication stands in for consistency level QUORUM. Lightweight transactions and counters are not simulated.',
  },
  {
    id: 's3',
    title: 'S3',
    aliases: [],
    kind: 'store',
    options: OBJECT_STORE,
    note: 'Request limits per prefix and object sizes are not simulated.',
  },
  {
    id: 'redis',
    title: 'Redis',
    aliases: [],
    kind: 'cache',
    options: {
      versionCheck: false,
      // The rest applies only where Redis is used as a database.
      replication: 'async',
      workers: 1, // One thread executes the commands.
      serviceUs: 14, // 72,000 SET/s in `redis-benchmark`, without pipelining.
      failoverUs: 30 * S, // Sentinel's `down-after-milliseconds`.
      servesWithoutLease: true, // `min-replicas-to-write` is 0.
      persistIntervalUs: 60 * S, // `appendonly no`, and the shortest of the default save points.
    },
    note: 'As a cache, it has no replicas and restarts empty. As a database, it runs with Sentinel and takes a snapshot every minute, as Redis does from 10,000 changes a minute. For appendfsync everysec, set the persist interval to 1 s. For always, remove it and raise the service time.',
  },
  {
    id: 'kafka',
    title: 'Kafka',
    aliases: ['msk'],
    kind: 'log',
    options: {
      brokers: 3,
      brokerSessionUs: 9 * S, // `broker.session.timeout.ms`.
    },
    note: 'min.insync.replicas is 2 unless you set it, whereas Kafka’s default is 1. The throughput limit of a broker is not simulated.',
  },
  {
    id: 'sqs',
    title: 'SQS',
    aliases: [],
    kind: 'queue',
    options: { managed: true, visibilityUs: 30 * S },
    note: 'FIFO queues and the occasional duplicates of standard queues are not simulated.',
  },
  {
    id: 'rabbitmq',
    title: 'RabbitMQ',
    aliases: ['rabbit'],
    kind: 'queue',
    options: {
      leaseRenewal: true,
      requeueOnDisconnect: true,
      visibilityUs: 60 * S, // The heartbeat timeout.
    },
    note: 'The visibility timeout stands for the heartbeat timeout, which detects a paused or partitioned consumer. It is also the delay before a failed job is retried.',
  },
  {
    id: 'nginx',
    title: 'nginx',
    aliases: [],
    kind: 'balancer',
    options: {
      healthCheckUs: 0,
      nextServer: true, // `proxy_next_upstream error timeout`.
      ejectAfter: 1, // `max_fails`.
      ejectUs: 10 * S, // `fail_timeout`.
      maxEjected: 1,
      panicThreshold: 0,
    },
    note: 'Active health checks need NGINX Plus. Writes are POST requests. A crashed server refuses connections, whereas a paused one times out.',
  },
  {
    id: 'haproxy',
    title: 'HAProxy',
    aliases: ['ha proxy'],
    kind: 'balancer',
    options: {
      routing: 'two', // `balance random`, the default since 3.3.
      healthCheckUs: 2 * S, // `inter`.
      panicThreshold: 0,
    },
    note: 'It runs with health checks, which are opt-in. For “option redispatch”, turn on “Try the next server”.',
  },
  {
    id: 'envoy',
    title: 'Envoy',
    aliases: [],
    kind: 'balancer',
    options: { healthCheckUs: S, panicThreshold: 0.5 },
    note: 'Health checks are opt-in in Envoy. Its least-request policy samples two hosts, like “Power of two choices” here.',
  },
  {
    id: 'gateway',
    title: 'API gateway',
    aliases: [],
    kind: 'service',
    options: { workers: 64, serviceUs: MS },
    note: 'It routes by flow, not by URL path. Authentication is not simulated.',
  },
  {
    id: 'object-store',
    title: 'Object store',
    aliases: ['object storage', 'blob store', 'blob storage', 'gcs'],
    kind: 'store',
    options: OBJECT_STORE,
    note: 'Object sizes and bandwidth are not simulated.',
  },
  {
    id: 'provider',
    title: 'External provider',
    aliases: ['third party', '3rd party', 'external', 'stripe', 'paypal', 'twilio', 'sendgrid'],
    kind: 'service',
    options: { ...MANAGED, serviceUs: 100 * MS },
    note: 'Its service time is an assumption, and it has no quota unless you set a rate limit.',
  },
  {
    id: 'client-devices',
    title: 'Client devices',
    aliases: [],
    kind: 'service',
    options: { ...MANAGED, serviceUs: MS },
    note: 'One node receives the pushes to all clients. Open connections and offline devices are not simulated.',
  },
]

export function findProduct(id: string | undefined): Product | undefined {
  return PRODUCTS.find((product) => product.id === id)
}

/**
 * Finds the product that a label names. The product must be of the given kind, by default the one that the label
 * implies, because a "Kafka consumer" is not Kafka.
 */
export function guessProduct(label: string, kind?: Kind): Product | undefined {
  const words = label.match(/[\p{L}\p{N}]+/gu)?.join(' ') ?? ''
  const spellings = [words, words.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'), words.replace(/\d+\b/g, '')]
  const text = ` ${spellings.join(' | ').toLowerCase()} `
  const named = PRODUCTS.filter(({ id, aliases }) =>
    [id.replace('-', ' '), ...aliases].some((alias) => text.includes(` ${alias} `)),
  )
  if (named.length === 0) return undefined
  const wanted = kind ?? kindOfName(words) ?? 'service'
  return named.find((product) => product.kind === wanted)
}

/** The product's options, overridden by `own`. Product options that `own` makes inapplicable are dropped. */
export function productOptions({ kind, options }: Product, own: Options = {}): Options {
  const specs = componentOptions({ kind, options: { ...options, ...own } })
  const applicable = specs.filter(
    ({ key }) => (key !== 'serviceUs' || !('capacity' in own)) && (key !== 'brokers' || !own.managed),
  )
  return { ...keepOptions(options, applicable), ...own }
}

/** Makes a component a product, or with null a generic component. Options that the user changed are kept. */
export function setProduct(design: Design, name: string, id: string | null): DesignEditResult {
  const component = findComponent(design, name)
  if (component === undefined) return { ok: false, error: `There is no component named ${name}` }
  const generic = replaceComponent(design, withoutProduct(component))
  if (id === null) return { ok: true, value: generic }
  const product = findProduct(id)
  if (product === undefined) return { ok: false, error: `There is no product named ${id}` }
  const retyped: DesignEditResult =
    product.kind === component.kind ? { ok: true, value: generic } : setKind(generic, name, product.kind)
  if (!retyped.ok) return retyped
  const chosen = withProduct(findComponent(retyped.value, name)!, product)
  return { ok: true, value: replaceComponent(retyped.value, chosen) }
}

function withoutProduct({ product, ...component }: Component): Component {
  const copied = findProduct(product)?.options ?? {}
  const own = Object.entries(component.options).filter(([key, value]) => copied[key] !== value)
  return withOptions(component, Object.fromEntries(own))
}

function withProduct(component: Component, { id, options }: Product): Component {
  const all = { ...component.options, ...options }
  if (options.managed) for (const key of ['replication', 'shards']) delete all[key]
  if (options.brokers) delete all.managed
  if (options.brokers && component.options.brokers) all.brokers = component.options.brokers
  if ('serviceUs' in options) delete all.capacity
  if ('replicas' in component.options) all.replicas = component.options.replicas!
  return withOptions({ ...component, product: id }, all)
}

function withOptions(component: Component, all: Options): Component {
  const options = keepOptions(all, componentOptions({ kind: component.kind, options: all }))
  // The nodes of a replication group must not turn into shards.
  const count =
    modeOf(options) === modeOf(component.options) && !component.options.brokers ? component.count : 1
  return { ...component, options, count }
}

function replaceComponent(design: Design, next: Component): Design {
  return normalize({
    ...design,
    components: design.components.map((each) => (each.name === next.name ? next : each)),
  })
}
