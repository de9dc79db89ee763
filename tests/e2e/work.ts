// What the tests of saved work share.

import type { FileChooser, Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { component } from './canvas.ts'
import { expect, openLab, ready, settled } from './page.ts'

export const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true })
export const documents = (page: Page) => page.getByRole('region', { name: 'Documents' }).getByRole('link')

/** The records in IndexedDB, most recently edited first. */
export function stored(page: Page) {
  return page.evaluate(async () => {
    const done = (request) =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)))
    if (!(await indexedDB.databases()).some(({ name }) => name === 'netsplit')) return []
    const database = await done(indexedDB.open('netsplit'))
    const records = await done(database.transaction('documents').objectStore('documents').getAll())
    database.close()
    return records.sort((a, b) => b.editedMs - a.editedMs)
  })
}

export const storedTitles = async (page: Page) => (await stored(page)).map(({ title }) => title)

export async function openDesign(page: Page): Promise<void> {
  await openLab(page, stockLink('load/own'))
  await expect(component(page, 'users')).toBeVisible()
}

export async function addComponent(page: Page, kind: string, name: string): Promise<void> {
  await page.getByRole('button', { name: `Add: ${kind}`, exact: true }).click()
  await expect(component(page, name)).toBeVisible()
  await settled(page)
}

/** Leaves the page, so that only what was stored is left. */
export async function reopenBrowser(page: Page, hash = '#/work'): Promise<void> {
  await page.goto('about:blank')
  await page.goto(`./${hash}`)
}

export async function openDocument(page: Page, title: string | RegExp): Promise<void> {
  await reopenBrowser(page)
  await link(page, title).click()
  await ready(page)
}

export async function download(page: Page, name: string | RegExp): Promise<string> {
  const button = page.getByRole('button', { name, exact: true })
  return (await Promise.all([page.waitForEvent('download'), button.click()]))[0].path()
}

export async function upload(
  page: Page,
  name: string,
  file: Parameters<FileChooser['setFiles']>[0],
): Promise<void> {
  const button = page.getByRole('button', { name, exact: true })
  await (await Promise.all([page.waitForEvent('filechooser'), button.click()]))[0].setFiles(file)
}
