// Preferences and links of version 0.1 name layouts and tabs that no longer exist. Each opens its nearest equivalent.

import type { Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { button, component } from './canvas.ts'
import { expect, openLab, test } from './page.ts'

/** As version 0.1 stored them. */
const DEBUGGING_PREFS =
  '{"theme":"dark","isLarge":true,"keysOn":true,"stopsAtViolation":true,"layout":"debugging","sizes":{}}'

const openTab = (page: Page) =>
  page.getByRole('tablist', { name: 'Inspect' }).getByRole('tab', { selected: true })

for (const [layout, viewport] of [
  ['debugging', { width: 1366, height: 657 }],
  ['debugging', { width: 390, height: 844 }],
  ['presenting', { width: 1366, height: 657 }],
] as const)
  test(`the stored ${layout} layout opens designs with their canvas and Grade at ${viewport.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await page.goto('./#/gallery')
    await page.evaluate(
      (prefs) => localStorage.setItem('netsplit.prefs', prefs),
      DEBUGGING_PREFS.replace('debugging', layout),
    )
    await page.goto('about:blank')
    await openLab(page, stockLink('load/own'))
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    await expect(page.locator('html')).toHaveAttribute('data-scale', 'large')
    if (viewport.width === 390) await button(page, 'Faults').click()
    for (const each of [component(page, 'api'), button(page, 'Add: Cache'), button(page, 'Crash')])
      await expect(each).toBeInViewport({ ratio: 0.99 })

    await openLab(page, stockLink('load/url-shortener'))
    for (const each of [component(page, 'db'), button(page, 'Grade')])
      await expect(each).toBeInViewport({ ratio: 0.99 })

    await openLab(page)
    await expect(openTab(page)).toHaveText(layout === 'debugging' ? ['Messages'] : [])
    await expect(page.locator('[data-presenting]')).toHaveCount(layout === 'presenting' ? 1 : 0)
  })

const RAFT = 'raft/leader-dies'
const RING = 'hashing/node-joins'

/** The scenario, the values of `see`, the tab that opens, and a button that is pressed in it. */
const LINKS: readonly (readonly [id: string, see: string, tab: string | null, pressed?: string])[] = [
  [RAFT, 'layout:learning', null],
  [RAFT, 'layout:debugging', 'Messages'],
  [RAFT, 'tab:story', 'Events'],
  [RAFT, 'tab:feed', 'Events'],
  [RAFT, 'select:node:n2 tab:node', 'Node state'],
  [RAFT, 'tab:rules', 'Faults and rules'],
  [RAFT, 'tab:history', 'Clients'],
  [RAFT, 'tab:outline', 'Node state'],
  [RAFT, 'phone:cluster', null],
  [RAFT, 'phone:time span:100ms', 'Clients'],
  [RAFT, 'phone:log', 'Logs'],
  [RAFT, 'phone:why', 'Events'],
  [RAFT, 'tab:rules phone:why', 'Faults and rules'],
  [RAFT, 'time:charts', 'Charts'],
  [RAFT, 'layout:debugging diagram:closed', 'Events'],
  [RAFT, 'diagram:event', 'Messages', 'By event'],
  [RING, 'stage:cluster', null],
  [RING, 'stage:ring bars:held', 'Placement', 'Loads'],
  [RING, 'stage:table', 'Placement', 'Table'],
  [RING, 'stage:schemes', 'Placement', 'Schemes'],
  ['transactions/coordinator-dies', 'stage:transactions', 'Transactions'],
]

const linkTo = (id: string, see: string) => [stockLink(id), ...see.split(' ')].join('&see=')

test('released see= values open their nearest equivalent', { tag: '@main' }, async ({ page }) => {
  for (const [id, see, tab, pressed] of LINKS) {
    await openLab(page, linkTo(id, see))
    await expect(openTab(page), see).toHaveText(tab === null ? [] : [tab])
    if (pressed)
      await expect(
        page.locator('.drawer :is([aria-pressed=true], [aria-checked=true])', { hasText: pressed }),
      ).toBeVisible()
    expect(await page.locator('.notice').textContent(), see).toBe('')
  }
  await openLab(page, linkTo('raft/own', 'board:open'))
  await expect(button(page, 'Presets')).toBeVisible()
  await openLab(page, linkTo('load/own', 'view:sandbox'))
  await expect(button(page, 'Edit the design')).toBeVisible()
  await openLab(page, linkTo(RAFT, 'layout:presenting'))
  await expect(page.locator('html')).toHaveAttribute('data-presenting')
})
