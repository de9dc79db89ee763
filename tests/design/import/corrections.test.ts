// What helps to find and correct a wrong guess: the estimated loads, and the edit of a component's role.

import { expect, test } from 'vitest'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { GENERIC_PRODUCTS, roleOfComponent, setRole } from '../../../src/design/import/roleProducts.ts'
import { KINDS } from '../../../src/design/kinds.ts'
import { checkDesign } from '../../../src/design/schema.ts'
import { need } from '../designs.ts'

test.each([...KINDS.map(({ kind }) => kind), ...GENERIC_PRODUCTS])('any component can become: %s', (role) => {
  const { design } = need(
    importDesign('graph LR;Users --> Gateway --> api --> Redis & Postgres & S3 & Kafka'),
  ).board
  for (const [i, { name }] of design.components.entries()) {
    const edited = need(checkDesign(need(setRole(design, name, role))))
    expect(roleOfComponent(edited.components[i]!), name).toBe(role)
  }
})

test.each(['graph LR;Users --> cdn --> api --> db', 'Users -> cdn -> api -> db'])(
  'the loads of %s follow from the hit rate',
  (text) => {
    const [users, cdn, api] = need(importDesign(text)).loads!
    expect(cdn!.rate).toBeCloseTo(users!.rate)
    expect(cdn!.hitRate).toBeGreaterThan(0.25)
    expect(api!.rate).toBeLessThan(0.8 * users!.rate)
  },
)
