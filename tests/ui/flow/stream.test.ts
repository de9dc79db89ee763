// When requests become a stream, and what of it can be seen.

import { expect, test } from 'vitest'
import { RATES } from '../../../src/lab/remote/playback.ts'
import {
  combineWires,
  isStream,
  speedToFollow,
  stripesOf,
  widthOf,
} from '../../../src/ui/figures/flow/stream.ts'
import { aWire } from './systems.ts'

test('a hop under 150 ms on the screen is a stream, and there is a speed at which it is none', () => {
  expect(isStream(15_000, 100_000)).toBe(false)
  expect(isStream(14_999, 100_000)).toBe(true)
  for (const hopUs of [500, 1_000, 20_000, 80_000]) {
    const speed = RATES[speedToFollow(hopUs, RATES)]!
    expect(isStream(hopUs, speed.usPerSecond), `${hopUs} µs`).toBe(false)
  }
  // As fast as can be followed, not slower.
  expect(speedToFollow(80_000, RATES)).toBe(3)
  expect(speedToFollow(1, RATES)).toBe(0)
})

test('a pixel is 33 requests a second, from 2 to 20 pixels, and nothing is no stream', () => {
  expect([0, 1, 330, 5_000].map((perS) => widthOf(perS))).toEqual([0, 2, 10, 20])
})

test('stripes share the width of a stream by tries, whatever fails', () => {
  const { width, first, again, failing } = stripesOf({ perS: 660, againPerS: 330, failedPerS: 165 })
  expect([width, first.width, again.width, failing.width]).toEqual([20, 10, 10, 5])
  // Side by side, and the broken one at the edge.
  expect([first.aside, again.aside, failing.aside]).toEqual([-5, 5, 7.5])
  expect(stripesOf({ perS: 660, againPerS: 0, failedPerS: 620 }).failing.width).toBe(20)
  expect(stripesOf({ perS: 660, againPerS: 0, failedPerS: 20 }).failing.width).toBe(0)
})

test('the wires of a group are one: rates add up, and a breaker says for how many it is open', () => {
  const open = { state: 'open', says: 'open, tries in 3.2 s' } as const
  const all = [
    aWire('a1', 'db', { breaker: open }),
    aWire('a2', 'db'),
    aWire('a3', 'db', { out: 'taken out' }),
  ]
  expect(combineWires(all)).toMatchObject({
    perS: 600,
    breaker: { state: 'open', says: 'open for 1 of 3' },
    out: null,
  })
  expect(combineWires(all.slice(0, 1)).breaker).toEqual(open)
})
