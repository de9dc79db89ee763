// What a candidate or an audience sees at an open question must not depend on what follows it. Each test opens two runs
// with the same past and different futures, and compares everything on the two pages.

import type { Browser, Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { IS_NIGHTLY } from '../effort.ts'
import { button } from './canvas.ts'
import { expect, inspect, labState, moment, openLab, press, ready, settled, test, visitor } from './page.ts'

const VIEWPORT = { width: 1280, height: 720 }
/** Cards, the ring, the transactions tab and the flow figure. */
const SANDBOXES = ['raft/sandbox-2', 'hashing/sandbox', 'transactions/sandbox-2', 'load/sandbox']

/** In the page: a story with a question at 900 ms. Only the eventful one has faults and more steps after it. */
async function writeStory(isEventful: boolean): Promise<void> {
  const { lab, seek, inject } = window.netsplit
  const { nodes } = lab.getState().frame.cluster
  const [first, second] = nodes.filter(({ glyph }) => glyph !== 'client').map(({ id }) => id)
  await seek(500)
  await inject({ kind: 'pause', node: second! })
  if (isEventful) {
    await seek(950)
    await inject({ kind: 'crash', node: first! })
    await inject({ kind: 'heal', fault: lab.getState().frame.faults[0]!.id })
  }
  const secret = isEventful ? 'SECRET one' : 'SECRET two'
  const step = (us: number, say: string) => ({ at: { us, after: 0 }, say, notes: secret })
  const later = (isEventful ? [1_000_000, 2_500_000] : [1_500_000]).map((us) => step(us, `FUTURE ${us}`))
  const steps = [step(900_000, 'Now think.'), ...later]
  const question = {
    at: steps[0]!.at,
    text: 'Does it hold?',
    options: ['Yes', 'No'],
    answer: Number(isEventful),
    probe: null,
    probeAfterUs: 1_000_000,
  }
  await lab.setStory({ title: 'Mine', notes: secret, learnt: `FUTURE ${isEventful}`, steps, question })
}

/** In the page: its markup without generated ids, and the pixels of every canvas. */
function readPage(): string {
  // Attributes are serialized in the order in which they were set, which depends on the timing of hover and focus.
  const sortAttributes = (list: string) =>
    list
      .match(/ [^\s="]+="[^"]*"/g)!
      .sort()
      .join('')
  const html = document.body.innerHTML
    .replace(/react-aria[\w:«»-]*|_r_\w+_/g, '')
    .replace(/(?: [^\s="]+="[^"]*")+(?=>)/g, sortAttributes)
    .replaceAll('><', '>\n<')
  const pixels = [...document.querySelectorAll('canvas')].map((canvas) => canvas.toDataURL())
  return [document.title, html, ...pixels].join('\n')
}

async function expectSame(pages: readonly Page[], where: string): Promise<void> {
  await expect(async () => {
    await Promise.all(pages.map(settled))
    const [one, other] = await Promise.all(pages.map((page) => page.evaluate(readPage)))
    expect(one, where).not.toMatch(/SECRET|FUTURE|[Rr]ight answer|A fault of the page|Loading/)
    expect(one, where).toBe(other)
  }).toPass({ timeout: 10_000 })
}

async function openAuthors(browser: Browser, link: string): Promise<Page[]> {
  const open = async (isEventful: boolean) => {
    const page = await visitor(browser, { viewport: VIEWPORT })
    await openLab(page, `${link}&t=0ms`)
    await page.evaluate(writeStory, isEventful)
    return page
  }
  return Promise.all([true, false].map(open))
}

async function becomeCandidate(page: Page): Promise<void> {
  const link = await page.evaluate(() => window.netsplit.lab.link({ for: 'audience' }))
  await page.goto('about:blank')
  await openLab(page, link)
  await press(page, 'End')
  await expect(button(page, 'Lock in and continue')).toBeVisible()
}

const OVERLAYS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'the page menu': (page) => button(page, 'More').click(),
  'the palette': (page) => press(page, 'Control+k'),
  '200 futures': (page) => press(page, 'u'),
  'the impact of a fault': async (page) =>
    (await inspect(page, 'Faults and rules')).locator('.chip-title').click(),
  'the branch menu': async (page) => (await inspect(page, 'Branches')).getByRole('button').first().click(),
  comparing: (page) => button(page, 'Compare with another run…').click(),
}

for (const id of SANDBOXES.slice(0, IS_NIGHTLY ? undefined : 1))
  test(`${id}: no tab or menu shows a candidate the future`, async ({ browser }) => {
    test.slow()
    const pages = await openAuthors(browser, stockLink(id))
    const onBoth = (act: (page: Page) => Promise<unknown>) => Promise.all(pages.map(act))
    await onBoth(becomeCandidate)
    await expectSame(pages, 'the question')
    await expect(button(pages[0]!, /sandbox|Find a failure/i)).toHaveCount(0)

    await onBoth((page) => inspect(page, 'Messages'))
    await onBoth((page) => press(page, '1'))
    const tabs = await pages[0]!.getByRole('tablist', { name: 'Inspect' }).getByRole('tab').allTextContents()
    expect(tabs.length).toBeGreaterThanOrEqual(8)
    for (const tab of tabs) {
      await onBoth((page) => inspect(page, tab))
      await expectSame(pages, tab)
    }
    for (const [name, open] of Object.entries(id === SANDBOXES[0] ? OVERLAYS : {})) {
      await onBoth(open)
      await onBoth((page) => expect(page.locator('[role=dialog], [role=menu]').first()).toBeVisible())
      await expectSame(pages, name)
      await onBoth((page) => press(page, 'Escape'))
    }

    // The comparison does notice the future once it is shown.
    await onBoth((page) => button(page, 'Skip').click())
    await expect(pages[0]!.getByText('FUTURE 1000000')).toBeVisible()
    await expect(pages[1]!.getByText('FUTURE 1500000')).toBeVisible()
    await onBoth((page) => page.context().close())
  })

test('the audience sees the same whatever follows the question, and whatever the speaker inspects', {
  tag: '@nightly',
}, async ({ browser }) => {
  test.slow()
  const speakers = await openAuthors(browser, stockLink(SANDBOXES[0]!))
  const rooms = await Promise.all(
    speakers.map(async (speaker) => {
      const opening = speaker.waitForEvent('popup')
      await button(speaker, 'More').click()
      await speaker.getByText('Present in two windows').click()
      const room = await opening
      await expect(room.getByRole('region', { name: 'Question' })).toBeVisible()
      await expect(speaker.getByRole('region', { name: 'Script' })).toContainText(/SECRET.*FUTURE/)
      await ready(room)
      return room
    }),
  )
  for (const tab of ['Messages', 'Events', 'Charts', 'Faults and rules', 'Logs']) {
    await Promise.all(speakers.map((speaker) => inspect(speaker, tab)))
    for (const room of rooms) await expect(room.locator('.drawer')).toHaveCount(tab === 'Logs' ? 1 : 0)
    await expectSame(rooms, tab)
  }
  for (const room of rooms) expect(JSON.stringify(await labState(room))).not.toContain('SECRET')
  for (const speaker of speakers) await speaker.context().close()
})

test('a candidate passes the question only with its own buttons', async ({ page }) => {
  await openLab(page)
  await openLab(page, await page.evaluate(() => window.netsplit.lab.link({ for: 'audience' })))
  await button(page, 'Kill the leader').dblclick()
  await expect(button(page, 'Lock in and continue')).toBeDisabled()
  await expect(page.locator('.bar-progress')).toHaveText('Step 2')
  // A story's idle links are those that its nodes will use.
  const links = page.locator('.stage [data-key^="link"]')
  await expect(links).toHaveCount(0)
  const asked = await moment(page)
  for (const key of ['ArrowRight', 'PageDown', 'PageDown', 'n', 'n', 'End', 'k']) {
    await press(page, key)
    expect(await moment(page), key).toEqual(asked)
  }
  await expect(page.locator('.notice')).toContainText('Answer to go on')
  await press(page, '2', 'x')
  await expect(page.getByRole('alert')).toContainText('Answer the question first')
  expect(await moment(page)).toEqual(asked)

  await button(page, 'Skip').click()
  await expect(page.getByText('Answer given: none (skipped)')).toBeVisible()
  await expect(page.locator('.bar-progress')).toHaveText('3 of 9')
  await expect(links).not.toHaveCount(0)
})
