// The Design page: a design is built by mouse, by keyboard and by touch, and is broken on the same canvas.

import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import {
  button,
  centerOf,
  component,
  drag,
  expectRunning,
  field,
  handleOf,
  pointOnWire,
  showOnStage,
  zoomInto,
} from './canvas.ts'
import { expect, labState, moment, node, openLab, press, ready, test, visitor } from './page.ts'

test.use({ hasTouch: true })

const START = 'users (20 req/s) -> api -> db'

async function open(page: Page, text = START): Promise<void> {
  await openLab(page, ownLink('load', text))
  await expect(component(page, 'users')).toBeVisible()
}

test('a design is built by mouse, runs, and is broken', { tag: '@main' }, async ({ page }) => {
  await open(page)
  await drag(
    page,
    await centerOf(button(page, 'Add: Load balancer')),
    await pointOnWire(page, 'call users api'),
  )
  await expectRunning(page, 'users (20 req/s) -> lb -> api -> db')
  const canvas = (await page.getByRole('region', { name: 'Canvas' }).boundingBox())!
  await drag(page, await centerOf(button(page, 'Add: Cache')), { x: canvas.x + 200, y: canvas.y + 20 })
  await expect(component(page, 'cache')).toHaveAccessibleName('cache, cache, warning')
  await expect(page.getByText(/^Warning: .*calls cache/i)).toBeVisible()
  await field(page, 'Name').fill('redis')
  await component(page, 'api').click()
  await expect(component(page, 'redis')).toBeVisible()
  await drag(page, await centerOf(handleOf(page, 'api')), await centerOf(component(page, 'redis')))
  await field(page, 'Servers').fill('three or so')
  await press(page, 'Enter')
  await expect(page.getByRole('alert')).toContainText('is not a whole number')
  await field(page, 'Servers').fill('3')
  await press(page, 'Enter')
  await button(page, 'Edit the call to db').click()
  await expect(page.getByText('api calls db for writes and cache misses.')).toBeVisible()
  await field(page, 'Timeout').fill('200ms')
  await press(page, 'Enter')
  const built = 'users (20 req/s) -> lb -> api x3 -[timeout 200ms]-> db\napi -> redis'
  await expectRunning(page, built)
  await expect(component(page, 'redis')).toContainText(/\d+% hits/)

  await button(page, 'Crash').click()
  await component(page, 'api').click()
  await page.getByRole('menuitem', { name: 'Crash api2' }).click()
  await expect(component(page, 'api')).toContainText('1 crashed')
  const wire = await pointOnWire(page, 'call api db')
  await page.mouse.click(wire.x, wire.y)
  await expect(button(page, /^Connection from api to db.*, cut$/)).toBeVisible()
  await button(page, 'Pause').click()
  const { faults, fingerprint } = await moment(page)
  expect(faults).toEqual(['api2 crashed', 'api–db cut'])
  await expect(page).toHaveURL(new RegExp(fingerprint))
  await page.reload()
  await ready(page)
  await button(page, 'Run without faults').click()
  await expect.poll(async () => (await moment(page)).faults).toEqual([])
  await expectRunning(page, built)
})

async function tabTo(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  await expect(target).toBeVisible()
  for (let i = 0; i < 40 && !(await target.evaluate((it) => it === document.activeElement)); i++)
    await page.keyboard.press(key)
  await expect(target).toBeFocused()
}

test('a design is built by keyboard alone', { tag: '@nightly' }, async ({ page }) => {
  await open(page)
  await tabTo(page, component(page, 'users'))
  await press(page, 'Shift+ArrowRight', 'Enter')
  await expect(page.getByRole('heading', { name: 'users → api' })).toBeVisible()
  await tabTo(page, button(page, 'Add: Rate limiter'), 'Shift+Tab')
  await press(page, 'Enter')
  await expectRunning(page, 'users (20 req/s) -> rate-limiter -> api -> db')
  await tabTo(page, field(page, 'Name'))
  await page.keyboard.type('front door\n')
  await expect(component(page, 'front-door')).toBeVisible()
  await expect(field(page, 'Name')).toBeFocused()
  await tabTo(page, button(page, 'Connect to…'))
  await press(page, 'Enter')
  await expect(page.getByRole('menuitem', { name: 'db' })).toBeFocused()
  await press(page, 'Enter')
  await expect(button(page, 'Edit the call to db')).toBeVisible()
  await press(page, 'Control+z')
  await expectRunning(page, 'users (20 req/s) -> front-door:limiter -> api -> db')
  await tabTo(page, page.locator('.flow [tabindex="0"]'), 'Shift+Tab')
  await press(page, 'Escape', 'ArrowLeft', 'ArrowLeft', 'ArrowRight')
  await expect(component(page, 'front-door')).toBeFocused()
  await press(page, 'Delete')
  await expectRunning(page, START)
  await expect(page.locator('.flow :focus')).toHaveCount(1)
})

