// The Learn page: chapters list their further lessons at addresses that can be shared, and search finds lessons by what
// people call them.

import { expect, inspect, ready, sentence, test } from './page.ts'

test('a system’s address opens the list that has its lessons', async ({ page }) => {
  await page.goto('/#/gallery/gossip')
  const heading = page.getByRole('heading', { name: 'Gossip and failure detection' })
  await expect(heading).toBeInViewport()
  await expect(heading).toBeFocused()
  await expect(page.locator('a[href*="gossip/broken-link"]')).toBeInViewport()
  await expect(page.locator('.go-deeper[open]')).toHaveCount(1)
  await page.goto('/#/gallery/transactions')
  await expect(page.locator('a[href*="transactions/coordinator-dies"]')).toBeInViewport()
  await page.goto('/#/gallery/own')
  await expect(page.getByRole('heading', { name: 'Sandboxes' })).toBeFocused()
})

test('a wrong prediction is not marked like a right one', async ({ page }) => {
  await page.goto('/#/gallery/raft')
  await page.evaluate(() => {
    const stories = {
      'raft/intro': 'wrong',
      'load/busy': 'wrong',
      'raft/figure-8': 'wrong',
      'load/slow-one': 'right',
    }
    localStorage.setItem('netsplit.progress', JSON.stringify({ netsplit: 'progress', version: 1, stories }))
  })
  await page.reload()
  await expect(page.getByRole('link', { name: /^Predicted wrong:/ })).toHaveCount(3)
  await expect(page.getByRole('link', { name: /^Done:/ })).toHaveAttribute('href', /slow-one/)
})

test('stories are found by their words, and where there are none that is said', async ({ page }) => {
  await page.goto('/#/gallery')
  const field = page.getByRole('searchbox', { name: 'Search the lessons' })
  const course = page.getByRole('region', { name: 'The course' })
  await expect(course).toBeVisible()
  await field.fill('seat last')
  await expect(page.locator('.group h2').first()).toHaveText('Lessons')
  await expect(page.locator('a[href*="transactions/seat-reserved"]')).toBeVisible()
  await expect(course).toBeHidden()
  await field.fill('zzz')
  await expect(page.getByText('Nothing found.')).toBeVisible()
  await field.fill('')
  await expect(course).toBeVisible()
})

test('a term is answered with what it means and the stories that show it', async ({ page }) => {
  await page.goto('/#/gallery')
  await page.getByRole('searchbox', { name: 'Search the lessons' }).fill('2PC')
  const meant = page.getByRole('region', { name: 'Two-phase commit' })
  await expect(meant).toBeInViewport()
  await expect(meant.locator('a[href*="transactions/coordinator-dies"]')).toBeVisible()
})

test('an unknown system shows the gallery from its top', async ({ page }) => {
  await page.goto('/#/gallery/nothing')
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport()
})

test('a short run is found by its switch, and a switch leads to the run that it breaks', async ({ page }) => {
  await page.goto('/#/gallery')
  await page.getByRole('searchbox', { name: 'Search the lessons' }).fill('keepsLease')
  await page.locator('.group').getByRole('link').click()
  await ready(page)
  await inspect(page, 'Faults and rules')
  await page.getByRole('link', { name: 'See it break: Never retries a snapshot' }).click()
  await expect(sentence(page)).toContainText('Never retries a snapshot')
})

test('search comes first, and a chapter’s further lessons and traps open by keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/#/gallery')
  const deeper = page
    .locator('.chapters > li', { hasText: 'Consensus and coordination' })
    .locator('.go-deeper')
  const summary = deeper.getByText(/^Go deeper/)
  const count = Number(/\d+/.exec(await summary.innerText()))
  await expect(deeper.getByRole('link')).toHaveCount(0)
  await expect(page.getByRole('searchbox')).toBeInViewport()
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(2700)
  await summary.press('Enter')
  await expect(deeper.getByRole('link')).toHaveCount(count)
  await page.getByText(/^Implementation traps/).press('Enter')
  await expect(deeper.getByRole('link')).toHaveCount(count + 19)
})
