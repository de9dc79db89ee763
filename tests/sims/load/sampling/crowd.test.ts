// The crowd and its estimates, against queueing theory.

import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import {
  arrivalsPerUs,
  awaitArrivals,
  countArrival,
  noArrivals,
} from '../../../../sims/load/model/sampling/arrivals.ts'
import { emptyCrowd, stepCrowd, waitingIn } from '../../../../sims/load/model/sampling/crowd.ts'
import { meanHoldUs, noHolding, trackHolding } from '../../../../sims/load/model/sampling/holding.ts'
import { groupOfKey, keyAt, placeKey } from '../../../../sims/load/model/sampling/keys.ts'

const S = 1_000_000
const stationOf = (slots, places, utilization) => ({
  slots,
  places,
  holdUs: 1_000,
  arrivalsPerUs: (utilization * slots) / 1_000,
  arrivalVariability: 1,
  holdVariability: 1,
})

/** The steady state of an M/M/c/K queue, from its balance equations. */
function solve({ slots, places, arrivalsPerUs, holdUs }) {
  const weights = [1]
  for (let n = 1; n <= slots + places; n++)
    weights.push((weights[n - 1] * arrivalsPerUs * holdUs) / Math.min(n, slots))
  const mean = (of) =>
    weights.reduce((sum, weight, n) => sum + weight * of(n), 0) / weights.reduce((a, b) => a + b)
  return {
    refused: mean((n) => Number(n === slots + places)),
    allBusy: mean((n) => Number(n >= slots)),
    waiting: mean((n) => Math.max(0, n - slots)),
  }
}

test.each([
  [8, 100, 0.8, 2_000],
  [8, 100, 1, 20_000],
  [8, 100, 1.5, 500],
  [1, 5, 0.9, 500],
  [50, 0, 0.9, 500],
  [8, 20, 0.95, 100 * S],
])(
  '%i slots and %i places at utilization %d, seen every %i µs, match an M/M/c/K queue',
  (slots, places, load, stepUs) => {
    const [station, crowd, random] = [stationOf(slots, places, load), emptyCrowd(), seedrandom('1')]
    const steps = 20_000
    const seen = { refused: 0, allBusy: 0, waiting: 0 }
    for (let i = 0; i < steps; i++) {
      stepCrowd(crowd, station, stepUs, random)
      seen.refused += Number(crowd.level >= places) / steps
      seen.allBusy += Number(crowd.level >= 0) / steps
      seen.waiting += waitingIn(crowd) / steps
    }
    const exact = solve(station)
    expect(Math.abs(seen.refused - exact.refused)).toBeLessThan(0.015)
    expect(Math.abs(seen.allBusy - exact.allBusy)).toBeLessThan(0.02)
    expect(Math.abs(seen.waiting - exact.waiting)).toBeLessThanOrEqual(0.06 * exact.waiting)
    expect(crowd.servedPerUs / station.arrivalsPerUs).toBeCloseTo(1 - exact.refused, 3)
  },
)

test('a long queue fills at the excess rate, and drains at the spare rate with every slot busy', () => {
  const [crowd, random] = [emptyCrowd(), seedrandom('1')]
  stepCrowd(crowd, stationOf(8, 1_000_000, 1.5), 10 * S, random)
  expect(waitingIn(crowd) / 40_000).toBeCloseTo(1, 1)
  stepCrowd(crowd, stationOf(8, 1_000_000, 0.75), 10 * S, random)
  expect(Math.abs(waitingIn(crowd) - 20_000)).toBeLessThan(2_000)
  expect(crowd.servedPerUs).toBe(0.008)
})

/** Returns the highest estimate after the first second, and the last one. */
function arrive(arrivals, perS, seconds, callsEach = 1) {
  const random = seedrandom(String(perS))
  const [fromUs, estimates] = [arrivals.atUs, []]
  for (let n = 0, atUs = fromUs; atUs < fromUs + seconds * S; atUs -= (Math.log(random()) * S) / perS, n++) {
    awaitArrivals(arrivals, atUs)
    for (let call = 0; call < callsEach; call++) countArrival(arrivals, n, 1)
    if (atUs > fromUs + S) estimates.push(arrivalsPerUs(arrivals) * S)
  }
  return { highest: Math.max(...estimates), last: arrivalsPerUs(arrivals) * S }
}

test.each([2_500, 500, 50])(
  'the estimate follows a change from 250 to %i requests per second within a second',
  (perS) => {
    const arrivals = noArrivals(0)
    expect(arrive(arrivals, 250, 10).last / 250).toBeCloseTo(1, 1)
    expect(Math.abs(arrive(arrivals, perS, 1).last / perS - 1)).toBeLessThan(0.3)
  },
)

test('the calls of one fan-out count in full, and are not taken for a spike', () => {
  const { highest, last } = arrive(noArrivals(0), 100, 30, 50)
  expect(last / 5_000).toBeCloseTo(1, 0)
  expect(highest).toBeLessThan(1.3 * 5_000)
})

test('calls that hang raise the holding time before any of them ends', () => {
  const holding = noHolding(0)
  for (let i = 0; i < 1_000; i++) {
    trackHolding(holding, 1, i * 4_000)
    trackHolding(holding, 0, i * 4_000 + 2_000)
  }
  expect(meanHoldUs(holding)).toBeCloseTo(2_000, -2)
  for (let i = 0; i < 25; i++) trackHolding(holding, i + 1, 4 * S + i * 4_000)
  expect(meanHoldUs(holding)).toBeGreaterThan(100_000)
})

test('among ten billion keys, the hottest gets its Zipf share, and its shard stands alone', () => {
  const draws = 100_000
  const keys = Array.from({ length: draws }, (_, i) =>
    groupOfKey(keyAt((i + 0.5) / draws, 1e10), { sample: 500 }),
  )
  const shareOf = (isCounted) => keys.filter(isCounted).length / draws
  const harmonic = Math.log(1e10) + 0.5772
  expect(shareOf((key) => key === 1) * harmonic).toBeCloseTo(1, 1)
  expect(shareOf((key) => key > 1e9) * harmonic).toBeCloseTo(Math.log(10), 1)
  const tiers = [1, 1, 2, 4, 992]
  expect(shareOf((key) => placeKey(key, tiers.length, tiers) === 0)).toBeCloseTo(1 / harmonic + 0.001, 2)
})
