// The workspace's layout: every part stays inside the window, the drawer can be resized, and presenting enlarges it all.

import type { Page } from '@playwright/test'
import { someCases } from '../effort.ts'
import { findings } from './axe.ts'
import { expect, inspect, openLab, press, ready, settled, test } from './page.ts'
import { DESKTOP, PHONE, PROJECTOR, SCREENS, stageProblems, storePrefs } from './screens.ts'

const LESSON = '#/raft/leader-dies?t=620ms'
const SANDBOX = '#/raft/sandbox-2?t=2500ms'

const splitter = (page: Page) => page.getByRole('separator', { name: 'Height of Inspect' })
const heightOf = async (page: Page, selector: string) => (await page.locator(selector).boundingBox())!.height
const expectDrawerPx = (page: Page, px: number) =>
  expect.poll(() => heightOf(page, '.drawer')).toBeCloseTo(px, -0.3)

test.use({ viewport: DESKTOP.viewport })

/** Runs in the page. Lists the parts of the workspace that leave the window or scroll sideways unintentionally. */
function findOverflow() {
  const { scrollWidth, scrollHeight, clientWidth, clientHeight } = document.documentElement
  const parts =
    '.lab > *, .lab-scene, .lab-scene > *, .drawer, .drawer-head > *, .page-bar > *, .transport > *'
  const outside = [...document.querySelectorAll(parts)].filter((part) => {
    const { width, top, right, bottom } = part.getBoundingClientRect()
    return width > 0 && (top < -0.5 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5)
  })
  const tooWide = [...document.querySelectorAll('.lab-main, .lab-side, .drawer-panel')].filter(
    (part) => part.scrollWidth > part.clientWidth + 1,
  )
  return {
    page: [scrollWidth - clientWidth, scrollHeight - clientHeight],
    parts: [...outside, ...tooWide].map(({ className }) => className),
  }
}

for (const [nth, { name, viewport, hasTouch, isPresenting }] of someCases([...SCREENS.entries()], 3))
  test.describe(`on ${name}`, () => {
    test.use({ viewport, hasTouch })

    test('every tab of Inspect fits below the whole stage', async ({ page }) => {
      test.slow()
      await storePrefs(page, { isPresenting })
      await page.emulateMedia({ colorScheme: nth % 2 === 0 ? 'dark' : 'light' })
      const checked = new Set<string>()
      for (const link of [
        SANDBOX,
        '#/hashing/sandbox?t=2500ms',
        '#/transactions/2pc-vs-saga-2?t=500ms',
        '#/load/sandbox?t=2500ms',
      ]) {
        await openLab(page, link)
        await inspect(page, 'Branches')
        for (const tab of await page.getByRole('tab').allTextContents()) {
          if (checked.has(tab)) continue
          checked.add(tab)
          await inspect(page, tab)
          expect.soft(await page.evaluate(findOverflow), tab).toEqual({ page: [0, 0], parts: [] })
          expect.soft(await stageProblems(page), tab).toEqual([])
          // axe.spec.ts covers the tabs on a desktop and on a phone.
          if (isPresenting) expect.soft(await findings(page, { within: '.drawer' }), tab).toEqual([])
        }
      }
      expect(checked.size).toBe(12)
    })
  })

test.describe('on a phone', () => {
  test.use({ viewport: PHONE.viewport, hasTouch: true })

  test('Inspect leaves the stage in view, and the side panel can be scrolled to', async ({ page }) => {
    await openLab(page, SANDBOX)
    const last = page.getByRole('button', { name: 'Find a failure' })
    await last.scrollIntoViewIfNeeded()
    await page.getByRole('switch', { name: 'Inspect' }).check()
    for (const part of ['.sandbox-tools', '.card-stage', '.drawer'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 })
    await last.scrollIntoViewIfNeeded()
    await expect(last).toBeInViewport({ ratio: 0.99 })
  })

  test('the legend takes one line, and rows that scroll sideways show it', async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 })
    await openLab(page, `${SANDBOX}&see=tab:logs`)
    await expect(page.getByRole('tablist')).toBeVisible()
    // The faults add marks, and a warning on the same line, so that the legend overflows.
    await page.evaluate(async () => {
      await window.netsplit.lab.inject({ kind: 'crash', node: 'n1' })
      await window.netsplit.lab.inject({ kind: 'loss', links: 'all', probability: 0.1 })
      await window.netsplit.seek(4_000)
    })
    await expect(page.getByRole('list', { name: 'Legend' })).toHaveAttribute('tabindex', '0')
    expect(await heightOf(page, '.stage-legend')).toBeLessThan(24)
    for (const selector of ['.stage-legend', '.sandbox-tools', '.tabs']) {
      const row = page.locator(selector)
      await row.evaluate((element) => element.scrollIntoView({ block: 'nearest' }))
      // With the items hidden, only the shadow is left on the edge.
      await page.addStyleTag({ content: `${selector} > * { visibility: hidden }` })
      const { x, y, width, height } = (await row.boundingBox())!
      const edge = () =>
        page.screenshot({ clip: { x: x + width - 12, y: y + height / 2, width: 8, height: 2 } })
      const atStart = await edge()
      await row.evaluate((element) => element.scrollTo(element.scrollWidth, 0))
      await expect(row.locator('> *').last()).toBeInViewport({ ratio: 0.9 })
      expect((await edge()).equals(atStart), selector).toBe(false)
    }
  })
})

