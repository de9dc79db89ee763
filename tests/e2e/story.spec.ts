// Next alone tells the whole story, and what is pressed to tell it never moves. Every story by Page Down: steps.spec.ts.

import type { Page } from '@playwright/test'
import { expect, labState, moment, openLab, press, sentence, settled, test } from './page.ts'

async function beatsOf(page: Page) {
  return (await labState(page)).run.beats
}

// Stories are the same in every browser: here one that writes from right to left, with digits of its own.
test.use({ locale: 'ar-EG' })

/** Where the buttons of the transport stand, to the hundredth of a pixel. */
function places(page: Page) {
  return page.getByRole('group', { name: 'Transport' }).evaluate((transport) =>
    [...transport.querySelectorAll('button')].map((button) => {
      const { x, y, width, height } = button.getBoundingClientRect()
      return `${button.getAttribute('aria-label')} ${[x, y, width, height].map((n) => n.toFixed(2)).join(' ')}`
    }),
  )
}

/** Presses Next until the last beat; a prediction takes one press more. Gives the sentence of each beat on the way. */
async function tellAll(page: Page, next: () => Promise<void>, atBeat = async () => {}): Promise<string[]> {
  const beats = await beatsOf(page)
  const told: string[] = []
  let { beat } = await moment(page)
  const hear = async () => {
    told.push((await sentence(page).textContent()) ?? '')
    await atBeat()
  }
  await hear()
  for (let presses = 0; beat < beats.length && presses < 2 * beats.length; presses++) {
    await next()
    await settled(page)
    const now = (await moment(page)).beat
    if (now !== beat) await hear()
    beat = now
  }
  return told
}

test('the first scenario is told to its end by the Next button, which stays where it is', async ({
  page,
}) => {
  await openLab(page)
  const before = await places(page)
  expect(before.length).toBeGreaterThanOrEqual(8)
  const next = page.getByRole('button', { name: 'Next step' })
  const told = await tellAll(
    page,
    () => next.click(),
    async () => expect(await places(page)).toEqual(before),
  )
  expect(told).toEqual((await beatsOf(page)).map(({ say }) => say))

  const back = page.getByRole('button', { name: 'Previous step' })
  for (let beat = told.length - 1; beat >= 1; beat--) {
    await back.click()
    expect((await moment(page)).beat).toBe(beat)
    await expect(sentence(page)).toHaveText(told[beat - 1]!)
    expect(await places(page)).toEqual(before)
  }
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true })
  test('the transport stays where it is on every beat', async ({ page }) => {
    await openLab(page)
    const before = await places(page)
    const next = page.getByRole('button', { name: 'Next step' })
    const told = await tellAll(
      page,
      () => next.tap(),
      async () => expect(await places(page)).toEqual(before),
    )
    expect(told).toEqual((await beatsOf(page)).map(({ say }) => say))
  })
})

test('the first scenario is told by its one primary button alone', async ({ page }) => {
  await openLab(page)
  const { length } = await beatsOf(page)
  const told = await tellAll(page, async () => {
    const go = page.locator('.primary:visible')
    if (await go.isEnabled()) await go.click()
    else await page.getByRole('button', { name: 'Skip' }).click()
  })
  expect(told).toHaveLength(length)
})

test('twenty presses in two seconds land where twenty slow ones do', async ({ page }) => {
  await openLab(page)
  const { length } = await beatsOf(page)
  for (let n = 0; n < 20; n++) {
    await page.keyboard.press('PageDown')
    await page.waitForTimeout(90)
  }
  const fast = await moment(page)
  expect(fast.beat).toBe(length)
  expect(fast.atUs).toBe((await labState(page)).run.endUs)

  await press(page, 'r')
  for (let n = 0; n < 20; n++) await press(page, 'PageDown')
  expect(await moment(page)).toEqual(fast)
})

test('five presses at once go five beats, the prediction taking one of them', async ({ page }) => {
  await openLab(page)
  const first = (await moment(page)).beat
  for (let n = 0; n < 5; n++) await page.keyboard.press('PageDown')
  await settled(page)
  expect((await moment(page)).beat).toBe(first + 4)
})
