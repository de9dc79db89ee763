// Practice: a task after a lesson's end, hints one at a time, faults by mouse or keyboard, and back to the story's end.

import { expect, labState, moment, node, openLab, press, settled, test } from './page.ts'

const TASK = /Crash one server so that a new leader/

test('a task is offered at the end of the story, solved by clicking, and left again', async ({ page }) => {
  await openLab(page)
  await page.getByRole('button', { name: 'Kill the leader' }).click()
  await page.getByRole('button', { name: 'It survives, and takes effect once' }).click()
  await settled(page)
  const offer = page.getByRole('button', { name: 'Practice' })
  await expect(offer).toHaveCount(0)
  while (!(await page.getByText('Takeaway:').isVisible())) await press(page, 'PageDown')
  const left = await moment(page)
  while (!(await page.locator('.tradeoff').isVisible())) await press(page, 'PageDown')

  await offer.click()
  await settled(page)
  const practice = page.getByRole('region', { name: TASK })
  await expect(practice).toContainText('No new leader has replied to c1 yet.')
  await expect(practice.getByText('Hint:')).toHaveCount(0)
  await practice.getByRole('button', { name: 'Hint' }).click()
  await expect(practice.getByText('Hint:')).toHaveCount(1)

  // Nothing done: the run goes to its end, and the task is still there.
  await practice.getByRole('button', { name: 'See what happens' }).click()
  await expect(practice).toContainText('No new leader has replied to c1 yet.')
  await practice.getByRole('button', { name: 'Try again' }).click()
  await settled(page)

  // Until n1 has sent the write on.
  for (let events = 0; (await moment(page)).atUs < 417_000 && events < 50; events++) await press(page, 'n')
  await node(page, 'n1').click()
  await press(page, 'x')
  await expect(practice).not.toContainText('Solved.')
  await practice.getByRole('button', { name: 'See what happens' }).click()
  await expect(practice).toContainText('Solved.')
  await expect(practice).toContainText('acknowledges x=7 to c1. The write survived the failover.')

  const met = await moment(page)
  await press(page, 'End')
  await practice.getByRole('button', { name: ' ms' }).click()
  await settled(page)
  expect(await moment(page)).toEqual(met)

  await practice.getByRole('button', { name: 'Back to the story' }).click()
  await settled(page)
  expect(await moment(page)).toEqual(left)
  expect((await labState(page)).prediction).toMatchObject({ chosen: 1 })
})

test('a task is solved by keyboard alone, with a setting', { tag: '@main' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 })
  await openLab(page, '#/replication/acked-and-lost')
  await page.evaluate(() => window.netsplit.lab.practise('keep-the-write'))
  await settled(page)
  const practice = page.getByRole('region', { name: /n1 crashes at 440 ms/ })
  const setting = practice.getByRole('combobox', { name: 'Acknowledge a write after' })
  await setting.focus()
  await page.keyboard.type('one backup')
  await settled(page)
  await practice.getByRole('button', { name: 'See what happens' }).focus()
  await press(page, 'Enter')
  await expect(practice).toContainText('Solved.')
  await practice.getByRole('button', { name: 'Back to the story' }).focus()
  await press(page, 'Enter')
  await expect(practice).toHaveCount(0)
})
