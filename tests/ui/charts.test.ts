// Charts over time: lines end at the needle, values stand beside them without touching, and nothing ahead is told.

import { scaleLinear } from 'd3-scale'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { TimeChart, TimeCharts } from '../../src/kit/metrics/timeCharts.ts'
import { placeAnnotations } from '../../src/ui/figures/charts/annotations.ts'
import { currentValuesText, describeChartLines } from '../../src/ui/figures/charts/ariaLabels.ts'
import { type ChartsInput, chartsMoment, layOutCharts } from '../../src/ui/figures/charts/charts.ts'
import { tracePath } from '../../src/ui/figures/charts/plot.ts'
import { ticksIn, windowOf } from '../../src/ui/figures/charts/window.ts'
import { SIZES } from '../../src/ui/figures/shared/sizes.ts'

const S = 1_000_000

/** A service that answers 100 a second, and none from the 5th second on. */
const ANSWERS: TimeChart = {
  id: 'answers',
  title: 'in time',
  unit: 'perS',
  lines: [
    { id: 'ok', title: 'in time', style: 'strong', values: [100, 100, 100, 100, 0, 0, 0, 0, 0, 0] },
    { id: 'failed', title: 'failed', style: 'down', values: [0, 0, 0, 0, 50, 50, 50, 50, 50, 50] },
  ],
  goal: null,
}
const WAIT: TimeChart = {
  id: 'wait',
  title: 'wait',
  unit: 'us',
  lines: [
    {
      id: 'p99',
      title: 'p99',
      style: 'strong',
      values: [2000, null, 2000, 2000, null, null, null, null, null, null],
    },
  ],
  goal: { value: 8000, says: 'goal' },
}
const HERE: TimeCharts = { everyUs: S, charts: [ANSWERS, WAIT] }

function input(atUs: number, more: Partial<ChartsInput> = {}): ChartsInput {
  return {
    here: HERE,
    there: null,
    lastsUs: 10 * S,
    atUs,
    faultSpans: [{ fromUs: 4 * S, untilUs: 6 * S, title: 'db paused', node: 'db' }],
    withinUs: 2 * S,
    brokenUs: null,
    ...more,
  }
}

function drawn(atUs: number, more: Partial<ChartsInput> = {}) {
  const all = input(atUs, more)
  const ground = layOutCharts(all, 800, 'beside', SIZES, SIZES.row)
  return { ground, moment: chartsMoment(all, ground, SIZES) }
}

describe('the axis', () => {
  it('has all of a story before the needle, and then lets time pass under it', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1000, max: 1e9 }),
        fc.double({ min: 0, max: 3, noNaN: true }),
        (us, of) => {
          const { fromUs, toUs } = windowOf(us, us * of)
          const share = (us * of - fromUs) / (toUs - fromUs)
          if (of <= 1) expect(fromUs).toBe(0)
          expect(share).toBeLessThanOrEqual(0.7101)
          expect(toUs - fromUs).toBeLessThan(us * 3)
        },
      ),
    )
  })

  it('counts in seconds where it is long', () => {
    const labels = (toUs: number) => ticksIn({ fromUs: 0, toUs }, 5).flatMap(({ label }) => label ?? [])
    expect(labels(50 * S)).toEqual(['0 s', '10', '20', '30', '40', '50'])
    expect(labels(2 * S)).toEqual(['0', '500', '1,000', '1,500', '2,000'])
  })
})

describe('lines', () => {
  it('rise for what is good, sink for what is not, on one scale', () => {
    const { ground } = drawn(10 * S)
    const [row] = ground.rows
    const { plot, lines } = row!
    const [ok, failed] = lines.map(({ points }) => points.map(({ y }) => plot.y(0) - plot.y(y!)))
    expect(ok![0]).toBeGreaterThan(0)
    expect(failed![9]).toBeCloseTo(-ok![0]! / 2)
    expect(ok![9]).toBe(0)
  })

  it('stop where nothing was measured, and leave room for the goal', () => {
    const { ground } = drawn(10 * S)
    const { plot, lines } = ground.rows[1]!
    expect(tracePath(lines[0]!.points, plot).match(/M/g)).toHaveLength(2)
    expect(plot.y(8000)).toBeGreaterThanOrEqual(plot.top)
    expect(plot.y(8000)).toBeLessThan(plot.y(2000))
  })

  it('are the same whatever the moment', () => {
    const pathsAt = (us: number) =>
      drawn(us).ground.rows.flatMap(({ plot, lines }) => lines.map(({ points }) => tracePath(points, plot)))
    expect(pathsAt(2 * S)).toEqual(pathsAt(9 * S))
  })
})

describe('values', () => {
  it('are those of the moment', () => {
    const told = (us: number) => drawn(us).moment.values.map(({ value, says }) => `${value} ${says}`)
    expect(told(3.5 * S)).toEqual(['100/s in time', '0/s failed', '2 ms p99'])
    expect(told(7 * S)).toEqual(['0/s in time', '50/s failed'])
    expect(told(0.5 * S)).toEqual([])
  })

  it('never touch', () => {
    const there = { charts: HERE, name: 'with a budget' }
    for (let us = S; us <= 10 * S; us += S) {
      const { values } = drawn(us, { there }).moment
      const ys = values.slice(0, 3).map(({ y }) => y)
      for (let i = 1; i < ys.length; i++) expect(ys[i]! - ys[i - 1]!).toBeGreaterThanOrEqual(SIZES.small)
    }
  })

  it('name the run beside this one on the first chart only', () => {
    const { values } = drawn(3 * S, { there: { charts: HERE, name: 'with a budget' } }).moment
    expect(values.filter(({ style }) => style === 'other').map(({ says }) => says)).toEqual([
      'in time, with a budget',
    ])
  })
})

describe('above the charts', () => {
  const above = (atUs: number, brokenUs: number | null = null) =>
    placeAnnotations(input(atUs, { brokenUs }), scaleLinear([0, 10 * S], [0, 1000]), 1000, 0, SIZES)

  it('a fault lasts until it is healed, and no longer than until now', () => {
    expect(above(3 * S).faults).toEqual([])
    expect(above(5 * S).faults).toMatchObject([{ x: 400, w: 100 }])
    expect(above(9 * S).faults).toMatchObject([{ x: 400, w: 200 }])
  })

  it('the time to come back begins at the last heal and ends in an alarm if it was in vain', () => {
    expect(above(5 * S).grace).toBeNull()
    expect(above(7 * S).grace).toMatchObject({ x1: 600, x2: 700 })
    expect(above(10 * S).grace).toMatchObject({ x1: 600, x2: 800 })
    expect(above(10 * S, 9 * S)).toMatchObject({ grace: { x2: 900 }, brokenX: 900 })
    expect(above(8 * S, 9 * S).brokenX).toBeNull()
  })
})

describe('in words', () => {
  it('tells what is so now and what was highest until now', () => {
    expect(currentValuesText(HERE, 7 * S)).toBe('0/s in time, 50/s failed')
    expect(describeChartLines(HERE, 7 * S)).toEqual([
      'in time: 0/s now, peak 100/s at 1,000 ms',
      'in time, failed: 50/s now, peak 50/s at 5,000 ms',
      'wait, p99: no data now, peak 2 ms at 1,000 ms',
    ])
    expect(describeChartLines(HERE, 0)[0]).toBe('in time: nothing measured yet')
  })
})

it('keeps the first axis label inside the chart', () => {
  const first = drawn(8 * S).moment.ticks[0]!
  expect(first.x).toBe(0)
  expect(first.labelDx).toBeGreaterThan(SIZES.small / 2)
})
