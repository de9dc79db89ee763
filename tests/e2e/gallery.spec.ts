// The gallery: its contents lead to each system, by an address that can be shared, and stories are found by what people call them.

import { expect, sentence, test } from './page.ts'

test('contents lead to a system, and the address says so', async ({ page }) => {
  await page.goto('/#/gallery')
  await page
    .getByRole('navigation', { name: 'Systems' })
    .getByRole('link', { name: /^Distributed transactions/ })
    .click()
  const heading = page.getByRole('heading', { name: 'Distributed transactions (2PC, sagas)', exact: true })
  await expect(heading).toBeInViewport()
  await expect(heading).toBeFocused()
  expect(page.url()).toContain('#/gallery/transactions')
  await page.reload()
  await expect(heading).toBeInViewport()
})

test('stories are found by their words, and where there are none that is said', async ({ page }) => {
  await page.goto('/#/gallery')
  const field = page.getByRole('searchbox', { name: 'Search the stories' })
  const cards = page.locator('.group h3')
  await expect(cards.first()).toBeVisible()
  const all = await cards.count()
  await field.fill('seat last')
  await expect(page.locator('.group h2')).toHaveText(['Distributed transactions (2PC, sagas)'])
  expect(await cards.count()).toBeLessThan(all)
  await field.fill('zzz')
  await expect(page.getByText('Nothing found.')).toBeVisible()
  await field.fill('')
  await expect(cards).toHaveCount(all)
})

test('a term is answered with what it means and the stories that show it', async ({ page }) => {
  await page.goto('/#/gallery')
  await page.getByRole('searchbox', { name: 'Search the stories' }).fill('2PC')
  const meant = page.getByRole('region', { name: 'Two-phase commit' })
  await expect(meant).toBeInViewport()
  await expect(meant.getByRole('heading', { level: 3 })).toHaveCount(12)
})

test('a system that there is not shows the gallery from its top', async ({ page }) => {
  await page.goto('/#/gallery/nothing')
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport()
})

test('a short run is found by its switch, and a switch leads to the run that it breaks', async ({ page }) => {
  await page.goto('/#/gallery')
  await page.getByRole('searchbox', { name: 'Search the stories' }).fill('keepsLease')
  await page.locator('.short-runs').getByRole('link').click()
  await page.getByRole('tab', { name: 'Rules' }).click()
  await page.getByRole('link', { name: 'See it break: Never sends a snapshot again' }).click()
  await expect(sentence(page)).toContainText('Never sends a snapshot again')
})

test('the heading that the address names stands below the contents', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/#/gallery/raft')
  const heading = page.locator('#group-raft')
  await expect(heading).toBeInViewport()
  await expect(async () => {
    const bar = (await page.locator('.contents').boundingBox())!
    expect((await heading.boundingBox())!.y).toBeGreaterThanOrEqual(bar.y + bar.height)
  }).toPass()
})
