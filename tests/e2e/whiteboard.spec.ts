// The whiteboard's gestures by mouse, keyboard and touch, and its picture in the sandbox and in exports.

import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { LARGE_DESIGN } from '../bench/largeDesign.ts'
import { findings } from './axe.ts'
import { button, centerOf, component, drag, field, showOnStage } from './canvas.ts'
import { expect, node, openLab, press, settled, test } from './page.ts'

test.use({ hasTouch: true, viewport: { width: 1440, height: 900 } })

type Point = { x: number; y: number }

const shift = ({ x, y }: Point, dx: number, dy: number) => ({ x: x + dx, y: y + dy })
const at = (page: Page, name: string) => centerOf(component(page, name))
const boardOf = (page: Page) => page.evaluate(() => window.netsplit.lab.getState().board)
const selection = (page: Page) => page.locator('.board [aria-pressed="true"]')
const cards = (page: Page) => page.locator('.board-card')

/** A point just beyond the top left (-1) or bottom right (1) corner of a card. */
async function outside(page: Page, name: string, side: 1 | -1): Promise<Point> {
  const { width, height } = (await component(page, name).boundingBox())!
  return shift(await at(page, name), side * (width / 2 + 8), side * (height / 2 + 8))
}

function runOf(page: Page) {
  return page.evaluate(() => {
    const { frame, line } = window.netsplit.lab.getState()
    return { atUs: frame.atUs, row: frame.row, text: line?.text }
  })
}

async function open(page: Page, design?: string): Promise<void> {
  await openLab(page, ownLink('load', 'users (20 req/s) -> api -> db'))
  await expect(component(page, 'users')).toBeVisible()
  if (await button(page, 'Pause').isVisible()) await button(page, 'Pause').click()
  if (design) await page.evaluate(async (text) => void (await window.netsplit.lab.setLine(text)), design)
  await page.evaluate(async () => void (await window.netsplit.lab.seek({ us: 2_000_000 })))
}

async function expectAt(target: Locator, { x, y }: Point, tolerancePx = 1): Promise<void> {
  await expect
    .poll(() => centerOf(target).then((now) => Math.hypot(now.x - x, now.y - y)))
    .toBeLessThan(tolerancePx)
}

test('dragging moves one box, preserves the run, and shows on the stage', async ({ page }) => {
  await open(page)
  const [api, db, run] = [await at(page, 'api'), await at(page, 'db'), await runOf(page)]
  await drag(page, db, shift(api, 0, 150))
  await expectAt(component(page, 'db'), shift(api, 0, 150), 8)
  await expectAt(component(page, 'api'), api)
  await press(page, 'Control+z')
  await expectAt(component(page, 'db'), db)
  await press(page, 'Control+Shift+z')
  await expect.poll(async () => (await boardOf(page)).canvas.positions).toHaveProperty('db')
  expect(await runOf(page)).toEqual(run)

  await showOnStage(page)
  await expect
    .poll(async () => (await centerOf(node(page, 'db'))).y - (await centerOf(node(page, 'api'))).y)
    .toBeGreaterThan(100)
  await button(page, 'Edit the design').click()
  await button(page, 'Canvas actions').click()
  await page.getByRole('menuitem', { name: 'Tidy' }).click()
  await expectAt(component(page, 'db'), db)
  await drag(page, await centerOf(button(page, 'Add: Object store')), shift(db, 20, -140))
  await expectAt(component(page, 'object-store'), shift(db, 20, -140), 2)
  await expectAt(component(page, 'api'), api)
})

test('several items are selected, moved, copied, cut and deleted', async ({ page }) => {
  await open(page)
  const [api, db] = [await at(page, 'api'), await at(page, 'db')]
  await drag(page, await outside(page, 'api', -1), await outside(page, 'db', 1))
  await expect(selection(page)).toHaveCount(2)
  for (const count of [3, 2]) {
    await component(page, 'users').click({ modifiers: ['Shift'] })
    await expect(selection(page)).toHaveCount(count)
  }
  await drag(page, api, shift(api, 0, -100))
  await expectAt(component(page, 'db'), shift(db, 0, -100), 8)
  await press(page, 'Control+c', 'Control+v')
  await expect(button(page, /^Connection from api-2 to db-2/)).toBeAttached()
  await expect(component(page, 'api-2')).toHaveAttribute('aria-pressed', 'true')
  await press(page, 'Control+d')
  await expect(component(page, 'api-3')).toHaveAttribute('aria-pressed', 'true')
  await press(page, 'Control+x')
  await expect(cards(page)).toHaveCount(5)
  await press(page, 'Control+a', 'Delete')
  await expect(cards(page)).toHaveCount(0)
  await press(page, 'Control+z')
  await expect(cards(page)).toHaveCount(5)
})

