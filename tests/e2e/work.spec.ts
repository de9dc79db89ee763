// Ways in which a user could lose work, and My work itself.

import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { ownLink, stockLink } from '../../src/document/links/stockLink.ts'
import { SHOP } from '../design/import/samples.ts'
import { findings } from './axe.ts'
import { button, component, field, pointOnWire } from './canvas.ts'
import { echoWith, editor, openEditor, openExercise, runningSource, write } from './codePage.ts'
import { drop } from './drop.ts'
import { expect, labState, moment, openLab, press, ready, settled, test } from './page.ts'
import {
  addComponent,
  documents,
  download,
  link,
  openDesign,
  openDocument,
  reopenBrowser,
  stored,
  storedTitles,
  upload,
} from './work.ts'

const fixture = (name: string) => readFileSync(`tests/ui/work/testdata/${name}`, 'utf8')
const notes = async (page: Page) => (await labState(page)).board.canvas.notes.map(({ text }) => text)
const crashed = async (page: Page) => (await labState(page)).run.interventions.map((one) => one.do.node)
const dialog = (page: Page) => page.getByRole('dialog')

async function fromMenu(page: Page, id: string): Promise<void> {
  await button(page, 'More').click()
  await page.locator(`[data-key="${id}"]`).click()
}

async function typeNote(page: Page, text: string): Promise<void> {
  await button(page, 'Add: Note').click()
  await field(page, 'Note text').fill(text)
}

/** Seven nodes, of which n1 crashes. */
async function saveStory(page: Page): Promise<void> {
  await openLab(page, stockLink('raft/own'))
  await field(page, 'The cluster in one line').fill('n*7 + c1')
  await press(page, 'Enter')
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n1' }))
  await fromMenu(page, 'story.write')
  await field(page, 'Title').fill('Mine')
  await expect.poll(() => storedTitles(page)).toEqual(['Mine'])
}

async function fillProfile(page: Page, items: Record<string, string>): Promise<void> {
  await page.goto('./#/glossary')
  await page.evaluate((all) => void Object.assign(localStorage, all), items)
  await reopenBrowser(page)
}

test('Escape in a saved story changes nothing', async ({ page }) => {
  await saveStory(page)
  await openDocument(page, 'Mine')
  const before = await stored(page)
  await press(page, 'Escape', 'Escape')
  expect([(await labState(page)).line!.text, await crashed(page)]).toEqual(['n*7 + c1', ['n1']])
  await press(page, ',', 'End')
  expect(await crashed(page)).toEqual([])
  expect(await stored(page)).toEqual(before)
})

test('a talk’s crash is not saved, and Escape does not change the audience’s run', {
  tag: '@nightly',
}, async ({ page, context }) => {
  await saveStory(page)
  const [audience] = await Promise.all([context.waitForEvent('page'), button(page, 'Present').click()])
  await page.evaluate(() => window.netsplit.inject({ kind: 'crash', node: 'n5' }))
  await ready(audience)
  await press(page, 'Escape', 'Escape')
  await expect.poll(() => crashed(audience)).toEqual(['n1', 'n5'])
  expect(await crashed(page)).toEqual(['n1', 'n5'])
  await press(page, 'Shift+q')
  await fromMenu(page, 'story.write')
  await field(page, 'Notes').fill('Later')
  await settled(page)
  await openDocument(page, 'Mine')
  expect([(await labState(page)).story!.notes, await crashed(page)]).toEqual(['Later', ['n1']])
})

test('Design opens on the shop, and an example is a new document', async ({ page }) => {
  await openLab(page, '#/design')
  await expect(component(page, 'postgres')).toContainText('PostgreSQL')
  await addComponent(page, 'Queue', 'queue')
  await button(page, 'Examples').click()
  await page.getByRole('menuitem', { name: /^Design a rate limiter/ }).click()
  await expect(component(page, 'scraper')).toBeVisible()
  await expect(button(page, 'Pause')).toBeVisible()
  await expect.poll(() => storedTitles(page)).toEqual(['Design a rate limiter: model answer', 'Shop'])
  await page.goBack()
  await expect(component(page, 'queue')).toBeVisible()
  await openLab(page, stockLink('load/rate-limiter'))
  await expect(button(page, 'Import')).toBeVisible()
  await expect(button(page, 'Examples')).toBeHidden()
})

