// A story’s numbers stand in its order: what it speaks of is seen first, and the others do not jump about.

import { expect, test } from 'vitest'
import { sortMetricsByRelevance } from '../../src/ui/features/panels/metricOrder.ts'

const metric = (title: string) => ({ title, amount: 1, unit: 'count', isBroken: false }) as const
const METRICS = ['no working leader', 'writes answered', 'stale reads', 'slowest write'].map(metric)
const titles = (story: { title: string; blurb: string; question: string }) =>
  sortMetricsByRelevance(METRICS, story).map(({ title }) => title)

test('what a story speaks of stands first, and all else keeps its order', () => {
  expect(titles({ title: 'Is a read stale?', blurb: 'A replica is read.', question: '' })).toEqual([
    'stale reads',
    'no working leader',
    'writes answered',
    'slowest write',
  ])
})

test('a story that speaks of none changes nothing', () => {
  expect(titles({ title: 'Clocks', blurb: '', question: '' })).toEqual(METRICS.map(({ title }) => title))
})
