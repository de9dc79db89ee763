// How much of the read traffic a database can serve once its cache is gone.

import { crash, type Family, percent } from '../../../../src/kit/index.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { isMostlySuccessful, requestStatsOf, serverStatsOf } from '../measure.ts'
import { sandboxWith } from './setup.ts'

export interface Variables {
  readonly hitPercent: number
  /** The database's utilization while the cache is up. */
  readonly busyPercent: number
}

const RATE = 100
const CRASH_S = 1.5
/** By this time the callers have noticed the crash, and the database's queue has filled if it is going to. */
const SETTLED_S = 2.2
const END_S = 3.2

/** For each hit rate, utilizations that leave the database clearly under its capacity, or 2, 4 or 5 times over it. */
const BUSY_PERCENTS = {
  50: [10, 20, 25, 40],
  60: [10, 20, 80],
  70: [15, 60],
  75: [10, 20, 50],
  80: [10, 40, 80],
  85: [30, 60, 75],
  90: [5, 20, 40, 50],
  95: [10, 20, 25],
}
const OPTIONS = [
  { text: 'All of them', min: 0.99, max: 1 },
  { text: 'About half', min: 0.45, max: 0.55 },
  { text: 'A quarter or fewer', min: 0, max: 0.28 },
]

export const cacheLoss: Family<Variables, LoadSystem> = {
  id: 'load/cache-loss',
  version: 1,
  draw(random) {
    const [hitPercent, busyPercents] = random.pick(Object.entries(BUSY_PERCENTS))
    return { hitPercent: Number(hitPercent), busyPercent: random.pick(busyPercents) }
  },
  build({ hitPercent, busyPercent }) {
    const missPercent = 100 - hitPercent
    const demandPercent = Math.round((100 * busyPercent) / missPercent)
    const serviceUs = Math.round((10_000 * demandPercent) / RATE)
    return {
      ...sandboxWith(`
        users: users [rate=${RATE}/s, arrivals=evenly-spaced, writes=0%, keys=1, health-check=100ms, unhealthy-threshold=1]
        cache: cache [hit-rate=${hitPercent}%]
        db: database [workers=1, service-time=${serviceUs}us, distribution=constant, queue-size=10]
        users -> cache -> db`),
      change: { add: [crash('crash', CRASH_S * 1000, 'cache')] },
      askMs: CRASH_S * 1000 - 1,
      endMs: END_S * 1000,
      given: `The cache’s hit rate is ${hitPercent}%, and its misses keep the database ${busyPercent}% busy. The database rejects what it cannot serve, and nobody retries.`,
      question: 'The cache goes down. Once all reads go to the database, how many of them succeed?',
      options: OPTIONS.map(({ text }) => text),
      reason: `The database served only the ${missPercent}% of reads that missed. Without the cache, it needs ${busyPercent}% ÷ ${missPercent / 100} = ${demandPercent}% of its capacity. ${
        demandPercent < 100
          ? 'It has the headroom to survive.'
          : `It can serve only 1 read in ${demandPercent / 100}, so the cache was a hard dependency.`
      }`,
    }
  },
  premise: (story) => isMostlySuccessful(story, CRASH_S - 1, CRASH_S, 1) && findOption(story) !== undefined,
  measure(story) {
    const { came, served } = serverStatsOf(story, 'db', SETTLED_S, END_S)!
    return {
      answer: findOption(story)!.text,
      says: `In the last second, the database received ${came} reads and served ${served}. ${percent(measureSuccess(story))}% of requests succeeded.`,
    }
  },
}

const measureSuccess = (story: Story) => requestStatsOf(story, SETTLED_S, END_S)!.share

function findOption(story: Story) {
  const share = measureSuccess(story)
  return OPTIONS.find(({ min, max }) => share >= min && share <= max)
}