test('an import is a new document, and Back returns to the previous one', async ({ page }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await drop(page, 'shop.mmd', SHOP)
  await dialog(page).getByRole('button', { name: 'Import', exact: true }).click()
  await expect.poll(() => storedTitles(page)).toEqual(['shop', 'Untitled design'])
  await page.goBack()
  await expect(component(page, 'queue')).toBeVisible()
  await button(page, 'Undo').click()
  await expect(component(page, 'queue')).toHaveCount(0)
})

test('a design that cannot run is saved as it stands, in My work and in a run file', async ({ page }) => {
  await openLab(page, ownLink('load', 'users -> api -> billing'))
  await button(page, 'Text').click()
  await page.locator('.cm-content').press('Control+End')
  await page.keyboard.insertText('\nbilling -> api')
  await expect(page.locator('#design-problem')).toContainText('cannot run yet')
  await button(page, 'Text').click()
  await addComponent(page, 'Queue', 'queue')
  await button(page, 'Share').click()
  const file = readFileSync(await download(page, 'Run file'), 'utf8')
  await openDocument(page, 'Untitled design')
  await expect(component(page, 'queue')).toBeVisible()
  await reopenBrowser(page)
  await expect(documents(page)).toHaveCount(1)
  await drop(page, 'run.json', file)
  await expect(component(page, 'queue')).toBeVisible()
  await expect(page.locator('#design-problem')).toContainText('cannot run yet')
  await expect.poll(() => storedTitles(page)).toEqual(['Untitled design 2', 'Untitled design'])
})

test('design text that does not parse, and a cluster that cannot run, are saved too', {
  tag: '@nightly',
}, async ({ page }) => {
  await openDesign(page)
  await button(page, 'Text').click()
  await page.locator('.cm-content').press('Control+End')
  await page.keyboard.insertText('\nhalf a thought {')
  await expect.poll(() => storedTitles(page)).toEqual(['Untitled design'])
  await openLab(page, stockLink('raft/own'))
  await field(page, 'The cluster in one line').fill('eu[n1]; us[n2]')
  await press(page, 'Enter')
  await openDocument(page, 'Untitled design')
  await expect(page.locator('.cm-content')).toContainText('half a thought {')
  await openDocument(page, 'Untitled cluster')
  await expect(field(page, 'The cluster in one line')).toHaveValue('eu[n1]; us[n2]')
  await expect(page.locator('#cluster-problem')).toContainText('distance')
})

test('opening a design with unparsed text does not count as an edit', async ({ page }) => {
  await openDesign(page)
  await button(page, 'Text').click()
  await page.locator('.cm-content').press('Control+End')
  await page.keyboard.insertText('\nbill: servce')
  await expect.poll(async () => (await stored(page))[0]?.content.unparsedText).toContain('servce')
  const before = await stored(page)
  await reopenBrowser(page, '#/design')
  await expect(page.locator('.cm-content')).toContainText('servce')
  await settled(page)
  expect(await stored(page)).toEqual(before)
})

test('a cluster’s line is saved while it is being typed', async ({ page }) => {
  await openLab(page, stockLink('raft/own'))
  await field(page, 'The cluster in one line').fill('n*3 + Dave:cli')
  await expect.poll(() => storedTitles(page)).toEqual(['Untitled cluster'])
  await reopenBrowser(page)
  await openDocument(page, 'Untitled cluster')
  await expect(field(page, 'The cluster in one line')).toHaveValue('n*3 + Dave:cli')
})

test('a design with a story is still the design that Design returns to', async ({ page }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await fromMenu(page, 'story.write')
  await field(page, 'Title').fill('Tale')
  await button(page, 'Edit the design').click()
  await expect(button(page, 'Add: Note')).toBeVisible()
  await expect.poll(() => storedTitles(page)).toEqual(['Tale'])
  await reopenBrowser(page, '#/design')
  await expect(button(page, 'Add: Note')).toBeVisible()
  await expect(component(page, 'queue')).toBeVisible()
})

test('the import dialog keeps its text when it is closed', async ({ page }) => {
  await openDesign(page)
  await button(page, 'Import').click()
  await field(page, 'Diagram or text to import').fill('users -> web -> postgres')
  await press(page, 'Escape')
  await button(page, 'Import').click()
  await expect(field(page, 'Diagram or text to import')).toHaveValue('users -> web -> postgres')
})

