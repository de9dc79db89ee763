// The page is never blank: while any download is slow, it shows its frame and a progress bar.

import type { Page } from '@playwright/test'
import { expect, test } from './page.ts'

/** Holds back the matching downloads. `isRequested` resolves on the first, and `release` lets them all through. */
async function holdBack(page: Page, file: RegExp) {
  let [release, noteRequest] = [() => {}, () => {}]
  const isReleased = new Promise<void>((resolve) => (release = resolve))
  const isRequested = new Promise<void>((resolve) => (noteRequest = resolve))
  await page.route(file, async (route) => {
    noteRequest()
    await isReleased
    await route.continue()
  })
  return { isRequested, release }
}

/** Runs in the page. Counts the screen frames without a header, or without both content and a progress bar. */
function countBlankFrames(): void {
  const isShown = (selector: string) =>
    [...document.querySelectorAll(selector)].some((each) => each.checkVisibility())
  const watch = () => {
    const root = document.querySelector<HTMLElement>('#root')
    const isFilled =
      isShown('progress, main :is(svg, a, table, li)') && root?.textContent.includes('Netsplit')
    const { dataset } = document.documentElement
    // On a busy machine, the HTML parser can yield in the middle of the static frame.
    const isParsed = root !== null && document.readyState !== 'loading'
    if (isParsed && !isFilled) dataset.blankFrames = String(Number(dataset.blankFrames ?? 0) + 1)
    requestAnimationFrame(watch)
  }
  requestAnimationFrame(watch)
}

const CASES = [
  { what: 'the page’s script', file: /assets\/index-.*\.js/, link: '#/raft/intro', content: '.card' },
  { what: 'the worker', file: /assets\/worker-/, link: '#/', content: '.card' },
  { what: 'a system', file: /assets\/system-paxos-/, link: '#/paxos/intro', content: '.card' },
  { what: 'the sandbox', file: /assets\/sandbox-/, link: '#/raft/sandbox-2?t=1000ms', content: '.card' },
  { what: 'Design', file: /assets\/design-/, link: '#/load/own', content: '[data-key^=component]' },
  { what: 'the ring', file: /assets\/stages-/, link: '#/hashing/intro', content: '.stage-ring' },
  {
    what: 'Inspect',
    file: /assets\/inspect-/,
    link: '#/raft/intro?see=tab:logs',
    content: '[role=tabpanel]',
  },
  {
    what: 'the list of lessons',
    file: /assets\/(catalog|pages)-/,
    link: '#/gallery',
    content: '[type=search]',
  },
  { what: 'the glossary', file: /assets\/(catalog|pages)-/, link: '#/glossary', content: '[type=search]' },
  { what: 'an incident', file: /assets\/incidents-/, link: '#/diagnose', content: 'main h1:not(.vh)' },
]

for (const { what, file, link, content } of CASES)
  test(`the frame and a progress bar show while ${what} loads`, async ({ page }) => {
    const { isRequested, release } = await holdBack(page, file)
    await page.addInitScript(countBlankFrames)
    await page.goto(`./${link}`, { waitUntil: 'commit' })
    await isRequested
    // Long enough for everything else to arrive.
    await page.waitForTimeout(500)
    await expect(page.getByText('Netsplit', { exact: true }).first()).toBeVisible()
    await expect(page.getByRole('progressbar').first()).toBeInViewport()
    await expect(page.locator(content)).toHaveCount(0)
    release()
    await expect(page.locator(content).first()).toBeVisible()
    await expect(page.locator('html')).not.toHaveAttribute('data-blank-frames')
  })
