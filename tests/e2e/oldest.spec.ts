// A browser that cannot run the page says so in a sentence; and those that are said to be new enough lack nothing that
// the page cannot do without.

import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Page } from '@playwright/test'
import { OLDEST } from '../../dev/browsers.ts'
import { expect, ready, test, visitor } from './page.ts'
import { tooNew } from './tooNew.ts'

const FOLDER = resolve(process.env.PAGE_FOLDER!)
const NEEDS = `Chrome or Edge ${OLDEST.chrome}, Firefox ${OLDEST.firefox}, Safari ${OLDEST.safari}, or a newer one`

/** Missed by some of the oldest, and not needed. */
const SPARED = {
  'libraries ask first': [
    'captureStackTrace',
    'checkVisibility',
    'getTextInfo',
    'navigate',
    'requestSubmit',
    'skipTransition',
    'startViewTransition',
  ],
  'CodeMirror checks for them first': [
    'EditContext',
    'getComposedRanges',
    'getTextFormats',
    'isInputPending',
    'timeRemaining',
    'updateCharacterBounds',
    'updateSelectionBounds',
    'updateText',
  ],
  'Emscripten’s own hook has the name of a browser API': ['setStatus'],
  'links are packed in another way': ['CompressionStream', 'DecompressionStream'],
  'the audience’s window has no button for it': ['exitFullscreen', 'requestFullscreen'],
  'cards are drawn more slowly': ['overflow: clip'],
  'breaks of lines': ['text-wrap'],
  'looks of scroll bars, boxes and letters': [
    'accent-color',
    'forced-color-adjust',
    'outline',
    'paint-order',
    'scrollbar-width',
    '-webkit-search-cancel-button',
  ],
  'how large a moment is on paper': ['page', 'size', 'zoom'],
  'the ring is not centered vertically': ['align-content: safe'],
  'low panels scroll instead of folding': ['container'],
}

function built(ending: string): string {
  const folder = join(FOLDER, 'assets')
  const files = readdirSync(folder).filter((name) => name.endsWith(ending))
  return files.map((name) => readFileSync(join(folder, name), 'utf8')).join('\n')
}

test('the oldest browsers that are named have what the page needs', () => {
  const found = tooNew(built('.js'), built('.css'), OLDEST)
  expect([...found.keys()].sort(), [...found].join('\n')).toEqual(Object.values(SPARED).flat().sort())
  // Syntax that no build can put in other words.
  expect(/\(\?<[!=].{20}/.exec(built('.js'))?.[0]).toBeUndefined()
  expect(readFileSync('README.md', 'utf8').replaceAll('\n', ' ')).toContain(NEEDS)
})

test('a minified class with the name of a browser API is not taken for that API', () => {
  const namesIn = (script: string) => [...tooNew(script, '', OLDEST).keys()]
  for (const declaration of ['var ML=class{};', 'class ML{}', 'function ML(){}', 'import{a as ML}from"a";'])
    expect(namesIn(`${declaration}new ML`), declaration).toEqual([])
  expect(namesIn('a.ML=1;new ML')).toEqual(['ML'])
})

async function only(page: Page, sentence: string | RegExp): Promise<void> {
  await expect(page.getByRole('alert')).toHaveText(sentence)
  expect((await page.locator('body').innerText()).trim()).toBe(await page.getByRole('alert').innerText())
}

test('a browser that is too old is told which are not', async ({ browser }) => {
  const page = await visitor(browser)
  await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'findLast'))
  await page.goto('./')
  await only(page, `This browser is too old for Netsplit. It needs ${NEEDS}.`)
})

test('without its script the page says what helps', async ({ browser }) => {
  const page = await visitor(browser)
  await page.route('**/assets/index-*.js', (route) => route.abort())
  await page.goto('./')
  await only(page, 'Netsplit could not be loaded. Check the connection and reload the page.')
  await page.goto(`file://${FOLDER}/index.html`)
  await only(page, /^Browsers do not run this page from a file\. Open netsplit\.html instead/)
  await page.goto(`file://${resolve('index.html')}`)
  await only(page, 'This is the source of Netsplit. In its folder, run “npm ci && npm start”.')
  await page.unroute('**/assets/index-*.js')
  await page.goto('./#/raft/leader-dies')
  await ready(page)
})

test('what is thrown at the start is said', async ({ browser }) => {
  const page = await visitor(browser)
  await page.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new Error('no workers here')
      }
    } as unknown as typeof Worker
  })
  await page.goto('./')
  await only(page, /^Netsplit could not start in this browser: .*no workers here$/)
})
