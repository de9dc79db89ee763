// The sandbox: five experiments in at most six actions from home, and its tools by mouse, finger and keyboard.

import type { Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { expect, labState, moment, node, openLab, press, ready, settled, test } from './page.ts'

test.use({ hasTouch: true })

const MAX_ACTIONS = 6
/** Simulated seconds pass at a quarter of real time. */
const PLAYING = { timeout: 45_000 }

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const summary = (page: Page) => page.getByRole('region', { name: 'Summary' })
const account = (page: Page) => page.getByRole('region', { name: 'What happened' })
const figure = (page: Page, title: string) => page.locator('dl > div', { hasText: title }).locator('dd')
const faults = async (page: Page) => (await moment(page)).faults
const keysOn = async (page: Page, id: string) =>
  (await node(page, id).locator('.card-queue .card-value').allTextContents()).sort()
const paused = (system: string) => `${stockLink(`${system}/sandbox`)}&t=2000ms`

/** Counts every press of the pointer, so that the limit is measured rather than assumed. */
async function startAtHome(page: Page, system: string | null): Promise<() => Promise<number>> {
  await page.goto('./')
  await ready(page)
  await page.evaluate(() => {
    const root = document.documentElement
    addEventListener(
      'pointerdown',
      () => (root.dataset.presses = `${Number(root.dataset.presses ?? 0) + 1}`),
      true,
    )
  })
  await page.getByRole('link', { name: 'Sandbox', exact: true }).click()
  if (system !== null) {
    await button(page, /^System:/).click()
    await page.getByRole('menuitem', { name: system }).click()
    await expect(button(page, `System: ${system}`)).toBeVisible()
  }
  await expect(button(page, 'Pause')).toBeVisible()
  return () => page.evaluate(() => Number(document.documentElement.dataset.presses))
}

async function centerOf(page: Page, id: string) {
  const { x, y, width, height } = (await node(page, id).boundingBox())!
  return { x: x + width / 2, y: y + height / 2, radius: Math.min(width, height) / 2 }
}

/** An ellipse around one or two nodes. */
async function loopAround(page: Page, first: string, second = first) {
  const [a, b] = [await centerOf(page, first), await centerOf(page, second)]
  const tilt = Math.atan2(b.y - a.y, b.x - a.x)
  const [long, short] = [Math.hypot(b.x - a.x, b.y - a.y) / 2 + b.radius + 12, a.radius + 12]
  return Array.from({ length: 17 }, (_, i) => {
    const [u, v] = [long * Math.cos((i * Math.PI) / 8), short * Math.sin((i * Math.PI) / 8)]
    const [cos, sin] = [Math.cos(tilt), Math.sin(tilt)]
    return { x: (a.x + b.x) / 2 + u * cos - v * sin, y: (a.y + b.y) / 2 + u * sin + v * cos }
  })
}

async function draw(page: Page, [first, ...rest]: { x: number; y: number }[]) {
  await page.mouse.move(first!.x, first!.y)
  await page.mouse.down()
  for (const { x, y } of rest) await page.mouse.move(x, y)
}

/** The middle of the part of a path that lies on the stage. A wall may reach beyond it. */
function middleOf(page: Page, selector: string) {
  return page
    .locator(selector)
    .first()
    .evaluate((path: SVGGeometryElement) => {
      const { left, right, top, bottom } = path.ownerSVGElement!.getBoundingClientRect()
      const points = Array.from({ length: 41 }, (_, i) =>
        path.getPointAtLength((path.getTotalLength() * i) / 40).matrixTransform(path.getScreenCTM()!),
      ).filter(({ x, y }) => x > left && x < right && y > top && y < bottom)
      const { x, y } = points[points.length >> 1]!
      return { x, y }
    })
}

const WALL = '[aria-label^="Heal the partition"] path'

test('isolate a Raft leader and see a new one elected', { tag: '@main' }, async ({ page }) => {
  const presses = await startAtHome(page, null)
  await expect(node(page, 'n1')).toHaveAccessibleName(/leader/)
  await draw(page, await loopAround(page, 'n1'))
  await expect(page.getByText('Release to cut off n1')).toBeVisible()
  await page.mouse.up()
  await expect(account(page)).toContainText(/n[2-5] .* leads term/, PLAYING)
  expect(await presses()).toBeLessThanOrEqual(MAX_ACTIONS)
})

test('lose an acknowledged write, then see semi-sync replication keep it', { tag: '@nightly' }, async ({
  page,
}) => {
  const presses = await startAtHome(page, 'Primary and replicas')
  await button(page, 'Crash the primary after its next acknowledgement').click()
  await expect(summary(page)).toContainText(/^1 acknowledged write lost/, PLAYING)
  await button(page, 'Side by side with Semi-sync').click()
  await expect(page.locator('.versus dl > :first-child dd')).toHaveText(['1', '0'], PLAYING)
  expect(await presses()).toBeLessThanOrEqual(MAX_ACTIONS)
  await button(page, 'Stop comparing').click()
  await expect(account(page)).toBeVisible()
})

test('read stale data across a partition', { tag: '@nightly' }, async ({ page }) => {
  const presses = await startAtHome(page, 'Quorums (leaderless)')
  await page.getByRole('group', { name: 'Read quorum (R)' }).getByRole('button', { name: '1' }).click()
  await expect(page.getByRole('group', { name: 'Read quorum (R)' }).locator('[data-selected]')).toHaveText(
    '1',
  )
  await draw(page, await loopAround(page, 'n2', 'Bob'))
  await page.mouse.up()
  await expect(account(page)).toContainText(/stale/, PLAYING)
  await expect(summary(page)).toContainText(/^\d+ stale read/)
  expect(await presses()).toBeLessThanOrEqual(MAX_ACTIONS)
})

test('add a ring node and see which keys move, then remove one', async ({ page }) => {
  const presses = await startAtHome(page, 'Consistent hashing')
  await button(page, 'Add a node').click()
  await expect.poll(() => keysOn(page, 'D'), PLAYING).toEqual(['clove', 'kiwi', 'mango'])
  expect(await presses()).toBeLessThanOrEqual(MAX_ACTIONS)
  await expect(figure(page, 'Owner changes')).toHaveText('3', PLAYING)
  await expect.poll(async () => (await labState(page)).frame.ring?.isMoving, PLAYING).toBe(false)
  await node(page, 'A').click()
  await page.getByRole('menuitem', { name: 'Leave the cluster' }).click()
  await expect.poll(() => keysOn(page, 'D'), PLAYING).toEqual(['cherry', 'clove', 'cumin', 'kiwi', 'mango'])
})

test('block 2PC, then replay it as a saga', async ({ page }) => {
  const presses = await startAtHome(page, '2PC and sagas')
  await button(page, 'Crash the coordinator after the votes').click()
  await expect(account(page).locator('[data-tone=stuck]').first()).toBeVisible(PLAYING)
  await button(page, 'Side by side with Saga').click()
  await expect(page.locator('.versus dl > :first-child dd')).toHaveText([/^[1-9].* ms/, '0 ms'], PLAYING)
  expect(await presses()).toBeLessThanOrEqual(MAX_ACTIONS)
  // Back must still work after the delayed write of the URL.
  await page.waitForTimeout(1500)
  await page.goBack()
  await expect(account(page)).toContainText('You crash')
  await page.goForward()
  await expect(page.locator('.versus')).toBeVisible()
})

test('every system is one click from home', async ({ page }) => {
  await page.goto('./')
  await ready(page)
  await page.getByRole('link', { name: 'Sandbox', exact: true }).hover()
  await page
    .getByRole('navigation', { name: 'Sections' })
    .getByRole('link', { name: 'Distributed locks', exact: true })
    .click()
  await expect(button(page, 'System: Distributed locks')).toBeVisible()
  await expect(button(page, 'Pause')).toBeVisible()
})

test('a wall, a link and a message can be clicked, and each action undone', async ({ page }) => {
  await openLab(page, paused('raft'))
  const before = await centerOf(page, 'n1')
  await draw(page, await loopAround(page, 'n1'))
  await page.mouse.up()
  const wall = await middleOf(page, WALL)
  expect(await centerOf(page, 'n1'), 'nodes stay in place').toEqual(before)
  await page.mouse.click(wall.x, wall.y)
  await expect.poll(() => faults(page)).toEqual([])

  const link = await middleOf(page, '[data-key="link n2 n3"] .target-band')
  await page.mouse.click(link.x, link.y)
  await page.getByRole('menuitem', { name: /Slow the link/ }).click()
  await button(page, 'Crash').click()
  await page.mouse.click(link.x, link.y)
  await expect.poll(() => faults(page)).toHaveLength(2)
  await button(page, 'Heal all').click()

  await button(page, 'Write').click()
  await expect(page.getByRole('button', { name: /^write x=/ }).first()).toBeVisible()
  await page.evaluate(() => window.netsplit.seek(2_600))
  await settled(page)
  await page.locator('[data-key^=message]').last().dispatchEvent('click')
  await expect.poll(async () => (await labState(page)).lastAction).toBe('Drop a message')
  for (let i = 0; i < 7; i++) await button(page, 'Undo').click()
  await expect.poll(async () => (await labState(page)).run.interventions).toEqual([])
})

test('0 and Escape clear the selection', async ({ page }) => {
  await openLab(page, paused('raft'))
  for (const key of ['0', 'Escape']) {
    await press(page, '2')
    await expect(node(page, 'n2')).toHaveAttribute('aria-pressed', 'true')
    await press(page, key)
    await expect(node(page, 'n2')).toHaveAttribute('aria-pressed', 'false')
  }
})

test('Escape cancels a stroke', async ({ page }) => {
  await openLab(page, paused('raft'))
  await draw(page, await loopAround(page, 'n1'))
  await page.keyboard.press('Escape')
  await expect(page.getByText(/Release to cut off/)).toBeHidden()
  await page.mouse.up()
  expect(await faults(page)).toEqual([])
})

test('by keyboard: partition two nodes, step through the account, and heal', async ({ page }) => {
  await openLab(page, paused('raft'))
  await button(page, 'Select').focus()
  for (const key of ['ArrowRight', 'ArrowRight', 'Enter', 'Tab', 'Enter', 'ArrowDown', 'Enter', 'Shift+Tab'])
    await page.keyboard.press(key)
  await expect(button(page, /^Cut off n1 and n\d$/)).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(() => faults(page)).toEqual([expect.stringMatching(/^n1, n\d cut off$/)])
  await expect(async () => {
    await page.keyboard.press('PageDown')
    await expect(page.locator('.stage-caption')).toContainText('leads term 2', { timeout: 1000 })
  }).toPass()
  await button(page, 'Why?').first().press('Enter')
  await expect(page.getByRole('region', { name: 'What led to this' })).toContainText('cut off')
  expect(await findings(page)).toEqual([])
  await page.getByRole('button', { name: /^Heal the partition/ }).press('Enter')
  await expect.poll(() => faults(page)).toEqual([])
})

test('a fault can be healed from its line', async ({ page }) => {
  await openLab(page, paused('leases'))
  await page.evaluate(() => window.netsplit.lab.editSandbox({ kind: 'trigger', id: 'beforeWrite' }))
  await button(page, /^Heal: /).press('Enter')
  await expect(account(page)).toContainText('You resume')
  await expect(page.getByRole('region', { name: 'Side panel' })).toBeFocused()
})

test('on a phone, a database names its crashed node instead of giving that node’s lag', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, paused('load'))
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'db-3' }))
  await page.evaluate(() => window.netsplit.seek(4_000))
  await expect(page.locator('.flow-group', { hasText: 'async' })).toContainText('db-3 crashed')
})