test('a rejected file changes neither the design nor its undo history', async ({ page }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await typeNote(page, 'Keep me')
  await press(page, 'Escape', 'Delete')
  await expect.poll(() => notes(page)).toEqual([])
  await expect.poll(async () => (await stored(page))[0].content.link).toBe((await labState(page)).work!.link)
  const before = await stored(page)
  await drop(page, 'invalid-design.run.json', fixture('invalid-design.run.json'))
  await expect(page.getByRole('alert')).toContainText('provider')
  expect(await stored(page)).toEqual(before)
  await button(page, 'Undo').click()
  await expect.poll(() => notes(page)).toEqual(['Keep me'])
  await expect(component(page, 'queue')).toBeVisible()
})

test('a candidate’s work is offered back when they open their link again', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, stockLink('load/url-shortener'))
  const theirs = await page.evaluate(() => window.netsplit.lab.link({ for: 'audience' }))
  await reopenBrowser(page, theirs)
  await addComponent(page, 'Queue', 'queue')
  await reopenBrowser(page, theirs)
  await expect(component(page, 'api')).toBeVisible()
  await expect(component(page, 'queue')).toHaveCount(0)
  await page.getByRole('region', { name: 'Earlier work' }).getByRole('link').click()
  await expect(component(page, 'queue')).toBeVisible()
  await expect(button(page, 'Hand in')).toBeVisible()
  expect(await stored(page)).toMatchObject([{ content: { kind: 'handIn' } }])
})

test('Back, Forward and reload return to a run with its branches and undo history', {
  tag: '@nightly',
}, async ({ page }) => {
  const read = async () => {
    const { scenario, branches, lastAction, frame } = await labState(page)
    return [scenario.id, branches.map(({ name }) => name), lastAction, frame.fingerprint]
  }
  await openLab(page, stockLink('raft/sandbox-2'))
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n1' })
    await window.netsplit.lab.branch('main')
    await window.netsplit.inject({ kind: 'crash', node: 'n2' })
  })
  const before = await read()
  await link(page, 'Design').click()
  await expect(button(page, 'Pause')).toBeVisible()
  await addComponent(page, 'Queue', 'queue')
  await page.goBack()
  await expect.poll(read).toEqual(before)
  await page.reload()
  await ready(page)
  expect(await read()).toEqual(before)
  await page.goForward()
  await expect(component(page, 'queue')).toBeVisible()
})

test('a damaged entry of My runs is set aside, and the others open', async ({ page }) => {
  const text = fixture('shelf-one-bad-entry.json')
  await fillProfile(page, { 'netsplit.shelf': text })
  // Five entries and the set list.
  await expect(documents(page)).toHaveCount(6)
  const [bad] = JSON.parse(readFileSync(await download(page, 'Download'), 'utf8')).documents
  expect(JSON.parse(text).entries).toContainEqual(bad)
  expect(await findings(page)).toEqual([])
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await expect.poll(() => storedTitles(page)).toContain('Untitled design')
})

test('a profile of the release 22bdbbec9 opens whole', { tag: '@main' }, async ({ page }) => {
  const { localStorage: items, runsAt3s } = JSON.parse(fixture('profile-22bdbbec9.json'))
  await fillProfile(page, items)
  await expect(documents(page)).toHaveCount(10)
  await expect(page.getByRole('region', { name: 'Set list' }).getByRole('listitem')).toHaveText([/Shop/, /./])
  for (const [id, { fingerprint }] of Object.entries(runsAt3s)) {
    await openLab(page, `#/work/${id}`)
    expect((await page.evaluate(() => window.netsplit.seek(3000))).fingerprint).toBe(fingerprint)
  }
  await openEditor(page)
  await expect.poll(() => runningSource(page)).toBe(items['netsplit.draft.v1.code/broadcast'])
  await link(page, 'Design').click()
  await expect(button(page, 'Rename: Shop')).toBeVisible()
  const left = await page.evaluate(() => ({ ...localStorage }))
  expect(left).toMatchObject({
    'netsplit.progress': items['netsplit.progress'],
    'netsplit.prefs': items['netsplit.prefs'],
  })
  expect([left['netsplit.shelf'], (await stored(page)).length]).toEqual([undefined, 10])
})

