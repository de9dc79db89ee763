// The Design page has one row of controls, and keeps its cards readable beside the text, on every screen.

import type { Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { button, component } from './canvas.ts'
import { expect, openLab, test } from './page.ts'
import { DESKTOP, LAPTOP, PHONE } from './screens.ts'

const MIN_CARD_PX = 100
const CONTROLS = 'button, a, input'
/** Everything but the rows above and below the canvas. */
const NOT_CONTROLS =
  '.design-canvas, .design-palette, .design-text, .design-vitals, .lab-side, .page-bar, .transport'

/** The number of rows in which controls stand between the header and the playback bar. */
function countRows(page: Page): Promise<number> {
  return page.locator(CONTROLS).evaluateAll((controls, ignored) => {
    const boxes = controls
      .filter((control) => control.checkVisibility() && !control.closest(ignored))
      .map((control) => control.getBoundingClientRect())
      .sort((a, b) => a.top - b.top)
    return boxes.filter((box, i) => i === 0 || box.top >= boxes[i - 1]!.bottom - 4).length
  }, NOT_CONTROLS)
}

const measure = async (page: Page, selector: string) => (await page.locator(selector).first().boundingBox())!
const cardWidthPx = async (page: Page) => (await measure(page, '.board-card')).width

async function openInterview(page: Page): Promise<void> {
  await page.goto('/#/interview/messaging?seed=7')
  for (const name of ['Start 15 minutes', 'Next: estimate the load', 'Next: draw the design'])
    await button(page, name).click()
}

for (const [name, open] of [
  ['a design', (page: Page) => openLab(page, stockLink('load/shop'))],
  ['a challenge', (page: Page) => openLab(page, stockLink('load/flash-sale'))],
  ['a mock interview', openInterview],
] as const)
  test(`${name} has one row of controls, and readable cards with Text open`, { tag: '@nightly' }, async ({
    page,
  }) => {
    await open(page)
    for (const screen of [DESKTOP, LAPTOP, PHONE]) {
      await page.setViewportSize(screen.viewport)
      await expect.poll(() => countRows(page), screen.name).toBe(1)
      await button(page, 'Text').click()
      await expect(page.locator('.cm-content')).toBeVisible()
      await expect.poll(() => countRows(page), screen.name).toBe(1)
      await expect.poll(() => cardWidthPx(page), screen.name).toBeGreaterThan(MIN_CARD_PX)
      const [text, canvas] = [await measure(page, '.design-text'), await measure(page, '.design-canvas')]
      if (screen !== PHONE) expect(text.x + text.width).toBeLessThanOrEqual(canvas.x)
      expect(canvas.height).toBeGreaterThan(screen.viewport.height * (screen === PHONE ? 1 / 3 : 2 / 3))
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(screen.viewport.width)
      if (screen !== DESKTOP) expect(await findings(page)).toEqual([])
      await button(page, 'Text').click()
    }
  })

test.describe('on a phone', () => {
  test.use({ viewport: PHONE.viewport, hasTouch: true })

  test('the properties and the text leave playback and the load within reach', async ({ page }) => {
    await openLab(page, stockLink('load/flash-sale'))
    for (const opener of [component(page, 'api'), button(page, 'Text')]) {
      await opener.tap()
      await expect(page.locator('.design-page[data-panel]')).toHaveCount(1)
      await expect(button(page, /^(Play|Pause)$/)).toBeInViewport({ ratio: 1 })
      await expect(page.getByRole('slider', { name: /^Load/ })).toBeInViewport({ ratio: 1 })
    }
  })

  test('a design that is shown in part can be fitted', async ({ page }) => {
    await openLab(page, stockLink('load/messaging'))
    await button(page, 'Text').tap()
    await expect(component(page, 'push')).not.toBeInViewport()
    await button(page, 'Fit the design').tap()
    for (const name of ['users', 'push']) await expect(component(page, name)).toBeInViewport({ ratio: 0.99 })
  })

  test('what the row folds away is within reach, by keyboard too', async ({ page }) => {
    await openLab(page, stockLink('load/flash-sale'))
    await button(page, 'Faults').press('Enter')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Escape')
    await expect(button(page, 'Crash')).toBeHidden()
    for (const key of ['Enter', 'Tab', 'ArrowRight', 'Enter']) await page.keyboard.press(key)
    await expect(button(page, 'Faults')).toBeFocused()
    await component(page, 'db').tap()
    await expect(component(page, 'db')).toContainText('crashed')

    await button(page, 'Canvas actions').tap()
    await page.getByRole('menuitem', { name: /charts/ }).tap()
    await expect(page.getByRole('region', { name: 'Charts' })).toBeVisible()
    await button(page, 'Requirements').tap()
    await page.getByRole('radio', { name: 'Design' }).tap()
    await expect(button(page, 'Import')).toBeVisible()
  })
})
