// The capacity is that of the first flow or queue to fail, however small its share of the traffic.

import { expect, test, vi } from 'vitest'
import { sim } from '../../../../../sims/load/sim.ts'
import { stockDocument } from '../../../../../src/document/document.ts'
import { describeKnee } from '../../../../../src/kit/metrics/kneeText.ts'
import { findKnee } from '../../../../../src/lab/explain/knee.ts'
import { OWN } from '../../compile/running.ts'
import { designOf } from './running.ts'

vi.setConfig({ testTimeout: 60_000 })

const PAY = 'pay: service [workers=1, service-time=1s]'
/** Three in 403 requests are checkouts, and pay serves one per second. */
const SATURATION_PER_S = 403 / 3

const search = (text: string) => findKnee([sim], { ...stockDocument(OWN), v: 6, design: designOf(text) })!
const shop = (parts: string, path = 'pay') => `api: service * 4; ${parts}
  flow browse from users [rate=400/s] { users -> api }
  flow checkout from users [rate=3/s] { users -> api -> ${path} }`

function expectNear(perS: number | null | undefined, expectedPerS: number): void {
  expect(perS).toBeGreaterThan(0.85 * expectedPerS)
  expect(perS).toBeLessThan(1.15 * expectedPerS)
}

test('a rare flow’s queue counts', () => {
  const { most, over, bottleneck } = search(
    shop(`${PAY}; jobs: queue [visibility-timeout=900s]`, 'jobs -> pay'),
  )
  expectNear(most?.offered, SATURATION_PER_S)
  expect([over!.backlog!.box, bottleneck!.box]).toEqual(['jobs', 'pay'])
})

test('a rare flow’s errors count, and a busier component off its path is not blamed', () => {
  const { most, over, bottleneck } =
    search(`${PAY}; web: service [workers=8, service-time=75ms, distribution=constant]
    users -> pay [timeout=10s]
    flow browse from users [rate=400/s] { users -> web }
    flow checkout from users [rate=3/s] { users -> pay }`)
  // M/M/1: 1% of responses take over 10 s at a utilization of 1 - ln(100) / 10.
  expectNear(most?.offered, 0.54 * SATURATION_PER_S)
  expect(over!.errorRate).toBeLessThan(0.01)
  expect(over!.boxes.find(({ box }) => box === 'web')!.busy).toBeGreaterThan(bottleneck!.busy)
  expect([over!.flow!.name, bottleneck!.box]).toEqual(['checkout', 'pay'])
})

test('a flow that times out at any load is named, and its saturation bounds the capacity', () => {
  const knee = search(shop(PAY))
  expect(knee).toMatchObject({ most: null, over: { flow: { name: 'checkout' } } })
  expectNear(knee.saturationPerS, SATURATION_PER_S)
  expect(describeKnee(knee).join(' ')).toMatch(`${Math.round(knee.saturationPerS!)} req/s, where pay`)
})

test('without flows, each group of users counts', () => {
  const { most, over } = search(`buyers: users [rate=1/s]; api: service * 4
    pay: service [rate-limit=0.5/s, burst=50]; users -> api; buyers -> pay`)
  expectNear(most?.offered, 101 / 2)
  expect(over!.flow!.name).toBe('buyers')
})

test('a component that flows share is judged with all of their traffic', () => {
  const { most, bottleneck } = search(`db: store [capacity=100/s]; api: service * 4
    flow browse from users [rate=95/s] { users -> db }; flow checkout from users [rate=5/s] { users -> api -> db }`)
  expectNear(most?.offered, 100)
  expect(bottleneck).toMatchObject({ box: 'db', busy: expect.closeTo(1, 1) })
})