test('full storage shows a lasting warning, whose download has the work even after a reload', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const { put } = IDBObjectStore.prototype
    IDBObjectStore.prototype.put = function (...args) {
      if (window.hasRoom) return put.apply(this, args)
      throw new DOMException('', 'QuotaExceededError')
    }
  })
  page.on('dialog', (leaving) => leaving.accept())
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await addComponent(page, 'CDN', 'cdn')
  await expect(page.getByRole('alert')).toContainText('not saved')
  await page.reload()
  await expect(component(page, 'cdn')).toBeVisible()
  await link(page, 'My work').click()
  await expect(page.getByRole('alert')).toContainText('not saved')
  expect(await findings(page)).toEqual([])
  for (const name of ['Download them', 'Export all'])
    expect(JSON.parse(readFileSync(await download(page, name), 'utf8')).documents).toMatchObject([
      { content: { about: expect.stringMatching(/queue.*cdn/) } },
    ])
  await page.evaluate(() => Object.assign(window, { hasRoom: true }).hasRoom)
  await button(page, 'Try again').click()
  await expect(page.getByRole('alert')).toHaveCount(0)
  expect(await storedTitles(page)).toEqual(['Untitled design'])
})

test('deleting an arrow says which flows it cuts short, and a double click records one step', async ({
  page,
}) => {
  const hops = async () => (await labState(page)).board.design!.flows!.map((flow) => flow.hops.length)
  await openDesign(page)
  await button(page, 'Examples').click()
  await page.getByRole('menuitem', { name: 'Shop with request flows' }).click()
  await expect(component(page, 'Mailer')).toBeVisible()
  const before = await hops()
  const { x, y } = await pointOnWire(page, 'call Shoppers Gateway')
  await page.mouse.click(x, y)
  await press(page, 'Delete')
  await expect(page.locator('.notice')).toContainText(/Browse lost.*Checkout lost/)
  await button(page, 'Undo').click()
  await expect.poll(hops).toEqual(before)
  await button(page, 'New flow').click()
  await expect(button(page, 'Done')).toBeVisible()
  await settled(page)
  const wire = await pointOnWire(page, 'call Shoppers Gateway')
  await page.mouse.dblclick(wire.x, wire.y)
  await button(page, 'Done').click()
  await settled(page)
  expect(await hops()).toEqual([...before, 1])
})

test('a reload keeps a note that is being typed, and Escape cancels a name', async ({ page }) => {
  await openDesign(page)
  await typeNote(page, 'Half a')
  await page.keyboard.type(' thought')
  await expect.poll(() => notes(page)).toEqual(['Half a thought'])
  await expect(field(page, 'Note text')).toBeFocused()
  await page.reload()
  await expect(component(page, 'api')).toBeVisible()
  expect(await notes(page)).toEqual(['Half a thought'])
  await button(page, 'Undo').click()
  await expect.poll(() => notes(page)).toEqual(['Note'])
  await component(page, 'api').dblclick()
  await field(page, 'Component name').fill('typo')
  await press(page, 'Escape')
  await button(page, /^Rename: /).click()
  await page.keyboard.type('typo')
  await press(page, 'Escape')
  await expect(component(page, 'api')).toBeVisible()
  await expect(button(page, 'Rename: Untitled design')).toBeFocused()
})

test('a reload keeps a drill, and a scorecard stays with its design', { tag: '@nightly' }, async ({
  page,
}) => {
  test.slow()
  const handIn = (text: string) => ownLink('load', text).replace('load/own', 'load/url-shortener')
  const scorecard = page.getByRole('region', { name: 'Scorecard' })
  await openLab(page, handIn('users -> api -> db'))
  await button(page, 'Grade').click()
  await scorecard
    .locator('[data-status=failed]')
    .getByRole('button', { name: 'Watch it' })
    .first()
    .click({ timeout: 90_000 })
  await expect(button(page, 'Back to the design')).toBeVisible()
  const watched = await moment(page)
  await page.reload()
  await expect(button(page, 'Back to the design')).toBeVisible()
  expect(await moment(page)).toEqual(watched)
  await button(page, 'Back to the design').click()
  await expect(scorecard).toBeVisible()
  await openLab(page, handIn('users -> web x2 -> db'))
  await expect(component(page, 'web')).toBeVisible()
  await expect(button(page, 'Grade')).toBeVisible()
  await expect(scorecard).toHaveCount(0)
  await page.goBack()
  await expect(scorecard).toBeVisible()
})

test('a reload keeps the place in a found failure', { tag: '@nightly' }, async ({ page }) => {
  await openLab(page, `${stockLink('replication/sandbox')}&set=acks:none&t=500ms`)
  await button(page, 'Find a failure').click()
  await button(page, 'Watch it step by step').click({ timeout: 45_000 })
  for (const step of [2, 3]) {
    await button(page, 'Next').click()
    await expect(page.locator('.bar-progress')).toContainText(`${step} of`)
  }
  await page.reload()
  await expect(page.locator('.bar-progress')).toContainText('3 of')
  await expect(button(page, 'Back to your run')).toBeVisible()
})

