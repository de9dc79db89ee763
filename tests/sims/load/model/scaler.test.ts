// A box that scales: how many servers there are when more people come, and when they are gone again.

import { expect, test } from 'vitest'
import type { ScalerMemory } from '../../../../sims/load/model/scaling/scaler.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { nodesOf } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import type { World } from '../../../../src/engine/world.ts'
import { memoryOf, running, S } from '../running.ts'

const SYSTEM =
  'users(100/s) -> api*12(1 worker, 10ms, scales from 2, target 50%, starts in 20s, window of 60s)'

const rate = (perS: number): Command => ({
  kind: 'plan',
  name: `users: ${perS}/s`,
  nodes: ['users'],
  plan: { rate: perS },
})

function stepsOf(world: World, everyS: number, untilS: number): number[] {
  const steps: number[] = []
  for (let second = everyS; second <= untilS; second += everyS) {
    world.advanceTo((second + 1) * S)
    steps.push((memoryOf(world, 'api-scaler') as ScalerMemory).servers)
  }
  return steps
}

const brokenIn = (world: World) => world.violations.map(({ invariant }) => invariant)

test('it keeps what is enough, and doubles what is not', () => {
  const world = running(SYSTEM, { do: [[31, rate(500)]] })
  const steps = stepsOf(world, 15, 150)
  expect(steps.slice(0, 2)).toEqual([2, 2])
  expect(steps[2]).toBe(4)
  expect(steps.at(-1)).toBeGreaterThanOrEqual(9)
  expect(brokenIn(world)).toEqual([])
})

test('only servers that have started are asked', () => {
  const world = running(SYSTEM, { do: [[31, rate(500)]] })
  const cameTo = (id: string) => memoryOf(world, id).came
  world.advanceTo(50 * S)
  expect([cameTo('api3'), memoryOf(world, 'api3').power]).toEqual([0, 'starting'])
  expect(cameTo('api2')).toBeGreaterThan(100)
  world.advanceTo(80 * S)
  expect(cameTo('api3')).toBeGreaterThan(100)
  expect(cameTo('api12')).toBe(0)
})

test('it goes down when the window is over, and without a window at once', () => {
  const deeds = [
    [16, rate(300)],
    [76, rate(20)],
  ] as const
  const world = running(SYSTEM, { do: deeds })
  const hasty = running(SYSTEM, { do: deeds, broken: ['noWindow'] })
  const [steps, hastySteps] = [world, hasty].map((one) => stepsOf(one, 15, 165))
  const max = Math.max(...steps!)
  expect(max).toBeGreaterThanOrEqual(5)
  expect(steps!.slice(5, 8)).toEqual([max, max, max])
  expect(steps!.at(-1)).toBe(2)
  expect(hastySteps!.at(6)).toBe(2)
  expect([brokenIn(world), brokenIn(hasty)]).toEqual([[], ['steady']])
})

test('a server that stops finishes what it has begun: nobody is refused for it', () => {
  const world = running(SYSTEM, {
    do: [
      [16, rate(300)],
      [76, rate(20)],
    ],
  })
  world.advanceTo(75 * S)
  const before = memoryOf(world, 'users').failed
  world.advanceTo(200 * S)
  expect(memoryOf(world, 'users').failed - before).toBeLessThan(3)
})

test('workers scale as well: those that are off take no jobs', () => {
  const text = 'app(60/s) -> jobs -> worker*6(1 worker, 40ms, scales from 2, starts in 5s, looks every 5s)'
  const world = running(text)
  world.advanceTo(4 * S)
  expect(memoryOf(world, 'worker3').came).toBe(0)
  world.advanceTo(60 * S)
  expect(memoryOf(world, 'worker3').came).toBeGreaterThan(0)
  expect(memoryOf(world, 'jobs').cells.waiting).toBeLessThan(20)
})

test('a box with too few servers to scale says what to write', () => {
  const built = nodesOf('users -> api*2(scales from 2)')
  expect(built.ok ? '' : built.error).toBe(
    '“api” has no room to scale beyond 2. Write api*10 to allow up to 10 servers',
  )
})

test('a chart shows how many servers are wanted, and how many serve', () => {
  const world = running(SYSTEM, { do: [[31, rate(500)]] })
  const rows: (readonly number[])[] = []
  for (let second = 0; second <= 70; second++) {
    world.advanceTo(second * S)
    rows.push(sim.gauges!(world.nodes, world.nowUs))
  }
  const charts = sim.timeCharts!({ everyUs: S, rows }, world.nodes, world.settings)
  const lines = charts.find(({ id }) => id === 'servers')!.lines
  const at = (second: number) => lines.map(({ values }) => values[second - 1])
  expect([at(40), at(50), at(68)]).toEqual([
    [2, 2],
    [4, 2],
    [4, 4],
  ])
})
