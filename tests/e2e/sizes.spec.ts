// Every control is easy to hit: 24 px, or 44 px on a touch screen. The page never scrolls sideways, down to 320 px.

import type { Page } from '@playwright/test'
import { closeDialog, expect, inspect, node, openLab, press, settled, test } from './page.ts'

const SANDBOX = '#/raft/sandbox-2?t=2500ms'
const TARGETS =
  'button, a[href], input, select, textarea, summary, [role=tab], [role=slider], [role=menuitem], [role=option], [role=radio], [role=switch]'

/**
 * Visible controls that are smaller than `min`. Exempt are links inside a sentence, and names that duplicate a card on
 * the stage: those of the diagram's lanes and, on a touch screen, of the log table's rows.
 */
function tooSmall(page: Page, min: number): Promise<string[]> {
  return page.evaluate(
    ([selector, px]) => {
      const isInSentence = (it: Element) =>
        it.matches('a') && getComputedStyle(it).display === 'inline' && it.closest('p') !== null
      const isNameOfRow = (it: Element) =>
        it.closest(px > 24 ? 'th, .diagram-names' : '.diagram-names') !== null
      const isSeen = (it: Element) => {
        const { width, height } = it.getBoundingClientRect()
        // A visually hidden input is one pixel wide, and its label is the target.
        const isHidden = it.closest('.diagram-list:not([data-shown])') !== null
        return !isHidden && width > 1 && height > 1 && it.checkVisibility({ visibilityProperty: true })
      }
      const hitOf = (it: Element) => {
        const label = it.closest('label')
        return (it.matches('input') && label !== null ? label : it).getBoundingClientRect()
      }
      return [...document.querySelectorAll(selector)]
        .filter((it) => isSeen(it) && !isInSentence(it) && !isNameOfRow(it) && !it.hasAttribute('disabled'))
        .map((it) => ({ it, box: hitOf(it) }))
        .filter(({ box }) => box.width < px - 0.5 || box.height < px - 0.5)
        .map(({ it, box }) => {
          const name = it.getAttribute('aria-label') ?? it.textContent?.trim().slice(0, 40)
          return `${it.tagName.toLowerCase()}.${it.className} “${name}” ${box.width.toFixed(0)}×${box.height.toFixed(0)}`
        })
    },
    [TARGETS, min] as const,
  )
}

/** The narrowest target on the stage: a card, or the invisible band along a link or a message. */
function smallestOnStage(page: Page): Promise<number> {
  return page.evaluate(() => {
    const sizes = [...document.querySelectorAll('.card, .thing .target-band')].map((target) => {
      const { width, height } = target.getBoundingClientRect()
      if (!(target instanceof SVGPathElement)) return Math.min(width, height)
      return Number.parseFloat(getComputedStyle(target).strokeWidth) * target.getScreenCTM()!.a
    })
    return sizes.length === 0 ? 0 : Math.min(...sizes)
  })
}

async function brokenLab(page: Page): Promise<void> {
  await openLab(page)
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n5' })
    await window.netsplit.inject({ kind: 'loss', links: 'all', probability: 0.1 })
  })
  await settled(page)
}

async function checkEveryTab(page: Page, min: number): Promise<void> {
  await inspect(page, 'Messages')
  for (const tab of await page.getByRole('tab').allTextContents()) {
    await inspect(page, tab)
    expect.soft(await tooSmall(page, min), tab).toEqual([])
  }
}

test('on a desktop every control is at least 24 px', async ({ page }) => {
  await brokenLab(page)
  await node(page, 'n2').click()
  expect.soft(await smallestOnStage(page)).toBeGreaterThanOrEqual(16)
  await checkEveryTab(page, 24)
  for (const key of ['Control+k', '?', 'y']) {
    await page.keyboard.press(key)
    await expect(page.getByRole('dialog')).toBeVisible()
    expect.soft(await tooSmall(page, 24), key).toEqual([])
    await closeDialog(page)
  }
  await openLab(page, SANDBOX)
  expect.soft(await tooSmall(page, 24), 'sandbox').toEqual([])
  await page.goto('./#/gallery/appendix')
  await expect(page.getByRole('heading', { name: 'Raft', exact: true })).toBeVisible()
  expect.soft(await tooSmall(page, 24), 'gallery').toEqual([])
})

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true })
  test('every control is at least 44 px', async ({ page }) => {
    await brokenLab(page)
    expect.soft(await smallestOnStage(page)).toBeGreaterThanOrEqual(44)
    await checkEveryTab(page, 44)
    await node(page, 'n2').tap()
    expect.soft(await tooSmall(page, 44), 'the toolbar of the selection').toEqual([])
    await node(page, 'n2').dispatchEvent('contextmenu')
    await expect(page.getByRole('dialog')).toBeVisible()
    expect.soft(await tooSmall(page, 44), 'the sheet').toEqual([])
  })

  test('every fault can be reached by taps alone', async ({ page }) => {
    await openLab(page)
    // The step's messages leave with the next event.
    await press(page, 'n')
    const titles = async (target: string) => {
      await page.locator(`.stage [data-key="${target}"]`).dispatchEvent('click')
      const toolbar = page.getByRole('toolbar', { name: /^Break/ })
      await toolbar.getByRole('button', { name: /^More for/ }).tap()
      await expect(page.getByRole('menu')).toBeVisible()
      const shown = await page.locator('.do, [role=menu]').allTextContents()
      await page.keyboard.press('Escape')
      await expect(page.getByRole('menu')).toHaveCount(0)
      return shown.join('\n')
    }
    const key = await page.getByRole('button', { name: 'append x=7, n1 to n2' }).getAttribute('data-key')
    for (const [target, faults] of [
      ['node n2', ['Crash', 'Pause', 'Cut off', 'wipe its disk', 'Slow down', 'ignore fsync', 'clock']],
      ['link n1 n2', ['Cut both ways', 'n1 → n2', 'Lose messages', 'Duplicate', 'Reorder', 'Hold']],
      [key!, ['Drop', 'Hold', 'Deliver now', 'Duplicate']],
    ] as const) {
      const offered = await titles(target)
      for (const fault of faults) expect(offered).toContain(fault)
    }
  })
})

test('nothing scrolls sideways at any width from 320 px on', { tag: '@nightly' }, async ({ page }) => {
  const expectNoneWide = async (what: string) => {
    for (const width of [320, 360, 640, 768, 1024, 1100]) {
      await page.setViewportSize({ width, height: 640 })
      const over = () =>
        page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)
      await expect.poll(over, { message: `${what} at ${width}` }).toBe(0)
    }
  }
  await openLab(page)
  await expectNoneWide('a lesson')
  await press(page, '1', 'x', '2', 'i', '3', 'z', 's')
  await expectNoneWide('a lesson with faults and Inspect')
  await openLab(page, SANDBOX)
  await expectNoneWide('a sandbox')
  await page.goto('./#/raft/nowhere?x=zzz')
  await expect(page.getByRole('alert')).toBeVisible()
  await expectNoneWide('a bad link')
  await page.goto('./#/gallery/appendix')
  await expect(page.getByRole('heading', { name: 'Raft', exact: true })).toBeVisible()
  await expectNoneWide('the gallery')
})
