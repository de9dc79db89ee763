// Migrates the components of an older design, which hold copies of product defaults that gave wrong results. These
// tables are frozen: a later change to a product needs a new design version.

import { MS, S } from '../kit/util/time.ts'
import type { Component, OptionValue } from './design.ts'
import { optionsOfKind } from './options/catalog.ts'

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

export function migrateProduct(component: Component, version: number): Component {
  const tables = [...(version < 4 ? [VERSION_4] : []), ...(version < 5 ? [VERSION_5] : [])]
  return tables.reduce(applyTable, component)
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
