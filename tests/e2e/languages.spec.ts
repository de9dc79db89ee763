// The page is in English whatever the browser's locale: every dialog and menu opens, and runs from left to right.

import type { Page } from '@playwright/test'
import type { OpenDialog } from '../../src/ui/state/view.ts'
import { closeDialog, expect, inspect, node, openLab, settled, test } from './page.ts'

async function choose(page: Page, tab: string, menu: string | RegExp, item: string): Promise<void> {
  await inspect(page, tab)
  await page.getByRole('button', { name: menu }).click()
  await page.getByRole('menuitem', { name: item }).click()
}

/** Only systems that are written as text have these: load.spec.ts opens them. */
type OfLoad = 'knee' | 'estimate'

/** How to open each dialog once a node has crashed. A new kind of dialog does not compile without an entry. */
const DIALOGS: Readonly<Record<Exclude<OpenDialog['kind'], OfLoad>, (page: Page) => Promise<void>>> = {
  palette: (page) => page.keyboard.press('Control+k'),
  choice: async (page) => {
    await node(page, 'n2').click({ button: 'right' })
    await page.getByRole('menuitem', { name: 'Change several voters…' }).click()
  },
  compare: (page) => page.keyboard.press('c'),
  keys: (page) => page.keyboard.press('?'),
  share: (page) => page.keyboard.press('y'),
  go: (page) => page.keyboard.press('g'),
  odds: (page) => page.keyboard.press('u'),
  until: (page) => page.keyboard.press('Shift+g'),
  branches: (page) => choose(page, 'Branches', /^Branch: /, 'Rename, remove or compare'),
  impact: async (page) =>
    (await inspect(page, 'Faults and rules')).getByRole('button', { name: /^n1 crashed/ }).click(),
  cut: (page) => choose(page, 'Faults and rules', 'Choose a fault', 'Cut off nodes you choose'),
  fault: (page) => choose(page, 'Faults and rules', 'Choose a fault', 'Lose messages everywhere'),
  sheet: async (page) => {
    await page.setViewportSize({ width: 360, height: 740 })
    await settled(page)
    await node(page, 'n2').click({ button: 'right' })
  },
}

async function openEveryMenu(page: Page): Promise<void> {
  const buttons = page.locator('button:is([aria-haspopup=menu], [aria-haspopup=true]):visible')
  const menu = page.getByRole('menu')
  const count = await buttons.count()
  expect(count).toBeGreaterThan(3)
  for (let n = 0; n < count; n++) {
    await buttons.nth(n).click()
    await expect(menu).toHaveCSS('direction', 'ltr')
    await page.keyboard.press('Escape')
    await expect(menu).toHaveCount(0)
  }
}

async function openEveryDialog(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog')
  for (const [kind, open] of Object.entries(DIALOGS)) {
    await test.step(`the dialog ${kind}`, async () => {
      await open(page)
      // The first lazy dialog may still be loading.
      await expect(dialog).toHaveCSS('direction', 'ltr', { timeout: 20_000 })
      await closeDialog(page)
    })
  }
}

test.use({ locale: 'ar-EG', viewport: { width: 1440, height: 900 } })

test('every menu and every dialog opens', { tag: '@nightly' }, async ({ page }) => {
  test.slow()
  await openLab(page, '#/raft/leader-dies?see=layout:debugging')
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n1' }))
  await settled(page)
  await openEveryMenu(page)
  await openEveryDialog(page)
})
