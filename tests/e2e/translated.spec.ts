// A page that the browser translates stays correct. Translators replace text nodes with their own elements, and later
// updates must still appear.

import type { Page } from '@playwright/test'
import { expect, labState, openLab, press, settled, test, visitor, watch } from './page.ts'

/** Runs in the page. Imitates Google Translate, also for text that appears later, by marking it ‹like this›. */
function translate(): void {
  const KEPT = 'svg, canvas, script, style, code, kbd, input, textarea, [translate=no], font'
  const font = () => {
    const element = document.createElement('font')
    element.style.verticalAlign = 'inherit'
    return element
  }
  const replace = (text: Text) => {
    if (!/\p{L}/u.test(text.data) || text.parentElement?.closest(KEPT) !== null) return
    const [outer, inner] = [font(), font()]
    inner.textContent = `‹${text.data}›`
    outer.append(inner)
    text.before(outer)
    text.remove()
  }
  const replaceAll = () => {
    document.body.normalize()
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const texts: Text[] = []
    while (walker.nextNode() !== null) texts.push(walker.currentNode as Text)
    texts.forEach(replace)
  }
  replaceAll()
  new MutationObserver(replaceAll).observe(document.body, {
    childList: true,
    characterData: true,
    subtree: true,
  })
}

/** The text of a part of the page, without the translator's marks. */
async function said(page: Page, where = '#root'): Promise<string> {
  await settled(page)
  const texts = await page.locator(where).allTextContents()
  return texts.join('\n').replace(/[‹›]/g, '')
}

const STORY = '#/raft/leader-dies'
const CLOCK = '.drawer-events .data'
const TABS = ['Node state', 'Faults and rules', 'Events']

test('a translated page has the same text as a plain one, at every step and while it plays', {
  tag: '@nightly',
}, async ({ page, browser }) => {
  // It needs its own window, because a background tab hardly paints.
  const plain = await visitor(browser)
  const problems = watch(plain)
  const pages = [page, plain]
  for (const each of pages) await openLab(each, STORY)
  await page.evaluate(translate)
  await expect(page.getByText('‹Learn›')).toBeVisible()

  const both = async (what: string, act: (page: Page) => Promise<unknown>) => {
    for (const each of pages) await act(each)
    // A lazy view may arrive a little later in one of them.
    await expect(async () => expect(await said(page), what).toBe(await said(plain))).toPass()
  }
  for (let n = 0; n < 4; n++) await both(`beat ${n}`, (each) => press(each, 'PageDown'))
  await both('a crash', (each) => press(each, '3', 'x'))
  await both('a step back', (each) => press(each, 'p'))
  await both('Inspect', (each) => press(each, 's'))
  for (const name of TABS) {
    await both(name, (each) => each.getByRole('tab', { name: new RegExp(`^‹?${name}›?$`) }).click())
    await both(`${name}, an event later`, (each) => press(each, 'n'))
  }

  const before = await said(page, CLOCK)
  const from = (await labState(page)).frame.row
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect
    .poll(async () => (await labState(page)).frame.row, { timeout: 30_000 })
    .toBeGreaterThan(from + 20)
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  const { row } = (await labState(page)).frame
  for (const each of pages) await each.evaluate((to) => window.netsplit.seek({ row: to }), row)
  for (const place of [CLOCK, '.lesson-caption', '.card-stage'])
    expect(await said(page, place)).toBe(await said(plain, place))
  expect(await said(page, CLOCK)).not.toBe(before)
  expect(problems).toEqual([])
})
