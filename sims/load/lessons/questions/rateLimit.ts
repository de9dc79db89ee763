// How much of a second burst a rate limiter admits, by its algorithm and the timing of the bursts.

import { type Family, MS } from '../../../../src/kit/index.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { serverAt } from '../measure.ts'
import { CONSTANT_WORK, finalMemoryOf, sandboxWith, sendRequests } from './setup.ts'

export interface Variables {
  readonly algorithm: 'fixed-window' | 'sliding-log' | 'token-bucket'
  readonly limitPerS: number
  /** Only a token bucket has one. */
  readonly bucketSize: number
  readonly firstCount: number
  readonly firstMs: number
  readonly secondMs: number
}

const seconds = (ms: number): string => `${ms / 1000} s`
const listCounts = (limitPerS: number): string[] => [0, 0.5, 1, 2].map((factor) => String(factor * limitPerS))

function describeLimiter({ algorithm, limitPerS, bucketSize }: Variables): string {
  switch (algorithm) {
    case 'fixed-window':
      return `a fixed window of ${limitPerS} requests per second. Windows start on whole seconds`
    case 'sliding-log':
      return `a sliding window log of ${limitPerS} requests per second`
    case 'token-bucket':
      return `a token bucket of size ${bucketSize}, refilled steadily at ${limitPerS} tokens per second. It starts full`
  }
}

function explain(variables: Variables): string {
  const { algorithm, limitPerS, firstCount, firstMs, secondMs } = variables
  if (algorithm === 'token-bucket') return explainBucket(variables)
  const used = `used ${Math.min(firstCount, limitPerS)} of the ${limitPerS}`
  const gap = seconds(secondMs - firstMs)
  if (algorithm === 'fixed-window')
    return secondMs < 1000
      ? `A fixed window resets its count only at a boundary. Both bursts fall in the same window, and the first ${used}.`
      : `A fixed window resets its count at each boundary, however recent the last burst was. The second burst is in a new window, with all ${limitPerS} available.`
  const rule = 'A sliding window log counts the requests admitted in the last second.'
  return secondMs - firstMs < 1000
    ? `${rule} The first burst was only ${gap} earlier, and ${used}.`
    : `${rule} The first burst was ${gap} earlier, so all ${limitPerS} are available again.`
}

function explainBucket({ limitPerS, bucketSize, firstCount, firstMs, secondMs }: Variables): string {
  const left = Math.max(0, bucketSize - firstCount)
  const refill = (limitPerS * (secondMs - firstMs)) / 1000
  const cap = left + refill > bucketSize ? `, but the bucket holds at most ${bucketSize}` : ''
  return `A token bucket spends one token per admitted request, so the first burst leaves ${left} of ${bucketSize}. The next ${seconds(secondMs - firstMs)} adds ${refill}${cap}. That makes ${Math.min(bucketSize, left + refill)}.`
}

function countAdmitted(story: Story): { first: number; second: number } {
  const first = serverAt(story, 'gateway', story.intervention('second-1')!)!.limits.passed
  return { first, second: finalMemoryOf(story, 'gateway').limits.passed - first }
}

export const rateLimit: Family<Variables, LoadSystem> = {
  id: 'load/rate-limit',
  version: 1,
  draw(random) {
    const limitPerS = random.pick([4, 8, 10])
    const firstMs = random.pick([200, 400, 700, 900])
    return {
      algorithm: random.pick(['fixed-window', 'sliding-log', 'token-bucket'] as const),
      limitPerS,
      bucketSize: limitPerS * random.pick([0.5, 1, 2, 2]),
      firstCount: limitPerS * random.pick([0.5, 1, 1.5]),
      firstMs,
      secondMs: firstMs + random.pick([500, 500, 500, 1500]),
    }
  },
  build(variables) {
    const { algorithm, limitPerS, bucketSize, firstCount, firstMs, secondMs } = variables
    const burst = algorithm === 'token-bucket' ? `, burst=${bucketSize}` : ''
    return {
      ...sandboxWith(`
        users: users [rate=0/s, keys=none]
        gateway: limiter [rate-limit=${limitPerS}/s, algorithm=${algorithm}${burst}]
        api: service [workers=20, service-time=100ms, ${CONSTANT_WORK}]
        users -> gateway -> api`),
      change: {
        // With varying latency, a token that is due just as the second burst arrives could go either way.
        settings: { latencyMinUs: MS, latencyMaxUs: MS },
        add: [
          ...sendRequests('first', firstMs, firstCount),
          ...sendRequests('second', secondMs, 2 * limitPerS),
        ],
      },
      askMs: firstMs - 100,
      endMs: secondMs + 50,
      given: `gateway limits traffic with ${describeLimiter(variables)}. Rejected requests do not count against the limit.`,
      script: [
        `At ${seconds(firstMs)}, ${firstCount} requests arrive at once.`,
        `At ${seconds(secondMs)}, ${2 * limitPerS} more arrive at once.`,
      ],
      question: 'How many requests of the second burst are admitted?',
      options: listCounts(limitPerS),
      reason: explain(variables),
    }
  },
  premise: (story, { limitPerS }) => listCounts(limitPerS).includes(String(countAdmitted(story).second)),
  measure(story) {
    const { first, second } = countAdmitted(story)
    return {
      answer: String(second),
      says: `gateway admitted ${first} requests of the first burst, and ${second || 'none'} of the second.`,
    }
  },
}
