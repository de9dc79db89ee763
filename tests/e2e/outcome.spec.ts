// What clients saw, in the Guarantees tab.

import { expect, inspect, openLab, test } from './page.ts'

test('a lost write comes before the guarantees, and links to its event', async ({ page }) => {
  // Visit the catalog first, so that its styles are loaded too.
  await page.goto('./#/gallery')
  await expect(page.locator('.group').first()).toBeVisible()
  await openLab(page, '#/replication/acked-and-lost?dice=2&t=1500ms')
  await inspect(page, 'Guarantees')
  const outcome = page.getByRole('region', { name: 'What clients saw' })
  await expect(outcome).toContainText('1 acknowledged write lost. Async replication does not protect')
  await expect(page.locator('.guarantees h3')).toHaveText('Guarantees do not cover this')
  expect(await outcome.evaluate((box) => box.scrollHeight - box.clientHeight)).toBeLessThan(4)
  const { harms } = await page.evaluate(() => window.netsplit.outcome())
  await outcome.getByRole('button').first().click()
  await expect
    .poll(() => page.evaluate(() => window.netsplit.lab.getState().frame.row + 1))
    .toBe(harms[0]!.event)
})
