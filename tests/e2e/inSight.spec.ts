// In slides, in frames and on a zoomed laptop, the caption, Next and the whole cluster are visible without scrolling.

import { expect, ready, test } from './page.ts'
import { stageProblems } from './screens.ts'

const PLACES = [
  { name: 'a laptop', search: '', width: 1366, height: 657 },
  { name: 'a laptop zoomed to twice its size', search: '', width: 683, height: 328 },
  { name: 'a frame', search: '', width: 960, height: 540 },
  { name: 'a slide', search: '?embed', width: 960, height: 540 },
  { name: 'a small slide', search: '?embed', width: 480, height: 400 },
]
const PARTS = ['.lesson-caption', '.lesson-next', '.card-stage']

for (const { name, search, width, height } of PLACES)
  test(`the caption, Next and the cluster are visible in ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await page.goto(`./${search}#/raft/leader-dies`)
    await ready(page)
    for (const part of PARTS) await expect(page.locator(part).first()).toBeInViewport({ ratio: 0.99 })
    expect(await stageProblems(page)).toEqual([])
  })
