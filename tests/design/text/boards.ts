// Example text and generated boards for the tests of design text.

import * as fc from 'fast-check'
import { ACTIONS } from '../../../src/design/actions.ts'
import type { Board, Canvas } from '../../../src/design/canvas.ts'
import type { Design, Flow, Hop, Options } from '../../../src/design/design.ts'
import { fitOperation, HOP_OPTIONS, OPERATION_IDS } from '../../../src/design/operations.ts'
import { checkValue } from '../../../src/design/options/spec.ts'
import { PRODUCTS } from '../../../src/design/products/catalog.ts'
import { setProduct } from '../../../src/design/products/edit.ts'
import { parseBoard } from '../../../src/design/text/parse.ts'
import { anyDesign, need, valuesOf } from '../designs.ts'

export const SHOP = `design 5
shoppers: users
api: service * 4 [workers=8] @ 240,80
db: postgres [replication=sync]
events: kafka
indexer: service
api -> db [timeout=200ms]
flow browse from shoppers [rate=500/s] { shoppers -> api -> db.read }
flow buy from shoppers [rate=25/s] {
  shoppers -> api -> db.write
  db ~> events -> indexer
}
note "Stock is keyed by SKU" @ 400,20
`

export const AWKWARD_LABELS = [
  '__proto__',
  '<b>bold</b>',
  'say "hi" \\',
  'two\nlines',
  '订单 🛒',
  'from',
  'end',
  '# a; // b',
  '`x` &amp; #35; %%',
  'a] --> [b',
]

export function boardOf(text: string): Board {
  const { design, canvas } = need(parseBoard(text))
  return { design, canvas }
}

const label = fc.oneof(
  fc.constantFrom(...AWKWARD_LABELS),
  fc.string({ unit: 'binary' }).map((text) => `x${text}`),
)
const pixel = fc.integer({ min: -5_000, max: 5_000 })
const size = fc.integer({ min: 1, max: 5_000 })
const point = fc.record({ x: pixel, y: pixel })
const hopOptions = fc.record(
  Object.fromEntries(
    HOP_OPTIONS.map((spec) => [
      spec.key,
      fc.constantFrom(...valuesOf(spec).filter((value) => checkValue(spec, value) === null)),
    ]),
  ),
  { requiredKeys: [] },
) as fc.Arbitrary<Options>

function anyFlows({ components, connections }: Design): fc.Arbitrary<Flow[]> {
  const users = components.find(({ kind }) => kind === 'users')
  if (!users || connections.length === 0) return fc.constant([])
  const extras = fc.record(
    { isParallel: fc.constant(true), operation: fc.constantFrom(...OPERATION_IDS), options: hopOptions },
    { requiredKeys: [] },
  )
  const hops = fc.array(fc.tuple(fc.constantFrom(...connections), extras)).map((calls) =>
    calls.map(([{ from, to }, { isParallel, ...step }], i): Hop => {
      const isFirst = calls.findIndex(([call]) => call.from === from) === i
      return {
        ...fitOperation({ from, to, ...step }, components.find(({ name }) => name === to)!.kind),
        ...(isParallel && !isFirst && { isParallel }),
      }
    }),
  )
  const upTo = (max: number) => fc.double({ min: 0, max, noNaN: true })
  const options = fc.record(
    {
      rate: upTo(20_000),
      writes: upTo(1),
      keys: fc.nat(500),
      action: fc.constantFrom('none', ...Object.keys(ACTIONS)),
    },
    { requiredKeys: [] },
  )
  const flow = fc.record({ name: label, from: fc.constant(users.name), options, hops })
  return fc.uniqueArray(flow, { selector: ({ name }) => name.toLowerCase(), maxLength: 3 })
}

function anyCanvas({ components }: Design): fc.Arbitrary<Canvas> {
  const members = fc.shuffledSubarray(components.map(({ name }) => name))
  const bounds = fc.record({ x: pixel, y: pixel, width: size, height: size })
  const kind = fc.constantFrom('group', 'zone', 'region')
  return fc.record({
    positions: members.chain((names) => fc.record(Object.fromEntries(names.map((name) => [name, point])))),
    notes: fc.array(fc.record({ text: label, at: point }, { requiredKeys: ['text'] }), { maxLength: 2 }),
    groups: fc.array(
      fc.record({ label, kind, members, bounds }, { requiredKeys: ['label', 'kind', 'members'] }),
      { maxLength: 2 },
    ),
  })
}

/** Adds labels, asynchronous connections and products, both with and without the product's options. */
function decorate([plain, seed, text]: [Design, number, string]): Design {
  const productAt = (i: number) => PRODUCTS[(seed + i) % PRODUCTS.length]!.id
  const chosen = setProduct(plain, plain.components[1]?.name ?? '', productAt(0))
  const design = chosen.ok ? chosen.value : plain
  return {
    ...design,
    version: 5,
    components: design.components.map((component, i) => ({
      ...component,
      ...((seed + i) % 3 === 0 && { label: text }),
      ...((seed + i) % 4 === 0 && { product: productAt(i) }),
    })),
    connections: design.connections.map((call, i) =>
      (seed + i) % 3 === 0 ? { ...call, isAsync: true } : call,
    ),
  }
}

export const anyBoard: fc.Arbitrary<Board> = fc
  .tuple(anyDesign, fc.noBias(fc.nat(999)), label)
  .map(decorate)
  .chain((design) =>
    fc.record({
      design: anyFlows(design).map((flows) => (flows.length > 0 ? { ...design, flows } : design)),
      canvas: anyCanvas(design),
    }),
  )