test('a zone is drawn, moved and resized, and places servers only on request', async ({ page }) => {
  await open(page)
  const [api, db, run] = [await at(page, 'api'), await at(page, 'db'), await runOf(page)]
  await button(page, 'Add: Zone').click()
  await drag(page, shift(api, -80, -70), shift(db, 80, 50))
  await field(page, 'Frame name').fill('East 1')
  await press(page, 'Enter')
  const title = await centerOf(button(page, 'East 1, zone, drawing only'))
  await drag(page, title, shift(title, 0, 80))
  await expectAt(component(page, 'db'), shift(db, 0, 80), 8)
  const corner = await centerOf(page.locator('.handle.top.left'))
  await drag(page, corner, shift(corner, 170, 0))
  await expect.poll(async () => (await boardOf(page)).canvas.groups[0]?.members).toEqual(['db'])
  expect(await runOf(page)).toEqual(run)
  expect(await findings(page)).toEqual([])

  await button(page, 'Run servers here').click()
  await expect(button(page, 'East 1, zone, servers run here')).toBeVisible()
  await expect
    .poll(async () => (await boardOf(page)).design?.components[2]?.placement)
    .toEqual([{ region: 'East-1', count: 1 }])
  await drag(page, await at(page, 'db'), shift(db, 0, -120))
  await expect(component(page, 'db')).toContainText('in East-1')
})

test('a note is written and moved by keyboard, and stays text in the sandbox and in pictures', async ({
  page,
}) => {
  await open(page)
  await button(page, 'Add: Note').press('Enter')
  await expect(field(page, 'Note text')).toBeFocused()
  await page.keyboard.type('<b>SKU</b> & x\nsecond line')
  await press(page, 'Escape')
  const note = button(page, /^Note: <b>SKU/)
  const before = await centerOf(note)
  await press(page, 'ArrowRight', 'Shift+ArrowDown')
  const zoom = await note.evaluate((it: HTMLElement) => it.getBoundingClientRect().width / it.offsetWidth)
  await expectAt(note, shift(before, 8 * zoom, 40 * zoom))
  await button(page, 'Canvas actions').press('Enter')
  await page.getByRole('menuitem', { name: 'Edit the note' }).press('Enter')
  await expect(field(page, 'Note text')).toBeFocused()
  await button(page, 'Share').click()
  const save = async (format: RegExp) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, format).first().click()])
    return readFileSync(await file.path(), 'latin1')
  }
  const svg = await save(/SVG/)
  expect(svg).toContain('>&lt;b&gt;SKU&lt;/b&gt; &amp; x</text>')
  expect(svg).not.toMatch(/foreignObject|var\(|undefined/)
  expect((await save(/PNG/)).slice(1, 4)).toBe('PNG')
  await press(page, 'Escape')
  await showOnStage(page)
  await expect(page.getByRole('region', { name: 'Stage' })).toContainText('<b>SKU</b> & x')
})

test('a finger moves a box and selects an area', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page)
  const touch = await page.context().newCDPSession(page)
  const swipe = async (from: Point, dx: number, dy: number) => {
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] })
    for (const share of [0.2, 0.6, 1])
      await touch.send('Input.dispatchTouchEvent', {
        type: 'touchMove',
        touchPoints: [shift(from, dx * share, dy * share)],
      })
    // Lifting a moving finger starts a fling, which swallows the next tap.
    await page.waitForTimeout(200)
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await settled(page)
  }
  const db = await at(page, 'db')
  await swipe(db, 80, 0)
  await expectAt(component(page, 'db'), shift(db, 80, 0), 20)
  await button(page, 'Canvas actions').tap()
  await page.getByRole('menuitem', { name: 'Select an area' }).tap()
  const [from, to] = [await outside(page, 'users', -1), await outside(page, 'api', 1)]
  await swipe(from, to.x - from.x, to.y - from.y)
  await expect(selection(page)).toHaveCount(2)
})

test('twenty components are legible on a laptop, and a flow numbers its steps', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 })
  await open(page, LARGE_DESIGN)
  await expect(cards(page)).toHaveCount(20)
  for (const card of await cards(page).all()) await expect(card).toBeInViewport({ ratio: 0.99 })
  const textPx = await component(page, 'lb').evaluate(
    (card: HTMLElement) =>
      (Number.parseFloat(getComputedStyle(card).fontSize) * card.getBoundingClientRect().width) /
      card.offsetWidth,
  )
  expect(textPx).toBeGreaterThanOrEqual(11)
  await expect(button(page, /^Connection from checkout to payments/)).toContainText(/2 s.*2 retries/)
  await button(page, /^find/).click()
  await expect(page.locator('.board-hop')).toHaveText(['1', '2', '3', '4'])
  await expect(page.locator('.board-arrow:not([data-dimmed])')).toHaveCount(4)
})

test('an open breaker shows on its arrow, in the editor and on the stage', async ({ page }) => {
  await open(
    page,
    'design 3\nusers: users; api: service; db: database\nusers -> api\napi -> db [timeout=100ms, breaker-threshold=50%]',
  )
  await page.evaluate(async () => {
    await window.netsplit.lab.inject({ kind: 'crash', node: 'db' })
    await window.netsplit.lab.seek({ us: 3_000_000 })
  })
  await expect(button(page, /^Connection from api to db/)).toContainText(/breaker.*open/)
  await showOnStage(page)
  await expect(page.locator('.area-stage .board-arrow', { hasText: /breaker.*open/ })).toHaveCount(1)
})
