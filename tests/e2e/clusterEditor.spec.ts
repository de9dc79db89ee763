// The board by mouse and by keys, and regions in the run that comes of it.

import type { Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { expect, labState, openLab, press, statusOf, test } from './page.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const lineOf = (page: Page) => page.getByRole('textbox', { name: 'The cluster in one line' })

async function choose(page: Page, menu: string, name: string): Promise<void> {
  await button(page, menu).click()
  await page.getByRole('menuitem', { name }).click()
  await expect(page.getByRole('menu')).toBeHidden()
}

async function write(page: Page, text: string): Promise<void> {
  await expect(page.locator('input:focus')).toBeVisible()
  await page.keyboard.type(text)
  await press(page, 'Enter')
}

test('a cluster is sketched on an empty board, and a region is cut off, lost and brought back', async ({
  page,
}) => {
  await openLab(page, '#/raft/own')
  await choose(page, 'Start from', 'Empty board')
  await expect(page.locator('#board-problem')).toContainText('at least 1 server')
  const { x, y } = (await page.getByRole('group', { name: 'Nodes and regions' }).boundingBox())!
  const drag = async (fromX: number, fromY: number, toX: number, toY: number): Promise<void> => {
    await page.mouse.move(x + fromX, y + fromY)
    await page.mouse.down()
    await page.mouse.move(x + toX, y + toY, { steps: 2 })
    await page.mouse.up()
  }
  for (const left of [100, 350, 620]) await page.mouse.click(x + left, y + 150)
  await write(page, 'n1')
  await expect(page.getByText('The name n1 is taken')).toBeVisible()
  await write(page, '0')
  await drag(30, 60, 200, 240)
  await write(page, 'eu')
  await drag(560, 60, 780, 240)
  await write(page, 'us')
  await expect(page.locator('#board-problem')).toContainText('n2 is in no region')
  await drag(360, 150, 110, 170)
  await button(page, 'eu to us: 30 ms').click()
  await write(page, '24')
  await expect(page.locator('.board mark')).toHaveText('-24ms-')
  await button(page, 'Tidy up').click()
  await expect(lineOf(page)).toHaveValue('eu[n1 + n2] -24ms- us[n10]')
  expect(await findings(page)).toEqual([])

  await button(page, 'Watch it run').click()
  await choose(page, 'Region eu', 'Cut off eu')
  await expect(page.locator('.stage .wall-bent')).toHaveCount(1)
  await choose(page, 'Region eu', 'Take down eu')
  await expect.poll(() => statusOf(page, 'n2')).toBe('crashed')
  await choose(page, 'Region eu', 'Bring back eu')
  await expect.poll(async () => (await labState(page)).frame.faults).toEqual([])
})

test('keys, commands and the line build too, and a step shows the run', async ({ page }) => {
  await openLab(page, '#/raft/own')
  await expect(lineOf(page)).toBeVisible()
  await press(page, 'n', 'Enter')
  await write(page, 'witness')
  await press(page, 'ArrowDown')
  await expect(lineOf(page)).toHaveValue(/witness\(at/)
  await press(page, 'Delete')
  await expect(lineOf(page)).not.toHaveValue(/witness/)
  await press(page, 'Control+z', 'Control+z', 'Control+k')
  await page.keyboard.type('Add a region')
  await press(page, 'Enter')
  await expect(page.getByLabel('Name of region1')).toBeFocused()
  await write(page, 'eu')
  await expect(lineOf(page)).toHaveValue('eu[n1 + n2 + n3 + c1 + witness]')

  await lineOf(page).fill('n1 + n2:toaster')
  await press(page, 'Enter')
  await expect(page.locator('.board mark')).toHaveText('n2:toaster')
  await expect(button(page, 'Server witness in eu')).toBeVisible()
  await lineOf(page).fill('n*5')
  await press(page, 'Enter', 'Tab', 'ArrowRight')
  await expect(button(page, 'Edit the cluster')).toBeVisible()
  expect(await statusOf(page, 'n5')).toBe('up')
})

test('a system under load loses a region too', async ({ page }) => {
  await openLab(page, ownLink('load', 'eu[users + api] -40ms- us[db]; users -> api -> db'))
  await choose(page, 'Choose a fault', 'Take down us')
  await expect.poll(() => statusOf(page, 'db')).toBe('crashed')
})
