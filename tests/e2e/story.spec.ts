// Next alone tells a whole story, and the transport's buttons stay in place. lessonScreens.spec.ts covers every story.

import type { Locator, Page } from '@playwright/test'
import { expect, labState, moment, openLab, press, settled, test } from './page.ts'

// Stories must not depend on the locale. This one writes right to left, with its own digits.
test.use({ locale: 'ar-EG' })

const next = (page: Page) => page.locator('.lesson-next')
const back = (page: Page) => page.getByRole('button', { name: 'Back', exact: true })
const caption = (page: Page) => page.locator('.lesson-caption').getByRole('status')

async function listCaptions(page: Page): Promise<string[]> {
  return (await labState(page)).run.beats.map(({ say }) => say)
}

async function findCenter(button: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await button.boundingBox())!
  return { x: x + width / 2, y: y + height / 2 }
}

for (const [device, viewport, hasTouch] of [
  ['a desktop', { width: 1280, height: 720 }, false],
  ['a phone', { width: 360, height: 740 }, true],
] as const)
  test.describe(`on ${device}`, () => {
    test.use({ viewport, hasTouch })
    test('a pointer that never moves steps through the story, and back', async ({ page }) => {
      await openLab(page)
      const captions = await listCaptions(page)
      // The label of Next changes, and with it the width. Its right end stays.
      const { x, width } = (await next(page).boundingBox())!
      const onNext = { ...(await findCenter(next(page))), x: x + width - 40 }
      const onBack = await findCenter(back(page))
      const pressAt = ({ x, y }: typeof onNext) =>
        hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y)
      await expect(caption(page)).toHaveText(captions[0]!)
      for (const text of captions.slice(1)) {
        await pressAt(onNext)
        await expect(caption(page)).toHaveText(text)
      }
      for (const text of captions.slice(0, -1).reverse()) {
        await pressAt(onBack)
        await expect(caption(page)).toHaveText(text)
      }
    })
  })

test('presses in quick succession end where slow ones do', async ({ page }) => {
  await openLab(page)
  const opening = await moment(page)
  const { length } = await listCaptions(page)
  for (let n = 1; n < length; n++) await press(page, 'PageDown')
  const slow = await moment(page)
  expect(slow.beat).toBe(length)

  await press(page, 'r')
  expect(await moment(page)).toEqual(opening)
  for (let n = 1; n < length; n++) await page.keyboard.press('PageDown')
  await settled(page)
  await expect.poll(() => moment(page)).toEqual(slow)
})
