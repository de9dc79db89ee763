// Older designs open with today's products, and keep what their authors chose.

import { expect, test } from 'vitest'
import { sim } from '../../sims/load/sim.ts'
import type { Design, Options } from '../../src/design/design.ts'
import type { Kind } from '../../src/design/kinds.ts'
import { findProduct } from '../../src/design/products/catalog.ts'
import { omit } from '../../src/design/products/resolve.ts'
import { checkDesign } from '../../src/design/schema.ts'
import { findPlace, stockDocument } from '../../src/document/document.ts'
import { readRun, writeFile } from '../../src/document/links/link.ts'
import { need } from './designs.ts'
import RELEASED_TEXT from './testdata/released-products.json' with { type: 'json' }
import { boardOf } from './text/boards.ts'

const MANAGED = { managed: true, workers: 1_000 }

/** What each product copied into a component in the release of version 3. */
const RELEASED: Readonly<Record<string, Options>> = {
  aurora: { replication: 'sync', replicas: 1 },
  postgres: { waitsForStandby: true },
  mysql: { semiSyncTimeoutUs: 10_000_000 },
  mongodb: { replication: 'raft' },
  dynamodb: MANAGED,
  cassandra: { replication: 'quorum' },
  s3: { ...MANAGED, wholeObjects: true },
  redis: { versionCheck: false },
  'redis [as=database]': { replication: 'async' },
  kafka: { brokers: 3 },
  sqs: { managed: true, visibilityUs: 30_000_000 },
  rabbitmq: { leaseRenewal: true, visibilityUs: 3_000_000 },
  nginx: { healthCheckUs: 0, ejectAfter: 1, ejectUs: 10_000_000, maxEjected: 0.99, panicThreshold: 0.005 },
  haproxy: { healthCheckUs: 2_000_000, panicThreshold: 0 },
  envoy: { healthCheckUs: 1_000_000, panicThreshold: 0.5 },
  gateway: { workers: 64, serviceUs: 1_000 },
  'object-store': { ...MANAGED, wholeObjects: true },
  provider: { ...MANAGED, serviceUs: 100_000 },
  'client-devices': { ...MANAGED, serviceUs: 1_000 },
}

const designOf = (type: string, version = 5) =>
  boardOf(`design ${version}; u: users; it: ${type}; u -> it`).design

function storedIn(version: number, type: string, own: Options = {}) {
  const design = designOf(type)
  const [users, it] = design.components
  return { ...design, version, components: [users, { ...it, options: { ...RELEASED[type], ...own } }] }
}

const optionsOf = (data: unknown) => need(checkDesign(data)).components[1]!.options

/** What a database had by default up to version 4. */
const DATABASE = { workers: 8, serviceUs: 10_000 }

test.each(Object.keys(RELEASED))(
  'a version 3 %s opens like a new one of its old size, as JSON and as text',
  (type) => {
    const stored = need(checkDesign(storedIn(3, type)))
    const withoutSize = ({ components }: Design) => omit(components[1]!.options, ['workers', 'serviceUs'])
    expect(stored).toEqual(designOf(type, 3))
    expect(withoutSize(stored)).toEqual(withoutSize(designOf(type)))
  },
)

test.each<[string, Options]>([
  ['rabbitmq', { visibilityUs: 5_000_000 }],
  ['haproxy', { routing: 'least' }],
  ['nginx', { maxEjected: 0.5, ejectAfter: 3 }],
  ['s3', { serviceUs: 20_000 }],
])('a version 3 %s keeps %o', (type, own) => {
  expect(optionsOf(storedIn(3, type, own))).toEqual({ ...findProduct(type)!.options, ...own })
})

test.each([{ serviceUs: 200 }, { capacity: 5_000 }])(
  'a Redis that was sized by %o keeps its capacity',
  (own) => {
    expect(optionsOf(storedIn(3, 'redis [as=database]', own))).toEqual({
      workers: DATABASE.workers,
      replication: 'async',
      failoverUs: 30_000_000,
      servesWithoutLease: true,
      persistIntervalUs: 60_000_000,
      ...own,
    })
  },
)

test.each([
  ['redis [as=database]', { ...DATABASE, persistIntervalUs: 60_000_000 }],
  ['rabbitmq', { requeueOnDisconnect: true }],
  ['redis', {}],
  ['nginx', {}],
])('a version 4 %s keeps its values, which were a choice, and gains %o', (type, added) => {
  expect(optionsOf(storedIn(4, type))).toEqual({ ...RELEASED[type], ...added })
  expect(designOf(type, 4)).toEqual(designOf(type))
})

test('version 5 keeps the old values, which are then a choice', () => {
  for (const type of Object.keys(RELEASED)) expect(optionsOf(storedIn(5, type))).toEqual(RELEASED[type])
})

test.each([
  [6, 3, 'mongodb'],
  [7, 4, 'sqs'],
  [8, 4, 'sqs'],
])(
  'a version %i run file with a version %i design is migrated, and so is its draft',
  async (v, version, type) => {
    const old = storedIn(version, type)
    const draft = { design: old, canvas: { positions: {}, notes: [], groups: [] } }
    const file = writeFile({
      ...stockDocument(findPlace([sim], 'load/own')!),
      v,
      design: old,
      draft,
    } as never)
    const design = designOf(type, version)
    expect(await readRun(file, [sim])).toMatchObject({
      problem: null,
      document: { v: 9, design, draft: { design } },
    })
  },
)

/** The corrections of version 5, which JSON designs get too. */
const ADDED: Readonly<Record<string, Options>> = {
  'redis [as=database]': { persistIntervalUs: 60_000_000 },
  rabbitmq: { requeueOnDisconnect: true },
}

/** The default capacities of version 4, which a migrated design states. */
function listOldDefaults(kind: Kind, options: Options): Options {
  const byKind = {
    service: { workers: 4, serviceUs: 20_000 },
    store: DATABASE,
    limiter: { rateLimit: 1_000 },
  }
  const replaced = [options.capacity ? 'serviceUs' : '', options.concurrencyLimit ? 'workers' : '']
  return omit(byKind[kind] ?? {}, replaced)
}

// The data was recorded from the release of version 4, and must never be regenerated.
test.each([3, 4])(
  'version %i text leaves the same options of each product implicit as it did when released',
  (version) => {
    for (const [type, { count, options }] of Object.entries(RELEASED_TEXT)) {
      const [it] = boardOf(`design ${version}; it: ${type}`).design.components
      const sized = { ...listOldDefaults(it!.kind, options), ...options, ...ADDED[type] }
      expect.soft([it!.count, it!.options], type).toEqual([count, sized])
    }
  },
)
