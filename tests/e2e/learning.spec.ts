// The course leads from lesson to lesson, and progress is kept in the browser or in a file.

import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { expect, ready, settled, test } from './page.ts'
import { LAST_SCREEN } from './walkLesson.ts'

const FIRST = 'Sync vs async replication'

/** Answers the question, and presses Next until the lesson's last page. */
async function playToEnd(page: Page, answer: string): Promise<void> {
  const option = page.locator('.lesson-question').getByRole('button', { name: answer, exact: true })
  const next = page.locator('.lesson-next')
  while (!(await page.locator(LAST_SCREEN).isVisible())) {
    await ((await option.isVisible()) ? option : next).click()
    await settled(page)
  }
}

async function playFirstLesson(page: Page): Promise<void> {
  await page.goto('./#/gallery/course/interview')
  await page.getByRole('region', { name: 'The course' }).getByRole('link', { name: FIRST }).click()
  await ready(page)
  await playToEnd(page, 'x=1')
}

test('a course leads from one story to the next, and what was played is marked after a reload', {
  tag: '@nightly',
}, async ({ page }) => {
  await playFirstLesson(page)
  for (const name of ['One question', 'I don’t know', 'Next lesson'])
    await page.getByRole('button', { name }).click({ timeout: 30_000 })
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/hashing/i)
  // Navigate inside the page. If `goto` crosses the lesson's `replaceState`, Chromium reloads the lesson's URL.
  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  await page.getByRole('link', { name: 'Netsplit home' }).click()
  await page.reload()
  await expect(page.getByText('1 of 50 lessons')).toBeVisible()
  await expect(page.getByRole('link', { name: `Done: ${FIRST}` })).toBeVisible()
  await expect(page.getByRole('link', { name: 'Continue · Raft' })).toBeVisible()
})

test('progress from an earlier release continues with the chapter puzzle, which leads on', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const ids =
      'raft/intro replication/cap-intro replication/sync-vs-async hashing/intro-2 transactions/2pc-vs-saga'
    const stories = Object.fromEntries(ids.split(' ').map((id) => [id, 'right']))
    localStorage['netsplit.progress'] ??= JSON.stringify({
      netsplit: 'progress',
      version: 1,
      course: 'interview',
      stories,
    })
  })
  await page.goto('./')
  await page.getByRole('link', { name: /^Continue · Puzzle/ }).click()
  await expect(page.getByRole('link', { name: 'Skip to the next chapter' })).toBeVisible()
  await page.evaluate(async () => {
    await window.netsplit.lab.seek({ us: 440_000 })
    await window.netsplit.lab.inject({ kind: 'crash', node: 'n1' })
  })
  await settled(page)
  await page.getByRole('button', { name: 'See what happens' }).click()
  await page.getByRole('link', { name: 'Next chapter', exact: true }).click()
  await expect(page).toHaveURL(/load\/busy/)
  await settled(page)
  await page.getByRole('link', { name: 'Netsplit home' }).click()
  await expect(page.getByText('5 of 50 lessons, 1 of 8 puzzles and challenges')).toBeVisible()
})

test('progress is erased, brought back, saved and loaded', { tag: '@nightly' }, async ({ page }) => {
  await playFirstLesson(page)
  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  const course = page.getByRole('region', { name: 'The course' })
  const count = course.getByText('1 predicted right')
  await expect(count).toBeVisible()
  const saving = page.waitForEvent('download')
  await course.getByRole('button', { name: 'Save progress' }).click()
  const file = await (await saving).path()
  await course.getByRole('button', { name: 'Erase' }).click()
  await expect(count).toBeHidden()
  await course.getByRole('button', { name: 'Undo erase' }).click()
  await expect(count).toBeVisible()
  await course.getByRole('button', { name: 'Erase' }).click()
  await page.reload()
  await expect(course).toBeVisible()
  await expect(count).toBeHidden()
  const field = course.getByLabel('Saved progress')
  await field.setInputFiles({
    name: 'run.json',
    mimeType: 'application/json',
    buffer: Buffer.from('{"v":2}'),
  })
  await expect(course.getByRole('status')).toHaveText('run.json is not saved progress.')
  await field.setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer: await readFile(file) })
  await expect(count).toBeVisible()
  await expect(course.getByRole('status')).toHaveText('Progress loaded from mine.json')
})

test('without storage the gallery says so, and offers a file', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('blocked', 'SecurityError')
      },
    })
  })
  await playFirstLesson(page)
  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  await expect(page.getByText('This browser does not keep your progress')).toHaveCount(1)
  await expect(page.getByRole('button', { name: 'Save progress' })).toBeVisible()
})

test('a link to an unknown puzzle opens the lesson', async ({ page }) => {
  await page.goto('./#/replication/acked-and-lost?dice=2&practice=nothing')
  await expect(page.locator('.lesson-next')).toBeVisible()
})
