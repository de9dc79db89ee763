// Copying a link without the Clipboard API, as over plain HTTP, and where copying is not allowed at all.

import type { Page } from '@playwright/test'
import { expect, openLab, test } from './page.ts'

async function copyWithoutClipboard(page: Page): Promise<string> {
  await page.addInitScript(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }))
  await openLab(page, '#/raft/two-leaders')
  await page.getByRole('button', { name: 'Share' }).click()
  const first = page.getByRole('dialog').getByRole('textbox', { name: /^At this moment/ })
  await expect(first).toHaveValue(/#\/raft\/two-leaders/)
  await page.getByRole('button', { name: 'Copy the link' }).first().click()
  return first.inputValue()
}

const said = (page: Page) => page.locator('output.notice')

test('a link is copied without a clipboard to write to', async ({ page }) => {
  const link = await copyWithoutClipboard(page)
  await expect(said(page)).toHaveText('Link copied')
  const other = page.getByRole('textbox', { name: 'Open a link or a saved run' })
  await other.focus()
  await page.keyboard.press('ControlOrMeta+V')
  await expect(other).toHaveValue(link)
})

test('where copying is not allowed, the link is selected', async ({ page }) => {
  await page.addInitScript(() => {
    document.execCommand = () => false
  })
  const link = await copyWithoutClipboard(page)
  await expect(said(page)).toHaveText('The link is selected: copy it by hand')
  expect(await page.evaluate(() => getSelection()?.toString())).toBe(link)
})
