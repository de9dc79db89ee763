// The page reports success only for what is stored, and opens what was stored as it stands.

import type { Page } from '@playwright/test'
import { puzzleLink, stockLink } from '../../src/document/links/stockLink.ts'
import { createRecord, toWorkFile } from '../../src/ui/state/work/record.ts'
import { findings } from './axe.ts'
import { button, component, field } from './canvas.ts'
import { drop } from './drop.ts'
import { expect, labState, openLab, press, ready, settled, test } from './page.ts'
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

const draft = (n: number) =>
  createRecord(`Draft ${n}`, { kind: 'code', exercise: 'code/echo', source: `${n}` })
const notice = (page: Page) => page.locator('.notice')
const savedMark = (page: Page) => page.getByRole('banner').getByText('Saved', { exact: true })

async function importRecords(page: Page, records: readonly unknown[]): Promise<void> {
  await reopenBrowser(page)
  await expect(page.getByRole('region', { name: 'Set list' })).toBeVisible()
  await drop(page, 'work.json', await toWorkFile(records).text())
  await expect(notice(page)).toContainText('added')
}

/** Holds up every write with an open transaction. Returns a function that ends it. */
async function holdStorage(page: Page): Promise<() => Promise<unknown>> {
  const hold = await page.evaluateHandle(async () => {
    const request = indexedDB.open('netsplit')
    await new Promise((opened) => request.addEventListener('success', opened))
    const store = request.result.transaction('documents', 'readwrite').objectStore('documents')
    const state = { isHeld: true }
    const spin = () =>
      state.isHeld ? store.count().addEventListener('success', spin) : request.result.close()
    spin()
    return state
  })
  return () => hold.evaluate((state) => Object.assign(state, { isHeld: false }))
}

/** `key` is pressed in the same task, so the lab cannot have answered. */
function asksBeforeLeaving(page: Page, key?: string): Promise<boolean> {
  return page.evaluate((key) => {
    if (key) document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
    return !dispatchEvent(new Event('beforeunload', { cancelable: true }))
  }, key)
}

test('an import is stored when it says so, and another tab lists it', async ({ page, context }) => {
  const other = await context.newPage()
  await other.goto('./#/work')
  await expect(other.getByRole('region', { name: 'Set list' })).toBeVisible()
  await importRecords(
    page,
    Array.from({ length: 500 }, (_, n) => draft(n)),
  )
  expect(await stored(page)).toHaveLength(500)
  await expect(other.getByRole('button', { name: /500/ })).toBeVisible()
  await other.close()
})

test('until a write is committed, nothing says saved, and leaving asks first', async ({ page }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await expect(savedMark(page)).toBeVisible()
  expect(await asksBeforeLeaving(page)).toBe(false)
  const release = await holdStorage(page)
  await addComponent(page, 'Queue', 'queue-2')
  await button(page, 'More').click()
  await page.locator('[data-key="page.keep"]').click()
  await settled(page)
  expect([
    await savedMark(page).count(),
    await notice(page).filter({ hasText: 'My work' }).count(),
    await asksBeforeLeaving(page),
  ]).toEqual([0, 0, true])
  await release()
  await expect(savedMark(page)).toBeVisible()
  await expect(notice(page)).toContainText('My work')
  expect(await asksBeforeLeaving(page)).toBe(false)
})

for (const key of ['Enter', undefined])
  test(`leaving asks first right after a name was ${key ? 'entered' : 'typed'}`, async ({ page }) => {
    await openDesign(page)
    await component(page, 'api').dblclick()
    await field(page, 'Component name').fill('checkout')
    expect(await asksBeforeLeaving(page, key)).toBe(true)
    await expect.poll(async () => (await stored(page))[0]?.content.about).toContain('checkout')
  })

