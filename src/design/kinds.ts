// Defines the kinds of component. docs/extending.md has the recipe for a new one.

import type { UnitCost } from '../kit/challenge/brief.ts'
import { MS } from '../kit/util/time.ts'

export type Kind = 'users' | 'balancer' | 'service' | 'cache' | 'store' | 'queue' | 'log' | 'cdn' | 'limiter'

/** What a component does with requests. It decides how the component is wired, and which options it accepts. */
export type KindRole = 'source' | 'router' | 'server' | 'cache' | 'store' | 'queue'

export interface KindSpec {
  readonly kind: Kind
  readonly title: string
  /** The default name for a new component. */
  readonly name: string
  readonly role: KindRole
  /** The process that its nodes run, unless they consume a queue or form a replication group. */
  readonly process: string
  /** Overrides the defaults of its options. Stored designs omit them, so a change needs a migration. */
  readonly defaults: Readonly<Record<string, number>>
  /** The price of one node in a challenge. */
  readonly unitCost?: UnitCost
}

/** A component that does no work of its own is never the reason for a rejection. */
const FORWARDER = { queueSize: 1_000_000 }

export const KINDS: readonly KindSpec[] = [
  { kind: 'users', title: 'Users', name: 'users', role: 'source', process: 'users', defaults: {} },
  {
    kind: 'balancer',
    title: 'Load balancer',
    name: 'lb',
    role: 'router',
    process: 'balancer',
    defaults: FORWARDER,
    unitCost: { title: 'Load balancer', cost: 5 },
  },
  {
    kind: 'service',
    title: 'Service',
    name: 'api',
    role: 'server',
    process: 'service',
    defaults: { workers: 8, serviceUs: 4 * MS },
    unitCost: { title: 'Service server', cost: 10 },
  },
  {
    kind: 'cache',
    title: 'Cache',
    name: 'cache',
    role: 'cache',
    process: 'cache',
    defaults: FORWARDER,
    unitCost: { title: 'Cache server or rate limit counter', cost: 10 },
  },
  {
    kind: 'store',
    title: 'Database',
    name: 'db',
    role: 'store',
    process: 'store',
    defaults: { workers: 8, serviceUs: 400 },
    unitCost: { title: 'Database node', cost: 20 },
  },
  {
    kind: 'queue',
    title: 'Queue',
    name: 'queue',
    role: 'queue',
    process: 'queue',
    defaults: {},
    unitCost: { title: 'Queue', cost: 10 },
  },
  {
    kind: 'log',
    title: 'Event log',
    name: 'stream',
    role: 'queue',
    process: 'log',
    defaults: { partitions: 12 },
    unitCost: { title: 'Event log', cost: 10 },
  },
  {
    kind: 'cdn',
    title: 'CDN',
    name: 'cdn',
    role: 'cache',
    process: 'cache',
    defaults: FORWARDER,
    unitCost: { title: 'CDN location', cost: 10 },
  },
  {
    kind: 'limiter',
    title: 'Rate limiter',
    name: 'rate-limiter',
    role: 'router',
    process: 'balancer',
    defaults: { ...FORWARDER, rateLimit: 10_000 },
    unitCost: { title: 'Rate limiter', cost: 5 },
  },
]

const SPECS_BY_KIND = new Map(KINDS.map((spec) => [spec.kind, spec]))

export function listKinds(...roles: readonly KindRole[]): readonly Kind[] {
  return KINDS.filter(({ role }) => roles.includes(role)).map(({ kind }) => kind)
}

export function kindSpecOf(kind: Kind): KindSpec {
  return SPECS_BY_KIND.get(kind)!
}

/** The kind's title for use inside a sentence: "load balancer", "CDN". */
export function nounOf(kind: Kind): string {
  return kind === 'cdn' ? 'CDN' : kindSpecOf(kind).title.toLowerCase()
}

export function isQueueKind(kind: Kind): boolean {
  return kindSpecOf(kind).role === 'queue'
}

export function isCacheKind(kind: Kind): boolean {
  return kindSpecOf(kind).role === 'cache'
}

export function isRouterKind(kind: Kind): boolean {
  return kindSpecOf(kind).role === 'router'
}
