// Every recognized name gives the same component in every input, and behaves like its product family.

import { describe, expect, test } from 'vitest'
import { importFreeText } from '../../../../sims/load/compile/import/freeText.ts'
import { faultProblem } from '../../../../sims/load/faultProblem.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { type Component, type Design, EMPTY_DESIGN } from '../../../../src/design/design.ts'
import { interpretDiagram } from '../../../../src/design/import/interpret.ts'
import { parseMermaid } from '../../../../src/design/import/mermaid.ts'
import { KIND_WORDS } from '../../../../src/design/kindWords.ts'
import { PRODUCT_FAMILIES, PRODUCTS, productOptions } from '../../../../src/design/products/catalog.ts'
import type { Product } from '../../../../src/design/products/family.ts'
import { listNamedProducts } from '../../../../src/design/products/names.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { addAt } from '../../../../src/ui/features/design/edits.ts'
import { need } from '../../../design/designs.ts'
import { IS_LONG } from '../../../effort.ts'
import type { Fault } from '../compile/running.ts'
import { designOf, run } from '../model/requestFlows/running.ts'
import { S } from '../running.ts'

const sample = <T>(all: readonly T[]): readonly T[] => all.filter((_, i) => IS_LONG || i % 4 === 1)

type Call = readonly [from: string, to: string]

/** The calls of the smallest design in which `it` does its job. */
function callsAround({ kind, family }: Product, it: string): Call[] {
  if (kind === 'balancer' || kind === 'cdn' || family.role === 'gateway')
    return [
      ['users', it],
      [it, 'api'],
    ]
  const front: Call[] = [
    ['users', 'api'],
    ['api', it],
  ]
  if (kind === 'cache') return [...front, ['api', 'db']]
  return kind === 'queue' || kind === 'log' ? [...front, [it, 'worker']] : front
}

function summarize({ components }: Design) {
  const named = components.filter(({ product }) => product !== undefined)
  return named.map(({ kind, product, count, options }: Component) => ({ kind, product, count, options }))
}

function fromFreeText(calls: readonly Call[]): Design {
  return need(importFreeText(calls.map((call) => call.join(' -> ')).join('; '))).design
}

function fromDiagram(calls: readonly Call[], label: string): Design {
  const arrows = calls.map((call) =>
    call.map((end) => (end === label ? `it["${label}"]` : end)).join(' --> '),
  )
  return need(interpretDiagram(need(parseMermaid(`flowchart LR\n${arrows.join('\n')}`)))).board.design
}

/** A diagram reads these as monitoring, service discovery, DNS and an adjective. */
const OTHER_IN_DIAGRAMS = ['prometheus', 'consul', 'route53', 'elastic']

test.each(sample(PRODUCTS))('every name of $id gives the same component in every input', (product) => {
  const { id, kind, names } = product
  const expected = summarize(need(addAt(kind, null, id).apply(EMPTY_DESIGN)))
  expect(expected).toMatchObject([{ product: id, options: productOptions(product) }])
  expect(summarize(designOf(`it: ${id}`, 5))).toEqual(expected)
  for (const name of names) {
    const calls = callsAround(product, name)
    expect.soft(summarize(fromFreeText(calls)), `${name} in free text`).toEqual(expected)
    if (OTHER_IN_DIAGRAMS.includes(name)) continue
    expect.soft(summarize(fromDiagram(calls, name)), `${name} in a diagram`).toEqual(expected)
  }
})

test('every name that the frozen reader knows has one product, and so has every title', () => {
  const names = PRODUCTS.flatMap((product) => product.names)
  expect(new Set(names).size).toBe(names.length)
  // "db2" is more often the second of several databases than IBM's.
  expect(KIND_WORDS.flatMap(({ products }) => products).filter((name) => !names.includes(name))).toEqual([
    'db2',
  ])
  const unnamed = PRODUCTS.filter((product) => !listNamedProducts(product.title).includes(product))
  expect(unnamed.map(({ id }) => id)).toEqual([
    'app-server',
    'job-runner',
    'provider',
    'monitoring',
    'client-devices',
  ])
})

test.each([
  ['etcd', 3, { count: 3, options: { replication: 'raft' } }],
  ['zookeeper', 5, { count: 5, options: { replication: 'raft', nodes: 5 } }],
  ['cassandra', 6, { count: 6, options: { replication: 'quorum', nodes: 6 } }],
  ['aurora', 3, { count: 3, options: { replication: 'sync', replicas: 2 } }],
  ['kafka', 5, { count: 5, options: { brokers: 5 } }],
  ['nginx', 2, { count: 2 }],
  ['cockroachdb', 9, { count: 3, options: { replication: 'raft', shards: 3 } }],
  ['postgres', 3, { count: 3, options: { waitsForStandby: true } }],
  ['dynamodb', 3, { count: 1, options: { managed: true } }],
])('%s x%i is the same everywhere, or refused by design text', (id, count, expected) => {
  const label = `${id} x${count}`
  const calls = callsAround(PRODUCTS.find((product) => product.id === id)!, label)
  const read = summarize(fromDiagram(calls, label))
  expect(read).toMatchObject([expected])
  expect(summarize(fromFreeText(calls))).toEqual(read)
  const declare = () => summarize(designOf(`it: ${id} * ${count}`, 5))
  if (['cockroachdb', 'postgres', 'dynamodb'].includes(id)) expect(declare).toThrow()
  else expect(declare()).toEqual(read)
})

