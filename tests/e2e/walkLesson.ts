// Steps through a lesson by key, and reports what is wrong on each screen: a caption that is not the step's, a Next
// button that moves, a missing figure or subject, or parts that overlap, are cut off or leave the window.

import type { Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { listCutText } from './cutText.ts'
import { expect, openLab, settled, whileTransparent } from './page.ts'
import { type StageCheck, stageCheck } from './screens.ts'
import { listSubjectProblems } from './subjects.ts'

/** Unlike the last screen's contents, the counter does not load lazily. */
export const LAST_SCREEN = String.raw`.bar-progress:text-matches("^(\\d+) of \\1$")`

export async function openLesson(page: Page, id: string): Promise<void> {
  await openLab(page, stockLink(id))
  await expect(page.locator('.area-stage :is(svg, canvas, figure)').first()).toBeVisible()
  await settled(page)
}

export async function walkLesson(
  page: Page,
  key: 'ArrowRight' | 'PageDown',
  { checksSubjects = true, checksText = false } = {},
): Promise<readonly string[]> {
  const chosen = [checksSubjects && listSubjectProblems, checksText && listCutText].filter(Boolean)
  const checkMore = await page.evaluateHandle<StageCheck>(`(() => [${chosen}].flatMap((check) => check()))`)
  const checkStage = await stageCheck(page)
  return whileTransparent(page, () => page.evaluate(walk, { key, checkStage, checkMore }))
}

/** Runs in the page. */
async function walk({
  key,
  checkStage,
  checkMore,
}: {
  key: string
  checkStage: StageCheck
  checkMore: StageCheck
}): Promise<string[]> {
  const { lab } = window.netsplit
  const find = (selector: string) => document.querySelector<HTMLElement>(selector)
  const checkParts = () => {
    const parts = [
      ...document.querySelectorAll(
        '.page-bar > *, .area-stage, .lesson-results > *, .drawer, .transport > *',
      ),
    ].map((part) => ({ name: part.className, box: part.getBoundingClientRect() }))
    return parts.flatMap((a, i) => [
      ...(a.box.right > innerWidth + 0.5 || a.box.bottom > innerHeight + 0.5
        ? [`${a.name} is off screen`]
        : []),
      ...parts.slice(i + 1).flatMap((b) => {
        const x = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left)
        const y = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top)
        return x > 3 && y > 4 ? [`${a.name} overlaps ${b.name}`] : []
      }),
    ])
  }
  const checkStep = () => {
    const { run, beat, trial } = lab.getState()
    const step = run.beats[beat - 1]
    if (step === undefined || typeof trial === 'number' || find('.tradeoff, .lesson-caption > b') !== null)
      return []
    const figure = find('.lesson-panel [data-figure]')?.dataset.figure
    const caption = find('.lesson-caption [role=status]')?.textContent
    return [
      ...(figure === step.show ? [] : [`the figure is ${figure}`]),
      ...(caption === step.say ? [] : [`the caption is “${caption}” instead of “${step.say}”`]),
    ]
  }
  // Its label changes its width, but a pointer that rests on it must keep hitting it.
  const start = find('.lesson-next')!.getBoundingClientRect()
  const checkNext = () => {
    const isHit = document
      .elementFromPoint(start.right - 30, start.y + start.height / 2)
      ?.closest('.lesson-next')
    return isHit ? [] : ['the Next button has moved']
  }
  const { contrast, ending } = lab.getState().scenario
  const lastScreen = ending ? '.lesson-follow-up p' : contrast ? '.tradeoff' : '.lesson-caption > b'
  const untried = [...(ending?.control.options.keys() ?? [])]
  const advance = () => {
    if (find('.lesson-control') && untried.length > 0) return lab.openTrial(untried.shift()!)
    if (find('.lesson-interview'))
      return (find('.model-answer > [aria-expanded=false]') ??
        find('.lesson-interview > div > .btn'))!.click()
    return document.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
  }
  const loading =
    '.stage-waiting, .lesson-control[aria-busy=true], :is(.lab-scene, .lesson-panel, .lesson-panel [data-figure]):empty'
  const isLoading = () => lab.isBusy() || find(loading) !== null
  const problems: string[] = []
  for (let screen = 0; screen < 80; screen++) {
    // A figure is drawn one frame after its box has been measured, so wait for frames in which nothing was loading.
    for (let quietFrames = 0; quietFrames < 3; quietFrames = isLoading() ? 0 : quietFrames + 1)
      await new Promise(requestAnimationFrame)
    const found = [...checkParts(), ...checkStep(), ...checkNext(), ...checkStage(), ...checkMore()]
    problems.push(...found.map((problem) => `${find('.bar-progress')?.textContent}: ${problem}`))
    if (find(lastScreen)) return problems
    await advance()
  }
  return [...problems, 'the lesson does not end']
}
