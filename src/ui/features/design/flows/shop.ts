// An example design: a shop whose browse and checkout flows share a gateway. The catalog is the bottleneck, at three
// times its load.

import type { Board } from '../../../../design/canvas.ts'
import { type Component, type Hop, normalize, type Options } from '../../../../design/design.ts'
import type { Kind } from '../../../../design/kinds.ts'
import { findProduct, productOptions } from '../../../../design/products/catalog.ts'
import { DESIGN_VERSION } from '../../../../design/version.ts'

function component(name: string, kind: Kind, count = 1): Component {
  return { name, kind, count, placement: [], options: {} }
}

function product(name: string, id: string, own: Options = {}): Component {
  const found = findProduct(id)!
  return { ...component(name, found.kind), product: id, options: productOptions(found, own) }
}

const ENTRY: Hop = { from: 'Shoppers', to: 'Gateway' }
const BROWSE: readonly Hop[] = [
  { from: 'Gateway', to: 'Catalog' },
  { from: 'Catalog', to: 'Redis' },
  { from: 'Catalog', to: 'MySQL' },
]
const CHECKOUT: readonly Hop[] = [
  { from: 'Gateway', to: 'Orders' },
  { from: 'Orders', to: 'Payments' },
  { from: 'Orders', to: 'PostgreSQL' },
  { from: 'PostgreSQL', to: 'SQS' },
  { from: 'SQS', to: 'Mailer' },
]

export const SHOP: Board = {
  design: normalize({
    version: DESIGN_VERSION,
    components: [
      component('Shoppers', 'users'),
      product('Gateway', 'gateway'),
      component('Catalog', 'service', 3),
      component('Orders', 'service', 2),
      product('Redis', 'redis'),
      product('MySQL', 'mysql'),
      product('PostgreSQL', 'postgres'),
      product('Payments', 'provider', { serviceUs: 60_000 }),
      product('SQS', 'sqs'),
      component('Mailer', 'service'),
    ],
    connections: [ENTRY, ...BROWSE, ...CHECKOUT].map((hop, step) => ({
      ...hop,
      step,
      options: { ...(hop.to === 'Payments' && { timeoutUs: 800_000 }) },
      ...(hop.to === 'SQS' && { isAsync: true }),
    })),
    flows: [
      { name: 'Browse', from: 'Shoppers', options: { rate: 2_000 }, hops: [ENTRY, ...BROWSE] },
      { name: 'Checkout', from: 'Shoppers', options: { rate: 100, writes: 1 }, hops: [ENTRY, ...CHECKOUT] },
    ],
    distances: [],
    slice: 1,
  }),
  canvas: {
    positions: {
      Shoppers: { x: 0, y: 140 },
      Gateway: { x: 180, y: 140 },
      Catalog: { x: 400, y: 50 },
      Orders: { x: 400, y: 220 },
      Redis: { x: 640, y: 0 },
      MySQL: { x: 640, y: 100 },
      PostgreSQL: { x: 640, y: 220 },
      Payments: { x: 400, y: 390 },
      SQS: { x: 640, y: 330 },
      Mailer: { x: 640, y: 440 },
    },
    notes: [{ text: 'Crash Payments. Which flow fails?', at: { x: -30, y: 310 } }],
    groups: [],
  },
}
