// Generated questions in the built page: the wait for the next one, and for one that was not prepared.

import type { Page } from '@playwright/test'
import { SYSTEMS } from '../../src/app/systems.ts'
import { onBuiltPage } from './builtPage.ts'
import { below, type Figure, median, told } from './measure.ts'

const MAX_NEXT_MS = 300
/** Far less than anyone takes to answer. */
const READING_MS = 5_000

export async function measure(): Promise<readonly Figure[]> {
  const families = (await Promise.all((await SYSTEMS.all()).map((sim) => sim.families?.() ?? []))).flat()
  return onBuiltPage({ viewport: { width: 1440, height: 900 } }, async (page, address) => {
    await page.goto(`${address}#/review/mixed`)
    const next: number[] = []
    for (const _ of families) next.push(await timeNext(page))
    const linked: number[] = []
    for (const { id } of families) linked.push(await page.evaluate(timeQuestion, `#/review/${id}?seed=bench`))
    const format = (times: number[]) =>
      `${median(times).toFixed(0)} ms median, ${Math.max(...times).toFixed(0)} ms at most`
    return [
      below('Next question, to the painted stage, median', median(next), MAX_NEXT_MS, 'ms'),
      told('… at most', `${Math.max(...next).toFixed(0)} ms`),
      told('A question from a link, generated on demand', format(linked)),
    ]
  })
}

async function timeNext(page: Page): Promise<number> {
  await page.locator('#ask-title').waitFor()
  await page.waitForTimeout(READING_MS)
  await page.keyboard.press('1')
  await page.getByRole('button', { name: 'Next question' }).waitFor()
  return page.evaluate(timeQuestion, null)
}

/** Runs in the page. Without a link, presses Next. */
async function timeQuestion(link: string | null): Promise<number> {
  const [before, beginMs] = [document.querySelector('#ask-title'), performance.now()]
  const paint = () => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
  if (link === null) document.querySelector<HTMLElement>('.lesson-next')!.click()
  else location.hash = link
  do await paint()
  while (
    [before, null].includes(document.querySelector('#ask-title')) ||
    document.querySelector('.stage-waiting')
  )
  return performance.now() - beginMs
}
