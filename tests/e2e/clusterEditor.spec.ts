// Editing a cluster on the stage by mouse and by keyboard, and losing a region in the run that results.

import type { Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { button, field } from './canvas.ts'
import { expect, inspect, moment, node, openLab, press, settled, test } from './page.ts'
import { stageProblems } from './screens.ts'

const lineOf = (page: Page) => field(page, 'The cluster in one line')

async function choose(page: Page, menu: string, name: string): Promise<void> {
  await button(page, menu).click()
  await page.getByRole('menuitem', { name }).click()
  await expect(page.getByRole('menu')).toBeHidden()
}

async function write(page: Page, name: string, text: string): Promise<void> {
  await field(page, name).fill(text)
  await press(page, 'Enter')
}

async function moveTo(page: Page, id: string, region: string): Promise<void> {
  await node(page, id).click()
  await page.getByRole('combobox', { name: 'Region' }).selectOption({ label: region })
  await settled(page)
}

test('a cluster is spread over regions, and one is cut off, lost and brought back', async ({ page }) => {
  await openLab(page, '#/raft/own')
  await node(page, 'n3').click()
  await write(page, 'Name', 'n1')
  await expect(page.getByText('The name n1 is taken')).toBeVisible()
  await write(page, 'Name', 'n10')
  await moveTo(page, 'n1', 'A new region')
  await write(page, 'Region 1', 'eu')
  await moveTo(page, 'n10', 'A new region')
  await write(page, 'Region 2', 'us')
  await write(page, 'eu to us', '24')
  await expect(lineOf(page)).toHaveValue('eu[n1 + n2 + c1] -24ms- us[n10]')
  await expect(page.locator('.stage-region')).toHaveText(['eu', 'us'])
  await expect(page.locator('.stage-foot')).toContainText('eu–us 24 ms')
  expect(await stageProblems(page)).toEqual([])
  expect(await findings(page)).toEqual([])

  await button(page, 'Run it').click()
  await choose(page, 'Network faults', 'Cut off eu')
  await expect(page.getByRole('button', { name: /^Heal the partition/ })).toHaveCount(1)
  await choose(page, 'Network faults', 'Take down eu')
  await expect(node(page, 'n2')).toContainText('crashed')
  await choose(page, 'Network faults', 'Bring back eu')
  await expect.poll(async () => (await moment(page)).faults).toEqual([])
})

test('a cluster without servers says so and does not run', async ({ page }) => {
  await openLab(page, `${ownLink('raft', 'n1 + c1')}&see=board:open`)
  await expect(lineOf(page)).toBeVisible()
  await node(page, 'n1').click()
  await button(page, 'Remove n1').click()
  await expect(page.locator('#cluster-problem')).toContainText('at least 1 server')
  await button(page, 'Run it').click()
  await expect(page.locator('.notice')).toContainText('It cannot run yet')
  await button(page, 'Add server').click()
  await button(page, 'Run it').click()
  await expect(button(page, 'Pause')).toBeVisible()
})

test('keys, commands and the line edit it too', async ({ page }) => {
  await openLab(page, '#/raft/own')
  await expect(lineOf(page)).toBeVisible()
  await press(page, 'n')
  await write(page, 'Name', 'witness')
  await expect(lineOf(page)).toHaveValue(/witness/)
  await node(page, 'witness').focus()
  await press(page, 'Delete')
  await expect(node(page, 'witness')).toHaveCount(0)
  await press(page, 'Control+z', 'Control+k')
  await page.keyboard.type('Add client')
  await press(page, 'Enter')
  await expect(lineOf(page)).toHaveValue('n1 + n2 + n3 + c1 + witness + c2')

  await write(page, 'The cluster in one line', 'n1 + n2:toaster')
  await expect(page.locator('.cluster-text mark')).toHaveText('n2:toaster')
  await expect(node(page, 'witness')).toBeVisible()
  await write(page, 'The cluster in one line', 'n*5')
  await press(page, 'Tab', 'Shift+e')
  await expect(page.getByRole('toolbar', { name: 'Tools' })).toBeVisible()
  await expect(node(page, 'n5')).toContainText(/leader|follower/)
})

test('a system under load loses a region too', async ({ page }) => {
  await openLab(page, ownLink('load', 'eu[users + api] -40ms- us[db]; users -> api -> db'))
  await inspect(page, 'Faults and rules')
  await choose(page, 'Choose a fault', 'Take down us')
  await expect.poll(async () => (await moment(page)).faults).toEqual(['db crashed'])
})
