// Products behave like themselves, whether they are declared explicitly or named in free text.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { importFreeText } from '../../../../sims/load/compile/import/freeText.ts'
import { resolveText } from '../../../../sims/load/compile/legacy/resolve.ts'
import { setOption } from '../../../../src/design/edit.ts'
import { chooseProduct } from '../../../../src/design/import/roleProducts.ts'
import { PRODUCT_FAMILIES, PRODUCTS } from '../../../../src/design/products/catalog.ts'
import { createProductPicker, setProduct } from '../../../../src/design/products/edit.ts'
import { checkDesign } from '../../../../src/design/schema.ts'
import { need } from '../../../design/designs.ts'
import { designOf, run } from '../model/requestFlows/running.ts'
import { crashAt } from './running.ts'

type Run = ReturnType<typeof run>

const WRITES = 'users (100% writes) -> '
const writing = (type: string) => `it: ${type}; flow f from users { users -> it.write }`
const balancing = (type: string) => `it: ${type}; api: service * 4; users -> it -> api`
const THREE_DOWN = ['api1', 'api2', 'api3']

/** Longer than a product's failover. */
const SECONDS = 35
const losesNothing = ({ outcome }: Run) => outcome.lostWrites === 0 && outcome.succeeded > 300
const keepsServing = ({ outcome }: Run) => outcome.succeeded > 300
const blocks = ({ outcome }: Run) => outcome.succeeded < 130

describe.each([
  ['postgres (primary + 1 replica, sync)', 'postgres [replication=sync, replicas=1]', 2, blocks],
  ['mysql (primary + 1 replica, semi-sync)', 'mysql [replication=semi-sync, replicas=1]', 2, keepsServing],
  ['mongodb (replica set)', 'mongodb', 1, losesNothing],
  ['aurora (2 replicas)', 'aurora', 1, losesNothing],
])('%s', (text, type, server, isRight) => {
  const faults = crashAt(1, `${text.split(' ')[0]}-${server}`)

  test('is corrected in free text, and keeps its old model in grammar 2', () => {
    expect(isRight(run(need(importFreeText(WRITES + text)).design, SECONDS, faults))).toBe(true)
    expect(isRight(run(need(resolveText(WRITES + text)), SECONDS, faults))).toBe(false)
  })

  test('behaves the same when declared', () => {
    expect(isRight(run(writing(type), SECONDS, crashAt(1, `it-${server}`)))).toBe(true)
  })
})

test.each(['dynamodb', 'dynamodb x3', 'orders (DynamoDB)', 's3', 'sqs -> worker'])(
  '%s is one managed node that keeps its data through an outage',
  (text) => {
    const { design } = need(importFreeText(WRITES + text))
    const { name: node, count } = design.components[1]!
    const result = run(design, 5, [...crashAt(1, node), [2, { kind: 'restart', node }]])
    expect([count, result.node(node).plan.managed, losesNothing(result)]).toEqual([1, true, true])
  },
)

test('S3 serves a load that one server cannot, also in a slice', () => {
  const text = 'users (2000/s) -> s3'
  expect(run(need(resolveText(text)), 1).outcome.failed).toBeGreaterThan(500)
  expect(run(need(importFreeText(text)).design, 1).outcome.failed).toBe(0)
  expect(run(need(importFreeText('users (20k/s) -> s3; slice 1:100')).design, 1).outcome.failed).toBe(0)
})

test('RabbitMQ redelivers a slow job only in grammar 2', () => {
  const text = 'users (0.1/s, 100% writes) -> rabbitmq -> worker x2 (40s, constant) -> db'
  const { design } = need(importFreeText(text))
  expect(run(need(resolveText(text)), 150).outcome.duplicateWrites).toBeGreaterThan(0)
  expect(run(design, 150).outcome.duplicateWrites).toBe(0)
})

test.each([
  ['haproxy', false],
  ['envoy', true],
])('with three of four servers down, %s panics: %s', (name, panics) => {
  const text = `users (50/s) -> ${name} (health check every 1s) -> api x4`
  for (const design of [need(importFreeText(text)).design, balancing(name)]) {
    const failedBy = (second: number) => run(design, second, crashAt(0.1, ...THREE_DOWN)).outcome.failed
    expect(failedBy(12) > failedBy(10)).toBe(panics)
  }
})

test.each([
  ['nginx -> api x4', 'nginx'],
  ['orders:db (Redis)', 'redis [as=database]'],
])('%s in free text gets the options of %s', (text, type) => {
  const { design } = need(importFreeText(`users -> ${text}`))
  expect(design.components[1]!.options).toEqual(designOf(`it: ${type}`, 5).components[1]!.options)
})

/** Redis is left out, because a database that becomes Redis stays a database. */
const FIRST_OF_EACH_FAMILY = PRODUCT_FAMILIES.map(
  ({ products }) => products.find(({ id }) => id !== 'redis')!.id,
).map((id) => [id, designOf(`it: ${id}; users -> it`, 5)] as const)

test.each(PRODUCTS)('$id shows its note, and can become a product of any family', ({ id, note }) => {
  const design = designOf(`it: ${id}; users -> it`, 5)
  expect(
    compileDesign(design)
      .notices.map(({ text }) => text)
      .join(),
  ).toContain(note)
  for (const [other, declared] of FIRST_OF_EACH_FAMILY)
    expect(need(checkDesign(need(setProduct(design, 'it', other)))), other).toEqual(declared)
})

test.each([
  ['Aurora PostgreSQL', 'store', 'aurora'],
  ['Orders (DynamoDB)', 'store', 'dynamodb'],
  ['Azure Cosmos DB', 'store', 'cosmosdb'],
  ['postgres2', 'store', 'postgres'],
  ['DB 2', 'store', undefined],
  ['Kafka consumer', 'service', undefined],
  ['Orders', 'service', undefined],
] as const)('the label %s on a %s names %s', (label, role, id) => {
  expect(chooseProduct(label, role)?.id).toBe(id)
})

test('products that the picker passes on its way drop no option', () => {
  const start = designOf('api: service\ndb: cockroachdb [shards=4, service-time=3ms]\nusers -> api -> db')
  const pick = createProductPicker()
  const pickAll = (design, ...ids) => ids.reduce((each, id) => need(pick(each, 'db', id)), design)
  const postgres = pickAll(start, 'pinot', 'dynamodb', 'postgres')
  expect(postgres).toEqual(need(setProduct(start, 'db', 'postgres')))
  expect(postgres.components[2].options).toMatchObject({ shards: 4, serviceUs: 3_000 })
  expect(pickAll(postgres, null, 'cockroachdb')).toEqual(start)
  // Another edit in between is kept.
  const edited = need(setOption(pickAll(start, 'postgres'), 'db', 'shards', 2))
  expect(pickAll(edited, 'mysql').components[2].options.shards).toBe(2)
})