test('a failed read is an error, and Try again opens the document', async ({ page }) => {
  await openDesign(page)
  await addComponent(page, 'Queue', 'queue')
  await expect.poll(() => storedTitles(page)).toHaveLength(1)
  const [{ id }] = await stored(page)
  await page.addInitScript(() => {
    const { getAll } = IDBObjectStore.prototype
    IDBObjectStore.prototype.getAll = () => {
      IDBObjectStore.prototype.getAll = getAll
      throw new DOMException('', 'UnknownError')
    }
  })
  await reopenBrowser(page, `#/work/${id}`)
  await expect(page.getByRole('alert')).toBeVisible()
  expect(await findings(page)).toEqual([])
  await button(page, 'Try again').press('Enter')
  await expect(component(page, 'queue')).toBeVisible()
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('without persistent storage, My work offers a backup until the next edit', async ({ page }) => {
  await page.addInitScript(() => Object.assign(navigator.storage ?? {}, { persist: async () => false }))
  const backup = page.getByRole('region', { name: 'Backup' })
  await importRecords(page, [draft(1)])
  await expect(backup.getByRole('button')).toBeVisible()
  expect([await backup.locator('time').count(), await findings(page)]).toEqual([0, []])
  await download(page, 'Download a backup')
  await reopenBrowser(page)
  await expect(backup.locator('time')).toBeVisible()
  await expect(backup.getByRole('button')).toHaveCount(0)
  await button(page, 'Duplicate: Draft 1').click()
  await expect(backup.getByRole('button')).toBeVisible()
})

test('a reopened design runs its latest servers from the start, and is not changed by that', async ({
  page,
}) => {
  const countServers = () =>
    page.evaluate(async () => {
      await window.netsplit.seek(1000)
      return window.netsplit.lab.getState().frame.flow.boxes.filter(({ box }) => box === 'api').length
    })
  await openDesign(page)
  await page.evaluate(() => window.netsplit.seek(25_000))
  await component(page, 'api').click()
  await field(page, 'Servers').fill('4')
  await page.keyboard.press('Enter')
  await expect.poll(() => storedTitles(page)).toHaveLength(1)
  const before = await stored(page)
  await link(page, 'My work').click()
  await link(page, 'Untitled design').click()
  await expect(button(page, 'Pause')).toBeVisible()
  expect(await countServers()).toBe(4)
  await openDocument(page, 'Untitled design')
  await expect(button(page, 'Pause')).toBeVisible()
  expect([await countServers(), await stored(page)]).toEqual([4, before])
})

test('a document whose link is damaged is set aside', async ({ page }) => {
  const record = createRecord('Mine', { kind: 'design', about: '', link: '#/load/own?dice=2&x=zAAAA&v=8' })
  await importRecords(page, [record])
  await link(page, 'Mine').click()
  await expect(page.getByRole('region', { name: 'Unreadable records' })).toBeVisible()
  await expect.poll(() => stored(page)).toEqual([{ damaged: record }])
  await expect(documents(page)).toHaveCount(0)
  await link(page, 'New design').click()
  await expect(component(page, 'api')).toBeVisible()
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('a rerun is labeled, and Back returns to the user’s run', async ({ page }) => {
  const label = page.getByRole('region', { name: 'Rerun' })
  const faultCount = async () => (await labState(page)).frame.faults.length
  await openLab(page, `${stockLink('raft/sandbox-2')}&t=2000ms`)
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n1' })
    await window.netsplit.seek(5000)
  })
  for (const goBack of [() => page.goBack(), () => press(page, 'Tab', 'Enter')]) {
    const row = page.locator('.rerun-table:not([aria-busy=true]) tbody button').first()
    const title = await row.textContent()
    await row.press('Enter')
    await expect(label).toContainText(title)
    expect([await faultCount(), await findings(page)]).toEqual([0, []])
    await goBack()
    await expect(label).toHaveCount(0)
    await expect.poll(faultCount).toBe(1)
  }
})

test('someone else’s solution is not progress, even in a chapter’s task', async ({ page }) => {
  const readTasks = () =>
    page.evaluate(() => JSON.parse(localStorage['netsplit.progress'] ?? '{}').tasks ?? [])
  await openLab(page, puzzleLink('replication/acked-and-lost', 'lose-a-write'))
  await expect(button(page, 'See what happens')).toBeVisible()
  const solution = await page.evaluate(async () => {
    const { lab } = window.netsplit
    for (let us = lab.getState().frame.atUs; ; us += 5000) {
      await lab.seek({ us })
      await lab.inject({ kind: 'crash', node: 'n1' })
      const { met } = (await lab.practice()).current.parts.at(-1)
      if (met) return lab.seek({ row: met.row }).then(() => lab.link())
      await lab.undo()
    }
  })
  await expect.poll(readTasks).not.toEqual([])
  await page.evaluate(() => localStorage.clear())
  await reopenBrowser(page, solution)
  await ready(page)
  await page.locator('.puzzle-win fieldset button').first().click()
  await page.evaluate(() => window.netsplit.lab.undo())
  await expect(page.locator('.puzzle-win .strong')).toBeVisible()
  await settled(page)
  expect(await readTasks()).toEqual([])
})

test('the import dialog shows only the error of the latest input', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  const choose = (name: string, text: string) =>
    upload(page, 'Choose a file', { name, mimeType: 'text/plain', buffer: Buffer.from(text) })
  await openDesign(page)
  await button(page, 'Import').click()
  await choose('broken.drawio', '<mxfile><diagram')
  await expect(dialog.getByRole('alert')).toBeVisible()
  await choose('empty.mmd', '')
  await expect(dialog).toContainText('empty.mmd')
  await expect(dialog.getByRole('alert')).toHaveCount(0)
  await choose('shop.mmd', 'flowchart LR\n users --> api')
  await expect(dialog.getByRole('button', { name: 'Import', exact: true })).toBeEnabled()
  // Read once, because a notice also fades by itself.
  expect(await dialog.textContent()).not.toContain('empty.mmd')
})
