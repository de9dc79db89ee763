// The product table. Choosing a product copies its options into the component, but design text omits them, so a change
// to a released product's options needs a migration.

import { S } from '../../kit/util/time.ts'
import type { Options, OptionValue } from '../design.ts'
import type { Kind } from '../kinds.ts'
import { componentOptions, keepOptions } from '../options/catalog.ts'
import { DATA_FAMILIES } from './databases.ts'
import type { Product, ProductFamily } from './family.ts'
import { MESSAGING_FAMILIES } from './messaging.ts'
import { SERVING_FAMILIES } from './serving.ts'

export const PRODUCT_FAMILIES: readonly ProductFamily[] = [
  ...DATA_FAMILIES,
  ...MESSAGING_FAMILIES,
  ...SERVING_FAMILIES,
]

/** If a label names two products, as "Aurora PostgreSQL" does, the earlier one wins. */
export const PRODUCTS: readonly Product[] = PRODUCT_FAMILIES.flatMap((family) =>
  family.products.map(({ id, title, names = id.replaceAll('-', ''), options, note, ...rest }) => ({
    ...rest,
    id,
    title,
    names: names.match(/\S+/g) ?? [],
    family,
    kind: family.kind,
    options: { ...family.options, ...options },
    note: note === undefined ? family.note : `${family.note} ${note}`,
  })),
)

export function findProduct(id: string | undefined): Product | undefined {
  return PRODUCTS.find((product) => product.id === id)
}

/** A cache that can replicate its data, as Redis can, also serves as a database. */
export function canServeAs(product: Product, kind: Kind): boolean {
  return product.kind === kind || (kind === 'store' && 'replication' in product.options)
}

/** The product's options, overridden by `own`. Product options that `own` makes inapplicable are dropped. */
export function productOptions({ kind, family, options: all }: Product, own: Options = {}): Options {
  // Stored text can use another product as a balancer, from before a balancer could be managed.
  const { managed: _, ...unmanaged } = all
  const options = kind === 'balancer' && family.kind !== kind ? unmanaged : all
  const specs = componentOptions({ kind, options: { ...options, ...own } })
  const applicable = specs.filter(
    ({ key }) => (key !== 'serviceUs' || !('capacity' in own)) && (key !== 'brokers' || !own.managed),
  )
  return { ...keepOptions(sizeForCapacity(options, own.capacity), applicable), ...own }
}

/**
 * A product's options, with only as many workers as the capacity needs at its service time. Spread over the ample
 * workers of a managed service, a low capacity would mean a service time of seconds.
 */
export function sizeForCapacity(options: Options, capacity: OptionValue | undefined): Options {
  const { workers, serviceUs } = options
  if (!capacity || !workers || !serviceUs) return options
  const needed = Math.ceil((Number(capacity) * Number(serviceUs)) / S)
  return { ...options, workers: Math.min(Number(workers), needed) }
}
