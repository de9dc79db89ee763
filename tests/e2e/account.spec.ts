// The "What happened" panel: its summary, traces and reruns, also by keyboard.

import { stockLink } from '../../src/document/links/stockLink.ts'
import summaries from '../experiments/summaries.json' with { type: 'json' }
import { findings } from './axe.ts'
import { expect, labState, openLab, test } from './page.ts'

const region = (page, name) => page.getByRole('region', { name })
const LOST_WRITE = summaries.find(({ topic }) => topic === 'lostWrites').link

for (const [device, viewport] of Object.entries({
  laptop: { width: 1366, height: 657 },
  phone: { width: 390, height: 844 },
}))
  test(`the result is in view without scrolling, on a ${device}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    for (const { link } of summaries) {
      await openLab(page, link)
      const { result } = (await page.evaluate(() => window.netsplit.account({ reruns: false }))).summary
      const headline = region(page, 'Summary').getByRole('heading', { name: result.text })
      await expect(headline).toBeInViewport({ ratio: 1 })
    }
  })

test('one key reaches “Show me”, which traces the request', async ({ page }) => {
  await openLab(page, LOST_WRITE)
  const show = page.getByRole('button', { name: 'Show me' })
  await expect(show).toBeVisible()
  await page.keyboard.press('a')
  await page.keyboard.press('Enter')
  await expect(region(page, 'Request trace').getByRole('heading')).toContainText('x=1')
  expect(await findings(page)).toEqual([])
  await page.keyboard.press('Enter')
  await expect(region(page, 'Request trace')).toBeHidden()
  await expect(show).toBeFocused()
})

test('a client’s cell traces the request that waited', async ({ page }) => {
  await openLab(page, LOST_WRITE)
  await page.locator('[data-slot=waiting]').first().click()
  await expect(region(page, 'Request trace').locator('button[data-kind=lost]').first()).toBeVisible()
})

test('a row of the table opens its run as a branch, and Undo returns', async ({ page }) => {
  await openLab(page, LOST_WRITE)
  const countLost = async () => (await page.evaluate(() => window.netsplit.outcome())).lostWrites
  await page.getByRole('button', { name: 'Without the crash of n1' }).click()
  await expect.poll(countLost).toBe(0)
  expect((await labState(page)).frame.atUs).toBe(8_000_000)
  await region(page, 'What happened').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(countLost).toBe(1)
})

test('under load, the reruns wait for a request', async ({ page }) => {
  await openLab(page, `${stockLink('load/sandbox')}&t=2000ms`)
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'lb' })
    await window.netsplit.seek(4000)
  })
  await expect(page.getByRole('row', { name: /^This run/ })).toBeHidden()
  await page.getByRole('button', { name: 'Rerun without each fault' }).click()
  await expect(page.getByRole('row', { name: /^Without the crash of lb 0/ })).toBeVisible()
})

test('after a rewind the lines stay, and Next captions each in turn', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openLab(page, LOST_WRITE)
  const lines = region(page, 'What happened').locator('.sandbox-line')
  await expect(lines.last()).toContainText('succeed')
  const count = await lines.count()
  await lines.filter({ hasText: 'promotes' }).click()
  await expect(region(page, 'Summary')).not.toContainText('lost')
  await page.getByRole('button', { name: 'Next' }).click()
  await expect(page.locator('.stage-caption')).toContainText('write lost')
  await expect(lines).toHaveCount(count)
})

test('the suggested trigger leaves the focus in the side panel', async ({ page }) => {
  await openLab(page, `${stockLink('replication/sandbox')}&t=2000ms`)
  const trigger = page.getByRole('button', { name: /^Crash the primary after/ })
  await trigger.press('Enter')
  await expect(trigger).toBeHidden()
  await expect(page.getByRole('region', { name: 'Side panel' })).toBeFocused()
})

test('the focus survives putting a tool down, leaving a comparison and switching systems', async ({
  page,
}) => {
  await openLab(page, `${stockLink('replication/sandbox')}&t=2000ms`)
  const side = page.getByRole('region', { name: 'Side panel' })
  await expect(side).not.toBeFocused()
  await page.getByRole('button', { name: 'Crash', exact: true }).press('Enter')
  const node = page.getByRole('button', { name: /^n1, / })
  await node.press('Escape')
  await expect(page.getByRole('button', { name: 'Select' })).toHaveAttribute('aria-pressed', 'true')
  await expect(node).toBeFocused()
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n1' }))
  await page.getByRole('button', { name: /^Side by side with/ }).press('Enter')
  await page.getByRole('button', { name: 'Stop comparing' }).press('Enter')
  await expect(side).toBeFocused()
  await page.getByRole('button', { name: /^System: / }).press('Enter')
  await page.getByRole('menuitem', { name: 'Kafka' }).press('Enter')
  await expect(page.getByRole('button', { name: 'System: Kafka' })).toBeVisible()
  await expect(side).toBeFocused()
})

test('“Why?” leads from the captioned event back to the fault', async ({ page }) => {
  await openLab(page, LOST_WRITE)
  await page.locator('.sandbox-line', { hasText: 'fences' }).click()
  await page.getByRole('button', { name: 'Why?' }).press('Enter')
  await expect(region(page, 'What led to this')).toContainText('crash n1')
})
