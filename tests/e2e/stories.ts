// Opens stories past their prediction, which would otherwise hide the rest of the run.

import type { Page } from '@playwright/test'
import { openLab, settled } from './page.ts'

/** Milliseconds, or a named position. */
type Position = number | 'opening' | 'end'

export async function seek(page: Page, position: Position): Promise<void> {
  await page.evaluate((to) => window.netsplit.seek(to).then(() => {}), position)
  await settled(page)
}

export async function openStory(page: Page, hash: string, position?: Position): Promise<void> {
  await openLab(page, hash)
  await page.evaluate(() => window.netsplit.lab.predict('skip').then(() => {}))
  await (position === undefined ? settled(page) : seek(page, position))
}

export function stage(page: Page) {
  return page.getByRole('region', { name: 'Stage', exact: true })
}