interface Behavior {
  /** Whether it serves 1,500 req/s. */
  readonly scales: boolean
  /** Whether requests succeed again while its first node stays down. */
  readonly survivesCrash: boolean
  /** What happens to acknowledged writes if that node loses its disk. Null if it holds none. */
  readonly lostDisk: 'impossible' | 'kept' | 'lost' | null
}

const MANAGED: Behavior = { scales: true, survivesCrash: false, lostDisk: 'impossible' }
const ONE_SERVER: Behavior = { scales: false, survivesCrash: false, lostDisk: 'lost' }
const REPLICATED: Behavior = { scales: false, survivesCrash: true, lostDisk: 'kept' }
const STATELESS: Behavior = { scales: true, survivesCrash: false, lostDisk: null }

const BEHAVIORS: Readonly<Record<string, Behavior>> = {
  'Shared-storage database': REPLICATED,
  'Managed database': MANAGED,
  'Single-primary database': ONE_SERVER,
  'Embedded database': ONE_SERVER,
  'Replica set': REPLICATED,
  'Consensus store': REPLICATED,
  'Distributed SQL': REPLICATED,
  'Leaderless store': REPLICATED,
  'Search index': REPLICATED,
  'Analytics warehouse': MANAGED,
  'Object store': MANAGED,
  'In-memory cache': { ...STATELESS, survivesCrash: true },
  'Message broker': { ...ONE_SERVER, scales: true },
  'Managed queue': MANAGED,
  'Replicated log': { ...REPLICATED, scales: true },
  'Managed stream': MANAGED,
  'Pub/sub': MANAGED,
  'Self-hosted proxy': STATELESS,
  'Managed balancer': MANAGED,
  CDN: { ...STATELESS, survivesCrash: true },
  'API gateway': STATELESS,
  Serverless: MANAGED,
  Application: { ...STATELESS, scales: false },
  'External provider': MANAGED,
  Monitoring: STATELESS,
  'Client devices': MANAGED,
}

const EXCEPTIONS: Readonly<Record<string, Partial<Behavior>>> = {
  couchbase: { lostDisk: 'lost' }, // Its replica is asynchronous.
  'redis-pubsub': { lostDisk: 'kept' }, // It has already pushed every message.
  pubsub: { lostDisk: 'kept' },
}

const AMPLE = '[workers=64, service-time=1ms]'

function designAround(product: Product, rate: number): string {
  const calls = callsAround(product, 'it')
  const declarations = {
    api: `api: service ${AMPLE}`,
    worker: 'worker: service [workers=2]',
    db: `db: database ${AMPLE}`,
  }
  const used = Object.entries(declarations).filter(([name]) => calls.flat().includes(name))
  const steps = calls.map((call) => call.join(' -> ')).join('; ')
  return `it: ${product.id}; ${used.map(([, text]) => text).join('; ')}
    flow f from users [rate=${rate}/s, writes=${holdsWrites(product) ? 100 : 0}%, keys=10000] { ${steps} }`
}

function measure(product: Product): Behavior {
  const loaded = run(
    designAround(product, 1_500),
    productOptions(product).replication === 'quorum' ? 0.7 : 0.3,
  )
  const { id, process, plan = {} } = loaded.world.nodes.find((node) => node.plan?.box === 'it')!
  const wipe = { kind: 'crash', node: id, loseDisk: true } as const
  const isRefused = faultProblem({ id, process, plan }, wipe) !== null
  const { failoverUs, brokerSessionUs } = productOptions(product)
  const settledS =
    4 + (plan.shard || plan.stream ? (1.2 * Number(failoverUs ?? brokerSessionUs ?? 0)) / S : 0)
  // A burst just before the crash leaves writes that are acknowledged, but not yet replicated or consumed.
  const faults: Fault[] = [
    setRate(0.9, 400),
    [1, { ...wipe, loseDisk: !isRefused }],
    setRate(1, 0),
    setRate(settledS, 30),
  ]
  const { world, outcome: before } = run(designAround(product, 20), settledS, faults)
  world.advanceTo(Math.round((settledS + 1) * S))
  const { succeeded, lostWrites } = measureOutcome(sim, world).outcome
  return {
    scales: loaded.outcome.failed === 0,
    survivesCrash: succeeded - before.succeeded > 10,
    lostDisk: isRefused ? 'impossible' : !holdsWrites(product) ? null : lostWrites ? 'lost' : 'kept',
  }
}

function holdsWrites({ kind }: Product): boolean {
  return kind === 'store' || kind === 'queue' || kind === 'log'
}

function setRate(second: number, rate: number): Fault {
  return [second, { kind: 'plan', name: 'traffic', nodes: ['users'], plan: { rate } }]
}

describe.each(sample(PRODUCT_FAMILIES))('$title', (family) => {
  const members = PRODUCTS.filter((product) => product.family === family)
  const distinct = Map.groupBy(members, (product) => JSON.stringify(productOptions(product)))

  test.each([...distinct.values()].map(([product]) => product!))(
    '$id under load, a crash and a lost disk',
    (product) => {
      expect(measure(product)).toEqual({ ...BEHAVIORS[family.title], ...EXCEPTIONS[product.id] })
    },
  )
})
