// Branches: forking and returning, comparing two runs, and running 200 futures.

import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { expect, inspect, labState, openLab, press, settled, test } from './page.ts'
import { seek } from './stories.ts'

async function crashAt(page: Page, ms: number, node: string): Promise<void> {
  await page.evaluate(
    async ([at, id]) => {
      await window.netsplit.seek(at)
      await window.netsplit.inject({ kind: 'crash', node: id })
    },
    [ms, node] as const,
  )
  await settled(page)
}

test('a fault forks the run, and Escape returns to the unchanged main branch', { tag: '@main' }, async ({
  page,
}) => {
  await openLab(page, '#/raft/two-leaders')
  const main = await page.evaluate(async () => (await window.netsplit.seek(1500)).fingerprint)
  await crashAt(page, 1000, 'n4')
  await inspect(page, 'Branches')
  await expect(page.getByRole('button', { name: 'Branch: Crash n4, 2 of 2' })).toBeVisible()
  expect(await page.evaluate(async () => (await window.netsplit.seek(1500)).fingerprint)).not.toBe(main)
  await press(page, '0', 'Escape')
  await expect(page.getByRole('button', { name: 'Branch: main, 1 of 2' })).toBeVisible()
  expect(await page.evaluate(async () => (await window.netsplit.seek(1500)).fingerprint)).toBe(main)
  await page.getByRole('button', { name: 'Branch: main, 1 of 2' }).click()
  await page.getByRole('menuitem', { name: /^Crash n4/ }).click()
  await expect(page.getByRole('button', { name: 'Branch: Crash n4, 2 of 2' })).toBeVisible()
})

/** Crashes n2 on main, n3 on that branch, and n4 on main. The last branch stays open. */
async function threeBranches(page: Page): Promise<void> {
  await openLab(page, '#/raft/two-leaders')
  await crashAt(page, 600, 'n2')
  await seek(page, 1200)
  await crashAt(page, 900, 'n3')
  await page.evaluate(() => window.netsplit.lab.branch('main'))
  await crashAt(page, 1000, 'n4')
  await inspect(page, 'Branches')
}

test('undo pressed before the worker has applied a fault undoes it', async ({ page }) => {
  await openLab(page, '#/raft/two-leaders')
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await page.keyboard.press('Control+z')
  await settled(page)
  expect((await labState(page)).branches.map(({ name }) => name)).toEqual(['main'])
  await page.keyboard.press('Control+y')
  await page.keyboard.press('h')
  await settled(page)
  expect((await labState(page)).run.interventions.at(-1)?.title).toBe('Heal everything')
})

test('the tree lists every branch, and opens one by mouse or keyboard', async ({ page }) => {
  await threeBranches(page)
  const tree = page.getByRole('listbox', { name: 'Branches' })
  await expect(tree.getByRole('option')).toHaveCount(4)
  await expect(tree.getByRole('option', { name: 'Crash n3, leaves Crash n2 at 900 ms' })).toBeAttached()
  await tree.getByRole('option', { name: /^Crash n2/ }).click()
  await expect(page.getByRole('button', { name: 'Branch: Crash n2, 2 of 4' })).toBeVisible()
  await expect(tree.getByRole('option', { selected: true })).toHaveAccessibleName(/^Crash n2/)
  await tree.getByRole('option', { selected: true }).focus()
  await press(page, 'End', 'Enter')
  await expect(tree.getByRole('option', { selected: true })).toHaveAccessibleName(/^Crash n3/)
  await press(page, ',')
  await expect(page.getByRole('button', { name: 'Branch: Crash n2, 2 of 4' })).toBeVisible()
  await press(page, '.', '.')
  await expect(page.getByRole('button', { name: 'Branch: Crash n4, 4 of 4' })).toBeVisible()
  expect(await findings(page)).toEqual([])
})

