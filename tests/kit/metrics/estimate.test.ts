// From users a day to requests a second, storage and bandwidth.

import { expect, test } from 'vitest'
import { estimateLoad, formatSiPrefix } from '../../../src/kit/metrics/estimate.ts'

test('a hundred million users who write one short link in a hundred requests', () => {
  const found = estimateLoad({ usersADay: 100e6, requests: 10, bytes: 500, writes: 0.01, peak: 2, years: 5 })
  expect(found.perS).toBeCloseTo(11_574, 0)
  expect(found.peakPerS).toBeCloseTo(23_148, 0)
  expect(found.writesPerS).toBeCloseTo(231, 0)
  // 10 million writes a day of 500 bytes, for five years.
  expect(found.storageBytes).toBe(10e6 * 500 * 365 * 5)
  expect(found.peakBitsPerS).toBeCloseTo(92.6e6, -5)
})

test.each([
  [0, '0 '],
  [7, '7 '],
  [1_234, '1.23 K'],
  [11_574, '11.6 K'],
  [999_900, '1 M'],
  [9.125e12, '9.13 T'],
])('%s is %s', (value, text) => expect(formatSiPrefix(value)).toBe(text))
