// What clients saw over time: answers, failures, and waits, those included who still have no answer.

import { expect, it } from 'vitest'
import type { Operation } from '../../../../src/kit/engineTypes.ts'
import { clientCharts } from '../../../../src/lab/run/charts/clientCharts.ts'

function asked(invokedUs: number, completedUs: number | null, outcome: Operation['outcome']): Operation {
  return {
    id: 0,
    invokedRow: 0,
    completedRow: null,
    client: 'c1',
    f: 'read',
    key: 'x',
    value: null,
    invokedUs,
    completedUs,
    outcome,
    result: null,
  }
}

it('counts who was answered and who was not, and how long all have waited until then', () => {
  const history = [asked(0, 10_000, 'ok'), asked(50_000, 70_000, 'fail'), asked(60_000, null, 'pending')]
  const { everyUs, charts } = clientCharts(history, 120_000)
  const at = (us: number) =>
    Object.fromEntries(
      charts.flatMap(({ lines }) => lines.map(({ id, values }) => [id, values[us / everyUs - 1]])),
    )
  expect(everyUs).toBe(1000)
  expect(at(10_000)).toEqual({ ok: 100, failed: 0, p50: 10_000, longest: 10_000 })
  expect(at(30_000)).toEqual({ ok: 0, failed: 0, p50: null, longest: null })
  expect(at(70_000)).toEqual({ ok: 0, failed: 100, p50: 10_000, longest: 10_000 })
  expect(at(120_000)).toMatchObject({ ok: 0, failed: 0, longest: 60_000 })
})

it('draws nothing of a run in which nobody asks', () => {
  expect(clientCharts([], 1000).charts).toEqual([])
})
