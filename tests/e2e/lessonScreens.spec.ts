// Every screen of a lesson is checked for overlapping text, and the first and last with axe. The opening screen has a
// budget of words and controls. LONG=1 takes every story; otherwise the first lessons and one story of each system.

import { SIMS } from '../../src/app/registry.ts'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { IS_LONG } from '../effort.ts'
import { isStory } from '../isStory.ts'
import { findings } from './axe.ts'
import { expect, openLab, settled, test } from './page.ts'

const MAX_WORDS = 120
const MAX_CONTROLS = 15
const FIRST_LESSON = /intro$|sync-vs-async|2pc-vs-saga/

/** In the page. Nodes and messages on the stage are part of the picture, and do not count as controls. */
function measureScreen() {
  const controls = [
    ...document.querySelectorAll('button, a[href], input, select, summary, [role=tab], [role=slider]'),
  ]
  return {
    words: document.body.innerText.split(/\s+/).filter((word) => /\w/.test(word)).length,
    controls: controls.filter((control) => control.checkVisibility()).length,
  }
}

/** In the page: steps to the end of the lesson, and lists what is wrong on each screen. */
async function walkLesson(): Promise<readonly string[]> {
  const { lab } = window.netsplit
  const has = (selector: string) => document.querySelector(selector) !== null
  const boxesOf = (selector: string) =>
    [...document.querySelectorAll(selector)].map((each) => ({
      text: each.textContent,
      box: each.getBoundingClientRect(),
    }))
  const findOverlaps = (parts: ReturnType<typeof boxesOf>) =>
    parts.flatMap((a, i) =>
      parts.slice(i + 1).flatMap((b) => {
        const x = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left)
        const y = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top)
        return x > 3 && y > 4 ? [`“${a.text}” overlaps “${b.text}”`] : []
      }),
    )
  const checkScreen = () => {
    const { run, beat } = lab.getState()
    const parts = boxesOf(
      '.lesson-header > *, .area-stage, .lesson-results > *, .lesson-panel, .lesson-footer > *',
    )
    const figure = document.querySelector<HTMLElement>('.lesson-panel [data-figure]')?.dataset.figure
    return [
      ...findOverlaps(parts),
      ...findOverlaps(boxesOf(':is(.area-stage, .tradeoff) text:not(.letter)')),
      ...parts
        .filter(({ box }) => box.right > innerWidth || box.bottom > innerHeight)
        .map(({ text }) => `“${text}” is off screen`),
      ...(has('.tradeoff') || figure === run.beats[beat - 1]?.show ? [] : [`the figure is ${figure}`]),
    ].map((problem) => `${document.querySelector('.lesson-progress')?.textContent}: ${problem}`)
  }
  const problems: string[] = []
  for (let screen = 0; screen < 60; screen++) {
    problems.push(...checkScreen())
    if (has('.lesson-footer[data-last]')) return problems
    document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))
    do {
      await lab.settled()
      await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))
    } while (lab.isBusy())
  }
  return [...problems, 'the lesson does not end']
}

const STORIES = SIMS.flatMap(({ scenarios }) =>
  scenarios
    .filter((scenario) => isStory(scenario) && !scenario.isRetired)
    .filter(({ id }, i) => IS_LONG || i === 0 || FIRST_LESSON.test(id))
    .map(({ id }) => id),
)
const FIRST_LESSONS = STORIES.filter((id) => FIRST_LESSON.test(id))

const SCREENS = [
  { width: 1440, height: 900, colorScheme: 'light', stories: STORIES },
  {
    width: 1366,
    height: 657,
    colorScheme: 'dark',
    stories: IS_LONG ? FIRST_LESSONS : FIRST_LESSONS.slice(0, 1),
  },
  { width: 390, height: 780, colorScheme: 'dark', stories: FIRST_LESSONS },
] as const

for (const { width, height, colorScheme, stories } of SCREENS)
  for (const id of stories)
    test(`${id} is readable at ${width}×${height}`, async ({ page }) => {
      await page.setViewportSize({ width, height })
      await page.emulateMedia({ colorScheme })
      await openLab(page, stockLink(id))
      await expect(page.locator('.area-stage :is(svg, canvas, figure)').first()).toBeVisible()
      await settled(page)
      const { words, controls } = await page.evaluate(measureScreen)
      expect.soft(words).toBeLessThanOrEqual(MAX_WORDS)
      expect.soft(controls).toBeLessThanOrEqual(MAX_CONTROLS)
      expect.soft(await findings(page)).toEqual([])
      expect.soft(await page.evaluate(walkLesson)).toEqual([])
      expect.soft(await findings(page)).toEqual([])
    })
