// Rows for the trade-off table at the end of a lesson. Most rows measure only the period in which the lesson's original
// run and its variant differ.

import { count, duration, share } from '../../../src/kit/index.ts'
import type { Measure } from '../system.ts'
import { requestStatsOf, serverStatsOf } from './measure.ts'

export function successRate(fromS: number, toS: number): Measure {
  return (story) =>
    share(`Success rate, last ${toS - fromS} s`, requestStatsOf(story, fromS, toS)?.share ?? null)
}

export function meanLatency(fromS: number, toS: number): Measure {
  return (story) => duration('Mean latency', requestStatsOf(story, fromS, toS)?.meanUs ?? null)
}

export function loadOn(server: string, fromS: number, toS: number): Measure {
  return (story) => {
    const work = serverStatsOf(story, server, fromS, toS)
    return count(`Load on ${server} (req/s)`, work && Math.round(work.came / (toS - fromS)))
  }
}

export function finalQueue(server: string, endS: number): Measure {
  return (story) =>
    count(`Queued at ${server} at the end`, serverStatsOf(story, server, endS - 1, endS)?.waiting ?? null)
}

export const failedRequests: Measure = (_, { failed }) => count('Failed requests', failed)

export const retryCount: Measure = (story) => count('Retries', story.count('again'))

export const p50Latency: Measure = (_, { p50Ms }) => duration('p50 latency', p50Ms && p50Ms * 1000)

export const p99Latency: Measure = (_, { p99Ms }) => duration('p99 latency', p99Ms && p99Ms * 1000)