test('a design is built by touch on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 })
  await open(page)
  const [from, to] = [await centerOf(button(page, 'Add: Cache')), await pointOnWire(page, 'call api db')]
  const touch = await page.context().newCDPSession(page)
  const points = [from, { x: from.x, y: from.y - 40 }, { x: to.x, y: to.y + 5 }, to]
  for (const point of points)
    await touch.send('Input.dispatchTouchEvent', {
      type: point === from ? 'touchStart' : 'touchMove',
      touchPoints: [point],
    })
  // A finger that is lifted while it moves starts a fling, and Chromium spends the next tap on stopping that.
  await page.waitForTimeout(200)
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await expectRunning(page, 'users (20 req/s) -> api -> cache -> db')
  await button(page, 'Close').tap()
  await button(page, 'Add: Service').tap()
  await expect(component(page, 'api-2')).toBeVisible()
  await component(page, 'api').tap()
  await handleOf(page, 'api').tap()
  const other = await centerOf(component(page, 'api-2'))
  await page.touchscreen.tap(other.x, other.y)
  await expectRunning(page, 'users (20 req/s) -> api -> cache -> db\napi -> api-2')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  expect(await findings(page)).toEqual([])
})

test('a large estimate goes into the design, and the capacity limit is found', async ({ page }) => {
  await open(page, 'users (100/s) -> lb -> api x2')
  await button(page, 'Find the capacity limit').click()
  await expect(
    page.getByText(/Capacity is about (3[5-9]|4[0-2])\d req\/s\. The bottleneck is api/),
  ).toBeVisible({ timeout: 30_000 })
  await press(page, 'Escape')
  await button(page, 'Estimate the load').click()
  await field(page, 'Daily active users').fill('200M')
  await button(page, 'Apply this load').click()
  await expect(page.getByRole('slider', { name: /^Load/ })).toHaveAttribute('aria-valuetext', '46,296 req/s')
})

test('a million requests per second run as typed, and the slider raises the sample factor', async ({
  page,
}) => {
  await open(page)
  await component(page, 'api').click()
  await field(page, 'Servers').fill('800')
  await press(page, 'Enter')
  await component(page, 'users').click()
  await field(page, 'Request rate').fill('1M req/s')
  await press(page, 'Enter')
  const [slider, label] = [page.getByRole('slider', { name: /^Load/ }), page.locator('.scale-label')]
  await expect(slider).toHaveAttribute('aria-valuetext', '1,000,000 req/s')
  await expect(label).toContainText(/ 500$/)
  const { board } = await labState(page)
  await slider.press('End')
  await expect(label).toContainText(/ 2,000$/)
  await expect(slider).toHaveAttribute('aria-valuetext', '10,000,000 req/s')
  expect((await labState(page)).board).toEqual(board)
})

test('a replicated database loses writes in the sandbox, which labels a slice', { tag: '@nightly' }, async ({
  page,
}) => {
  await open(page, 'users (200/s, 50% writes) -> lb -> api x2 -> db')
  await component(page, 'db').click()
  const modes = { Raft: /leader/, Quorum: /R=2, W=2/, None: /^db\d+% busy/, Async: /async/ }
  for (const [mode, picture] of Object.entries(modes)) {
    await page.getByRole('radio', { name: new RegExp(`^${mode}`) }).click()
    await expect(component(page, 'db')).toContainText(picture)
  }
  await zoomInto(page, 'db')
  await expect(node(page, 'db-1')).toHaveAccessibleName(/primary/)
  await page.getByText('More', { exact: true }).click()
  await expect(button(page, 'Kind: Database')).toBeVisible()
  expect(await findings(page)).toEqual([])
  await page.getByRole('radio', { name: 'Results' }).click()
  await button(page, /^Crash the database primary after/).click()
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText(/acknowledged writes? lost/)

  await open(page, 'users (1000/s) -> lb -> api x20; slice 1:10')
  const label = '1:10 slice: simulating 100 of 1,000 req/s'
  await expect(page.getByRole('main')).toContainText(label)
  await button(page, 'Share').click()
  await page.getByRole('dialog').getByText('More', { exact: true }).click()
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Diagram (SVG)').click()])
  expect(readFileSync(await download.path(), 'utf8')).toContain(label)
  await press(page, 'Escape')
  await button(page, 'Remove the slice').click()
  await expect(page.locator('.scale-label')).toHaveCount(0)
})

