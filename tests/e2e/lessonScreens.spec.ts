// Every screen of a lesson is readable and shows its subject: on a laptop, and for core lessons on a phone too, where no
// text on the stage may be cut off. The first lessons are also checked with axe. An opening screen has a budget of words
// and controls. Only NIGHTLY=1 takes every lesson; other runs take a sample.

import { SIMS } from '../../src/app/registry.ts'
import { CHAPTERS, CORE_LESSONS } from '../../src/catalog/course.ts'
import { someCases, someStories } from '../effort.ts'
import { findings } from './axe.ts'
import { expect, test } from './page.ts'
import { DESKTOP, LAPTOP, PHONE } from './screens.ts'
import { openLesson, walkLesson } from './walkLesson.ts'

const MAX_WORDS = 120
/** Includes the four links of the navigation. */
const MAX_CONTROLS = 16

/** Runs in the page. Text on the stage does not count as words, nor do the nodes in a figure as controls. */
function measureScreen() {
  const countWords = (element: HTMLElement) =>
    element.innerText.split(/\s+/).filter((word) => /\w/.test(word)).length
  const controls = [
    ...document.querySelectorAll('button, a[href], input, select, summary, [role=tab], [role=slider]'),
  ]
  return {
    words: countWords(document.body) - countWords(document.querySelector('.area-stage')!),
    controls: controls.filter((control) => control.checkVisibility() && !control.closest('[data-figure]'))
      .length,
  }
}

const SYSTEMS = SIMS.map(({ id: system, scenarios }) => ({
  system,
  stories: scenarios.filter(({ isOwn, isRetired }) => !isOwn && !isRetired).map(({ id }) => id),
}))
const FIRST_LESSONS = CHAPTERS[0]!.lessons
const OPENERS = SYSTEMS.map(({ stories }) => CORE_LESSONS.find((id) => stories.includes(id))!)

for (const [{ name, viewport }, colorScheme, stories] of [
  [DESKTOP, 'light', someCases(OPENERS)],
  [PHONE, 'dark', someCases(FIRST_LESSONS)],
] as const)
  for (const id of stories)
    test(`${id} is readable and accessible on ${name}`, {
      tag: id === CORE_LESSONS[0] ? ['@main'] : [],
    }, async ({ page }) => {
      await page.setViewportSize(viewport)
      await page.emulateMedia({ colorScheme })
      await openLesson(page, id)
      expect.soft(await findings(page)).toEqual([])
      expect.soft(await walkLesson(page, 'ArrowRight', { checksText: name === PHONE.name })).toEqual([])
      expect.soft(await findings(page)).toEqual([])
    })

for (const { title, lessons } of CHAPTERS.slice(1))
  test(`the lessons of “${title}” are readable on ${PHONE.name}, with no text cut off`, async ({ page }) => {
    test.slow()
    await page.setViewportSize(PHONE.viewport)
    for (const id of someCases(lessons, 1)) {
      await openLesson(page, id)
      expect.soft(await walkLesson(page, 'ArrowRight', { checksText: true }), id).toEqual([])
    }
  })

for (const { system, stories } of SYSTEMS)
  test(`the stories of ${system} open calmly and are readable on ${LAPTOP.name}`, async ({ page }) => {
    test.setTimeout(300_000)
    await page.setViewportSize(LAPTOP.viewport)
    for (const id of someCases(someStories(stories, 0))) {
      await openLesson(page, id)
      const { words, controls } = await page.evaluate(measureScreen)
      expect.soft(words, id).toBeLessThanOrEqual(MAX_WORDS)
      expect.soft(controls, id).toBeLessThanOrEqual(MAX_CONTROLS)
      expect.soft(await walkLesson(page, 'ArrowRight'), id).toEqual([])
    }
  })
