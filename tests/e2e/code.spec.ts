// The Code section: finding an exercise, editing, running and grading.

import { findings } from './axe.ts'
import {
  button,
  echoWith,
  editor,
  openEditor,
  openExercise,
  results,
  run,
  runningSource,
  write,
} from './codePage.ts'
import { expect, labState, moment, node, openLab, test } from './page.ts'

const GRADING = { timeout: 90_000 }

test('the navigation, the course and the palette lead to the exercises', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, '#/')
  await expect(page.getByRole('link', { name: /^Code: / })).toHaveCount(8)
  await openEditor(page)
  await expect(button(page, 'Exercise: Echo')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('code leader')
  await page.getByText('Code exercise: Leader election').click()
  await expect(button(page, 'Exercise: Leader election')).toBeVisible()
  await openEditor(page)
  await expect(button(page, 'Exercise: Leader election')).toBeVisible()
})

test('Run keeps the faults, and starting over keeps the code', async ({ page }) => {
  const { solution } = await openExercise(page, 'broadcast')
  await node(page, 'n2').click()
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'What happened' })).toBeVisible()
  await run(page, solution)
  await expect.poll(async () => (await moment(page)).faults).toEqual(['n2 crashed'])
  await button(page, 'More').click()
  await page.locator('[data-key="move.reset"]').click()
  await expect.poll(async () => (await moment(page)).faults).toEqual([])
  expect(await runningSource(page)).toBe(solution)
})

test('the editor completes members, marks errors in place, and lets Tab leave', async ({ page }) => {
  await openExercise(page, 'echo')
  await write(page, echoWith('this.sned()'))
  await expect(results(page)).toContainText('Did you mean this.send?')
  await run(page, echoWith('request.a.b'))
  await expect(results(page)).toContainText('Line 3')
  await expect(page.locator('.cm-lintRange-error')).toHaveText('request.a.b')
  await expect(page.locator('.code-handler')).toContainText('onEcho(request)')
  await expect(button(page, 'onEcho, line 2')).toBeVisible()
  await button(page, 'Go to line 3').click()
  await page.keyboard.type('this.')
  for (const name of [/^sendAll/, /^onEcho/]) await expect(page.getByRole('option', { name })).toBeAttached()
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(editor(page)).not.toBeFocused()
})

test('Run names a violation that lies ahead, and leads to it', async ({ page }) => {
  await openExercise(page, 'echo')
  await run(page, echoWith("if (this.now > 6000) return this.reply(request, 'oops')"))
  await expect(results(page)).toContainText(/Later in this run: .*oops/)
  await button(page, 'Go to that event').click()
  await expect.poll(async () => (await moment(page)).atUs).toBeGreaterThan(6e6)
})

test('a failing run replays beside the code, and an edit reruns it', { tag: '@nightly' }, async ({
  page,
}) => {
  test.slow()
  const { solution } = await openExercise(page, 'broadcast')
  await button(page, 'Grade').click()
  await button(page, 'Step through the failing run').click(GRADING)
  await expect(page).toHaveURL(/#\/replay/)
  await expect(async () => {
    await button(page, 'Step forward one event').click()
    await expect(page.locator('.code-handler')).toContainText(/on[A-Z]/, { timeout: 200 })
  }).toPass({ intervals: [0] })
  await run(page, solution)
  await expect(results(page)).toContainText('An earlier version failed')
  expect((await labState(page)).run.interventions.length).toBeGreaterThan(0)
  await button(page, 'Grade').click()
  await expect(page.getByRole('progressbar', { name: 'Grading' })).toBeVisible()
  await button(page, 'Cancel').click()
  await expect(results(page)).toHaveText('Grading was cancelled, so there is no verdict.')
})

test('a pass is marked in the picker, also after a reload', { tag: '@main' }, async ({ page }) => {
  test.slow()
  await write(page, (await openExercise(page, 'echo')).solution)
  await button(page, 'Grade').click()
  await expect(results(page)).toContainText('Passed.', GRADING)
  await page.reload()
  await button(page, 'Exercise: Echo').click()
  await expect(page.getByRole('menuitem', { name: /Passed/ })).toHaveText([/Echo/])
})

for (const [width, height] of [
  [1366, 657],
  [390, 844],
] as const)
  test(`every pane is accessible and fits at ${width}x${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openExercise(page, 'broadcast')
    for (const pane of await page.getByRole('group', { name: 'Show' }).getByRole('button').all()) {
      await pane.click()
      expect(await findings(page)).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
    }
    await expect(node(page, 'n5')).toBeInViewport()
    await expect(button(page, 'Grade')).toBeInViewport()
  })
