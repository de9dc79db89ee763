// The impact of a fault, opened from its chip or from the palette.

import type { Page } from '@playwright/test'
import { expect, inspect, labState, node, press, settled, test } from './page.ts'
import { openStory } from './stories.ts'

const dialog = (page: Page) => page.getByRole('dialog', { name: /^What it affected/ })

async function crashed(page: Page): Promise<void> {
  await openStory(page, '#/raft/leader-dies', 'end')
  await inspect(page, 'Faults and rules')
}

test('the chip opens it by keyboard, and each line links to its event', async ({ page }) => {
  await crashed(page)
  await page.locator('.chip-title').focus()
  await page.keyboard.press('Enter')
  await expect(dialog(page).getByRole('heading', { level: 3 })).toHaveText([
    '1 operation touched',
    '2 timers cancelled',
    '43 messages lost',
  ])
  const first = dialog(page)
    .getByRole('button', { name: /n4→n1 AppendEntriesReply.*n1 is down/ })
    .first()
  await first.focus()
  await page.keyboard.press('Enter')
  await expect(dialog(page)).toBeHidden()
  await settled(page)
  const { frame } = await labState(page)
  expect(frame.now).toMatchObject({
    kind: 'lost',
    detail: expect.stringContaining('n4→n1 AppendEntriesReply'),
  })
})

test('a fault that touched nothing says so; one that is healed keeps its impact', async ({ page }) => {
  await crashed(page)
  await page.evaluate(() => window.netsplit.inject({ kind: 'cut', name: 'idle', links: [['c1', 'c2']] }))
  await page.getByRole('button', { name: /^idle no effect on this run/ }).click()
  await expect(dialog(page)).toContainText('It changed nothing in this run')
  await page.keyboard.press('Escape')
  await node(page, 'n3').click()
  await press(page, 'h')
  await expect(page.locator('.chip')).toHaveCount(0)
  await page.keyboard.press('Control+k')
  await page.keyboard.type('what it affected crash n1')
  await page.keyboard.press('Enter')
  await expect(dialog(page).getByRole('heading', { name: '43 messages lost' })).toBeVisible()
})
