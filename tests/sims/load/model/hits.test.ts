// How often caches hit, as it is measured and drawn: the same as what they count themselves.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { picture } from '../../../../sims/load/view/picture.ts'
import { memoryOf, running, S } from '../running.ts'

const LINE = 'users(100/s, 50 keys) -> lb -> cache*2(60s) -> db'

test('the chart has the share of hits of the last second, the picture that of each cache', () => {
  const world = running(LINE)
  const rows = [sim.gauges!(world.nodes, 0)]
  for (let second = 1; second <= 5; second++) {
    world.advanceTo(second * S)
    rows.push(sim.gauges!(world.nodes, world.nowUs))
  }
  const charts = sim.timeCharts!({ everyUs: S, rows }, world.nodes, world.settings)
  const drawn = charts.find(({ id }) => id === 'hits')?.lines[0]?.values ?? []
  expect(drawn[0]).toBeLessThan(0.8)
  expect(drawn.at(-1)).toBeGreaterThan(0.85)
  const { hits, misses } = memoryOf(world, 'cache1')
  const view = {
    nodes: world.nodes,
    nowUs: world.nowUs,
    settings: world.settings,
    broken: {},
    faults: [],
    truth: world.truth,
  } as never
  const { flow } = picture(view)
  expect(flow.boxes.find(({ node }) => node === 'cache1')?.lines[0]?.text).toBe(
    `${Math.round((100 * hits) / (hits + misses))}% hits`,
  )
})

test('without a cache there is no such chart', () => {
  const world = running('users(100/s) -> db')
  const rows = [sim.gauges!(world.nodes, 0)]
  world.advanceTo(S)
  rows.push(sim.gauges!(world.nodes, S))
  const ids = sim.timeCharts!({ everyUs: S, rows }, world.nodes, world.settings).map(({ id }) => id)
  expect(ids).not.toContain('hits')
  expect(ids).toContain('answers')
})
