// Input that follows other input immediately reaches its intended target.

import type { Page } from '@playwright/test'
import { closeDialog, expect, labState, node, openLab, press, statusOf, test } from './page.ts'
import { openStory } from './stories.ts'

test('the arrows step through the run after a click on a node, and after Escape leaves the stage', async ({
  page,
}) => {
  await openStory(page, '#/raft/leader-dies')
  await node(page, 'n3').click()
  await press(page, 'x', 'ArrowRight')
  const { frame, run } = await labState(page)
  const { steps } = run.experiment!
  const crash = steps.findIndex(({ say }) => say.startsWith('You crash n3'))
  expect(await statusOf(page, 'n3')).toBe('crashed')
  expect(frame.row).toBe(steps[crash + 1]!.row)

  await node(page, 'n2').focus()
  await press(page, 'ArrowLeft')
  expect((await labState(page)).frame.row).toBe(frame.row)
  await page.keyboard.press('Escape')
  await page.keyboard.press('ArrowLeft')
  await expect.poll(async () => (await labState(page)).frame.row).toBe(steps[crash]!.row)
})

/** Simulates the slowest machine: from here on no download, timer or animation frame completes. */
async function stall(page: Page): Promise<void> {
  await page.route('**/assets/*.js', () => {})
  await page.evaluate(
    () => void Object.assign(window, { setTimeout: () => 0, requestAnimationFrame: () => 0 }),
  )
}

test('the palette takes text and Enter immediately', async ({ page }) => {
  await openLab(page)
  // After a scripted focus change, React Aria assumes a screen reader and defers its own autofocus.
  await node(page, 'n1').focus()
  await stall(page)
  await page.keyboard.press('Control+k')
  await page.keyboard.type('crash n4')
  await expect(page.getByRole('searchbox')).toHaveValue('crash n4')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.unrouteAll()
  await expect.poll(() => statusOf(page, 'n4')).toBe('crashed')
})

test('the palette opens ahead of queued shortcuts, which still run', async ({ page }) => {
  await openLab(page)
  const focusedTag = await page.evaluate(async () => {
    // Within one task the worker cannot answer, so the later keys queue up.
    for (const key of ['2', 'x', '3', 'x', 'k'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, ctrlKey: key === 'k', bubbles: true }))
    await Promise.resolve()
    return document.activeElement?.tagName
  })
  expect(focusedTag).toBe('INPUT')
  await expect.poll(() => statusOf(page, 'n3')).toBe('crashed')
})

test('a dialog has the focus as soon as it opens', async ({ page }) => {
  await openLab(page)
  await stall(page)
  for (const key of ['g', '?', 'y', 'c', 'Control+k']) {
    await page.keyboard.press(key)
    await closeDialog(page)
  }
})

test('opening a story from the gallery never shows the previous story', async ({ page }) => {
  await openLab(page)
  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  const link = page.locator('a[href^="#/raft/two-leaders"]').first()
  await link.waitFor()
  await page.evaluate(() => {
    const titles: string[] = []
    Object.assign(window, { titles })
    new MutationObserver(() => {
      const title = document.querySelector('.lab .page-bar h1')?.textContent
      if (title && titles.at(-1) !== title) titles.push(title)
    }).observe(document.body, { childList: true, subtree: true, characterData: true })
  })
  await link.click()
  await expect(page.locator('.lab .page-bar h1')).toHaveText(/^Split brain/)
  expect(await page.evaluate(() => (window as unknown as { titles: string[] }).titles)).toHaveLength(1)
})