test('a menu offers only what applies, and a running sandbox continues after it', async ({ page }) => {
  await openLab(page, stockLink('quorum/sandbox'))
  await node(page, 'n3').click()
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click()
  await expect(button(page, 'Pause')).toBeVisible()
  await node(page, 'n3').click()
  await expect(page.getByRole('menuitem')).toHaveText(['Restart', 'All actions…'])
  await page.keyboard.press('Escape')
  await node(page, 'c1').click()
  await expect(page.getByRole('menuitem').first()).toHaveText('Write a new value')
  await expect(page.getByRole('menuitem', { name: 'Crash' })).toHaveCount(0)
})

test('a lesson continues in the sandbox without its scripted crash', async ({ page }) => {
  await openLab(page, stockLink('replication/acked-and-lost'))
  await button(page, 'Open in sandbox').click()
  await expect(button(page, 'Pause')).toBeVisible()
  await page.evaluate(() => window.netsplit.seek(5_000))
  const { frame } = await labState(page)
  expect(frame.faults).toEqual([])
  expect(frame.clients?.outcome.succeeded).toBeGreaterThan(10)
  await page.goBack()
  await expect(button(page, 'Open in sandbox')).toBeVisible()
})

test('the account can be saved as a story', async ({ page }) => {
  await openLab(page, paused('raft'))
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n1' }))
  await page.evaluate(() => window.netsplit.seek(4_000))
  await button(page, 'More').click()
  await page.getByText('Save as a story').click()
  const steps = async () => (await labState(page)).run.beats.map(({ say }) => say).join(' ')
  await expect.poll(steps).toMatch(/crash n1.*leads term 2/)
})

