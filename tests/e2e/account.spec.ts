// The "What happened" panel by keyboard.

import { stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { expect, openLab, test } from './page.ts'

test('a harm shows its first case, and the others on request', async ({ page }) => {
  await openLab(page, `${stockLink('quorum/sandbox')}&t=2000ms`)
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n1' })
    await window.netsplit.seek(10_000)
  })
  const line = page.locator('li[data-tone="harm"]').first()
  await expect(line).toContainText('requests failed')
  await expect(line.getByText(/^Why c1’s/)).toHaveCount(1)
  await line.getByRole('button', { name: 'Show 1 more' }).press('Enter')
  await expect(line.getByText(/^Why c1’s/)).toHaveCount(2)
  await expect(line.getByRole('button', { name: 'Show less' })).toBeFocused()
  expect(await findings(page)).toEqual([])
})

test('one key reaches “Why?” on the latest harm', async ({ page }) => {
  await openLab(page, `${stockLink('quorum/sandbox')}&t=2000ms`)
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n1' })
    await window.netsplit.seek(10_000)
  })
  const why = page.locator('li[data-tone="harm"]').last().getByRole('button', { name: 'Why?' })
  await expect(why).toBeVisible()
  await page.keyboard.press('a')
  await expect(why).toBeFocused()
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
  await page.getByRole('button', { name: /^Replay my faults/ }).press('Enter')
  await page.getByRole('button', { name: 'Back to the sandbox' }).press('Enter')
  await expect(side).toBeFocused()
  await page.getByRole('button', { name: /^System: / }).press('Enter')
  await page.getByRole('menuitem', { name: 'Kafka' }).press('Enter')
  await expect(page.getByRole('button', { name: 'System: Kafka' })).toBeVisible()
  await expect(side).toBeFocused()
})

test('“Why?” keeps every fault when it shortens a chain', async ({ page }) => {
  await openLab(page, `${stockLink('quorum/sandbox', '1')}&t=2200ms`)
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n2' })
    await window.netsplit.inject({ kind: 'crash', node: 'n3' })
    await window.netsplit.seek(6500)
  })
  await page.getByRole('button', { name: 'Why?' }).first().press('Enter')
  await expect(page.getByRole('region', { name: 'What led to this' })).toContainText(/crash n2.*crash n3/)
})

test('a slider moves both pictures of a comparison, by keyboard too', async ({ page }) => {
  await openLab(page, `${stockLink('replication/sandbox', '1')}&t=2000ms`)
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n1' }))
  await page.getByRole('button', { name: /^Replay my faults/ }).press('Enter')
  const slider = page.getByRole('slider', { name: 'Time of both pictures' })
  await slider.press('Home')
  await slider.press('ArrowRight')
  await expect(page.getByRole('img', { name: /: the system at 2\.1\ss$/ })).toHaveCount(2)
  await page.keyboard.press('Escape')
  await expect(slider).toBeHidden()
})
