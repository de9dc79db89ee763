// Importing free text corrects what grammar 2 gets wrong, and nothing else.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { importFreeText } from '../../../../sims/load/compile/import/freeText.ts'
import { resolveDesign } from '../../../../sims/load/compile/legacy/resolve.ts'
import type { Design } from '../../../../src/design/design.ts'
import { completeDesign } from '../../../../src/design/legacy/grammar2/complete.ts'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { keepUnsampled, withOldCapacities } from '../../../../src/design/migrate.ts'
import { findProduct } from '../../../../src/design/products/catalog.ts'
import { listNamedProducts } from '../../../../src/design/products/names.ts'
import { checkDesign } from '../../../../src/design/schema.ts'
import { need } from '../../../design/designs.ts'
import { asReleased } from '../../../design/frozen.ts'
import RELEASED from '../../../design/testdata/released-designs.json' with { type: 'json' }
import { IS_NIGHTLY } from '../../../effort.ts'
import { nodesOf } from './running.ts'

const ACCEPTED = RELEASED.designs
  .filter(({ grammar2 }) => !grammar2[0]!.startsWith('refused'))
  .map(({ text }) => text)
/** What a released text must mention for a correction to be in order, apart from a product. */
const CORRECTABLE =
  /mysql.*semi-sync|postgres.*\bsync|debezium|checks every|healthcheck|99,5%|api:80|\[“|AZ-1/i

/** A single-primary database is the one server that grammar 2 makes of it, and so is a product without options. */
function hasCorrectableProduct({ components }: Design): boolean {
  return components.some(({ product: id }) => {
    const product = findProduct(id)
    return (
      product && product.family !== findProduct('postgres')!.family && Object.keys(product.options).length > 0
    )
  })
}

function withoutFailoverTimes(design: Design): Design {
  const components = design.components.map(
    ({ options: { failoverUs: _, servesWithoutLease: __, ...options }, ...each }) => ({
      ...each,
      options,
    }),
  )
  return { ...design, components }
}

test('every other released design is uncorrected, and imports with the same nodes', () => {
  const sampled = ACCEPTED.filter((_, i) => IS_NIGHTLY || i % 4 === 0)
  const others = sampled
    .filter((text) => !CORRECTABLE.test(text))
    .map((text) => ({ text, design: need(importFreeText(text)).design }))
    .filter(({ design }) => !hasCorrectableProduct(design))
  expect(others.length).toBeGreaterThan(0.6 * sampled.length)
  for (const { text, design } of others)
    expect(
      need(compileDesign(withoutFailoverTimes(asReleased(keepUnsampled(withOldCapacities(design))))).nodes),
      text,
    ).toEqual(nodesOf(text))
}, 120_000)

test.each([
  'api:3 -> db',
  'api (workers:80)',
  'api (3,20ms)',
  'api (queue size 10,5ms)',
  'api (1,500/s)',
  'db (sharded by user_id)',
  'mariadb x3',
  'django x2 -> sqlite',
  'queue -> s3 uploader',
  'lb (health check every 1s) -> api x2',
  'lb (health check every 1s, panic threshold 50%) -> api x4',
])('%s needs no correction', (text) => {
  const { design } = need(importFreeText(`users -> ${text}`))
  expect(need(compileDesign(withOldCapacities(design)).nodes)).toEqual(nodesOf(`users -> ${text}`))
})

test.each([
  'mongodb (2 replicas, async)',
  'aurora (primary in us, replica in eu)',
  'postgres (multi-az)',
  'dynamodb (quorum, W=1)',
  'rabbitmq (visibility timeout 3s) -> worker',
  'nginx (eject after 3 errors, panic threshold 0.5%) -> api x4',
])('%s keeps what it states', (text) => {
  const { design } = need(importFreeText(`users -> ${text}`))
  const stated = resolveDesign(completeDesign(need(parseDesign(`users -> ${text}`)).design).design)
  expect(design.components).toMatchObject(stated.components)
})

test.each([
  ['api (2,5ms) -[timeout 1,5s]-> db', 'api (2.5ms) -[timeout 1.5s]-> db'],
  ['cache (99,999% hit rate) -> db', 'cache (99.999% hit rate) -> db'],
  ['api:8080 x3 -> db:5432', 'api x3 -> db'],
  ['lb -> api:8080, api:8081', 'lb -> api-8080, api-8081'],
  ['a\u200bpi\u2009-> d\u00adb', 'api -> db'],
])('%s means %s', (text, meant) => {
  const designOf = (chain: string) => need(importFreeText(`users -> ${chain}`)).design
  expect(designOf(text)).toEqual(designOf(meant))
})

const PIECES = [
  ...'()[]",;:*%09 \n“”\u200b\u0308\ud800💥',
  ...'|->|:80|,5| x3| --o |```|__proto__| in eu| sharded by id|, no retry budget| -> debezium|; slice 1:10'.split(
    '|',
  ),
  ...['s3', 'dynamodb', 'mongodb', 'aurora', 'kafka', 'rabbitmq', 'etcd', 'lambda', 'alb', 'sns'].map(
    (product) => ` ${product} `,
  ),
]

test('mutated text never throws, and each design that runs can be stored', async () => {
  const numRuns = IS_NIGHTLY ? 10_000 : 500
  const original = fc.oneof(
    fc.constantFrom(...ACCEPTED),
    fc.constantFrom(
      ...ACCEPTED.filter((text) => CORRECTABLE.test(text) || listNamedProducts(text).length > 0),
    ),
  )
  const mutations = fc.array(fc.tuple(fc.nat(), fc.nat(2), fc.constantFrom(...PIECES)), {
    minLength: 1,
    maxLength: 3,
  })
  let runnable = 0
  for (const [start, edits] of await fc.sample(fc.noBias(fc.tuple(original, mutations)), {
    seed: 1,
    numRuns,
  })) {
    const text = edits.reduce((old, [place, removed, piece]) => {
      const at = place % (old.length + 1)
      return old.slice(0, at) + piece + old.slice(at + removed)
    }, start)
    const imported = importFreeText(text)
    if (!imported.ok || !compileDesign(imported.value.design).nodes.ok) continue
    runnable++
    expect(checkDesign(imported.value.design), text).toMatchObject({ ok: true })
  }
  expect(runnable).toBeGreaterThan(numRuns / 50)
}, 300_000)
