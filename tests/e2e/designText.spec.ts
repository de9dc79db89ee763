// The Design page's text editor, and sharing a design.

import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { ownLink, stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { button, centerOf, component, drag, field } from './canvas.ts'
import { expect, labState, openLab, test } from './page.ts'

const LINK = ownLink('load', 'users (20 req/s) -> api -> db')
const TEXT =
  'design 5\nusers: users [rate=20/s]\napi:   service # stateless\norders: postgres\nusers -> api -> orders\n'

const source = (page: Page) => field(page, 'The design as text')
const status = (page: Page) => page.locator('#design-text-status')
const textOf = async (page: Page) => (await page.locator('.cm-line').allTextContents()).join('\n')
const runningText = async (page: Page) => (await labState(page)).line?.text

async function write(page: Page, text: string): Promise<void> {
  await source(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

async function open(page: Page, link = LINK): Promise<void> {
  await openLab(page, link)
  await button(page, 'Text').click()
  await expect(source(page)).toBeFocused()
  await write(page, TEXT)
  await expect.poll(() => runningText(page)).toContain('orders: postgres')
}

test('text and canvas follow each other, keeping comments and the cursor', { tag: '@main' }, async ({
  page,
}) => {
  await open(page)
  await expect(component(page, 'orders')).toBeVisible()
  await page.keyboard.type('# why? x')
  await button(page, 'Add: Cache').click()
  await expect(source(page)).toContainText('cache: cache')
  await button(page, 'Undo').click()
  await expect(source(page)).not.toContainText('cache')
  await source(page).press('y')
  expect(await textOf(page)).toBe(`${TEXT}# why? xy`)
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.keyboard.press('Tab')
  await expect(source(page)).not.toBeFocused()
})

test('dragging a box writes its position without reformatting the line', async ({ page }) => {
  await open(page)
  const from = await centerOf(component(page, 'api'))
  await drag(page, from, { x: from.x, y: from.y + 50 })
  await expect.poll(() => textOf(page)).toMatch(/api: {3}service @ -?\d+,-?\d+ # stateless/)
})

test('an error is marked and fixed in place, and invalid text survives canvas edits', async ({ page }) => {
  await open(page)
  await write(page, `${TEXT}api -> orders [retrys=3]`)
  await expect(status(page)).toHaveText('Line 6: Unknown option “retrys”. Did you mean “retries”?')
  await expect(page.locator('.cm-lintRange-error')).toHaveText('retrys')
  expect(await findings(page)).toEqual([])
  await button(page, 'Use retries').click()
  await expect.poll(() => runningText(page)).toContain('retries=3')

  await write(page, `${TEXT}api -> unfinished`)
  await button(page, 'Text').click()
  await button(page, 'Add: Cache').click()
  await button(page, 'Text').click()
  await expect(status(page)).toContainText('The canvas has changed')
  await expect(source(page)).toContainText('unfinished')
  await button(page, 'Revert the text').click()
  await expect(source(page)).toContainText(/# stateless.*cache: cache/)
})

test('a design that cannot run is marked at its component, and survives a reload', async ({ page }) => {
  await open(page)
  await write(page, `${TEXT}billing: service\napi -> billing -> api`)
  await expect(page.locator('#design-problem')).toContainText('cannot run yet. Circular dependency')
  await expect(page.locator('.cm-lintRange-error')).toHaveText(/^(api|billing)$/)
  await expect(page).toHaveURL(/draft/)
  await page.reload()
  await expect(button(page, 'Play')).toBeDisabled()
  await button(page, 'Text').click()
  await expect(source(page)).toContainText('billing -> api')
  await page.locator('[data-key="call billing api"]').press('Delete')
  await expect(source(page)).not.toContainText('billing -> api')
  await expect.poll(() => runningText(page)).toContain('api -> billing')
})

test('completion shows help and defaults, and a flow is typed without losing the focus', async ({ page }) => {
  await open(page)
  await page.keyboard.type('api -> orders [retri')
  await expect(page.getByText('Attempts after the first')).toBeVisible()
  const option = page.getByRole('option', { name: /^retries ?default 0/ })
  // Defaults are left out while the worker is busy.
  await expect(async () => {
    await page.keyboard.press('Escape')
    await page.keyboard.press('Control+Space')
    await expect(option).toBeVisible({ timeout: 2_000 })
  }).toPass()
  await option.click()
  await page.keyboard.type('3]\nflow buy from users {\n')
  await expect.poll(() => runningText(page)).toContain('flow buy')
  await page.keyboard.type('users -> api -> orders.write')
  await expect.poll(() => runningText(page)).toMatch(/retries=3.*orders\.write/s)
})

test('free text and a pasted diagram go to the import dialog', async ({ page }) => {
  await open(page)
  await source(page).evaluate((element) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', 'flowchart LR\n U[Users] --> B[Billing]')
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  })
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('Billing')
  await dialog.getByRole('button', { name: 'Close' }).click()
  expect(await textOf(page)).toBe(TEXT)

  await write(page, 'users -> web x3 -> postgres (3 nodes)')
  await button(page, 'Import this text').click()
  await dialog.locator('.primary').click()
  await expect(page.getByRole('region', { name: 'Check the import' })).toContainText(
    '“3 nodes” on postgres is read as copies of the data',
  )
  await expect(source(page)).toContainText('web: service * 3')
})

test('the editor works in the single-file build', async ({ page }) => {
  await page.goto(pathToFileURL('dist/netsplit.html').href + LINK)
  await button(page, 'Text').click()
  await write(page, TEXT)
  await expect(component(page, 'orders')).toBeVisible()
})

test('Share offers a picture, Mermaid and a file, with histories behind More', async ({ page }) => {
  await open(page)
  await button(page, 'Share').click()
  const save = async (name: string) => {
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
    return readFileSync(await download.path(), 'utf8')
  }
  expect(await save('SVG')).toMatch(/<svg.*>orders</s)
  expect(await save('PNG')).toMatch(/^.PNG/)
  expect(await save('Download')).toMatch(/^flowchart LR\n.*"orders"/s)
  expect(await save('Design file')).toMatch(/^design 5\n.*orders: postgres/s)
  expect(await findings(page)).toEqual([])
  const advanced = [button(page, 'History (EDN)'), page.locator('p', { hasText: /^Fingerprint/ })]
  for (const each of advanced) await expect(each).toBeHidden()
  await page.getByRole('dialog').getByText('More', { exact: true }).click()
  for (const each of advanced) await expect(each).toBeVisible()
})

test('Grade refuses text with an error, and opens the panel at it', async ({ page }) => {
  await openLab(page, stockLink('load/flash-sale'))
  await button(page, 'Text').click()
  await write(page, `${TEXT}api -> rders\n`)
  await button(page, 'Grade').click()
  await expect(page.locator('.notice')).toContainText('error on line 6')
  await expect(source(page)).toBeFocused()
  await button(page, 'Text').click()
  await button(page, 'Grade').click()
  await expect(source(page)).toBeFocused()
  await expect(page.locator('.grade-status')).toHaveText('')
  await page.keyboard.type('o')
  await expect(source(page)).toContainText('api -> ordersapi -> orders')
})

test('the text, the canvas and the task fit above a scorecard', { tag: '@nightly' }, async ({ page }) => {
  test.slow()
  await page.setViewportSize({ width: 1366, height: 657 })
  await openLab(page, stockLink('load/flash-sale'))
  await button(page, 'Text').click()
  await write(page, (await runningText(page))!.replace(/^db: .*/m, 'db: database [replication=sync]'))
  await button(page, 'Grade').click()
  const scorecard = page.getByRole('region', { name: 'Scorecard' })
  await expect(scorecard).toBeVisible({ timeout: 90_000 })
  for (const part of ['.design-canvas', '.design-text'])
    expect((await page.locator(part).boundingBox())!.height).toBeGreaterThan(220)
  await expect(page.locator('.design-brief p')).toBeInViewport({ ratio: 1 })
  expect(await findings(page)).toEqual([])
  await button(page, 'Collapse the scorecard').click()
  await expect(scorecard).toBeHidden()
  await button(page, 'Expand the scorecard').click()

  // No replication setting fixes this race, so the drill offers no replay with one.
  await button(page, 'Watch it: Concurrent buyers').click()
  await page
    .getByRole('region', { name: 'Step by step' })
    .getByRole('button', { name: /^Close/ })
    .click()
  await page.evaluate(() => window.netsplit.lab.seek({ us: 6_000_000 }))
  await expect(page.locator('.lab-side')).toContainText('The drill')
  await expect(button(page, /^Side by side/)).toHaveCount(0)
})

test('faults survive an edit of the text, but not its replacement', async ({ page }) => {
  const countFaults = async () =>
    (await labState(page)).run.interventions.filter((each) => each.do.kind !== 'reconfigure').length
  await open(page)
  await page.evaluate(() => window.netsplit.lab.inject({ kind: 'crash', node: 'api' }))
  await page.keyboard.insertText('api -> orders [retries=3]')
  await expect.poll(() => runningText(page)).toContain('retries=3')
  expect(await countFaults()).toBe(1)

  await write(page, 'design 3\napi: service\n')
  await expect(page.locator('#design-problem')).toContainText('cannot run yet')
  await page.keyboard.insertText('users: users; users -> api')
  await expect(page.locator('.notice')).toContainText('without your earlier faults')
  expect(await countFaults()).toBe(0)
  await page.getByTitle('Undo', { exact: true }).click()
  await expect.poll(countFaults).toBe(1)
})

test('the alert for a refused action expires while the run plays', { tag: '@nightly' }, async ({ page }) => {
  await open(page)
  await page.evaluate(() => window.netsplit.lab.inject({ kind: 'crash', node: 'nobody' }))
  await expect(page.locator('.trouble')).toContainText('nobody')
  await expect(page.locator('.trouble')).toBeHidden({ timeout: 15_000 })
})
