// Request flows on the Design page: built by mouse, keyboard and touch, broken in the sandbox, and shared.

import type { Page } from '@playwright/test'
import { findProduct } from '../../src/design/products/catalog.ts'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { button, centerOf, component, designOf, drag, field, handleOf, pointOnWire } from './canvas.ts'
import { expect, labState, moment, openLab, press, ready, test, visitor } from './page.ts'

test.use({ hasTouch: true })

const NOTE = 'Refunds are <b>out</b> of scope'

const steps = (page: Page) => page.getByRole('list', { name: 'Steps' }).locator('p')
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true })

async function fill(page: Page, name: string, text: string): Promise<void> {
  await field(page, name).fill(text)
  await press(page, 'Enter')
}

async function clickArrow(page: Page, from: string, to: string): Promise<void> {
  const { x, y } = await pointOnWire(page, `call ${from} ${to}`)
  await page.mouse.click(x, y)
}

async function drawShop(page: Page): Promise<void> {
  const dropNear = async (item: string, name: string, dy: number) => {
    const { x, y } = await centerOf(component(page, name))
    await drag(page, await centerOf(button(page, `Add: ${item}`)), { x, y: y + dy })
  }
  await dropNear('Provider', 'db', 170)
  await fill(page, 'Name', 'Payments')
  await expect(component(page, 'Payments')).toBeVisible()
  await button(page, 'Close').click()

  await button(page, 'New flow').click()
  await fill(page, 'Flow name', 'Browse')
  await clickArrow(page, 'users', 'api')
  await clickArrow(page, 'api', 'db')
  await expect(steps(page)).toHaveText([/from users to api/, 'api reads from db'])

  await button(page, 'New flow').click()
  await expect(field(page, 'Flow name')).toHaveValue('Flow 2')
  await fill(page, 'Flow name', 'Checkout')
  await fill(page, 'Request rate', '10')
  await clickArrow(page, 'users', 'api')
  await component(page, 'api').hover()
  await drag(page, await centerOf(handleOf(page, 'api')), await centerOf(component(page, 'Payments')))
  await expect(steps(page)).toHaveCount(2)
  await clickArrow(page, 'api', 'db')
  await page.getByLabel('Operation of step 3').selectOption('write')
  await expect(steps(page)).toHaveText([/from users to api/, 'api calls Payments', 'api writes to db'])
  await button(page, 'Done').click()
  await expect(button(page, /^Checkout/)).toContainText(/10\/s p99 \d+ ms, no errors/)

  await dropNear('Note', 'users', 150)
  await page.getByRole('region', { name: 'Canvas' }).getByRole('textbox').fill(NOTE)
  const db = await centerOf(component(page, 'db'))
  await drag(page, db, { x: db.x, y: db.y + 24 })
}

