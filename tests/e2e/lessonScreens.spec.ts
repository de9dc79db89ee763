// Every screen of a lesson is readable. The first lessons are also checked with axe, and their opening screen has a
// budget of words and controls. LONG=1 takes every story; otherwise a sample of each system's.

import { SIMS } from '../../src/app/registry.ts'
import { someStories } from '../effort.ts'
import { isStory } from '../isStory.ts'
import { findings } from './axe.ts'
import { expect, test } from './page.ts'
import { DESKTOP, LAPTOP, PHONE } from './screens.ts'
import { openLesson, walkLesson } from './walkLesson.ts'

const MAX_WORDS = 120
const MAX_CONTROLS = 15
const FIRST_LESSON = /intro$|sync-vs-async|2pc-vs-saga/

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
  stories: scenarios.filter((scenario) => isStory(scenario) && !scenario.isRetired).map(({ id }) => id),
}))
const FIRST_LESSONS = SYSTEMS.flatMap(({ stories }) => stories.filter((id) => FIRST_LESSON.test(id)))
const OPENERS = [...new Set([...FIRST_LESSONS, ...SYSTEMS.map(({ stories }) => stories[0]!)])]

for (const [{ name, viewport }, colorScheme, stories] of [
  [DESKTOP, 'light', OPENERS],
  [PHONE, 'dark', FIRST_LESSONS],
] as const)
  for (const id of stories)
    test(`${id} is readable and accessible on ${name}`, {
      tag: id === 'raft/intro' ? ['@main'] : [],
    }, async ({ page }) => {
      await page.setViewportSize(viewport)
      await page.emulateMedia({ colorScheme })
      await openLesson(page, id)
      expect.soft(await findings(page)).toEqual([])
      expect.soft(await walkLesson(page, 'ArrowRight')).toEqual([])
      expect.soft(await findings(page)).toEqual([])
    })

for (const { system, stories } of SYSTEMS)
  test(`the stories of ${system} open calmly and are readable on ${LAPTOP.name}`, async ({ page }) => {
    test.setTimeout(300_000)
    await page.setViewportSize(LAPTOP.viewport)
    for (const id of someStories(stories, 0)) {
      await openLesson(page, id)
      const { words, controls } = await page.evaluate(measureScreen)
      expect.soft(words, id).toBeLessThanOrEqual(MAX_WORDS)
      expect.soft(controls, id).toBeLessThanOrEqual(MAX_CONTROLS)
      expect.soft(await walkLesson(page, 'ArrowRight'), id).toEqual([])
    }
  })
