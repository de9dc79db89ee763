// A step in the page, from the key to the painted frame: the worker's answer, what the page makes of it, and what the
// browser does to show it. The lab is the real one, with eight nodes on the stage.
// With BASELINE set to another checkout, a story step with Inspect open is also measured there, in alternating rounds.

import type { Page } from '@playwright/test'
import { onBuiltPage, workedMs } from './builtPage.ts'
import { below, type Figure, median, quantile, told } from './measure.ts'

const SCENARIO = 'raft/two-leaders'
const VIEWPORT = { width: 1440, height: 900 }
const STEPS = 60
const ROUNDS = 3
const MAX_MS = 8
const MAX_FRAME_MS = 16
const PLAYBACK_MS = 4000
const WORST_MS = 32
/** Shorter than a key that is held repeats. */
const REST_MS = 30

interface Step {
  readonly answeredMs: number
  readonly paintedMs: number
}

export async function measure(): Promise<readonly Figure[]> {
  const baseline = process.env.BASELINE
  return [...(await measureAlone()), ...(baseline === undefined ? [] : await compareWith(baseline))]
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(`${address}#/${SCENARIO}`)
  await page.waitForFunction(() => window.netsplit?.lab.getState().status === 'ready')
  // What the page fetches at rest is no part of a step.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}))
}

async function openInspected(page: Page, address: string): Promise<void> {
  await open(page, address)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.evaluate(async () => void (await window.netsplit.lab.predict('skip')))
  await page.getByRole('switch', { name: 'Inspect' }).click()
}

function compareWith(checkout: string): Promise<readonly Figure[]> {
  return onBuiltPage({ viewport: VIEWPORT }, (page, address) =>
    onBuiltPage({ checkout, viewport: VIEWPORT }, async (basePage, baseAddress) => {
      await openInspected(page, address)
      await openInspected(basePage, baseAddress)
      const rounds: (readonly [number, number])[] = []
      for (let i = 0; i < ROUNDS; i++)
        rounds.push([
          (await measureSteps(page, 'PageDown')).worked,
          (await measureSteps(basePage, 'PageDown')).worked,
        ])
      return [
        told(
          'A story step with Inspect open, processor time',
          `${median(rounds.map(([here]) => here)).toFixed(1)} ms`,
        ),
        told('… in the baseline', `${median(rounds.map(([, base]) => base)).toFixed(1)} ms`),
        below('… relative to the baseline', 100 * median(rounds.map(([here, base]) => here / base)), 50, '%'),
      ]
    }),
  )
}

function measureAlone(): Promise<readonly Figure[]> {
  return onBuiltPage({ viewport: VIEWPORT }, async (page, address) => {
    await open(page, address)
    const frames = await timePlayback(page)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const lesson = await measureSteps(page, 'PageDown')
    await page.getByRole('switch', { name: 'Inspect' }).click()
    const inspect = await measureSteps(page, 'PageDown')
    const { steps, worked } = await measureSteps(page, 'n')
    const painted = steps.map(({ paintedMs }) => paintedMs)
    const answered = steps.map(({ answeredMs }) => answeredMs)
    return [
      told('A story step, processor time', `${lesson.worked.toFixed(1)} ms`),
      told('… with Inspect open', `${inspect.worked.toFixed(1)} ms`),
      below('A frame of playback in a lesson, p95', quantile(frames, 0.95), MAX_FRAME_MS, 'ms'),
      told('… median', `${median(frames).toFixed(1)} ms`),
      below('An event in Inspect, from the key to the painted frame, median', median(painted), MAX_MS, 'ms'),
      told('… p95', `${quantile(painted, 0.95).toFixed(1)} ms`),
      told('… processor time, with all that comes after it', `${worked.toFixed(1)} ms`),
      told('… the quickest', `${Math.min(...painted).toFixed(1)} ms`),
      told('… until the worker has answered', `${median(answered).toFixed(1)} ms`),
      below(`The slowest of ${STEPS} steps`, Math.max(...painted), WORST_MS, 'ms'),
    ]
  })
}

/** The first pass warms up the JIT compiler. */
async function measureSteps(page: Page, key: string) {
  await stepsOf(page, key)
  const before = await workedMs(page)
  const steps = await stepsOf(page, key)
  return { steps, worked: ((await workedMs(page)) - before) / STEPS }
}

/** The time between frames while the run plays. The browser's frame rate is not limited. */
async function timePlayback(page: Page): Promise<readonly number[]> {
  await page.evaluate(async () => void (await window.netsplit.lab.predict('skip')))
  await page.keyboard.press('k')
  const times = await page.evaluate(async (durationMs) => {
    const stamps = [performance.now()]
    while (stamps.at(-1)! - stamps[0]! < durationMs) {
      await new Promise(requestAnimationFrame)
      stamps.push(performance.now())
    }
    return stamps
  }, PLAYBACK_MS)
  await page.keyboard.press('Home')
  return times.slice(1).map((time, i) => time - times[i]!)
}

/** Each step waits until the page has nothing left to do from the one before it, and the screen has drawn all of it. */
function stepsOf(page: Page, stepKey: string): Promise<readonly Step[]> {
  return page.evaluate(
    async ([count, restMs, key]) => {
      const { lab } = window.netsplit
      const frame = () => new Promise((drawn) => requestAnimationFrame(drawn))
      const painted = async () => {
        await frame()
        // What is posted in a frame comes after it was painted.
        await new Promise((after) => {
          const { port1, port2 } = new MessageChannel()
          port1.onmessage = after
          port2.postMessage(null)
        })
      }
      await lab.seek({ to: 'start' })
      const steps: { answeredMs: number; paintedMs: number }[] = []
      for (let i = 0; i < count; i++) {
        const { beat, run } = lab.getState()
        if (beat === run.beats.length) await lab.seek({ to: 'opening' })
        do await painted()
        while (lab.isBusy())
        await new Promise((drawn) => setTimeout(drawn, restMs))
        const begin = performance.now()
        const answer = new Promise<number>((answered) => {
          const stop = lab.subscribe(() => {
            stop()
            answered(performance.now())
          })
        })
        document.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
        const answeredMs = (await answer) - begin
        await painted()
        steps.push({ answeredMs, paintedMs: performance.now() - begin })
      }
      return steps
    },
    [STEPS, REST_MS, stepKey] as const,
  )
}
