// An expiring lease: a pause creates two holders and loses an update, unless fencing tokens reject the stale one.

import { expect, inspect, labState, test } from './page.ts'
import { openStory, seek } from './stories.ts'

test('two workers believe that they hold the lock, the lanes show it, and an update is lost', async ({
  page,
}) => {
  await openStory(page, '#/leases/two-holders', 'end')
  await inspect(page, 'Guarantees')
  await expect(page.getByText('No update is lost: ')).toBeVisible()
  await seek(page, 588)
  await expect((await inspect(page, 'Clients')).getByText('stale holder', { exact: true })).toBeVisible()
  const { frame } = await labState(page)
  const overlap = frame.metrics.find(({ title }) => title === 'double holders')
  expect(overlap?.amount).toBe(1)
})

test('with fencing the late one is refused, and both updates count', async ({ page }) => {
  await openStory(page, '#/leases/fencing-token', 'end')
  const { frame } = await labState(page)
  expect(frame.promises.every(({ broken }) => broken === null)).toBe(true)
  const refused = frame.metrics.find(({ title }) => title === 'stale requests rejected')
  expect(refused?.amount).toBeGreaterThan(0)
})

test('“Why not?” names the holder of the lock', async ({ page }) => {
  await openStory(page, '#/leases/holder-dies', 700)
  await inspect(page, 'Events')
  await page.getByText('Why does w2 not get the lock?').click()
  await expect(page.locator('.why-not')).toContainText('w1')
})
