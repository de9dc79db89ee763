// The types of the product table. A product family gives its products their options and note, and each product states
// only what differs.

import { MS } from '../../kit/util/time.ts'
import type { Options } from '../design.ts'
import type { Kind } from '../kinds.ts'

/** Roles that a diagram's shape can have besides the kinds. A family with one of these fits only shapes in that role. */
export type ProductRole = 'gateway' | 'object-store' | 'provider' | 'client-devices' | 'telemetry'

export interface ProductFamily {
  readonly title: string
  readonly kind: Kind
  readonly role?: ProductRole
  readonly options: Options
  /** How the model differs from the real products. */
  readonly note: string
  /** More servers than this are several shards, instead of one larger replication group. */
  readonly maxGroupSize?: number
  /** A product that is called a cluster has at least this many shards, and replicas only with servers to spare. */
  readonly minClusterShards?: number
  readonly products: readonly ProductRow[]
}

interface ProductRow {
  /** The product's type in design text. */
  readonly id: string
  readonly title: string
  /** What names the product in a label, in lowercase. A phrase is written without spaces. By default, the id. */
  readonly names?: string
  readonly options?: Options
  readonly note?: string
  readonly instances?: Instances
}

/** How a serverless product scales by default. With a `max`, a stated concurrency is that of one instance. */
interface Instances {
  readonly concurrency: number
  readonly max?: number
}

/** A row of the table, with what it inherits from its family. */
export interface Product {
  readonly id: string
  readonly title: string
  readonly names: readonly string[]
  readonly family: ProductFamily
  readonly kind: Kind
  readonly options: Options
  readonly note: string
  readonly instances?: Instances
}

/** The provider scales a managed service, so it has ample workers. A design that needs more can raise them. */
export const MANAGED = { managed: true, workers: 10_000 }

/** The service that stands for a native subscription to pub/sub. It only passes messages on, so it must not limit them. */
export const SUBSCRIPTION = { ...MANAGED, serviceUs: MS }
