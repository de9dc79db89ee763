// A system under load: its components take the same faults as nodes.

import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { expect, inspect, labState, openLab, press, settled, test } from './page.ts'
import { openStory, stage } from './stories.ts'

test('the database is found by keyboard and paused, and says so', { tag: '@nightly' }, async ({ page }) => {
  await openLab(page, '#/load/stays-down')
  const users = stage(page).getByRole('button', { name: /^users, users/ })
  const db = stage(page).getByRole('button', { name: /^db, store/ })
  await expect(db).toBeVisible()
  await expect(stage(page).getByRole('button', { name: /^users calls db \d+ times per second/ })).toHaveCount(
    1,
  )

  await users.focus()
  await press(page, 'ArrowRight')
  await expect(db).toBeFocused()
  await press(page, 'Enter')
  await expect(db).toHaveAttribute('aria-pressed', 'true')
  await press(page, 'z')
  await settled(page)
  const { frame } = await labState(page)
  expect(frame.flow?.boxes.map(({ node, status }) => [node, status])).toEqual([
    ['users', 'up'],
    ['db', 'paused'],
  ])
  await expect(stage(page).getByRole('button', { name: /^db, store, paused/ })).toBeVisible()

  await inspect(page, 'Charts')
  await page.getByRole('button', { name: /^Speed/ }).click()
  await page.getByRole('menuitemcheckbox', { name: /single requests/ }).click()
  await expect(page.getByRole('button', { name: 'Speed: 0.001×' })).toBeVisible()
  expect(await findings(page, { within: '.area-stage' })).toEqual([])
})

async function command(page: Page, words: string): Promise<void> {
  await press(page, 'Control+k')
  await page.getByRole('combobox').or(page.getByRole('searchbox')).first().fill(words)
  await press(page, 'Enter')
  await settled(page)
}

const inTimeAtEnd = (page: Page) =>
  page.evaluate(async () => {
    const { lab } = window.netsplit
    await lab.seek({ to: 'end' })
    const { frame, compare } = lab.getState()
    const answered = (metrics: typeof frame.metrics) =>
      metrics.find(({ title }) => title.startsWith('goodput'))?.amount
    return { here: answered(frame.metrics), there: compare === null ? null : answered(compare.frame.metrics) }
  })

test('the fault is healed and it stays down, until retries get a budget', { tag: '@nightly' }, async ({
  page,
}) => {
  await openStory(page, '#/load/stays-down')
  expect((await inTimeAtEnd(page)).here).toBe(0)
  await inspect(page, 'Guarantees')
  await expect(page.getByText(/^Service recovers in time after a fault/).first()).toBeVisible()

  // Half a second after the heal, in a branch.
  await page.evaluate(async () => {
    const { lab } = window.netsplit
    const heal = lab.getState().run.interventions.at(-1)!
    await lab.seek({ us: heal.atUs + 500_000 })
  })
  await command(page, 'Put back the rule: Retries without a budget')
  await command(page, 'Put back the rule: Processes expired requests')
  await press(page, 'c')
  await page
    .getByRole('dialog', { name: 'Compare with' })
    .getByRole('menuitem', { name: 'Compare with the branch main' })
    .click()
  await settled(page)
  await expect(page.locator('.versus')).toBeVisible()
  const { here, there } = await inTimeAtEnd(page)
  expect(here).toBeGreaterThan(100)
  expect(there).toBe(0)
})

test('a design whose state explodes ends early, and the page says why', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, '#/load/own')
  await page.evaluate(async () => {
    await window.netsplit.lab.setLine('users(2000/s, 1000 jobs each) -> jobs -> worker')
  })
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  await page.evaluate(() => window.netsplit.lab.seek({ us: 20_000_000 }).then(() => {}))
  await page.keyboard.press('ArrowRight')
  await expect(page.getByText(/exceeds the limit of 50 MB/).first()).toBeVisible()
  await page.getByRole('button', { name: 'Find the capacity limit' }).click()
  await expect(page.getByRole('dialog')).toContainText(/could not finish\. The run stopped .* 200 MB/, {
    timeout: 30_000,
  })
})
