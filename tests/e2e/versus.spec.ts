// Two systems side by side: the ready pairs, and tools that hit both.

import { stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { expect, labState, openLab, press, settled, test } from './page.ts'

const side = (page, i) => page.locator(`.area-stage [data-side="${i}"]`)
const figures = (page) => Promise.all([0, 1].map((i) => side(page, i).locator('dd').allTextContents()))
const harms = (page) =>
  Promise.all([0, 1].map((i) => side(page, i).locator('div:has(> [data-harm]) dt').allTextContents()))
const PAUSED = `${stockLink('quorum/versus')}&t=2000ms`

for (const [i, title] of ['CP vs AP', 'Sync vs async', 'Ring vs mod N', '2PC vs saga'].entries())
  test(`${title}: two clicks show a difference, and the link restores it`, {
    tag: i === 0 ? '@main' : [],
  }, async ({ page }) => {
    await openLab(page, '#/')
    await page.getByRole('navigation', { name: 'Side by side' }).getByRole('link', { name: title }).click()
    await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible()
    await page.locator('.versus-bar .primary').click()
    await expect.poll(async () => new Set((await harms(page)).map(String)).size, { timeout: 45_000 }).toBe(2)
    await page.getByRole('button', { name: 'Pause', exact: true }).click()
    const link = await page.evaluate(() => window.netsplit.link())
    const before = await figures(page)
    expect(before[0]).toHaveLength(3)
    await page.goto('about:blank')
    await openLab(page, link.slice(link.indexOf('#')))
    await expect.poll(() => figures(page)).toEqual(before)
  })

test('a crash or a swipe on the second side hits both, and Undo takes it back', async ({ page }) => {
  await openLab(page, PAUSED)
  const listFaults = async () => {
    const { frame, compare } = await labState(page)
    return [frame, compare.frame].map(({ faults }) => faults.map(({ title }) => title).join())
  }
  await page.getByRole('button', { name: 'Crash', exact: true }).click()
  await side(page, 1).locator('[data-key="node n2"]').click()
  await expect.poll(listFaults).toEqual(['n2 crashed', 'n2 crashed'])
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect.poll(listFaults).toEqual(['', ''])
  const { x, y, width, height } = await side(page, 1).locator('[data-key="node n3"]').boundingBox()
  const [left, top, right, bottom] = [x - 8, y - 8, x + width + 8, y + height + 8]
  await page.mouse.move(left, top)
  await page.mouse.down()
  for (const [toX, toY] of [
    [right, top],
    [right, bottom],
    [left, bottom],
    [left, top + 5],
  ])
    await page.mouse.move(toX, toY, { steps: 4 })
  await page.mouse.up()
  await expect.poll(listFaults).toEqual(['n3 cut off', 'n3 cut off'])
  expect(await findings(page)).toEqual([])
})

test('each side traces its own requests, and has its own futures', async ({ page }) => {
  await openLab(page, PAUSED)
  const traces = []
  for (const i of [0, 1]) {
    await side(page, i)
      .getByRole('button', { name: /^Trace a recent request of Bob/ })
      .press('Enter')
    const trace = page.getByRole('region', { name: 'Request trace' })
    await expect(trace.getByRole('heading')).toContainText('Bob')
    traces.push(await trace.innerText())
    await trace.getByRole('button', { name: 'Close' }).press('Enter')
  }
  expect(traces[0]).not.toBe(traces[1])
  await page.locator('.versus-bar .primary').click()
  await page.getByRole('button', { name: 'Was it luck?' }).click()
  const odds = page.locator('.odds-sides > section')
  await expect(odds.getByRole('status')).toHaveText(['200 futures', '200 futures'], { timeout: 45_000 })
  await expect(odds.last()).toContainText(/stale/i)
  await expect(odds.first()).not.toContainText(/stale/i)
})

test('on a phone the sides stack, and search finds a pair', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, '#/')
  await page.keyboard.press('Control+k')
  await page.getByRole('searchbox', { name: 'Search' }).fill('2pc vs saga')
  await page.getByRole('menuitem', { name: 'Side by side: 2PC vs saga' }).click()
  await expect(page.locator('.lab .versus-bar')).toBeVisible()
  await expect(side(page, 1).locator('.card').first()).toBeVisible()
  const [first, second] = [await side(page, 0).boundingBox(), await side(page, 1).boundingBox()]
  expect(second.y).toBeGreaterThanOrEqual(first.y + first.height - 1)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})

