// The same coordinator crash under a saga, which leaves an order half done, and under two-phase commit, which blocks.

import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { expect, inspect, labState, node, openLab, press, test } from './page.ts'
import { openStory, seek } from './stories.ts'

async function openBeside(page: Page): Promise<void> {
  await openStory(page, '#/transactions/orchestrator-dies', 'end')
  await inspect(page, 'Branches')
  await page.evaluate(() =>
    window.netsplit.lab.compare({ name: '2PC', settings: { protocol: 'twoPhase' } }).then(() => {}),
  )
  await seek(page, 700)
}

/** A metric of both runs, in milliseconds. */
async function numbers(page: Page, title: string): Promise<readonly [here: number, there: number]> {
  const row = page.getByRole('row', { name: new RegExp(`^${title}`) })
  await expect(row).toBeVisible()
  const [here, there] = await row.getByRole('cell').allTextContents()
  const ms = (text = '') => Number.parseFloat(text.replace(',', ''))
  return [ms(here), ms(there)]
}

async function restartCoordinator(page: Page): Promise<void> {
  const panel = await inspect(page, 'Faults and rules')
  await panel.getByRole('button', { name: 'Heal: k1 crashed' }).click()
}

const STOCK = /^stock item=3\b/

test('a saga is half done where two-phase commit blocks, and completes after a restart', async ({ page }) => {
  await openBeside(page)
  const [halfHere, halfThere] = await numbers(page, 'longest partly committed')
  const [doubtHere, doubtThere] = await numbers(page, 'rows × time in doubt')
  expect(halfHere).toBeGreaterThan(500)
  expect(halfThere).toBe(0)
  expect(doubtHere).toBe(0)
  expect(doubtThere).toBeGreaterThan(1_000)

  const panel = await inspect(page, 'Transactions')
  const here = panel.locator('[data-side="0"]')
  const there = panel.locator('[data-side="1"]')
  await expect(here.getByRole('listitem').filter({ hasText: 'not started' })).toHaveCount(1)
  await expect(there.getByText('c2.1 waits for c1.1: item at stock')).toBeVisible()
  await expect(here.getByText('No transaction waits for a lock.')).toBeVisible()

  // Restart the coordinator before the story does. This applies only to the open run.
  await restartCoordinator(page)
  await inspect(page, 'Transactions')
  await seek(page, 'end')
  const { frame } = await labState(page)
  expect(frame.promises.every(({ broken }) => broken === null)).toBe(true)
  await expect(here.getByRole('row', { name: STOCK })).toBeVisible()
  await expect(here.getByRole('listitem').filter({ hasText: 'not started' })).toHaveCount(0)
})

test('two-phase commit stays in doubt until the coordinator restarts', async ({ page }) => {
  await openStory(page, '#/transactions/coordinator-dies')
  await seek(page, 700)
  await expect(node(page, 'stock')).toHaveAccessibleName(/^stock, in doubt, .*c1\.1 voted yes, locked/)
  await inspect(page, 'Clients')
  await expect(page.getByRole('list', { name: 'What is held now' })).toContainText(
    'stock, c1.1: in doubt: keeps its locks',
  )
  await restartCoordinator(page)
  await inspect(page, 'Clients')
  await seek(page, 'end')
  await expect(page.getByRole('list', { name: 'What is held now' })).toHaveCount(0)
  const { frame } = await labState(page)
  expect(frame.promises.every(({ broken }) => broken === null)).toBe(true)
  expect(frame.transactions!.holds.every(({ untilUs }) => untilUs !== null)).toBe(true)
})

test('O opens the Transactions tab, and axe finds nothing', async ({ page }) => {
  await openLab(page, '#/transactions/bank-total')
  await press(page, 'o')
  await expect(page.getByRole('region', { name: 'Transaction status' })).toBeVisible()
  await expect(page.getByRole('table', { name: /^Data visible/ })).toContainText('on all accounts')
  expect(await findings(page)).toEqual([])
})