test('presenting a design keeps the canvas, in one window and in two', async ({ page }) => {
  await open(page)
  await press(page, 'm')
  await expect(page.locator('html')).toHaveAttribute('data-presenting')
  await component(page, 'api').click()
  await button(page, 'Add: Cache').click()
  await expect(component(page, 'cache')).toBeInViewport()

  await button(page, 'More').click()
  const [audience] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByText('Present in two windows').click(),
  ])
  await expect(audience.locator('.flow')).toContainText('cache')
  await button(page, 'Add: Queue').click()
  await expect(page.getByRole('region', { name: 'Canvas' })).toContainText('queue')
  await button(page, 'Stop presenting').click()
  await expect(component(page, 'queue')).toBeInViewport()
})

test('typing names a new component, and the Design link returns to it from the stage', async ({ page }) => {
  await open(page)
  await button(page, 'Add: Cache').press('Enter')
  await expect(component(page, 'cache')).toHaveAttribute('aria-pressed', 'true')
  await page.keyboard.type('billing\n')
  await expect(component(page, 'billing')).toBeVisible()
  await expect.poll(async () => (await labState(page)).line?.text).toContain('billing')
  await showOnStage(page)
  await expect(page.getByRole('region', { name: 'Stage' })).toContainText('billing')
  await page.getByRole('link', { name: 'Design', exact: true }).click()
  await expect(button(page, 'Add: Cache')).toBeVisible()
  await expect(component(page, 'billing')).toBeVisible()
})

test('tools reach all servers of a component, by keyboard and by a swipe', async ({ page }) => {
  await open(page, 'users (20 req/s) -> api x3 -> db')
  const faults = async () => (await moment(page)).faults
  await button(page, 'Slow').press('Enter')
  await component(page, 'api').press('Enter')
  await expect(page.getByRole('menuitem', { name: 'Slow down all 3' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(faults).toHaveLength(3)
  await expect(component(page, 'api')).toHaveAttribute('aria-pressed', 'false')
  await button(page, 'Heal all').click()
  await expect.poll(faults).toEqual([])

  await button(page, 'Partition').click()
  const wire = await pointOnWire(page, 'call api db')
  await drag(page, { x: wire.x, y: wire.y - 110 }, { x: wire.x, y: wire.y + 110 })
  await expect(button(page, /^Connection from api to db.*, cut$/)).toBeVisible()
  await expect(button(page, /^Connection from users to api$/)).toBeVisible()
  await expect(component(page, 'users')).toContainText('failing')
  await press(page, 'Escape')
  await component(page, 'api').click()
  await expect(field(page, 'Servers')).toBeVisible()
})

test('the load passes capacity, more servers recover without a restart, and the link replays it', async ({
  page,
  browser,
}) => {
  // A stored run has the small servers of the former starting design, which are cheap to overload.
  await openLab(page, '#/load/own?seed=1&dice=2&grammar=2')
  const [bottleneck, errors] = [
    page.locator('[data-bottleneck]'),
    page.getByRole('figure', { name: /^Errors/ }).locator('b'),
  ]
  await expect(errors).toHaveText('0%')
  const slider = page.getByRole('slider', { name: /^Load/ })
  const { x, y, width, height } = (await slider.boundingBox())!
  await drag(page, { x: x + width / 4, y: y + height / 2 }, { x: x + 0.56 * width, y: y + height / 2 })
  await expect(bottleneck).toHaveAttribute('data-bottleneck', 'api')
  await expect(bottleneck).toContainText('can serve 200')
  await expect(page.locator('.board-card[data-overloaded]')).toHaveText(/^api100% busy\d+ queued/)
  await expect(errors).toHaveText(/^[1-9]\d%/)
  await expect(page.locator('.design-vitals .waterfall')).toContainText('api')

  const overloadedUs = (await labState(page)).frame.atUs
  await component(page, 'api').click()
  await field(page, 'Servers').fill('5')
  await press(page, 'Enter')
  await expect(component(page, 'api').locator('.board-meters > *')).toHaveCount(5)
  expect((await labState(page)).frame.atUs).toBeGreaterThanOrEqual(overloadedUs)
  await expect(bottleneck).toHaveCount(0)
  await expect(errors).toHaveText('0%')

  await button(page, 'Pause').click()
  const recovered = await moment(page)
  await button(page, 'Share').click()
  const link = page.getByRole('dialog').getByRole('textbox').first()
  await expect(link).toHaveValue(/#/)
  const other = await visitor(browser)
  await other.goto(await link.inputValue())
  await ready(other)
  expect(await moment(other)).toEqual(recovered)
  await other.evaluate((us) => window.netsplit.lab.seek({ us }).then(() => {}), overloadedUs)
  await expect(other.locator('[data-bottleneck]')).toHaveAttribute('data-bottleneck', 'api')
  await expect(component(other, 'api').locator('.board-meters > *')).toHaveCount(1)
})
