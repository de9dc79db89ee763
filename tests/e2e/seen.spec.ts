// Seeing as one node: the page shows only what that node knows, until Escape or Shift+V.

import type { Page } from '@playwright/test'
import { expect, inspect, labState, node, press, test } from './page.ts'
import { openStory, seek } from './stories.ts'

const knowledge = (page: Page, id = 'n1') => page.getByRole('region', { name: `What ${id} knows` })

/** n1 is cut off with n2, and n4 leads the other side. */
async function cutOff(page: Page): Promise<void> {
  await openStory(page, '#/raft/two-leaders', 1300)
}

test('a leader that is cut off does not know about the new leader', async ({ page }) => {
  await cutOff(page)
  await expect(node(page, 'n4')).toHaveAccessibleName(/leader, term 2/)
  await inspect(page, 'Faults and rules')
  await expect(page.locator('.stage .wall-edge')).toHaveCount(1)
  await node(page, 'n1').click()
  await press(page, 'Shift+v')
  await expect(page.locator('.lesson-caption')).toHaveText('You see only what n1 knows.')
  await expect(node(page, 'n1')).toHaveAccessibleName(/leader, term 1/)
  await expect(node(page, 'n4')).toHaveAccessibleName(
    /follower, term 1, heard (9\d\d|1,\d\d\d) ms ago, as last heard/,
  )
  await expect(page.locator('.stage .wall-edge')).toHaveCount(0)
  await expect(page.locator('.chip')).toHaveCount(0)
  await expect(knowledge(page)).toContainText('leader, term 1 (this node)')
  await expect(
    knowledge(page)
      .getByRole('button', { name: /heard .* ago/ })
      .first(),
  ).toBeVisible()
  await expect(page.locator('.lab')).not.toContainText('term 2')
  await page.keyboard.press('Escape')
  await expect(knowledge(page)).toBeHidden()
  await expect(node(page, 'n4')).toHaveAccessibleName(/leader, term 2/)
  await expect(page.locator('.chip')).toHaveCount(1)
})

test('the view follows the playhead, and Shift+V ends it', async ({ page }) => {
  await cutOff(page)
  await node(page, 'n1').click()
  await inspect(page, 'Node state')
  await page.getByRole('button', { name: /^See as n1/ }).click()
  await expect(knowledge(page)).toBeVisible()
  await seek(page, 3400)
  await expect(node(page, 'n1')).toHaveAccessibleName(/follower, term 2/)
  await expect(node(page, 'n4')).toHaveAccessibleName(/leader, term 2/)
  await press(page, 'ArrowLeft')
  await expect(knowledge(page)).toBeVisible()
  await press(page, 'Shift+v')
  await expect(knowledge(page)).toBeHidden()
  expect((await labState(page)).seen).toBeNull()
})

test('a client’s view opens from the palette, and has only its own operations', async ({ page }) => {
  await cutOff(page)
  await page.keyboard.press('Control+k')
  await page.keyboard.type('see as c3')
  await page.keyboard.press('Enter')
  await expect(knowledge(page, 'c3')).toBeVisible()
  const { seen } = await labState(page)
  expect(seen?.frame.operations.every(({ client }) => client === 'c3')).toBe(true)
  await page.getByRole('button', { name: 'See everything' }).click()
  await expect(knowledge(page, 'c3')).toBeHidden()
})