test('at the run limit, the run is saved and a new one starts', async ({ page }) => {
  test.slow()
  await openLab(page, paused('quorum'))
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n3' }))
  await page.evaluate(() => window.netsplit.seek(599_900))
  await button(page, 'Play').click()
  await expect(button(page, 'Save this run and start again')).toBeVisible()
  await expect(button(page, 'Play')).toBeVisible()
  expect(await page.getByText('The run ends here').count()).toBe(1)
  await button(page, 'Save this run and start again').click()
  await expect(button(page, 'Pause')).toBeVisible()
  expect(await faults(page)).toEqual([])
  await page.getByRole('link', { name: 'My work', exact: true }).click()
  await page.locator('.work-name a').click()
  // Opening it simulates all ten minutes again.
  await expect.poll(async () => (await moment(page)).atUs, { timeout: 60_000 }).toBe(600_000_000)
  expect(await faults(page)).toEqual(['n3 crashed'])
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } })

  test('a finger draws a partition, heals it and crashes a node', async ({ page }) => {
    await openLab(page, paused('raft'))
    const touch = await page.context().newCDPSession(page)
    for (const [i, point] of (await loopAround(page, 'n5')).entries())
      await touch.send('Input.dispatchTouchEvent', {
        type: i === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [point],
      })
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await expect.poll(() => faults(page)).toEqual(['n5 cut off'])
    const wall = await middleOf(page, WALL)
    await page.touchscreen.tap(wall.x, wall.y)
    await expect.poll(() => faults(page)).toEqual([])
    await button(page, 'Crash').tap()
    await node(page, 'n1').tap()
    await expect.poll(() => faults(page)).toEqual(['n1 crashed'])
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
    expect(await findings(page)).toEqual([])
  })
})

