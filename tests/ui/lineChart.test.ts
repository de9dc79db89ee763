// The line chart keeps its data and labels inside its box, and its parts draw what they are given.

import { scaleLinear } from 'd3-scale'
import * as fc from 'fast-check'
import { createElement, type ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { Band, PlotContext } from '../../src/ui/figures/charts/LineChart.tsx'
import {
  createTimeAxis,
  createValueAxis,
  layOutChart,
  placeTicks,
  toPoints,
  tracePath,
} from '../../src/ui/figures/charts/plot.ts'
import { Marks, Percentiles } from '../../src/ui/figures/charts/Series.tsx'
import { dataWidth } from '../../src/ui/figures/shared/textWidth.ts'

const PLOT = {
  x: scaleLinear([0, 10], [0, 100]),
  y: scaleLinear([0, 10_000], [100, 0]),
  width: 100,
  top: 0,
  bottom: 100,
}

const draw = (part: ReactNode) =>
  renderToStaticMarkup(createElement('svg', null, createElement(PlotContext, { value: PLOT }, part)))

test('values stay inside the plot, and labels inside the box and apart', async () => {
  const values = fc.array(fc.option(fc.integer({ min: -5_000, max: 900_000 })))
  const size = fc.record({
    width: fc.integer({ min: 160, max: 900 }),
    height: fc.integer({ min: 70, max: 400 }),
  })
  await fc.assert(
    fc.property(
      values,
      size,
      fc.integer({ min: 1, max: 600 }),
      fc.constantFrom(12, 17),
      (data, box, end, fontPx) => {
        const xAxis = createTimeAxis(0, end, (time) => `${time} s`)
        const { plot, left, xTicks, yTicks } = layOutChart(xAxis, createValueAxis(data, String), box, fontPx)
        for (const value of [0, ...data.filter((each) => each !== null)]) {
          expect(plot.y(value)).toBeGreaterThanOrEqual(plot.top)
          expect(plot.y(value)).toBeLessThanOrEqual(plot.bottom)
        }
        for (const { label } of yTicks) expect(dataWidth(label!, fontPx)).toBeLessThan(left)
        const edges = xTicks.flatMap(({ x, label, labelDx }) =>
          label === null
            ? []
            : [-0.5, 0.5].map((side) => left + x + labelDx! + side * dataWidth(label, fontPx)),
        )
        const all = [-1e-6, ...edges, box.width + 1e-6]
        expect(edges.length).toBeGreaterThan(0)
        expect(all).toEqual(all.toSorted((a, b) => a - b))
      },
    ),
  )
})

test('where labels collide, the earlier one stays, and a reserved span takes precedence', () => {
  const ticks = [5, 4, 0, 10].map((value) => ({ value, label: `${value} s` }))
  const labels = placeTicks(ticks, PLOT.x, [0, 100], 12, [[95, 100]]).map(({ label }) => label)
  expect(labels).toEqual(['5 s', null, '0 s', null])
})

test('a missing value leaves a gap, and an isolated one is visible', () => {
  expect(tracePath(toPoints([0, 5_000, null, 10_000], 1, 2), PLOT)).toBe('M10,100L30,50M70,0m-2,0h4')
})

test('a band is cut off at the edges of the plot', () => {
  expect(draw(createElement(Band, { from: -3, to: 12 }))).toContain('x="0" width="100"')
  expect(draw(createElement(Band, { from: -3, to: -1 }))).toContain('width="0"')
})

test('a scatter chart marks every value, and draws violations last', () => {
  const points = [true, false, false].map((isBroken, i) => ({ atUs: i + 1, valueUs: 5_000, isBroken }))
  expect(draw(createElement(Marks, { points }))).toMatch(
    /d="M20 50h0M30 50h0".*translate\(10 50\)" class="alarm"/,
  )
})

test.each([
  [[8, 9, 10], ['p99 10 ms']],
  [
    [1, 2, 10],
    ['p99 10 ms', 'p50 2 ms'],
  ],
])('of %j ms, p50 is shown only if its label has room', (values, labels) => {
  const points = values.map((ms) => ({ atUs: 0, valueUs: ms * 1000, isBroken: false }))
  expect(draw(createElement(Percentiles, { points })).match(/p\d\d \d+ ms/g)).toEqual(labels)
})
