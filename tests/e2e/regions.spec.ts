// Losing a whole region on the Design page.

import type { Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { button, component, zoomInto } from './canvas.ts'
import { expect, moment, node, openLab, test } from './page.ts'

test.use({ hasTouch: true })

const DESIGN =
  'us[users(100/s, 50% writes) -> lb -> api x2] -40ms- eu[api -> db(semi-sync, 2 replicas)]; us[db]'

const item = (page: Page, name: string) => page.getByRole('menuitem', { name })
const expectFaults = (page: Page, count: number) =>
  expect.poll(async () => (await moment(page)).faults).toHaveLength(count)

async function open(page: Page, text: string): Promise<void> {
  await openLab(page, ownLink('load', text))
  await expect(button(page, 'Pause')).toBeVisible()
}

test('a region goes down, comes back and is undone in one action each', { tag: '@nightly' }, async ({
  page,
}) => {
  await open(page, DESIGN)
  await page.getByRole('radio', { name: 'Results' }).click()
  const account = page.getByRole('region', { name: 'What happened' })
  const p99 = page.getByTitle(/^Successful requests/).getByRole('definition')
  await expect(p99).toHaveText(/\d ms/)
  await button(page, 'Region').press('Enter')
  await expect(item(page, 'Take down us')).toBeFocused()
  await page.keyboard.press('Enter')
  await expectFaults(page, 4)
  await expect(account).toContainText('You crash')
  await expect(p99).toHaveText('–')

  await button(page, 'Region').tap()
  await item(page, 'Bring back us').tap()
  await expect(account).toContainText('You restart')
  await expect(p99).toHaveText(/\d m?s/)
  await account.getByRole('button', { name: /^Undo/ }).click()
  await expect(account).not.toContainText('You restart')
  await expectFaults(page, 4)
  await account.getByRole('button', { name: /^Undo/ }).click()
  await expectFaults(page, 0)
})

test('the failover manager shows its region', { tag: '@nightly' }, async ({ page }) => {
  await open(page, DESIGN)
  await zoomInto(page, 'db')
  await expect(node(page, 'db-manager')).toContainText('no region')
  await node(page, 'db-manager').tap()
  await expect(page.getByRole('menu', { name: 'db-manager in no region' })).toBeVisible()
  await page.keyboard.press('Escape')
  await openLab(page, ownLink('load', 'users -> db(primary in us, replica in eu, failover manager in ap)'))
  await expect(component(page, 'db')).toContainText('in ap')
  await zoomInto(page, 'db')
  await expect(node(page, 'db-manager')).toContainText('ap')
})

test('a design without regions mentions none', async ({ page }) => {
  await open(page, 'users -> db(primary + 1 replica)')
  await zoomInto(page, 'db')
  await expect(node(page, 'db-manager')).toHaveText(/^Mmanager\s*$/)
  await expect(button(page, 'Crash')).toBeVisible()
  await expect(button(page, 'Region')).toHaveCount(0)
})