test('presenting can be read from the back of a room', async ({ page }) => {
  await page.setViewportSize(PROJECTOR.viewport)
  await openLab(page, `${LESSON}&see=layout:presenting`)
  const sizes = await page.evaluate(() => {
    const stage = document.querySelector<HTMLElement>('.card-stage')!
    const { width, height } = stage.getBoundingClientRect()
    const zoom = width / stage.offsetWidth
    const minPx = (selector: string) =>
      Math.min(
        ...[...document.querySelectorAll(selector)].map((it) =>
          Number.parseFloat(getComputedStyle(it).fontSize),
        ),
      )
    return {
      caption: minPx('[role=status]:not(:empty)'),
      values: zoom * minPx('.card-value, .card-status, .card-stage text'),
      names: zoom * minPx('.card-name'),
      controls: minPx('.page-bar .btn, .transport button'),
      share: (width * height) / (innerWidth * innerHeight),
    }
  })
  expect(sizes.caption).toBeGreaterThanOrEqual(30)
  expect(sizes.values).toBeGreaterThanOrEqual(14)
  expect(sizes.names).toBeGreaterThanOrEqual(19)
  expect(sizes.controls).toBeGreaterThanOrEqual(17)
  expect(sizes.share).toBeGreaterThan(0.55)
  await expect(page.getByRole('tablist')).toHaveCount(0)
})

test('M enlarges the same screen, and the question still comes where the story asks it', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 800 })
  await openLab(page)
  const before = await heightOf(page, '.lesson-caption')
  await press(page, 'm')
  expect(await heightOf(page, '.lesson-caption')).toBeGreaterThan(before)
  expect(await heightOf(page, '.area-stage')).toBeGreaterThan(380)
  const options = page.locator('.lesson-question').getByRole('button')
  await expect(options).toHaveCount(0)
  await page.getByRole('button', { name: 'Kill the leader' }).click()
  await expect(options).toHaveCount(3)
  await page.getByRole('button', { name: 'Skip' }).click()
  await expect(options).toHaveCount(0)
  await press(page, 'm')
  await expect(page.locator('html')).not.toHaveAttribute('data-presenting')
})

test('the drawer is resized by keyboard, within limits, and the stage takes the rest', async ({ page }) => {
  await openLab(page, `${LESSON}&see=tab:logs`)
  await splitter(page).focus()
  const [drawer, stage] = [await heightOf(page, '.drawer'), await heightOf(page, '.area-stage')]
  // Both arrive before the page has been laid out again.
  await splitter(page).evaluate((bar) => {
    for (let i = 0; i < 2; i++)
      bar.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowUp', bubbles: true }))
  })
  await expectDrawerPx(page, drawer + 48)
  expect(await heightOf(page, '.area-stage')).toBeCloseTo(stage - 48, -0.3)
  await press(page, 'Home')
  await expectDrawerPx(page, Number(await splitter(page).getAttribute('aria-valuemin')))
  await press(page, 'End')
  await expectDrawerPx(page, Number(await splitter(page).getAttribute('aria-valuemax')))
  expect(await heightOf(page, '.card-stage')).toBeGreaterThan(80)
  expect(await page.evaluate(findOverflow)).toEqual({ page: [0, 0], parts: [] })
  await press(page, 'Enter')
  await expectDrawerPx(page, drawer)
})

test('dragging resizes the drawer, a reload keeps its height, and a double click resets it', async ({
  page,
}) => {
  await openLab(page, LESSON)
  await inspect(page, 'Logs')
  const before = await heightOf(page, '.drawer')
  const { x, y, height } = (await splitter(page).boundingBox())!
  await page.mouse.move(x + 200, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + 240, y + height / 2 - 70, { steps: 4 })
  await page.mouse.up()
  await expectDrawerPx(page, before + 70)
  await page.reload()
  await ready(page)
  await expectDrawerPx(page, before + 70)
  await splitter(page).dblclick()
  await expectDrawerPx(page, before)
})

test('a link brings its tab and enlargement without changing the reader’s preferences', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, LESSON)
  await inspect(page, 'Events')
  await press(page, 'm')
  const link = await page.evaluate(() => window.netsplit.link())
  await page.evaluate(() => localStorage.clear())
  await page.goto('about:blank')
  await openLab(page, link)
  await expect(page.getByRole('tabpanel', { name: 'Events' })).toBeVisible()
  await expect(page.locator('html')).toHaveAttribute('data-presenting')
  await page.goto('about:blank')
  await openLab(page, LESSON)
  await settled(page)
  await expect(page.getByRole('switch', { name: 'Inspect' })).not.toBeChecked()
  await expect(page.locator('html')).not.toHaveAttribute('data-presenting')
})
