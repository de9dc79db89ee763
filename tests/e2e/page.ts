// What the browser tests share: a page whose every error fails its test, and the few things that each of them does.

import { type Browser, test as base, expect, type Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import type { LabState } from '../../src/lab/session/state.ts'

export { expect }

/** The browser's own remarks are not errors of the page. */
const REMARKS = /Permissions policy|DevTools/

export function watch(page: Page): string[] {
  const problems: string[] = []
  page.on('pageerror', (error) => problems.push(`thrown: ${error.message}`))
  page.on('console', (message) => {
    if (message.type() === 'error' && !REMARKS.test(message.text()))
      problems.push(`console: ${message.text()}`)
  })
  return problems
}

export const test = base.extend<{
  problems: string[]
  savesData: boolean
  saving: undefined
}>({
  // An idle page prefetches every view and system, which few tests need.
  savesData: [true, { option: true }],
  saving: [
    async ({ page, savesData }, use) => {
      if (savesData) await page.addInitScript(saveData)
      await use(undefined)
    },
    { auto: true },
  ],
  problems: [
    async ({ page }, use) => {
      const problems = watch(page)
      await use(problems)
      // The next test has the same window, emptied of all but this.
      await page.context().setOffline(false)
      expect(problems, 'errors of the page').toEqual([])
    },
    { auto: true },
  ],
})

/** In the page: as where a person has asked the browser to save data. */
function saveData(): void {
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } })
}

/** Opens the lab at an address, in a page that is open by changing it, and waits until the run is on the screen. */
export async function openLab(page: Page, hash = stockLink('raft/leader-dies')): Promise<void> {
  if (page.url() === 'about:blank') await page.goto(`./${hash}`)
  else await page.evaluate(goThere, hash)
  await ready(page)
}

/** In the page: until the lab has opened what the address names. */
function goThere(hash: string): Promise<void> {
  return new Promise((opened) => {
    const stop = window.netsplit.lab.subscribe(() => {
      stop()
      opened()
    })
    location.hash = hash
  })
}

export async function ready(page: Page): Promise<void> {
  // Asked in the page: a locator, or waitForFunction, would first load Playwright's own scripts into it.
  await page.evaluate(async () => {
    const isReady = () => window.netsplit?.lab.getState().status === 'ready'
    const isShown = () => document.querySelector('.lab-main, .home')?.checkVisibility()
    while (!isReady() || !isShown()) await new Promise((later) => setTimeout(later, 10))
  })
  await settled(page)
}

/** Waits until the lab has answered all it was asked, the answer is drawn, and nothing more was asked for it. */
export async function settled(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { lab } = window.netsplit
    do {
      await lab.fingerprint()
      await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))
      // A design plays from the start, and then a slow machine's lab never rests.
    } while (lab.isBusy() && !document.querySelector('.transport [aria-label=Pause]'))
  })
}

/** From here on the page is kept as ever but not painted: what opens thousands of runs need not wait for pictures. */
export async function unpainted(page: Page): Promise<void> {
  await page.addStyleTag({ content: '#root { content-visibility: hidden }' })
}

/** Skips rasterizing, which takes a fifth of the CPU time without a GPU. Layout and hit testing still work, but axe does not. */
export async function whileTransparent<T>(page: Page, check: () => Promise<T>): Promise<T> {
  const setOpacity = (value: string) =>
    page.evaluate((opacity) => document.body.style.setProperty('opacity', opacity), value)
  await setOpacity('0')
  const result = await check()
  await setOpacity('')
  return result
}

/** As one text: Playwright is slow at carrying it value by value. */
export async function labState(page: Page): Promise<LabState> {
  return JSON.parse(await page.evaluate(() => JSON.stringify(window.netsplit.lab.getState())))
}

/** Where the playhead stands and what the run is up to there. */
export interface Moment {
  readonly row: number
  readonly atUs: number
  readonly fingerprint: string
  readonly beat: number
  readonly faults: readonly string[]
}

export function moment(page: Page): Promise<Moment> {
  return page.evaluate(async () => {
    await window.netsplit.fingerprint()
    const { frame, beat } = window.netsplit.lab.getState()
    const { row, atUs, fingerprint, faults } = frame
    return { row, atUs, fingerprint, beat, faults: faults.map(({ title }) => title) }
  })
}

export async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
  await settled(page)
}

export async function closeDialog(page: Page): Promise<void> {
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)
}

/** A thing on the stage: a node by its id, or a message or link by what it is called. */
export function node(page: Page, id: string) {
  return page.locator(`.stage [data-key="node ${id}"]`)
}

/** Opens the Inspect drawer at a tab, and returns the tab's panel. */
export async function inspect(page: Page, tab: string) {
  await page.getByRole('switch', { name: 'Inspect' }).check()
  await page.getByRole('tab', { name: tab, exact: true }).click()
  await settled(page)
  return page.getByRole('tabpanel', { name: tab, exact: true })
}

export function sentence(page: Page) {
  return page.getByRole('status').first()
}

/** What `frame.nodes` says of a node. */
export async function statusOf(page: Page, id: string): Promise<string | undefined> {
  const { frame } = await labState(page)
  return frame.nodes.find((each) => each.id === id)?.status
}

/** Another visitor: nothing shared, and nothing stored. */
export async function visitor(
  browser: Browser,
  options: Parameters<Browser['newContext']>[0] = {},
): Promise<Page> {
  const context = await browser.newContext(options)
  // With a service worker, the test is about what the page prefetches.
  if (options.serviceWorkers !== 'allow') await context.addInitScript(saveData)
  return context.newPage()
}

export async function pressUntil(page: Page, key: string, selector: string): Promise<void> {
  for (let i = 0; i < 40 && (await page.locator(selector).count()) === 0; i++) await press(page, key)
  await expect(page.locator(selector)).toBeVisible()
}
