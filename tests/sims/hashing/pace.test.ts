// How often something happens lately: what is counted in one quarter of a second is told in the next, and forgotten after.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  EMPTY_RATE_COUNTER,
  incrementRate,
  perSecond,
  previousQuarterCount,
  recentCountOf,
} from '../../../sims/hashing/protocol/rateCounter.ts'

test('it tells what the quarter of a second before this one had, whenever it is asked', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(2_000_000)), fc.nat(1_000_000), (times, later) => {
      const sorted = [...times].sort((a, b) => a - b)
      const pace = sorted.reduce(incrementRate, EMPTY_RATE_COUNTER)
      const nowUs = (sorted.at(-1) ?? 0) + later
      const last = Math.floor(nowUs / 250_000) - 1
      const expected = sorted.filter((us) => Math.floor(us / 250_000) === last).length
      expect(previousQuarterCount(pace, nowUs)).toBe(expected)
      const since = sorted.filter((us) => Math.floor(us / 250_000) > last).length
      expect(recentCountOf(pace, nowUs)).toBe(expected + since)
      const beganUs = Math.max(0, 250_000 * last)
      if (nowUs === beganUs) expect(perSecond(pace, nowUs)).toBeNull()
      else expect(perSecond(pace, nowUs)).toBeCloseTo((expected + since) / ((nowUs - beganUs) / 1_000_000))
    }),
  )
})
