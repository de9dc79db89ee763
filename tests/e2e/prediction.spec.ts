// A prediction comes before the future: until it is made or skipped nothing after it is shown, and nothing in the page
// gives the answer away.

import type { Page } from '@playwright/test'
import { leaderDies } from '../../sims/raft/scenarios/leaderDies.ts'
import { sim } from '../../sims/raft/sim.ts'
import { predictionOf, sentencesOf } from '../../src/kit/story/narration.ts'
import { told } from '../sims/running.ts'
import { expect, inspect, labState, moment, openLab, press, sentence, settled, test } from './page.ts'

const { predict } = leaderDies
if (predict === undefined) throw new Error('this scenario asks nothing')
const OPTIONS = predict.options.map(({ text }) => text)
const { story } = told(sim, leaderDies, leaderDies.seed)
const FEEDBACK = predictionOf(predict, story)!.feedback
const SENTENCES = sentencesOf(leaderDies, story).map(({ text }) => text)
const RIGHT = 1
const WRONG = 0

async function openQuestion(page: Page): Promise<void> {
  await openLab(page)
  await page.getByRole('button', { name: 'Kill the leader' }).click()
  await expect(page.getByRole('heading', { name: predict?.question ?? '' })).toBeVisible()
}

const option = (page: Page, index: number) => page.getByRole('button', { name: OPTIONS[index]!, exact: true })

/** The title, the address, and the markup with each tab of Inspect open. */
async function everythingShown(page: Page): Promise<string> {
  const texts = [await page.title(), page.url()]
  await inspect(page, 'Messages')
  for (const tab of await page.getByRole('tablist', { name: 'Inspect' }).getByRole('tab').allTextContents()) {
    await inspect(page, tab)
    texts.push(await page.content())
  }
  return texts.join('\n')
}

test('until it is answered the future is nowhere in the page', async ({ page }) => {
  await openQuestion(page)
  for (const index of OPTIONS.keys()) await expect(option(page, index)).toBeVisible()
  const { frame, prediction } = await labState(page)
  expect(prediction).toEqual({ chosen: null, skipped: false, feedback: null, answer: null })

  const text = await everythingShown(page)
  for (const feedback of FEEDBACK) expect(text).not.toContain(feedback)
  for (const caption of SENTENCES.slice(2)) expect(text).not.toContain(caption)
  expect(text).not.toContain('The answer is')
  // Who leads after the crash is in the run, and not in the page.
  const leads = (
    await page.evaluate((row) => window.netsplit.lab.feed(row, row + 400), frame.row + 1)
  ).filter(({ landmark }) => landmark === 'election')
  expect(leads.length).toBeGreaterThan(0)
  for (const { text: line } of leads) expect(text).not.toContain(line)

  await inspect(page, 'Events')
  await expect(page.getByRole('listbox', { name: `${frame.row + 1} events` })).toBeVisible()
  await page.getByRole('searchbox', { name: 'Filter the feed' }).fill('leads')
  await settled(page)
  for (const { text: line } of leads) await expect(page.getByText(line)).toHaveCount(0)
})

test('End, and a search beyond it, come to the question first', async ({ page }) => {
  await openLab(page)
  await press(page, 'End')
  await expect(page.getByRole('heading', { name: predict.question })).toBeVisible()
  const { frame, run } = await labState(page)
  expect(frame.row).toBe(run.predict!.row)
  await press(page, 'End')
  expect((await labState(page)).frame.row).toBe(frame.row)
})

test('until it is answered no way leads into the future', async ({ page }) => {
  await openQuestion(page)
  const asked = await moment(page)
  await inspect(page, 'Messages')
  const timeline = page.getByRole('slider', { name: 'Time', exact: true })
  const { width: length } = (await timeline.boundingBox())!
  const ways: Readonly<Record<string, () => Promise<void>>> = {
    'the timeline': () => timeline.click({ position: { x: length * 0.9, y: 10 } }),
    playing: () => page.getByRole('button', { name: 'Play', exact: true }).click(),
    'the end': () => press(page, 'End'),
    'the key for playing': () => press(page, 'k'),
    'the next event, once': () => page.getByRole('button', { name: 'Next event' }).click(),
  }
  for (const [way, go] of Object.entries(ways)) {
    await go()
    await page.waitForTimeout(150)
    expect(await moment(page), way).toEqual(asked)
    await expect(page.getByText('What do you expect?')).toBeVisible()
  }
})

test('the way back is open, and coming again the question still stands', async ({ page }) => {
  await openQuestion(page)
  const asked = await moment(page)
  await press(page, 'PageUp')
  expect((await moment(page)).beat).toBe(asked.beat - 1)
  await expect(option(page, RIGHT)).toHaveCount(0)
  await press(page, 'PageDown')
  expect(await moment(page)).toEqual(asked)
  await expect(option(page, RIGHT)).toBeVisible()
})

/** Steps on to where the run decides the question. */
async function stepToResult(page: Page) {
  const result = page.locator('.prediction-result')
  await settled(page)
  while (!(await result.isVisible())) await press(page, 'PageDown')
  return result
}

test('a wrong answer gets its own feedback, and the right answer', async ({ page }) => {
  await openQuestion(page)
  await option(page, WRONG).click()
  await expect.poll(async () => (await moment(page)).beat).toBe(3)
  expect((await labState(page)).prediction).toMatchObject({ chosen: WRONG, answer: RIGHT })
  const result = await stepToResult(page)
  await expect(result).toContainText(`You predicted “${OPTIONS[WRONG]}”`)
  await expect(result).toContainText(`The answer is “${OPTIONS[RIGHT]}”`)
  await expect(result).toContainText(FEEDBACK[WRONG]!)
  await expect(result).not.toContainText(FEEDBACK[RIGHT]!)
})

test('a right answer, given by keyboard, is confirmed, and the takeaway says why', async ({ page }) => {
  await openQuestion(page)
  await expect(page.getByRole('heading', { name: predict.question })).toBeFocused()
  while (!(await option(page, RIGHT).evaluate((it) => it === document.activeElement)))
    await press(page, 'Tab')
  await press(page, 'Enter')
  await expect(await stepToResult(page)).toContainText('Correct.')
  while ((await moment(page)).beat < SENTENCES.length) await press(page, 'PageDown')
  await press(page, 'PageDown')
  await expect(sentence(page)).toContainText(
    'An idempotency key ensures that the retry takes effect only once',
  )
})

for (const [how, skip] of [
  ['its button', (page: Page) => page.getByRole('button', { name: 'Skip' }).click()],
  ['the key for the next step', (page: Page) => press(page, 'PageDown')],
] as const) {
  test(`it is skipped by ${how}, and then no result is shown`, async ({ page }) => {
    await openQuestion(page)
    await skip(page)
    await settled(page)
    expect((await moment(page)).beat).toBe(3)
    expect((await labState(page)).prediction).toMatchObject({ chosen: null, skipped: true, feedback: null })
    await expect(page.getByText('You predicted')).toHaveCount(0)
    await press(page, 'End')
    expect((await moment(page)).atUs).toBe((await labState(page)).run.endUs)
  })
}
