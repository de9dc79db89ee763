// The Charts and Requests tabs.

import { expect, inspect, labState, openLab, settled, test } from './page.ts'
import { openStory } from './stories.ts'

test('a click on a chart seeks, and a single request shows why it was slow', async ({ page }) => {
  await openStory(page, '#/load/stays-down')
  const charts = (await inspect(page, 'Charts')).getByRole('slider', { name: 'Time' })
  const box = (await charts.boundingBox())!
  const { run } = await labState(page)
  const { fromUs, untilUs } = run.faultSpans[0]!

  // The axis starts after the 88 px of titles. The fault covers the point a quarter of the way along it.
  await charts.click({ position: { x: 88 + (box.width - 88) * 0.25, y: box.height / 2 } })
  await settled(page)
  const { frame } = await labState(page)
  expect(frame.atUs).toBeGreaterThan(fromUs)
  expect(frame.atUs).toBeLessThan(untilUs!)
  await expect(charts).toHaveAttribute('aria-valuetext', /, 0\/s goodput, \d+\/s errors$/)

  await charts.press('Home')
  await expect(charts).toHaveAttribute('aria-valuenow', '0')
  await inspect(page, 'Requests')
  await expect(page.getByText('No request completed or timed out in the last second.')).toBeVisible()

  await page.evaluate((ms) => window.netsplit.seek({ ms }), untilUs! / 1000)
  await page.getByRole('radio', { name: 'Slowest' }).click()
  const trace = page.getByRole('region', { name: /the call timed out/ })
  await expect(trace.getByRole('img', { name: /^queued/ }).first()).toBeVisible()
})

test('every system has charts, and a link names their tab', async ({ page }) => {
  await openLab(page, '#/raft/leader-dies?t=900ms')
  await inspect(page, 'Charts')
  const summary = page.getByRole('list', { name: 'What the charts show' })
  await expect(summary.getByRole('listitem').filter({ hasText: /^latency, max: / })).toBeAttached()
  const link = await page.evaluate(() => window.netsplit.link())
  expect(link).toMatch(/see=tab:charts/)
  await inspect(page, 'Clients')
  await expect(summary).not.toBeAttached()
})

test('on a laptop, the time axis of each figure is in view', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 })
  await openStory(page, '#/raft/leader-dies', 900)
  for (const [tab, figure] of [
    ['Messages', '.diagram-box'],
    ['Clients', '.time-pane'],
    ['Charts', '.charts-slider'],
  ] as const) {
    const panel = await inspect(page, tab)
    await expect(panel.locator(figure), tab).toBeInViewport({ ratio: 0.99 })
  }
})
