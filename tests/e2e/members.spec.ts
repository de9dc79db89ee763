// Raft membership changes under load: replacing a server, transferring leadership and a joint change.

import type { Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { expect, inspect, labState, node, openLab, settled, test } from './page.ts'

const LINK = `${ownLink('raft', 'n*3 + n4(spare) + n5(spare) + c1')}&set=snapshotAfter:8&set=workloadEveryUs:60000`

async function choose(page: Page, id: string, name: string): Promise<void> {
  await node(page, id).click({ button: 'right' })
  await page.getByRole('menuitem', { name }).click()
}

async function runUntil(page: Page, ms: number): Promise<void> {
  await settled(page)
  await page.evaluate((at) => window.netsplit.seek(at), ms)
  await settled(page)
}

test('a server is replaced under load, the new one takes over, and two change at once', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, LINK)
  const { nodes } = (await labState(page)).frame.cluster
  const old = nodes.find(({ letter }) => letter === 'F')!.id
  await expect(node(page, 'n4')).toHaveAccessibleName(/^n4, spare/)

  await choose(page, old, 'Replace with n4')
  await runUntil(page, 2_500)
  await expect(node(page, old)).toHaveAccessibleName(new RegExp(`^${old}, removed`))
  await inspect(page, 'Logs')
  await expect(page.getByRole('row', { name: /^n4 snapshot to \d+/ })).toBeVisible()

  await choose(page, 'n4', 'Transfer leadership here')
  await runUntil(page, 2_600)
  await expect(node(page, 'n4')).toHaveAccessibleName(/^n4, leader, .*majority: 2 of n\d n\d n4/)

  await choose(page, 'n5', 'All actions…')
  await page.getByRole('menuitem', { name: 'Change several voters…' }).click()
  const change = page.getByRole('button', { name: 'Change', exact: true })
  await expect(change).toBeDisabled()
  for (const name of [old, 'n5']) await page.getByRole('checkbox', { name }).press('Space')
  await change.press('Enter')
  await runUntil(page, 3_500)
  await expect(node(page, 'n5')).toHaveAccessibleName(/majority: 3 of n1 n2 n3 n4 n5/)

  const { operations, promises } = (await labState(page)).frame
  const meanwhile = operations.filter(({ invokedUs }) => invokedUs > 2_000_000 && invokedUs < 3_400_000)
  expect(meanwhile.length).toBeGreaterThan(10)
  expect(meanwhile.filter(({ outcome }) => outcome !== 'ok')).toEqual([])
  expect(promises.filter(({ broken }) => broken !== null)).toEqual([])
  expect(await findings(page)).toEqual([])
})
