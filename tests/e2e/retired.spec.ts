// Retired lessons and challenges still open and lead to their successors, which offer their puzzles.

import { expect, labState, openLab, press, test } from './page.ts'

const scenarioOf = async (page) => (await labState(page)).scenario.id

test('a retired lesson leads to its successor, in another system too', async ({ page }) => {
  await openLab(page, '#/replication/clocks')
  const open = page.getByRole('button', { name: 'Open the new lesson' })
  await press(page, 'ArrowRight')
  await open.click()
  await expect.poll(() => scenarioOf(page)).toBe('multileader/intro')
})

test('a lesson offers the puzzles of the lessons that it replaced, and they lead back to it', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, '#/transactions/deadlock-found')
  await page.evaluate(() => window.netsplit.lab.predict('skip').then(() => {}))
  const offer = page.getByRole('link', { name: 'Try a puzzle' })
  await expect(async () => {
    if (!(await offer.isVisible())) await press(page, 'ArrowRight')
    await expect(offer).toBeVisible({ timeout: 500 })
  }).toPass({ intervals: [0] })
  await offer.click()
  await expect(page.getByRole('heading', { name: 'Puzzle' })).toBeVisible()
  expect(await labState(page)).toMatchObject({
    task: 'no-deadlock',
    scenario: { id: 'transactions/deadlock' },
  })
  await page.getByRole('link', { name: 'Back to the lesson' }).click()
  await expect.poll(() => scenarioOf(page)).toBe('transactions/deadlock-found')
})

test('a retired challenge opens its design, and links to the challenge that is graded', async ({ page }) => {
  await openLab(page, '#/load/payments')
  await expect(page.getByRole('button', { name: 'Grade', exact: true })).toHaveCount(0)
  await page.locator('.design-brief p').getByRole('link').click()
  await expect(page.getByRole('button', { name: 'Grade', exact: true })).toBeVisible()
  expect(await scenarioOf(page)).toBe('load/charges')
})