async function followSuggestion(page, link, untilUs) {
  await openLab(page, link)
  await page.locator('.versus-bar .primary').click()
  await expect(page.locator('.versus-bar .primary')).toHaveCount(0)
  await page.evaluate((us) => window.netsplit.lab.seek({ us }).then(() => {}), untilUs)
  await settled(page)
}

const listFaultCounts = async (page) => {
  const { frame, compare } = await labState(page)
  return [frame.faults.length, compare.frame.faults.length]
}

test('a node that is down on only one side is restarted from there, by keyboard', async ({ page }) => {
  await followSuggestion(page, '#/transactions/versus?dice=2&t=3000ms', 7_500_000)
  await side(page, 1).locator('[data-key="node k2"]').press('Enter')
  await expect(page.getByRole('menuitem').first()).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(() => listFaultCounts(page)).toEqual([1, 0])
})

test('each side has its own marks and caption', async ({ page }) => {
  await followSuggestion(page, '#/replication/versus?dice=2&t=3000ms', 7_500_000)
  const [own, other] = await page.evaluate(async () => {
    const { lab } = window.netsplit
    return [await lab.account(), await lab.comparedAccount()].map(({ actions }) =>
      actions.flatMap(({ consequences }) => consequences).filter(({ tone }) => tone === 'harm'),
    )
  })
  await expect(page.locator('[data-lane="0"] .timeline-harm')).toHaveCount(own.length)
  await expect(page.locator('[data-lane="1"] .timeline-harm')).toHaveCount(other.length)
  const loss = other.find(({ topic }) => topic === 'lostWrites')
  await page.evaluate((us) => window.netsplit.lab.seek({ us }).then(() => {}), loss.atUs + 1)
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(side(page, 1).locator('.stage-caption')).toContainText(loss.text)
  await expect(side(page, 0).locator('.stage-caption')).not.toContainText(loss.text)
  expect(await findings(page)).toEqual([])
})

test('each side of a design draws its own components', async ({ page }) => {
  await openLab(page, stockLink('load/own'))
  await page.evaluate(async () => {
    const { lab } = window.netsplit
    await lab.setLine('users -> api -> postgres (async, 2 replicas)')
    await lab.compare((await lab.sandbox()).alternatives.find(({ name }) => name === 'Semi-sync'))
  })
  await expect(side(page, 0).locator('.board')).toContainText(/\basync/)
  await expect(side(page, 1).locator('.board')).toContainText(/semi-sync/i)
  await expect(side(page, 1).locator('.board')).not.toContainText(/\basync/)
})

test('enlarged, the ring fills its side, and mod N’s chips take the tools', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await followSuggestion(page, '#/hashing/versus?dice=2&t=2000ms', 6_000_000)
  await press(page, 'm')
  const widthOf = async (locator) => (await locator.boundingBox()).width
  const ring = side(page, 0).locator('circle.stage-ring-halo')
  await expect.poll(async () => (await widthOf(ring)) / (await widthOf(side(page, 0)))).toBeGreaterThan(0.45)
  expect(
    Number(await page.locator('.ring-key-name').first().getAttribute('font-size')),
  ).toBeGreaterThanOrEqual(20)
  await page.getByRole('button', { name: 'Crash', exact: true }).click()
  await side(page, 1).locator('.key-list b').first().click()
  await expect.poll(() => listFaultCounts(page)).toEqual([1, 1])
})