test('only checkout fails when the payment provider crashes, and the link restores it all', async ({
  page,
  browser,
}) => {
  test.slow()
  await openLab(page, stockLink('load/own'))
  await expect(button(page, 'Propose flows')).toBeVisible()
  await drawShop(page)

  await button(page, 'Crash').click()
  await component(page, 'Payments').click()
  const errors = page.getByRole('table', { name: 'Request flows' }).locator('td:last-child')
  await expect(errors).toHaveText(['0%', '100%'], { timeout: 30_000 })
  await button(page, 'Pause').click()
  const [crashed, { board, frame }] = [await moment(page), await labState(page)]
  const [browse, checkout] = frame.clients!.outcome.flows!
  expect([browse!.failed, browse!.confirmed > 100, checkout!.failed > 0]).toEqual([0, true, true])

  await button(page, 'Share').click()
  const link = page.getByRole('dialog').getByRole('textbox').first()
  await expect(link).toHaveValue(/#/)
  const other = await visitor(browser)
  await other.goto(await link.inputValue())
  await ready(other)
  expect(await moment(other)).toEqual({ ...crashed, faults: ['Payments crashed'] })
  expect((await labState(other)).board).toEqual(board)
  await expect(other.getByRole('region', { name: 'Canvas' })).toContainText(NOTE)
  await other.getByRole('radio', { name: 'Design' }).click()
  await expect(button(other, /^Checkout/)).toContainText('100% errors')
  await expect(button(other, /^Browse/)).toContainText('no errors')
  const [api, db] = [await centerOf(component(other, 'api')), await centerOf(component(other, 'db'))]
  expect(db.y - api.y).toBeGreaterThan(15)
  await other.context().close()
})

test('steps are added, reordered and removed by keyboard', { tag: '@nightly' }, async ({ page }) => {
  const choose = async (menu: string, item: string) => {
    await button(page, menu).press('Enter')
    await menuItem(page, item).press('Enter')
  }
  await openLab(page, stockLink('load/own'))
  await choose('Examples', 'Shop with request flows')
  await button(page, /^Browse/).press('Enter')
  await choose('Add step', 'Gateway → Orders')
  await expect(button(page, 'Add step')).toBeFocused()
  await choose('Change step 5', 'Move before step 2')
  await expect(steps(page).nth(1)).toHaveText('Gateway calls Orders')
  await choose('Change step 3', 'Run in parallel with step 2')
  await expect(steps(page).nth(2)).toHaveText('Gateway calls Catalog, in parallel with step 2')
  await button(page, 'Pause').press('Enter')
  expect(await findings(page)).toEqual([])
  await choose('Change step 3', 'Remove step')
  await expect(steps(page)).toHaveCount(2)
  await expect(page.getByRole('complementary', { name: 'Properties' })).toBeFocused()
  await press(page, 'Control+z')
  await expect(steps(page)).toHaveCount(5)
  await choose('Change step 3', 'Edit the connection')
  await choose('Add to flow', 'Checkout')
  await expect(page.getByText('Used by Browse, Checkout')).toBeVisible()
})

test('a flow is built by touch on a phone, and takes over the rate of its users', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 })
  await openLab(page, stockLink('load/own'))
  await button(page, 'Details').tap()
  await button(page, 'New flow').tap()
  for (const step of ['users → api', 'api → db']) {
    await button(page, 'Add step').tap()
    await menuItem(page, step).tap()
    await expect(steps(page).last()).toContainText(step.slice(-2))
  }
  await button(page, 'Done').tap()
  await expect(button(page, /^Flow 1/)).toContainText('no errors')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await component(page, 'users').tap()
  await expect(field(page, 'Name')).toHaveValue('users')
  await expect(field(page, 'Request rate')).toHaveCount(0)
})

test('the panels show what decides a result, and a problem offers its fix', async ({ page }) => {
  await openLab(page, stockLink('load/own'))
  const panel = page.getByRole('complementary', { name: 'Properties' })
  await component(page, 'db').click()
  await fill(page, 'Name', '注文 <DB>')
  await fill(page, 'Service time', '3ms')
  await expect.poll(() => designOf(page)).toContain('3ms')
  const typed = await designOf(page)
  await page.getByLabel('Product').selectOption('dynamodb')
  await expect(panel).toContainText(findProduct('dynamodb')!.note)
  await page.getByLabel('Product').selectOption('')
  await expect.poll(() => designOf(page)).toEqual(typed)
  await component(page, 'api').click()
  await button(page, 'Edit the call to 注文 <DB>').click()
  await expect(field(page, 'Retry budget')).toBeHidden()
  await fill(page, 'Retries', '3')
  await expect(field(page, 'Retry budget')).toBeVisible()
  await expect(panel).toContainText('up to 4 times')
  await page.getByLabel('Mode').selectOption('async')
  await expect(panel).toContainText('api does not wait for 注文 <DB>')

  await button(page, 'Add: Queue').click()
  await expect(page).toHaveURL(/draft/)
  await page.reload()
  await expect(button(page, 'Play')).toBeDisabled()
  await button(page, 'Apply the suggested fix').click()
  await expect(button(page, 'Pause')).toBeEnabled()
  await expect(component(page, 'queue')).toBeVisible()
})
