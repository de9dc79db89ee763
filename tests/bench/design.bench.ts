// The Design page with 20 components: how soon an edit's result shows, and what a frame of a drag costs. Also how
// soon the load slider acts. CPU times change less than elapsed times on a busy machine.

import type { JSHandle, Page } from '@playwright/test'
import { ownLink } from '../../src/document/links/stockLink.ts'
import { onBuiltPage, workedMs } from './builtPage.ts'
import { LARGE_DESIGN } from './largeDesign.ts'
import { below, type Figure, median, quantile, told } from './measure.ts'

const MAX_EDIT_MS = 300
const MAX_FRAME_MS = 12
const MAX_SLIDE_MS = 50
const SLIDES = 20
const EDITS = 9
const DRAG_FRAMES = 240

interface Timed<T> {
  readonly result: T
  /** The CPU time of the page's main thread. */
  readonly mainMs: number
  /** The CPU time of the page's process, which includes its worker and the rasterizer. */
  readonly processMs: number
}

export function measure(): Promise<readonly Figure[]> {
  return onBuiltPage({ viewport: { width: 1366, height: 657 } }, async (page, address) => {
    await page.goto(`${address}${ownLink('load', 'users -> api')}`)
    await page.locator('.board-card').first().waitFor()
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}))
    await page.evaluate(async (text) => void (await window.netsplit.lab.setLine(text)), LARGE_DESIGN)
    await page.locator('[data-key="component catalog"]').click()
    const edits: Timed<number>[] = []
    for (let i = 0; i < EDITS; i++) edits.push(await timeEdit(page, 4 + (i % 2)))
    // The first pass warms up the JIT compiler.
    await timeDrag(page)
    const playing = await timeCpu(page, () => timeDrag(page))
    await page.getByRole('button', { name: 'Pause', exact: true }).click()
    const paused = await timeCpu(page, () => timeDrag(page))
    const slides = await timeSlider(page, address)
    return [
      ...describeAction('The load slider, from a key to the painted frame', slides, MAX_SLIDE_MS),
      ...describeAction('An edit, from Enter to the painted metrics', edits, MAX_EDIT_MS),
      ...describeDrag('A frame of a drag while the run plays', playing),
      ...describeDrag('A frame of a drag while it is paused', paused),
    ]
  })
}

function describeAction(name: string, trials: readonly Timed<number>[], maxMs: number): Figure[] {
  const times = trials.map(({ result }) => result)
  return [
    below(`${name}, median`, median(times), maxMs, 'ms'),
    told('… p95', `${quantile(times, 0.95).toFixed(0)} ms`),
    describeCpu(median(trials.map(({ mainMs }) => mainMs)), median(trials.map(({ processMs }) => processMs))),
  ]
}

function describeDrag(name: string, drag: Timed<readonly number[]>): Figure[] {
  return [
    below(`${name}, median`, median(drag.result), MAX_FRAME_MS, 'ms'),
    told('… p95', `${quantile(drag.result, 0.95).toFixed(1)} ms`),
    describeCpu(drag.mainMs / DRAG_FRAMES, drag.processMs / DRAG_FRAMES),
  ]
}

function describeCpu(mainMs: number, processMs: number): Figure {
  return told(
    '… CPU time of the main thread, and of all threads',
    `${mainMs.toFixed(1)}, ${processMs.toFixed(1)} ms`,
  )
}

async function timeCpu<T>(page: Page, act: () => Promise<T>): Promise<Timed<T>> {
  const session = await page.context().newCDPSession(page)
  const startMs = await workedMs(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const result = await act()
  const { metrics } = await session.send('Performance.getMetrics')
  const processMs = (await workedMs(page)) - startMs
  await session.detach()
  return { result, processMs, mainMs: 1000 * metrics.find(({ name }) => name === 'TaskDuration')!.value }
}

async function timeSlider(page: Page, address: string): Promise<Timed<number>[]> {
  await page.goto('about:blank')
  await page.goto(`${address}${ownLink('load', 'users (1000/s) -> lb -> api x8 -> redis -> db')}`)
  await page.waitForFunction(() => window.netsplit?.lab.getState().frame.atUs > 10e6)
  await page.getByRole('slider', { name: /^Load/ }).focus()
  const times: Timed<number>[] = []
  for (let i = 0; i < SLIDES; i++) {
    await page.waitForTimeout(400)
    const timer = await page.evaluateHandle(() => {
      const readLoad = () => window.netsplit.lab.getState().frame.flow!.loads![0]!.value
      const before = readLoad()
      const pressed = new Promise<Event>((resolve) =>
        addEventListener('keydown', resolve, { once: true, capture: true }),
      )
      const elapsedMs = pressed.then(async ({ timeStamp }) => {
        while (readLoad() === before) await new Promise((later) => setTimeout(later, 1))
        await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
        return performance.now() - timeStamp
      })
      return { elapsedMs }
    })
    times.push(await timePress(page, i % 2 ? 'ArrowLeft' : 'ArrowRight', timer))
  }
  return times
}

/** Changes a server count, and waits until the new servers have done work and their card shows it. */
async function timeEdit(page: Page, servers: number): Promise<Timed<number>> {
  await page.waitForTimeout(600)
  await page.getByRole('textbox', { name: 'Servers', exact: true }).fill(String(servers))
  const timer = await page.evaluateHandle((count) => {
    const hasResult = () => {
      const own = window.netsplit.lab.getState().frame.flow!.boxes.filter(({ box }) => box === 'catalog')
      const text = document.querySelector('[data-key="component catalog"] .flow-line')!.textContent!
      return own.length === count && own.some(({ load }) => load) && /\b[1-9]\d*% busy/.test(text)
    }
    const pressed = new Promise<Event>((resolve) =>
      addEventListener('keydown', resolve, { once: true, capture: true }),
    )
    const elapsedMs = pressed.then(async ({ timeStamp }) => {
      while (!hasResult()) await new Promise((later) => setTimeout(later, 4))
      await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
      return performance.now() - timeStamp
    })
    return { elapsedMs }
  }, servers)
  return timePress(page, 'Enter', timer)
}

function timePress(
  page: Page,
  key: string,
  timer: JSHandle<{ elapsedMs: Promise<number> }>,
): Promise<Timed<number>> {
  return timeCpu(page, async () => {
    await page.keyboard.press(key)
    return timer.evaluate(({ elapsedMs }) => elapsedMs)
  })
}

/** Drags the component with the most connections in a circle, one mouse move per frame. */
function timeDrag(page: Page): Promise<readonly number[]> {
  return page.evaluate(async (frames) => {
    const card = document.querySelector('[data-key="component gateway"]')!
    const { x, y } = card.getBoundingClientRect()
    const send = (type: string, frame: number) => {
      const angle = (6 * Math.PI * frame) / frames
      const at = { clientX: x + 80 - 60 * Math.cos(angle), clientY: y + 20 + 60 * Math.sin(angle) }
      card.dispatchEvent(new MouseEvent(type, { ...at, bubbles: true, view: window, buttons: 1 }))
    }
    const times: number[] = []
    send('mousedown', 0)
    for (let frame = 1; frame <= frames; frame++) {
      const startMs = performance.now()
      send('mousemove', frame)
      await new Promise(requestAnimationFrame)
      times.push(performance.now() - startMs)
      if (frame === frames / 2 && card.getBoundingClientRect().x < x + 60)
        throw new Error('The card did not move')
    }
    send('mouseup', frames)
    await window.netsplit.lab.settled()
    return times
  }, DRAG_FRAMES)
}
