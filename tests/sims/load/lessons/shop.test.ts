// The design of a first visit has the failures that it is there to show.

import { expect, test, vi } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { plan } from '../../../../sims/load/lessons/measure.ts'
import { own } from '../../../../sims/load/lessons/own.ts'
import { shop } from '../../../../sims/load/lessons/shop.ts'
import { sim } from '../../../../sims/load/sim.ts'
import type { Design } from '../../../../src/design/design.ts'
import { setConnectionOption, setCount, setOption } from '../../../../src/design/edit.ts'
import { placeOf, scenarioOf, stockDocument } from '../../../../src/document/document.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { findKnee } from '../../../../src/lab/explain/knee.ts'
import { SHOP } from '../../../../src/ui/features/design/flows/shop.ts'
import { need } from '../../../design/designs.ts'
import { told } from '../../running.ts'
import { memoryOf } from '../running.ts'

vi.setConfig({ testTimeout: 120_000 })

const RATE = 1_200

/** The share of requests that fail from 12 to 15 s, long after a surge from 2 to 6 s. */
function measureErrors(design: Design, surgeRate: number, seed: string): number {
  const surge = [
    plan('up', 2, 'surge', ['users'], { rate: surgeRate }),
    plan('down', 6, 'normal', ['users'], { rate: RATE }),
  ]
  const scenario = placeOf({ sim, scenario: shop }, { design }).scenario
  const world = createWorld(worldSpec(sim, scenario, seed, defaultSettings(sim), [], surge))
  const [from, to] = [12, 15].map((second) => {
    world.advanceTo(second * S)
    const { inTime, failed } = memoryOf(world, 'users')
    return { failed, ended: inTime + failed }
  })
  return (to.failed - from.failed) / (to.ended - from.ended)
}

test.each(['1', '2'])('retries keep the shop down after an overload has ended (seed %s)', (seed) => {
  const withoutRetries = need(setConnectionOption(shop.design, 'users', 'api', 'retries', 0))
  expect(measureErrors(shop.design, 3_000, seed)).toBe(0)
  expect(measureErrors(shop.design, 5_000, seed)).toBeGreaterThan(0.2)
  expect(measureErrors(withoutRetries, 5_000, seed)).toBeLessThan(0.01)
})

function listWarned(design: Design): unknown[] {
  return compileDesign(design).notices.flatMap(({ severity, component }) =>
    severity === 'warning' ? [component] : [],
  )
}

test('no example has a warning', () => {
  expect([own.design, shop.design, SHOP.design].flatMap(listWarned)).toEqual([])
})

test('the API is the bottleneck, and the database is the next', () => {
  const { bottleneck, most } = findKnee([sim], stockDocument({ sim, scenario: shop }))!
  expect(bottleneck.box).toBe('api')
  expect(most.offered).toBeGreaterThan(2.5 * RATE)

  const grown = need(setCount(need(setOption(shop.design, 'users', 'rate', 300_000)), 'api', 200))
  expect(listWarned(grown)).toEqual(['postgres'])
})

// The fingerprints are those of the release.
test.each([
  ['load/shop', 'd441393c8ade0b9e'],
  ['load/own', '0b200e90b345c1ad'],
])('a released link to the unedited %s runs its former design', async (id, fingerprint) => {
  const { document } = await readRun(`#/${id}?seed=1&dice=2&grammar=2`, [sim])
  const { scenario } = scenarioOf([sim], document)
  expect(told(sim, scenario, '1').world.fingerprint()).toBe(fingerprint)
})