test('a branch is renamed and removed in the list of branches, and undo brings both back', async ({
  page,
}) => {
  await threeBranches(page)
  await page.getByRole('button', { name: /^Branch:/ }).click()
  await page.getByRole('menuitem', { name: /^Rename, remove/ }).click()
  const list = page.getByRole('dialog', { name: 'Branches' })
  await list.getByRole('button', { name: 'Rename Crash n2' }).click()
  await page.keyboard.type('one follower fewer')
  await page.keyboard.press('Enter')
  await expect(list.getByRole('button', { name: 'Show one follower fewer' })).toBeVisible()
  await expect(list.getByText('leaves one follower fewer at 900 ms')).toBeVisible()
  await expect(list.getByRole('button', { name: 'Remove main' })).toBeDisabled()
  expect(await findings(page)).toEqual([])
  await list.getByRole('button', { name: 'Remove Crash n4' }).click()
  const isInside = () => document.activeElement?.closest('[role=dialog]') != null
  expect(await page.evaluate(isInside), 'the focus stays in the dialog').toBe(true)
  await list.getByRole('button', { name: 'Remove one follower fewer' }).click()
  await expect(list.getByText('leaves main at 600 ms')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Branch: main, 1 of 2' })).toBeVisible()
  await press(page, 'Control+z', 'Control+z', 'Control+z')
  await expect(page.getByRole('button', { name: 'Branch: Crash n4, 4 of 4' })).toBeVisible()
  const names = (await labState(page)).branches.map(({ name }) => name)
  expect(names).toEqual(['main', 'Crash n2', 'Crash n3', 'Crash n4'])
})

test('comparing two runs shows where they diverge and how their metrics differ', async ({ page }) => {
  await openLab(page, '#/raft/quorum-lost')
  await crashAt(page, 350, 'n2')
  await page.evaluate(() => window.netsplit.lab.predict('skip'))
  await seek(page, 800)
  await press(page, 'c')
  const finder = page.getByRole('dialog', { name: 'Compare with' })
  await finder.getByRole('menuitem', { name: 'Compare with the branch main' }).click()
  await expect(page.locator('.versus h2')).toHaveText(['Crash n2', 'main'])
  await inspect(page, 'Branches')
  await expect(page.getByText('Because “Crash n2” is done only here.')).toBeVisible()
  const row = page.getByRole('row', { name: /writes answered/ })
  await expect(row).toContainText('of')
  expect(await findings(page)).toEqual([])
  await page
    .getByRole('button', { name: /, event/ })
    .filter({ hasText: '350 ms' })
    .click()
  await settled(page)
  expect((await labState(page)).frame.now?.text).toContain('crash')
  await press(page, 'c')
  await expect(page.locator('.versus')).toBeHidden()
})

test('a rule and a setting are compared from where they are changed', async ({ page }) => {
  await openLab(page, '#/raft/two-leaders')
  await inspect(page, 'Faults and rules')
  await page.getByRole('button', { name: 'Compare with Reads changed' }).click()
  await page.getByRole('menuitem').first().click()
  await expect(page.locator('.versus h2')).toHaveText([/^“Reads”/, /^“Reads”/])
  await press(page, 'c')
  await page.getByRole('button', { name: 'Compare with Votes more than once in a term changed' }).click()
  await page.getByRole('menuitem').first().click()
  await expect(page.locator('.versus h2').last()).toContainText('a rule left out: Votes more than once')
})

test('two hundred futures are counted, and one can be opened', async ({ page }) => {
  await openLab(page, '#/raft/leader-dies')
  await seek(page, 430)
  await inspect(page, 'Branches')
  await page.getByRole('button', { name: 'Run 200 futures' }).click()
  await expect(page.getByRole('status').filter({ hasText: '200 futures' })).toBeVisible({ timeout: 30_000 })
  await expect(page.getByText('delayed requests')).toBeVisible()
  expect(await findings(page)).toEqual([])
  await page.getByRole('button', { name: 'Open the longest' }).click()
  await expect(page.getByRole('button', { name: 'Branch: Change the random seed, 2 of 2' })).toBeVisible()
})

test('an open question stays in view beside a comparison', async ({ page }) => {
  await openLab(page, '#/raft/leader-dies')
  await page.getByRole('button', { name: 'Kill the leader' }).click()
  const question = page.locator('.lesson-question')
  await expect(question).toBeVisible()
  await press(page, 'c')
  await page.getByRole('menuitem').first().click()
  await expect(page.locator('.versus')).toBeVisible()
  await expect(question).toBeInViewport()
})
