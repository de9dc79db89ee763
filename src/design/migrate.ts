// Migrates the components of an older design. They keep the capacities that they had by default, and their copies of
// product defaults that gave wrong results are corrected. These tables are frozen: a later change to a default or a
// product needs a new design version.

import { sum } from 'd3-array'
import { MS, S } from '../kit/util/time.ts'
import { type Component, type Design, isServerless, type Options, type OptionValue } from './design.ts'
import type { Kind } from './kinds.ts'
import { MAX_RATE, MAX_UNSAMPLED_RATE } from './limits.ts'
import { listOfferedLoads, offeredRateOf } from './offeredLoad.ts'
import { optionsOfKind } from './options/catalog.ts'
import { findProduct } from './products/catalog.ts'

/** By option, its new value, and the earlier wrong one if the product had any. */
type Changes = Readonly<Record<string, readonly [right: OptionValue, wrong?: OptionValue]>>
type Table = ReadonlyMap<string | undefined, Changes>

const OBJECT_STORE: Changes = { workers: [10_000, 1_000], serviceUs: [150 * MS], distribution: ['constant'] }

const VERSION_4: Table = new Map(
  Object.entries<Changes>({
    aurora: { sharedStorage: [true], failoverUs: [30 * S] },
    postgres: { failoverUs: [30 * S] },
    mysql: { failoverUs: [60 * S], servesWithoutLease: [true] },
    mongodb: { failoverUs: [10 * S] },
    dynamodb: { serviceUs: [5 * MS], keyReadLimit: [3_000], keyWriteLimit: [1_000] },
    s3: OBJECT_STORE,
    'object-store': OBJECT_STORE,
    redis: { workers: [1], serviceUs: [14], failoverUs: [30 * S], servesWithoutLease: [true] },
    kafka: { brokerSessionUs: [9 * S] },
    rabbitmq: { visibilityUs: [60 * S, 3 * S] },
    nginx: { nextServer: [true], maxEjected: [1, 0.99], panicThreshold: [0, 0.005] },
    haproxy: { routing: ['two'] },
  }),
)

const VERSION_5: Table = new Map(
  Object.entries<Changes>({
    redis: { persistIntervalUs: [60 * S] },
    rabbitmq: { requeueOnDisconnect: [true] },
  }),
)

/** A user who set one of these chose the component's capacity, which a new default must not take away. */
const SIZED_BY: Readonly<Record<string, readonly string[]>> = {
  workers: ['serviceUs', 'capacity'],
  serviceUs: ['capacity'],
}

/** The defaults up to version 4, at which a few hundred requests per second overload a server. */
const OLD_CAPACITIES: Partial<Record<Kind, Options>> = {
  service: { workers: 4, serviceUs: 20 * MS },
  store: { workers: 8, serviceUs: 10 * MS },
  limiter: { rateLimit: 1_000 },
}

const MANAGED_DATABASES = `spanner bigtable firestore cosmosdb planetscale timestream pinecone algolia efs
  bigquery redshift snowflake synapse druid pinot`
const toIds = (list: string): ReadonlySet<string | undefined> => new Set(list.split(/\s+/))
const HAD_1000_WORKERS = toIds(`${MANAGED_DATABASES} dynamodb provider client-devices`)
const HAD_NO_SERVICE_TIME = toIds(`${MANAGED_DATABASES} elasticsearch opensearch solr vespa
  lambda cloud-functions cloud-run azure-functions cloudflare-workers vercel-functions netlify-functions`)

/** Migrates a component that was stored as JSON. */
export function migrateComponent(component: Component, version: number): Component {
  if (version >= 5) return component
  return withOldCapacity([...(version < 4 ? [VERSION_4] : []), VERSION_5].reduce(applyTable, component))
}

/** Text omits what a product brings. Takes today's options, and returns those with the size that it had up to version 4. */
export function toOldPreset(preset: Options, id: string | undefined): Options {
  const { serviceUs: _, ...untimed } = preset
  const workers = HAD_1000_WORKERS.has(id) ? 1_000 : findProduct(id)?.options.workers
  return { ...(HAD_NO_SERVICE_TIME.has(id) ? untimed : preset), ...(workers && { workers }) }
}

/** States the capacity that the component had by default up to version 4. */
export function withOldCapacity(component: Component): Component {
  const { kind, options } = component
  const { workers, serviceUs, ...others } = OLD_CAPACITIES[kind] ?? {}
  const omitted = {
    // A function's workers follow from its concurrency limit, and a capacity states the service time.
    ...(workers && !isServerless(component) && { workers }),
    ...(serviceUs && !('capacity' in options) && { serviceUs }),
    ...others,
  }
  return { ...component, options: { ...omitted, ...options } }
}

export function withOldCapacities(design: Design): Design {
  return { ...design, components: design.components.map(withOldCapacity) }
}

const OLD_MAX_PEOPLE = 10_000

/** Up to version 4, a design that could run simulated every request. It goes on doing so. */
export function keepUnsampled(design: Design): Design {
  const loads = listOfferedLoads(design)
  const couldRun = (users: Component) =>
    sum(loads, (load) => (load.users === users && load.isOpenLoop ? load.perS : 0)) <=
      MAX_RATE * users.count && Number(users.options.concurrentUsers ?? 0) <= OLD_MAX_PEOPLE
  const wouldBeSampled = design.slice === 1 && offeredRateOf(design) > MAX_UNSAMPLED_RATE
  return wouldBeSampled && design.components.every(couldRun) ? { sample: 1, ...design } : design
}

function applyTable(component: Component, table: Table): Component {
  const { kind, product, options } = component
  const changes = table.get(product) ?? {}
  const corrected = optionsOfKind(kind).flatMap(({ key }) => {
    const [right, wrong] = changes[key] ?? []
    const isSized = wrong === undefined && SIZED_BY[key]?.some((other) => other in options)
    return right === undefined || options[key] !== wrong || isSized ? [] : [[key, right] as const]
  })
  return { ...component, options: { ...options, ...Object.fromEntries(corrected) } }
}
