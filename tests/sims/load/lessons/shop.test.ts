// The design of a first visit has the failures that it is there to show.

import { expect, test, vi } from 'vitest'
import { plan } from '../../../../sims/load/lessons/measure.ts'
import { shop } from '../../../../sims/load/lessons/shop.ts'
import { sim } from '../../../../sims/load/sim.ts'
import type { Design } from '../../../../src/design/design.ts'
import { setConnectionOption, setOption } from '../../../../src/design/edit.ts'
import { placeOf, stockDocument } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { findKnee } from '../../../../src/lab/explain/knee.ts'
import { need } from '../../../design/designs.ts'
import { memoryOf } from '../running.ts'

vi.setConfig({ testTimeout: 120_000 })

/** The share of requests that fail from 20 to 30 s, long after a surge from 2 to 6 s. */
function measureErrors(design: Design, surgeRate: number, seed: string): number {
  const surge = [
    plan('up', 2, 'surge', ['users'], { rate: surgeRate }),
    plan('down', 6, 'normal', ['users'], { rate: 300 }),
  ]
  const scenario = placeOf({ sim, scenario: shop }, { design }).scenario
  const world = createWorld(worldSpec(sim, scenario, seed, defaultSettings(sim), [], surge))
  const [from, to] = [20, 30].map((second) => {
    world.advanceTo(second * S)
    const { inTime, failed } = memoryOf(world, 'users')
    return { failed, ended: inTime + failed }
  })
  return (to.failed - from.failed) / (to.ended - from.ended)
}

test.each(['1', '2'])('retries keep the shop down after an overload has ended (seed %s)', (seed) => {
  const withoutRetries = need(setConnectionOption(shop.design, 'api', 'redis', 'retries', 0))
  expect(measureErrors(shop.design, 600, seed)).toBe(0)
  expect(measureErrors(shop.design, 1500, seed)).toBeGreaterThan(0.2)
  expect(measureErrors(withoutRetries, 1500, seed)).toBeLessThan(0.01)
})

test('the database is the bottleneck, and the API is the next', () => {
  const search = (design: Design) =>
    findKnee([sim], { ...stockDocument({ sim, scenario: shop }), v: 9, design })!
  const first = search(shop.design)
  const next = search(need(setOption(shop.design, 'postgres', 'workers', 32)))
  expect([first.bottleneck.box, next.bottleneck.box]).toEqual(['postgres', 'api'])
  expect(first.most.offered).toBeGreaterThan(2 * 300)
  expect(next.most.offered).toBeLessThan(10 * 300)
})
