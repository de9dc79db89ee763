// Records the README's animation from the built page: `npm run picture`. A fake clock keeps the frame rate independent
// of the machine.

import { readFileSync, writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { onBuiltPage } from '../tests/bench/builtPage.ts'

const SIZE = { width: 1200, height: 760 }
const FRAME_MS = 200
/** How long the first and the last frame are shown. */
const HOLD_MS = { first: 1600, last: 3000 }
const MAX_STORY_MS = 40_000

await onBuiltPage({ viewport: SIZE }, take)

async function take(page: Page, address: string): Promise<void> {
  await page.clock.install()
  await page.goto(address)
  await page.clock.runFor(1000)
  await waitUntilReady(page)
  // An installed clock keeps running in real time until it is paused.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000)
  const drawing = await page.context().browser()!.newPage()
  await startDrawing(drawing)
  const record = async (durationMs: number) => {
    for (let ms = 0; ms < durationMs; ms += FRAME_MS) {
      await page.clock.runFor(FRAME_MS)
      await page.waitForFunction(() => !window.netsplit.lab.isBusy(), undefined, { polling: 5 })
      const picture = await page.screenshot({ type: 'png' })
      await drawing.evaluate((png) => draw(png), picture.toString('base64'))
    }
  }
  await record(HOLD_MS.first)
  await page.getByRole('button', { name: 'Kill the leader' }).click()
  for (let ms = 0; !(await page.getByRole('button', { name: 'Start over' }).isVisible()); ms += FRAME_MS) {
    if (ms > MAX_STORY_MS) throw new Error('The story on the home page did not end.')
    await record(FRAME_MS)
  }
  await record(HOLD_MS.last)
  writeFileSync('docs/first-seconds.gif', Buffer.from(await drawing.evaluate(() => drawn()), 'base64'))
}

async function waitUntilReady(page: Page): Promise<void> {
  await page.waitForFunction(() => window.netsplit?.lab.getState().status === 'ready', undefined, {
    polling: 50,
  })
}

declare function draw(png: string): Promise<void>
declare function drawn(): string

/** The GIF encoder runs in a browser, which can decode PNG. Each frame stores only the changed pixels. */
async function startDrawing(page: Page): Promise<void> {
  await page.addInitScript('globalThis.__name = (it) => it')
  await page.goto('about:blank')
  const encoder = readFileSync('node_modules/gifenc/dist/gifenc.esm.js').toString('base64')
  await page.evaluate(
    async ([source, delay]) => {
      const { GIFEncoder, quantize, applyPalette } = await import(`data:text/javascript;base64,${source}`)
      const SAME = 255
      const pictures: ImageData[] = []
      const pixelsOf = async (png: string) => {
        const picture = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob())
        const canvas = new OffscreenCanvas(picture.width, picture.height).getContext('2d')!
        canvas.drawImage(picture, 0, 0)
        return canvas.getImageData(0, 0, picture.width, picture.height)
      }
      /** Frames share one palette; otherwise every pixel would count as changed. */
      const paletteOf = (all: readonly ImageData[]): number[][] => {
        const some = all.filter((_, i) => i % 12 === 0)
        const pixels = new Uint8ClampedArray(some.reduce((sum, { data }) => sum + data.length, 0))
        let at = 0
        for (const { data } of some) {
          pixels.set(data, at)
          at += data.length
        }
        return quantize(pixels, SAME)
      }
      Object.assign(window, {
        async draw(png: string) {
          pictures.push(await pixelsOf(png))
        },
        drawn() {
          const gif = GIFEncoder()
          const palette = paletteOf(pictures)
          let before: Uint8Array | null = null
          for (const { data, width, height } of pictures) {
            const colours: Uint8Array = applyPalette(data, palette)
            const old = before
            const changed =
              old === null ? colours : colours.map((colour, i) => (colour === old[i] ? SAME : colour))
            const whole =
              old === null ? { palette: [...palette, ...Array(256 - palette.length).fill([0, 0, 0])] } : {}
            gif.writeFrame(changed, width, height, {
              ...whole,
              transparent: old !== null,
              transparentIndex: SAME,
              dispose: 1,
              delay,
            })
            before = colours
          }
          gif.finish()
          return btoa(Array.from(gif.bytes() as Uint8Array, (byte) => String.fromCharCode(byte)).join(''))
        },
      })
    },
    [encoder, FRAME_MS] as const,
  )
}
