// Every kind of limiter, decision by decision, as those decide that are in use.

import { describe, expect, test } from 'vitest'
import { admit, freshLimiter, type LimitRule } from '../../../../sims/load/model/limits/limiter.ts'
import type { LimiterKind } from '../../../../src/design/plan.ts'

const MS = 1000

/** What becomes of requests at these times, in ms: the wait in ms, or null for a refusal. */
function decisions(rule: LimitRule, times: readonly number[]): (number | null)[] {
  const limiter = freshLimiter()
  return times.map((ms) => {
    const decision = admit(limiter, rule, ms * MS)
    return decision === 'refused' ? null : decision / MS
  })
}

const letIn = (all: readonly (number | null)[]) => all.filter((wait) => wait !== null).length
const every = (fromMs: number, count: number, apartMs: number) =>
  Array.from({ length: count }, (_, i) => fromMs + i * apartMs)

test.each<[LimiterKind, number]>([
  ['fixed', 20],
  ['log', 10],
  ['sliding', 10],
  ['bucket', 11],
  ['gcra', 11],
])('10 a second, ten just before a second is over and ten just after: %s lets %i in', (limiter, count) => {
  const times = [...every(900, 10, 10), ...every(1000, 10, 10)]
  expect(letIn(decisions({ limiter, limit: 10, burst: 10 }, times))).toBe(count)
})

describe('nginx', () => {
  const leaky = { limiter: 'leaky', limit: 10 } as const

  test('a burst of 20 lets 21 of 50 in, and makes them leave 100 ms apart', () => {
    const all = decisions({ ...leaky, burst: 20 }, every(0, 50, 0))
    expect(all).toEqual([...every(0, 21, 100), ...new Array(29).fill(null)])
  })

  test('with nodelay they leave at once, with delay=5 the first six do', () => {
    const noDelay = decisions({ ...leaky, burst: 20, undelayed: 1e9 }, every(0, 50, 0))
    expect(noDelay).toEqual([...new Array(21).fill(0), ...new Array(29).fill(null)])
    const some = decisions({ ...leaky, burst: 20, undelayed: 5 }, every(0, 21, 0))
    expect(some).toEqual([0, 0, 0, 0, 0, ...every(0, 16, 100)])
  })

  test('without a burst a request must be a whole interval behind the last that got in', () => {
    const all = decisions({ ...leaky, burst: 0 }, [0, 50, 100, 199, 200, 300, 301, 401])
    expect(all.map((wait) => wait !== null)).toEqual([true, false, true, false, true, true, false, true])
  })
})

test('a token bucket and the generic cell rate algorithm decide alike when a token comes as time goes on', () => {
  // Whole intervals, so that the bucket's fills come when the other's time is up.
  const times = [0, 0, 0, 0, 100, 100, 300, 300, 300, 1000, 1000, 1000, 1000, 1100]
  const rule = { limit: 10, burst: 3 }
  expect(decisions({ ...rule, limiter: 'gcra' }, times)).toEqual(
    decisions({ ...rule, limiter: 'bucket' }, times),
  )
})
