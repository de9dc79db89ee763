// The stage on its own: on a projector, in an embed and as an image.

import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { expect, labState, node, openLab, press, pressUntil, ready, settled, test } from './page.ts'
import { stageProblems, storePrefs } from './screens.ts'

const SANDBOX = '#/raft/sandbox-2?dice=2&t=2000ms'
const FULL_HD = { width: 1920, height: 1080 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

function smallestCardTextPx(page: Page): Promise<number> {
  return page.locator('.card-stage').evaluate((stage: HTMLElement) => {
    const zoom = stage.getBoundingClientRect().width / stage.offsetWidth
    const texts = [...stage.querySelectorAll('.card *')].filter(({ textContent }) => textContent !== '')
    return zoom * Math.min(...texts.map((text) => Number.parseFloat(getComputedStyle(text).fontSize)))
  })
}

test('a presented sandbox has a caption and key figures instead of the side panel, and large cards', async ({
  page,
}) => {
  await page.setViewportSize(FULL_HD)
  await openLab(page, SANDBOX)
  await expect(region(page, 'Side panel')).toBeVisible()
  await press(page, 'm')
  await expect(region(page, 'Side panel')).toHaveCount(0)
  await button(page, 'Crash').click()
  await node(page, 'n1').click()
  await expect(page.locator('.stage-caption')).toContainText('n1')
  await expect(region(page, 'Consequences').getByRole('definition').first()).toHaveText(/\d/)
  await expect.poll(() => smallestCardTextPx(page)).toBeGreaterThanOrEqual(20)
  expect([...(await stageProblems(page)), ...(await findings(page))]).toEqual([])
})

test('five servers keep 20 px text on every step of a presented lesson', async ({ page }) => {
  await page.setViewportSize(FULL_HD)
  await storePrefs(page, { isPresenting: true })
  await openLab(page, '#/raft/two-leaders')
  for (const { say } of (await labState(page)).run.beats) {
    await expect.poll(() => smallestCardTextPx(page), say).toBeGreaterThanOrEqual(20)
    await press(page, 'PageDown')
  }
})

test('the audience sees a comparison with a setting or a branch, until it ends', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, '#/replication/sandbox-2?dice=2&t=2000ms')
  await button(page, 'More').click()
  const [room] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByText('Present in two windows').click(),
  ])
  await ready(room)
  const sides = async (window: Page) => {
    const { frame, compare } = await labState(window)
    return [frame.fingerprint, compare?.frame.fingerprint]
  }
  const expectSameSides = async (count: number) => {
    await settled(page)
    expect(new Set((await sides(page)).filter(Boolean)).size).toBe(count)
    await expect.poll(() => sides(room)).toEqual(await sides(page))
    await expect(room.locator('.card-stage')).toHaveCount(count)
  }
  await page.evaluate(async () => {
    const { lab, inject, seek } = window.netsplit
    await seek(4000)
    await seek(2000)
    await inject({ kind: 'crash', node: 'n1' })
    await seek(4000)
    await lab.compare({ branch: lab.getState().branches[0]!.id })
  })
  await expectSameSides(2)
  await page.evaluate(async () => void (await window.netsplit.lab.compare(null)))
  await expectSameSides(1)
  await page.evaluate(
    async () => void (await window.netsplit.lab.compare({ name: 'Sync', settings: { acks: 'all' } })),
  )
  await expectSameSides(2)
  await button(page, 'Stop presenting').click()
})

test('an embed has the stage and its controls, and a lesson’s caption and question', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 540 })
  await storePrefs(page, { isInspecting: true })
  const extras = page.locator('.page-bar, .drawer, .lab-side, .stage-caption').filter({ visible: true })
  await page.goto(`./?embed${SANDBOX}`)
  await button(page, 'Crash').click()
  await node(page, 'n1').click()
  await expect(node(page, 'n1')).toHaveAttribute('data-status', 'crashed')
  await expect(button(page, 'Next')).toBeVisible()
  await expect(extras).toHaveCount(0)

  await openLab(page, '#/load/own')
  await expect(page.locator('.react-flow__node').first()).toBeVisible()
  expect((await page.locator('.design-canvas').boundingBox())!.width).toBeGreaterThan(900)

  await openLab(page, '#/raft/two-leaders')
  await expect(page.locator('.lesson-caption')).toBeVisible()
  await expect(extras).toHaveCount(0)
  await pressUntil(page, 'ArrowRight', '.lesson-question')
})

/** Runs in the page. Returns the image's color at a point, given in shares of its width and height. */
async function readPixel({ url, x, y }: { url: string; x: number; y: number }): Promise<string> {
  const image = Object.assign(new Image(), { src: url })
  await image.decode()
  const pen = new OffscreenCanvas(image.width, image.height).getContext('2d')!
  pen.drawImage(image, 0, 0)
  return `rgb(${pen
    .getImageData(x * image.width, y * image.height, 1, 1)
    .data.slice(0, 3)
    .join(', ')})`
}

for (const [build, address, colorScheme] of [
  ['the page', './', 'light'],
  ['the single file', `file://${process.cwd()}/dist/netsplit.html`, 'dark'],
] as const)
  test(`Share saves the stage as PNG and SVG in ${build}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.goto(`${address}#/raft/two-leaders`)
    await ready(page)
    const stage = (await page.locator('.area-stage').boundingBox())!
    const entry = node(page, 'n2').locator('.card-value[data-state=committed]').first()
    const box = (await entry.boundingBox())!
    const point = { x: (box.x + 4 - stage.x) / stage.width, y: (box.y + 8 - stage.y) / stage.height }
    await button(page, 'Share').click()
    for (const [format, type] of Object.entries({ PNG: 'image/png', SVG: 'image/svg+xml' })) {
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        button(page, `Stage (${format})`).click(),
      ])
      const bytes = readFileSync(await file.path())
      const url = `data:${type};base64,${bytes.toString('base64')}`
      await expect(entry).toHaveCSS('background-color', await page.evaluate(readPixel, { url, ...point }))
      await expect(page.locator('html')).toHaveCSS(
        'background-color',
        await page.evaluate(readPixel, { url, x: 0, y: 0 }),
      )
      if (format === 'SVG') expect(/@font-face[^}]*data:/.test(bytes.toString()), 'has its fonts').toBe(true)
    }
  })
