// On a 390 px phone, no button covers a hint and no page is wider than the screen.

import type { Page } from '@playwright/test'
import { CORE_LESSONS } from '../../src/catalog/course.ts'
import { expect, node, openLab, test } from './page.ts'
import { PHONE, storePrefs } from './screens.ts'

test.use({ viewport: PHONE.viewport, hasTouch: true })

/** Returns the names of the buttons that overlap the contents of `selector`. */
function listButtonsOver(page: Page, selector: string, buttons = 'button'): Promise<string[]> {
  return page.locator(selector).evaluate((element, buttons) => {
    const range = document.createRange()
    range.selectNodeContents(element)
    const a = range.getBoundingClientRect()
    const overlaps = (b: DOMRect) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2
    return [...document.querySelectorAll<HTMLElement>(buttons)]
      .filter((button) => !element.contains(button) && overlaps(button.getBoundingClientRect()))
      .map((button) => button.ariaLabel ?? button.innerText)
  }, buttons)
}

for (const isLarge of [false, true])
  test(`the partition tool’s hint and button are clear of other buttons in ${isLarge ? 'large' : 'normal'} type`, async ({
    page,
  }) => {
    await storePrefs(page, { isLarge })
    await openLab(page, '#/hashing/sandbox')
    await page.getByRole('button', { name: 'Partition', exact: true }).click()
    await expect(page.getByRole('button', { name: 'Add a node' })).toBeVisible()
    expect(await listButtonsOver(page, '.sandbox-hint > p')).toEqual([])
    await node(page, 'A').click()
    expect(await listButtonsOver(page, '.sandbox-hint:has(button)')).toEqual([])
  })

test('a practice task’s hint appears above its buttons', async ({ page }) => {
  await openLab(page, '#/replication/acked-and-lost?dice=2&practice=lose-a-write')
  await page.getByRole('button', { name: 'Hint' }).click()
  await expect(page.locator('.puzzle-hint')).toBeInViewport({ ratio: 1 })
  expect(await listButtonsOver(page, '.puzzle-hint', '.move-buttons button')).toEqual([])
})

const PAGES = {
  '': '.chapters',
  gallery: '.chapters',
  puzzles: '.puzzle-cards',
  'raft/figure-8?dice=2&practice=overwrite-committed': '.moves',
  glossary: 'details',
  work: 'select',
  'diagnose/leases?seed=2': '.incident-monitoring',
  'load/charges': '.react-flow__node',
  'transactions/sandbox-2': '.card',
}

test('no page is wider than the screen, at any point of the course', { tag: '@nightly' }, async ({
  page,
}) => {
  test.slow()
  const overflowPx = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
  for (const [path, part] of Object.entries(PAGES)) {
    await page.goto(`./#/${path}`)
    await expect(page.locator(part).first()).toBeVisible()
    expect.soft(await overflowPx(), path).toBe(0)
  }
  await page.goto('./#/')
  await expect(page.locator('.chapters')).toBeVisible()
  for (const [count, id] of CORE_LESSONS.entries()) {
    const stories = Object.fromEntries(CORE_LESSONS.slice(0, count + 1).map((done) => [done, 'right']))
    await page.evaluate((stories) => {
      localStorage['netsplit.progress'] = JSON.stringify({ netsplit: 'progress', version: 1, stories })
      dispatchEvent(new StorageEvent('storage', { key: 'netsplit.progress' }))
    }, stories)
    await expect(page.getByText(`${count + 1} of ${CORE_LESSONS.length} lessons`)).toBeVisible()
    expect.soft(await overflowPx(), `after ${id}`).toBe(0)
  }
})
