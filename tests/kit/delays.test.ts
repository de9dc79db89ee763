// Slowdowns of different kinds are comparable, whatever the distribution of a link's latency.

import { expect, test } from 'vitest'
import { dropMinorDelays, estimateDelayUs } from '../../src/kit/index.ts'

test.each([
  [{ kind: 'uniform', minUs: 100_000, maxUs: 300_000 }, 200_000],
  [{ kind: 'exponential', minUs: 0, meanUs: 200_000 }, 200_000],
  [{ kind: 'lognormal', medianUs: 100_000, sigma: 0.5 }, 100_000 * Math.exp(0.5 ** 2 / 2)],
  [{ kind: 'bimodal', fastUs: 10_000, slowUs: 910_000, slowShare: 0.1 }, 100_000],
] as const)('a round trip over %j takes twice the mean', (latency, meanUs) => {
  expect(estimateDelayUs({ kind: 'latency', links: 'all', latency })! / meanUs).toBeCloseTo(2, 1)
})

test('only a dwarfed delay is dropped', () => {
  expect(dropMinorDelays([20, 1500, null, 600], (us) => us)).toEqual([1500, null, 600])
})