test('Design returns to the design that was being edited, and New starts another', {
  tag: '@nightly',
}, async ({ page }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await link(page, 'Learn').click()
  await page.locator('a[href^="#/raft/"]').first().click()
  await ready(page)
  await link(page, 'Design').click()
  await expect(component(page, 'queue')).toBeVisible()
  await expect(button(page, 'Undo')).toBeEnabled()
  await link(page, 'New design').click()
  await expect(component(page, 'queue')).toHaveCount(0)
  await addComponent(page, 'CDN', 'cdn')
  await reopenBrowser(page, '#/design')
  await expect(component(page, 'cdn')).toBeVisible()
  expect(await storedTitles(page)).toEqual(['Untitled design 2', 'Untitled design'])
})

test('an edit that is still being applied stays with its own design', async ({ page }) => {
  await openDesign(page)
  await component(page, 'api').click()
  await field(page, 'Servers').fill('7')
  await link(page, 'New design').click()
  await expect.poll(() => storedTitles(page)).toEqual(['Untitled design'])
  await expect.poll(async () => (await labState(page)).work).toBeNull()
  await openDocument(page, 'Untitled design')
  await expect(component(page, 'api')).toContainText('7')
})

test('My work renames, duplicates, deletes with undo, exports and imports', async ({ page }) => {
  await openDesign(page)
  await button(page, /^Rename: /).click()
  await page.keyboard.type('<b>Shop</b>\n')
  await link(page, 'My work').click()
  await button(page, 'Duplicate: <b>Shop</b>').click()
  await button(page, 'Rename: <b>Shop</b> (copy)').click()
  await page.keyboard.type('Second\n')
  await expect(link(page, 'Second')).toBeFocused()
  await button(page, 'Delete: Second').press('Enter')
  await expect.poll(() => storedTitles(page)).toEqual(['<b>Shop</b>'])
  await page.keyboard.press('Enter')
  await expect(documents(page)).toHaveText(['Second', '<b>Shop</b>'])
  expect(await findings(page)).toEqual([])
  const [before, file] = [await stored(page), await download(page, 'Export all')]
  await button(page, 'Delete: Second').click()
  await upload(page, 'Import', file)
  await expect.poll(() => stored(page)).toEqual(before)
})

test('two tabs that edit one document keep both versions', async ({ page, context }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  const other = await context.newPage()
  await openDocument(other, 'Untitled design')
  await addComponent(other, 'CDN', 'cdn')
  await addComponent(page, 'Rate limiter', 'rate-limiter')
  await expect(page.locator('.notice')).toContainText('Another tab')
  await addComponent(page, 'Queue', 'queue-2')
  await other.close()
  await expect
    .poll(() => stored(page))
    .toMatchObject([
      {
        title: 'Untitled design (copy)',
        content: { about: expect.stringMatching(/queue, rate-limiter, queue-2$/) },
      },
      { title: 'Untitled design', content: { about: expect.stringMatching(/queue, cdn$/) } },
    ])
})

test('an exercise can have several drafts, and an imported one waits for Run', { tag: '@nightly' }, async ({
  page,
}) => {
  const [first, second] = [echoWith('// first'), echoWith('// second')]
  const { starter } = await openExercise(page, 'echo')
  await write(page, first)
  await button(page, 'Start a new draft').click()
  await write(page, second)
  await expect.poll(() => storedTitles(page)).toEqual(['Echo 2', 'Echo'])
  await page.goBack()
  await expect(editor(page)).toContainText('// first')
  await page.goForward()
  await expect(editor(page)).toContainText('// second')
  await openDocument(page, 'Echo')
  await expect.poll(() => runningSource(page)).toBe(first)
  await link(page, 'My work').click()
  const file = await download(page, 'Export: Echo 2')
  await button(page, 'Delete: Echo 2').click()
  await upload(page, 'Import', file)
  await link(page, 'Echo 2').click()
  await expect(editor(page)).toContainText('// second')
  await settled(page)
  expect(await runningSource(page)).toBe(starter)
})

test('the single file saves too', { tag: '@nightly' }, async ({ page }) => {
  const file = `file://${process.cwd()}/dist/netsplit.html`
  await page.goto(`${file}${stockLink('load/own')}`)
  await addComponent(page, 'Queue', 'queue')
  await expect.poll(() => storedTitles(page)).toContain('Untitled design')
  await page.goto('about:blank')
  await page.goto(`${file}#/design`)
  await expect(component(page, 'queue')).toBeVisible()
})
