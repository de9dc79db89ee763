// The home page: a real cluster to break, and the way to the first lessons.

import { findings } from './axe.ts'
import { expect, openLab, statusOf, test } from './page.ts'
import { stageProblems } from './screens.ts'

test('the first chapter fits the first screen, with few controls and words', {
  tag: '@main',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openLab(page, '#/')
  const topics = page.getByRole('navigation', { name: 'Five big ideas' }).getByRole('link')
  await expect(topics).toHaveCount(5)
  await expect(topics.last()).toBeInViewport({ ratio: 1 })
  const countWords = async (part: string) =>
    (await page.locator(part).allInnerTexts()).join(' ').split(/\s+/).length
  const firstScreen = '.page-bar, .home-pitch, .course > header, .chapters > :first-child'
  expect(await countWords(firstScreen)).toBeLessThanOrEqual(133)
  expect(await stageProblems(page)).toEqual([])
  expect(
    await page.locator(`${firstScreen}, .home-stage`).locator('a, button, input, [tabindex="0"]').count(),
  ).toBeLessThanOrEqual(21)
  expect(await findings(page)).toEqual([])
})

test('killing the leader by keyboard plays to the end, and can be repeated', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, '#/')
  await expect(page.locator('.card [data-part=term] .card-value')).toHaveText(Array(5).fill('1'))
  await page.getByRole('button', { name: 'Kill the leader' }).press('Enter')
  await expect(page.getByRole('button', { name: 'Start over' })).toBeFocused({ timeout: 45_000 })
  expect(await statusOf(page, 'n1')).toBe('crashed')
  expect(await page.evaluate(() => window.netsplit.outcome())).toMatchObject({ succeeded: 1, lostWrites: 0 })
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Kill the leader' })).toBeVisible()
  expect(await statusOf(page, 'n1')).toBe('up')
})

test('a topic opens its first lesson, Back returns, and a script shows what it loads', async ({ page }) => {
  await openLab(page, '#/')
  await page.getByRole('link', { name: /^CAP theorem/ }).click()
  await expect(page.locator('.lesson')).toContainText('Alice')
  await page.goBack()
  await expect(page.locator('.home').getByRole('button', { name: 'Kill the leader' })).toBeVisible()
  await page.evaluate(() => window.netsplit.load('raft/leader-dies'))
  await expect(page.locator('.lesson')).toBeVisible()
})

test('the course can be started without scrolling', { tag: '@nightly' }, async ({ page }) => {
  await openLab(page, '#/')
  for (const size of [
    { width: 1366, height: 657 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size)
    await expect(page.getByRole('link', { name: 'Start the course' })).toBeInViewport({ ratio: 1 })
  }
})

test('the search lists lessons before commands, and defines what is not simulated', async ({ page }) => {
  await openLab(page, '#/')
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByRole('searchbox').fill('quorum')
  await expect(page.getByRole('menuitem').first()).toHaveAttribute('data-key', /^open.quorum/)
  await page.getByRole('searchbox').fill('Bloom filter')
  await expect(page.getByRole('menuitem')).toHaveText([/Not simulated/])
})
