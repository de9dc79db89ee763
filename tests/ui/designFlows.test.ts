// Editing request flows: the order of steps, their sentences, and what canvas edits do to them.

import { expect, test } from 'vitest'
import { describeDesign } from '../../sims/load/compile/model.ts'
import type { Design } from '../../src/design/design.ts'
import {
  addFlow,
  appendHop,
  listNextHops,
  moveHop,
  removeFlow,
  removeHop,
  renameFlow,
  setFlowOption,
  setHopOperation,
  setHopParallel,
} from '../../src/design/flowEdits.ts'
import { checkDesign } from '../../src/design/schema.ts'
import { addAt, remove } from '../../src/ui/features/design/edits.ts'
import { describeHop } from '../../src/ui/features/design/flows/describeHop.ts'
import { SHOP } from '../../src/ui/features/design/flows/shop.ts'
import { need } from '../design/designs.ts'

const shop = SHOP.design

function listSteps(design: Design, index = 1): string[] {
  const flow = need(checkDesign(design)).flows![index]!
  return describeDesign(design).flows[index]!.roles.map((role, i) => describeHop(design, flow, i, role))
}

test('the shop example runs without warnings, and its steps read as sentences', () => {
  const { problem, notices } = describeDesign(shop)
  expect([problem, ...notices.filter(({ severity }) => severity === 'warning')]).toEqual([null])
  expect(listSteps(shop, 0).slice(2)).toEqual([
    'Catalog reads from Redis',
    'Catalog reads from MySQL on a cache miss',
  ])
  expect(listSteps(shop)).toEqual([
    'A request goes from Shoppers to Gateway',
    'Gateway calls Orders',
    'Orders calls Payments',
    'Orders writes to PostgreSQL',
    'PostgreSQL streams its committed writes to SQS',
    'Mailer consumes from SQS',
  ])
})

test('a step far from the users brings the path that leads to it', () => {
  const design = need(appendHop(need(addFlow(shop, 'Shoppers')), 'Flow 3', 'Orders', 'Payments'))
  expect(listSteps(design, 2)).toEqual(listSteps(shop).slice(0, 3))
  expect(listNextHops(design, design.flows![2]!)[0]).toMatchObject({ from: 'Orders', to: 'PostgreSQL' })
})

test('the steps behind a callee move with it, and are removed with it', () => {
  const steps = listSteps(shop)
  expect(listSteps(need(moveHop(shop, 'Checkout', 3, -1)))).toEqual([0, 1, 3, 4, 5, 2].map((i) => steps[i]))
  expect(listSteps(need(removeHop(shop, 'Checkout', 3)))).toEqual(steps.slice(0, 3))
})

test('removing the first of two parallel steps does not make the other parallel with an earlier one', () => {
  const design = need(
    setHopParallel(need(appendHop(shop, 'Checkout', 'Orders', 'Payments')), 'Checkout', 6, true),
  )
  expect(listSteps(design).at(-1)).toBe('Orders calls Payments, in parallel with step 4')
  expect(listSteps(need(removeHop(design, 'Checkout', 3))).at(-1)).toBe('Orders calls Payments')
})

test.each(['service', 'cache', 'balancer'] as const)(
  'inserting and deleting a %s keeps a read followed by a write',
  (kind) => {
    const before = need(
      setHopOperation(need(appendHop(shop, 'Checkout', 'Orders', 'PostgreSQL')), 'Checkout', 3, 'read'),
    )
    const inserted = need(addAt(kind, { kind: 'link', a: 'Orders', b: 'PostgreSQL' }).apply(before, ''))
    const id = inserted.components.at(-1)!.name
    expect(inserted.flows![0]).toEqual(before.flows![0])
    expect(inserted.flows![1]!.hops.slice(3, 6).map(({ to }) => to)).toEqual([id, 'PostgreSQL', 'SQS'])
    expect(describeDesign(need(checkDesign(inserted))).problem).toBeNull()
    expect(need(remove({ kind: 'node', id }).apply(inserted, ''))).toEqual(before)
  },
)

test('bad names and rates are refused, and a design without flows has no list of them', () => {
  const refused = [
    renameFlow(shop, 'Browse', ' '),
    renameFlow(shop, 'Browse', 'Checkout'),
    setFlowOption(shop, 'Browse', 'writes', 2),
    addFlow(shop, 'Orders'),
  ]
  expect(refused.filter(({ ok }) => ok)).toEqual([])
  expect(need(removeFlow(need(removeFlow(shop, 'Browse')), 'Checkout'))).not.toHaveProperty('flows')
})
