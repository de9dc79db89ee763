// Takes the README's moving picture from the real page: `npm run picture`. The page's clock waits for each frame, so that it
// runs evenly on any machine.

import { readFileSync, writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { onBuiltPage } from '../tests/bench/builtPage.ts'

const SIZE = { width: 1120, height: 630 }
const FRAME_MS = 125
/** What a newcomer presses, and how long they look at what it does. */
const ACTIONS = [
  { look: 1500, press: 'Kill the leader' },
  { look: 1750, press: 'It survives, and takes effect once' },
  { look: 500, press: 'Lock in and continue' },
  { look: 2000, press: 'Next' },
  { look: 2000, press: 'Next' },
  { look: 2250, press: null },
]

await onBuiltPage({ viewport: SIZE }, take)

async function take(page: Page, address: string): Promise<void> {
  await page.clock.install()
  await page.goto(address)
  await page.clock.runFor(1000)
  await isReady(page)
  const drawing = await page.context().browser()!.newPage()
  await startDrawing(drawing)
  for (const { look, press } of ACTIONS) {
    for (let ms = 0; ms < look; ms += FRAME_MS) {
      await page.clock.runFor(FRAME_MS)
      await page.waitForFunction(() => !window.netsplit.lab.isBusy(), undefined, { polling: 5 })
      const picture = await page.screenshot({ type: 'png' })
      await drawing.evaluate((png) => draw(png), picture.toString('base64'))
    }
    if (press !== null) await page.getByText(press, { exact: true }).first().click()
  }
  writeFileSync('docs/first-seconds.gif', Buffer.from(await drawing.evaluate(() => drawn()), 'base64'))
}

async function isReady(page: Page): Promise<void> {
  await page.waitForFunction(() => window.netsplit?.lab.getState().status === 'ready', undefined, { polling: 50 })
}

declare function draw(png: string): Promise<void>
declare function drawn(): string

/** A browser reads pictures anyway, so the encoder runs in one. Of each picture only what has changed is drawn. */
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
      /** One for all: a colour that changed with the picture would have all of it drawn anew. */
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
            const changed = old === null ? colours : colours.map((colour, i) => (colour === old[i] ? SAME : colour))
            const whole = old === null ? { palette: [...palette, ...Array(256 - palette.length).fill([0, 0, 0])] } : {}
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
