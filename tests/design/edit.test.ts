// Edits of designs keep labels as typed, flows consistent and the design valid.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { fullLabelOf } from '../../src/design/design.ts'
import * as edit from '../../src/design/edit.ts'
import { checkDesign } from '../../src/design/schema.ts'
import { tries } from '../effort.ts'
import { drawnOn, need } from './designs.ts'
import { SHOP } from './drawn.ts'

test('any sequence of edits gives a design that can be stored', async () => {
  await fc.assert(
    fc.property(drawnOn(SHOP), (design) => {
      expect(checkDesign(JSON.parse(JSON.stringify(design)))).toEqual({ ok: true, value: design })
    }),
    { numRuns: tries(1_000) },
  )
})

test.each([
  'Order API (v2)',
  '__proto__',
  '<b>"x"\ny',
  '订单 服务',
  '🛒',
  '404',
  'db!',
  `a${'𠮷'.repeat(40)}`,
])('the name %j stays as typed', (typed) => {
  const renamed = need(checkDesign(need(edit.renameComponent(SHOP, 'api', typed))))
  expect(fullLabelOf(renamed.components[1]!)).toBe(typed)
  expect(need(edit.renameComponent(renamed, renamed.components[1]!.name, 'api'))).toStrictEqual(SHOP)
  const added = need(checkDesign(need(edit.addComponent(renamed, 'service', typed))))
  expect(fullLabelOf(added.components.at(-1)!).replace(/[ -]2$/, '#')).toBe(`${typed}#`)
})

test.each([
  [edit.disconnect(SHOP, 'api', 'queue'), 'users api, api db write'],
  [edit.removeComponent(SHOP, 'db'), 'users api, api queue, queue worker'],
  [edit.removeComponent(SHOP, 'queue', true), 'users api, api db write, api worker true'],
  [edit.setKind(SHOP, 'db', 'service'), 'users api, api db, api queue true, queue worker'],
  [edit.removeComponent(SHOP, 'users'), undefined],
])('a flow follows structural edit %#', (edited, hops) => {
  expect(
    need(edited)
      .flows?.[1]?.hops.map((hop) => Object.values(hop).join(' '))
      .join(', '),
  ).toBe(hops)
})

test('placing servers in zones writes the latency between the zones', () => {
  expect(need(edit.setRegions(SHOP, 'api', ['zone-a', 'zone-b'])).distances).toEqual([
    { between: ['zone-a', 'zone-b'], us: 2_000 },
  ])
  expect(need(edit.setRegions(SHOP, 'api', ['us', 'eu'])).distances).toEqual([])
})