test('Next, pressed during its animation, jumps to the line instead of starting again', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openLab(page, paused('raft'))
  await node(page, 'n1').click()
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click()
  await settled(page)
  const reachesElection = async () => {
    await button(page, /^Next/).click()
    return account(page).textContent()
  }
  // Every press comes before the previous animation has ended.
  await expect.poll(reachesElection, { intervals: [200] }).toMatch(/leads term 2/)
})

test('a fault that worsens another shows the totals with and without it', async ({ page }) => {
  await openLab(page, paused('kafka'))
  const outcome = await page.evaluate(async () => {
    const { lab } = window.netsplit
    await lab.inject({ kind: 'pause', node: 'k1' })
    await lab.seek({ us: 3_000_000 })
    await lab.inject({ kind: 'crash', node: 'b3' })
    await lab.seek({ us: 12_000_000 })
    return window.netsplit.outcome()
  })
  const failed = (name: RegExp) => page.getByRole('row', { name }).getByRole('cell').first()
  await expect(failed(/^This run/)).toHaveText(String(outcome.failed))
  await expect(failed(/^Without the crash of b3/)).toHaveText('0')
  expect(await findings(page)).toEqual([])
})

test('a menu that ends in choices opens at its first item', async ({ page }) => {
  await openLab(page, paused('raft'))
  await button(page, 'More').press('Enter')
  await expect(page.getByRole('menuitemcheckbox', { checked: true })).toHaveCount(1)
  await expect(page.getByRole('menuitemcheckbox').first()).toBeFocused()
})
