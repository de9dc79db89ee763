// How traffic is drawn at each playback speed.

import { expect, test } from 'vitest'
import { RATES } from '../../../src/lab/remote/playback.ts'
import { chooseSample, needsSampling, speedToFollow } from '../../../src/ui/figures/flow/pace.ts'
import { combineWires } from '../../../src/ui/figures/flow/views.ts'
import { aWire } from './systems.ts'

test('a hop under 150 ms on the screen is sampled, and there is a speed at which it is not', () => {
  expect(needsSampling(15_000, 100_000)).toBe(false)
  expect(needsSampling(14_999, 100_000)).toBe(true)
  for (const hopUs of [500, 1_000, 20_000, 80_000]) {
    const speed = RATES[speedToFollow(hopUs, RATES)]!
    expect(needsSampling(hopUs, speed.usPerSecond), `${hopUs} µs`).toBe(false)
  }
  // As fast as can be followed, not slower.
  expect(speedToFollow(80_000, RATES)).toBe(3)
  expect(speedToFollow(1, RATES)).toBe(0)
})

test('a dot takes about a second of playback to cross its wire', () => {
  const samples = [100_000, 1_000_000].map((windowUs) => ({ windowUs, oneIn: 1, marks: [] }))
  expect([250_000, 500_000].map((speed) => chooseSample(samples, speed))).toEqual(samples)
})

test('the wires of a group are one: rates add up, and a breaker says for how many it is open', () => {
  const open = { state: 'open', says: 'open, tries in 3.2 s' } as const
  const all = [
    aWire('a1', 'db', { breaker: open }),
    aWire('a2', 'db'),
    aWire('a3', 'db', { out: { reason: 'unhealthy' } }),
  ]
  expect(combineWires(all)).toMatchObject({
    perS: 600,
    breaker: { state: 'open', says: 'open for 1 of 3' },
    out: null,
  })
  expect(combineWires(all.slice(0, 1)).breaker).toEqual(open)
})
