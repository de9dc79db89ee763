// What a core lesson adds to a story: the caption before the motion, a written reason, a control and the interview page.

import type { Page } from '@playwright/test'
import { CORE_LESSONS } from '../../src/catalog/course.ts'
import { findings } from './axe.ts'
import { expect, labState, press, pressUntil, sentence, test } from './page.ts'
import { listSubjectProblems } from './subjects.ts'
import { LAST_SCREEN, openLesson } from './walkLesson.ts'

test.use({ viewport: { width: 1440, height: 900 } })

const LESSON = 'replication/sync-vs-async'
const progress = (page: Page) => page.locator('.bar-progress')
const storedOutcome = (page: Page) =>
  page.evaluate((id) => JSON.parse(localStorage['netsplit.progress'] ?? '{}').stories?.[id], LESSON)

test('the caption appears before the run moves', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openLesson(page, LESSON)
  const { run, frame } = await labState(page)
  const changes = await sentence(page).evaluateHandle((caption) => {
    const seen: unknown[] = []
    const record = () => seen.push([caption.textContent, window.netsplit.lab.getState().frame.row])
    new MutationObserver(record).observe(caption, { subtree: true, childList: true, characterData: true })
    return seen
  })
  await page.keyboard.press('ArrowRight')
  await expect.poll(async () => (await labState(page)).frame.row).toBe(run.beats[1]!.row)
  expect((await changes.jsonValue())[0]).toEqual([run.beats[1]!.say, frame.row])
})

test('“Why?” gives the reason, with the events one click further', async ({ page }) => {
  await openLesson(page, LESSON)
  await press(page, 'ArrowRight', 'e')
  await expect(page.locator('.lesson-reason')).toContainText((await labState(page)).run.beats[1]!.why!)
  await expect(page.locator('.lesson-causes')).toHaveCount(0)
  await page.getByRole('button', { name: 'Show the events behind this step' }).press('Enter')
  await expect(page.locator('.lesson-causes')).toContainText('Alice')
  await expect(page.locator('.lesson-causes')).not.toContainText('c1')
  expect(await findings(page)).toEqual([])
  await press(page, 'Escape')
  await expect(page.locator('.lesson-reason')).toHaveCount(0)
})

test('the subject check notices a subject that is not drawn', async ({ page }) => {
  await openLesson(page, LESSON)
  expect(await page.evaluate(listSubjectProblems)).toEqual([])
  await page
    .locator('[data-highlighted]')
    .first()
    .evaluate((element) => element.style.setProperty('display', 'none'))
  expect(await page.evaluate(listSubjectProblems)).toEqual([expect.stringContaining('is not visible')])
})

test('the keyboard moves the slider, opens the follow-up, goes back and goes on', async ({ page }) => {
  await openLesson(page, LESSON)
  await pressUntil(page, 'ArrowRight', '.lesson-results[data-has-control]')
  await expect(page.locator('.lesson-control')).toHaveAttribute('aria-busy', 'false')
  await pressUntil(page, 'Shift+Tab', '#lesson-slider:focus')
  await press(page, 'Home')
  await expect(page.locator('.lesson-harm')).toHaveCount(0)
  await press(page, 'ArrowRight', 'ArrowRight')
  await expect(page.locator('.lesson-harm')).toHaveText('2 acknowledged writes lost')
  await expect(page.locator('.control-chart figcaption .data')).toHaveText('2')
  expect(await findings(page)).toEqual([])

  await pressUntil(page, 'Tab', '.lesson-next:focus')
  await press(page, 'Enter')
  const reveal = page.getByRole('button', { name: /model answer/ })
  await expect(reveal).toHaveAttribute('aria-expanded', 'false')
  await expect(page.locator('.lesson-interview blockquote')).toHaveCount(0)
  await pressUntil(page, 'Shift+Tab', '.model-answer > button:focus')
  await press(page, 'Enter')
  await expect(page.locator('.lesson-interview blockquote p')).toHaveCount(3)
  await expect(reveal).toBeFocused()
  expect(await findings(page)).toEqual([])
  await pressUntil(page, 'Tab', 'button:focus:has-text("Run the experiment")')
  await press(page, 'Enter')
  await expect(progress(page)).toContainText('Follow-up, 1 of')
  await expect(page.locator('.lesson-follow-up p')).toHaveCount(0)
  await expect(page.locator('.lesson-next')).toBeFocused()
  await pressUntil(page, 'Enter', '.lesson-follow-up p')

  await pressUntil(page, 'ArrowLeft', '.lesson-interview')
  await press(page, 'ArrowLeft', 'ArrowLeft')
  await expect(page.locator('.tradeoff')).toBeVisible()
  await pressUntil(page, 'Enter', '.lesson-interview')
  await press(page, 'Enter')
  await expect(page.locator('.review-question h2')).toBeFocused({ timeout: 30_000 })
  await press(page, '1')
  await expect(page.getByRole('button', { name: 'Next lesson' })).toBeFocused()
  await press(page, 'Enter')
  await expect
    .poll(async () => (await labState(page)).scenario.id)
    .toBe(CORE_LESSONS[CORE_LESSONS.indexOf(LESSON) + 1])
  await expect(page.locator('.lesson-next')).toBeFocused()
})

test('a link, and Back from the sandbox, return to the control’s option', { tag: '@nightly' }, async ({
  page,
  context,
}) => {
  await openLesson(page, LESSON)
  await page.evaluate(async () => void (await window.netsplit.lab.openTrial(3)))
  await expect(page).toHaveURL(/trial/)
  const link = page.url()
  await page.getByRole('button', { name: 'Open in sandbox' }).click()
  await expect(page.locator('.lab.sandbox')).toBeVisible()
  await page.goBack()
  await expect(page.locator('#lesson-slider')).toHaveValue('3')
  const other = await context.newPage()
  await other.goto(link)
  await expect(other.locator('#lesson-slider')).toHaveValue('3')
  await other.close()
})

test('a lesson that the learner’s own fault cut short does not count as finished', async ({ page }) => {
  await openLesson(page, LESSON)
  await page.evaluate(async () => void (await window.netsplit.lab.inject({ kind: 'crash', node: 'n1' })))
  await pressUntil(page, 'ArrowRight', LAST_SCREEN)
  expect(await storedOutcome(page)).toBeUndefined()
})

test('the counter counts every screen, and the lesson is done on the last, even after a reload', async ({
  page,
}) => {
  await openLesson(page, LESSON)
  await expect(progress(page)).toHaveText(/^1 of/)
  const total = Number((await progress(page).innerText()).split(' ').at(-1))
  for (let screen = 2; screen <= total; screen++) {
    expect(await storedOutcome(page)).toBeUndefined()
    await press(page, 'ArrowRight')
    await expect(progress(page)).toHaveText(new RegExp(`\\b${screen} of ${total}$`))
    if (screen !== total - 1) continue
    await expect(page).toHaveURL(/trial/)
    await page.reload()
    await expect(page.locator('.lesson-control')).toBeVisible()
  }
  await expect(page.locator('.lesson-interview')).toBeVisible()
  await expect.poll(() => storedOutcome(page)).toBe('played')
})
