// Diagrams are pasted, dropped and opened, imported as a new document, and corrected on the canvas.

import type { Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { compress, drawio, MODEL, png, SHOP, SKETCH } from '../design/import/samples.ts'
import { findings } from './axe.ts'
import { button, component, field } from './canvas.ts'
import { drop } from './drop.ts'
import { expect, openLab, test } from './page.ts'

const dialog = (page: Page) => page.getByRole('dialog')
const importButton = (page: Page) => dialog(page).getByRole('button', { name: 'Import', exact: true })
const report = (page: Page) => page.getByRole('region', { name: 'Check the import' })
const boardOf = (page: Page) => page.evaluate(() => window.netsplit.lab.getState().board)

async function open(page: Page): Promise<void> {
  await openLab(page, ownLink('load', 'users (5 req/s) -> old'))
  await expect(component(page, 'old')).toBeVisible()
}

function paste(page: Page, text: string): Promise<boolean> {
  return page.evaluate((pasted) => {
    const event = new Event('paste', { bubbles: true, cancelable: true })
    return document.body.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => pasted } }))
  }, text)
}

test('pasted Mermaid runs as a new design, and its guesses are corrected in place', async ({ page }) => {
  const kindOf = async (name: string) =>
    (await boardOf(page)).design!.components.find((each) => each.name === name)?.kind
  await open(page)
  const before = await boardOf(page)
  await paste(page, SHOP)
  await expect(importButton(page)).toBeEnabled()
  expect(await findings(page)).toEqual([])
  expect(await boardOf(page)).toEqual(before)
  await importButton(page).click()
  await expect(component(page, 'Sessions')).toBeVisible()
  await button(page, 'Pause').click()
  await report(page)
    .getByText(/^Changes/)
    .click()
  await expect(report(page).getByText('“Read replica” was merged into “PostgreSQL”')).toBeVisible()
  expect(await findings(page)).toEqual([])

  await page.getByLabel('Kind of Sessions').selectOption('Cache')
  await expect.poll(() => kindOf('Sessions')).toBe('cache')
  await button(page, 'Undo').click()
  await expect.poll(() => kindOf('Sessions')).toBe('service')
  await expect(page.getByLabel('Kind of Sessions')).toHaveValue('provider')

  await page.reload()
  await expect(report(page)).toBeVisible()
  await page.goBack()
  await expect(component(page, 'old')).toBeVisible()
  expect(await boardOf(page)).toEqual(before)
  await expect(report(page)).toBeHidden()
  await page.goForward()
  await button(page, /^Dismiss the import/).click()
  await expect(report(page)).toBeHidden()
})

test('an arrow that was drawn backward is reversed, and the flows are proposed again', {
  tag: '@nightly',
}, async ({ page }) => {
  const stops = async () => (await boardOf(page)).design?.flows?.map(({ hops }) => hops.map(({ to }) => to))
  await open(page)
  await paste(page, 'graph LR\nUsers --> api\nranker --> api')
  await importButton(page).click()
  await component(page, 'ranker').click()
  await button(page, 'Edit the call to api').click()
  await button(page, 'Reverse').click()
  await expect(page.getByRole('heading', { name: 'api → ranker' })).toBeVisible()
  expect(await stops()).not.toContainEqual(['api', 'ranker'])
  await button(page, 'Close').click()
  await button(page, 'Propose flows again').click()
  await expect.poll(stops).toContainEqual(['api', 'ranker'])
})

test('a drawing dropped on a lesson opens as a design, and its link restores it', async ({ page }) => {
  await openLab(page)
  await drop(page, 'sketch.excalidraw', SKETCH)
  await importButton(page).click()
  await expect(component(page, 'Orders-DB')).toBeVisible()
  await expect(page.getByText('<b>Refunds</b>').first()).toBeVisible()
  await expect(page).toHaveURL(/load\/own.*v=10/)
  const board = await boardOf(page)
  expect(Object.keys(board.canvas.positions)).toHaveLength(3)
  await page.reload()
  await expect(component(page, 'Orders-DB')).toBeVisible()
  expect(await boardOf(page)).toEqual(board)
})

test('the Import button takes free text, or a page of a draw.io PNG', async ({ page }) => {
  await open(page)
  await button(page, 'Import').click()
  await field(page, 'Diagram or text to import').fill('users -> api -> redis')
  await expect(dialog(page).getByRole('status')).toContainText('3 components')
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Choose a file').click(),
  ])
  await chooser.setFiles({
    name: 'a.drawio.png',
    mimeType: 'image/png',
    buffer: png(['tEXtmxfile\0', Buffer.from(encodeURIComponent(drawio('', compress(MODEL))))]),
  })
  await page.getByRole('combobox', { name: 'Diagram' }).selectOption('Take 2')
  await importButton(page).click()
  await expect(component(page, 'Carts')).toBeVisible()
})

test('a damaged or oversize file is explained and changes nothing', async ({ page }) => {
  await open(page)
  const before = await boardOf(page)
  await drop(page, 'cut.drawio', MODEL.slice(0, 300))
  await expect(dialog(page).getByRole('alert')).toContainText('This draw.io file cannot be read')
  await drop(page, 'huge.excalidraw', SKETCH.padEnd(10_000_001))
  await expect(dialog(page).getByRole('alert')).toContainText('the limit is 10 MB')
  await expect(importButton(page)).toBeDisabled()
  await page.keyboard.press('Escape')
  await expect(dialog(page)).toBeHidden()
  await expect(component(page, 'old')).toBeVisible()
  expect(await boardOf(page)).toEqual(before)
})

test('the first edit converts an old design, and can be undone', async ({ page }) => {
  await openLab(page, `#/load/own?line=${encodeURIComponent('users -> api -> kafka')}&dice=2&v=4`)
  const grammar = () => page.evaluate(() => window.netsplit.lab.getState().line?.grammar)
  await button(page, 'Add: Database').click()
  await expect(page.getByText(/^Converted from an older format/)).toBeVisible()
  await expect.poll(grammar).toBe(2)
  await button(page, 'Undo').click()
  await expect.poll(grammar).toBe(1)
})
