// How clients were answered, counted by hand on small histories: no failure makes a number look better, and nobody who has
// only just asked changes one.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Operation } from '../../../src/engine/observer.ts'
import { type Metric, metricText } from '../../../src/kit/metrics/metric.ts'
import {
  answeredMetric,
  errorRate,
  latencyPercentile,
  longestWait,
  maxLatency,
  responseTimesOf,
} from '../../../src/kit/metrics/responses.ts'

const NOW_US = 2_000_000

type Told = readonly [ms: number, outcome: Operation['outcome']]

/** Each asked so many ms before it was over, or before now. */
function historyOf(told: readonly Told[]): readonly Operation[] {
  return told.map(([ms, outcome], id) => ({
    ...{ id, client: 'c1', f: 'write', key: 'x', value: id, result: null, outcome },
    ...{ invokedUs: NOW_US - ms * 1000, invokedRow: id },
    completedUs: outcome === 'pending' ? null : NOW_US,
    completedRow: outcome === 'pending' ? null : id + 1,
  }))
}

const answersOf = (told: readonly Told[]) => responseTimesOf(historyOf(told), NOW_US)

describe.each<readonly [string, readonly Told[], Readonly<Record<string, string>>]>([
  [
    'nothing asked',
    [],
    { all: '0 of 0', p50: 'none yet', p99: 'none yet', most: 'none yet', errors: 'none yet' },
  ],
  [
    'all answered',
    [
      [40, 'ok'],
      [20, 'ok'],
      [30, 'ok'],
    ],
    { all: '3 of 3', p50: '30 ms', p99: '40 ms', most: '40 ms', errors: '0 %', waiting: 'nobody' },
  ],
  [
    'one still waits, longer than the others did',
    [
      [40, 'ok'],
      [20, 'ok'],
      [1400, 'pending'],
    ],
    {
      all: '2 of 3',
      p50: '40 ms',
      p99: '1,400 ms so far',
      most: '1,400 ms so far',
      waiting: '1,400 ms so far',
    },
  ],
  [
    'one has only just asked',
    [
      [40, 'ok'],
      [20, 'ok'],
      [5, 'pending'],
    ],
    { all: '2 of 3', p50: '20 ms', p99: '40 ms', most: '40 ms', waiting: '5 ms so far' },
  ],
  [
    'one was refused at once',
    [
      [40, 'ok'],
      [20, 'ok'],
      [1, 'fail'],
    ],
    { all: '2 of 3', p50: '40 ms', p99: 'failed', most: '40 ms', errors: '33.3 %' },
  ],
  [
    'one gave up after a long time',
    [
      [40, 'ok'],
      [900, 'unknown'],
    ],
    { all: '1 of 2', p50: '40 ms', p99: 'failed', most: '900 ms', errors: '50 %' },
  ],
])('%s', (_, told, expected) => {
  test('reads as counted by hand', () => {
    const answers = answersOf(told)
    const all = {
      all: answeredMetric('', answers),
      p50: latencyPercentile('', 0.5, answers),
      p99: latencyPercentile('', 0.99, answers),
      most: maxLatency('', answers),
      errors: errorRate(answers),
      waiting: longestWait(answers),
    }
    const texts = Object.entries(all).map(([name, metric]) => [name, metricText(metric)])
    expect(Object.fromEntries(texts)).toMatchObject(expected)
  })
})

describe('whatever clients are told', () => {
  const outcome = fc.constantFrom<Operation['outcome'][]>('ok', 'ok', 'ok', 'fail', 'unknown', 'pending')
  const history = fc.array(fc.tuple(fc.integer({ min: 1, max: 99 }), outcome), {
    minLength: 1,
    maxLength: 12,
  })
  const numbers = (told: readonly Told[]) => {
    const answers = answersOf(told)
    return [
      latencyPercentile('', 0.5, answers),
      latencyPercentile('', 0.99, answers),
      maxLatency('', answers),
      errorRate(answers),
    ]
  }
  /** What failed is worse than any time, and what still grows may become so. */
  const worth = ({ amount, none, isSoFar }: Metric) =>
    isSoFar === true || none === 'failed' ? Infinity : (amount ?? 0)

  test('one answer less makes no number better', async () => {
    await fc.assert(
      fc.property(history, (told) => {
        const at = told.findIndex(([, each]) => each === 'ok')
        fc.pre(at >= 0)
        const worse = told.map(([ms, each], i): Told => [ms, i === at ? 'fail' : each])
        const [before, after] = [numbers(told).map(worth), numbers(worse).map(worth)]
        for (const [i, value] of after.entries()) expect(value).toBeGreaterThanOrEqual(before[i]!)
      }),
    )
  })

  test('who asks now changes nothing for who was answered before', async () => {
    await fc.assert(
      fc.property(history, (told) => {
        fc.pre(told.some(([, each]) => each !== 'pending'))
        expect(numbers([...told, [0, 'pending']])).toEqual(numbers(told))
      }),
    )
  })
})
