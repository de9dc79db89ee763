// My work over IndexedDB: conflicts, failures, damaged records, files and the migration from earlier releases.

import 'fake-indexeddb/auto'
import { readFileSync } from 'node:fs'
import { IDBFactory } from 'fake-indexeddb'
import * as fc from 'fast-check'
import { openDB } from 'idb'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SIMS } from '../../../src/app/registry.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { importInto } from '../../../src/ui/state/work/importFile.ts'
import { Library } from '../../../src/ui/state/work/library.ts'
import { migrate } from '../../../src/ui/state/work/migration.ts'
import { createRecord, toWorkFile } from '../../../src/ui/state/work/record.ts'
import { readWorkFile } from '../../../src/ui/state/work/workFile.ts'

// A write listens for the page entering the back/forward cache.
beforeEach(() => {
  const page = new EventTarget()
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, page[name].bind(page))
  return () => void vi.unstubAllGlobals()
})

const read = (name) => readFileSync(`tests/ui/work/testdata/${name}`, 'utf8')
const PROFILE = JSON.parse(read('profile-22bdbbec9.json'))
const code = (source) => ({ kind: 'code', exercise: 'code/echo', source })
const fresh = (id) => ({ id, revision: null })

beforeEach(() => void vi.stubGlobal('indexedDB', new IDBFactory()))
afterEach(() => void vi.restoreAllMocks().unstubAllGlobals())

async function openTab() {
  const library = new Library()
  await library.load()
  return library
}

const list = (library) =>
  Object.fromEntries(library.store.get().documents.map(({ title, content }) => [title, content.source]))
const listStored = async () => list(await openTab())

function failWrites(isRefused = (_value) => true) {
  const { put } = IDBObjectStore.prototype
  return vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (value, key) {
    if (isRefused(value)) throw new DOMException('', 'QuotaExceededError')
    return put.call(this, value, key)
  })
}

function createStorage(items) {
  const storage = { ...items }
  return Object.setPrototypeOf(storage, {
    getItem: (key) => storage[key] ?? null,
    removeItem: (key) => delete storage[key],
  })
}

test('default titles are distinct and follow the content, until the user chooses one', async () => {
  const tab = await openTab()
  tab.save(fresh('a'), 'Untitled', code('a'))
  let b = tab.save(fresh('b'), 'Untitled', code('b'))
  expect(list(tab)).toEqual({ Untitled: 'a', 'Untitled 2': 'b' })
  b = tab.save(b, 'Story', code('b2'))
  expect(list(tab).Story).toBe('b2')
  tab.write({ type: 'rename', id: 'b', title: 'Mine' })
  tab.save(b, 'Another story', code('b3'))
  await tab.flush()
  expect(await listStored()).toEqual({ Untitled: 'a', Mine: 'b3' })
})

test('however the edits of two tabs interleave, the last edit of each is stored, in two records', async () => {
  const step = fc.record({
    tab: fc.constantFrom(0, 1),
    does: fc.constantFrom('edit', 'edit', 'flush', 'refresh', 'tick'),
  })
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 14 }), async (steps) => {
      vi.stubGlobal('indexedDB', new IDBFactory())
      const first = await openTab()
      const base = first.save(fresh('a'), 'Mine', code('start'))
      await first.flush()
      const [tabs, open, last] = [[first, await openTab()], [base, base], []]
      for (const [index, { tab, does }] of steps.entries()) {
        if (does === 'edit') {
          last[tab] = `edit ${index}`
          open[tab] = tabs[tab].save(open[tab], 'Mine', code(last[tab]))
        } else if (does === 'tick') await new Promise(setImmediate)
        else await (does === 'flush' ? tabs[tab].flush() : tabs[tab].refresh('a'))
      }
      await Promise.all(tabs.map((tab) => tab.flush()))
      const stored = (await openTab()).store.get().documents.map(({ content }) => content.source)
      expect(stored.sort()).toEqual(last.some(Boolean) ? last.filter(Boolean).sort() : ['start'])
    }),
    { numRuns: 150 },
  )
})

test('a rename in one tab and an edit in another do not conflict', async () => {
  const one = await openTab()
  const base = one.save(fresh('a'), 'Untitled', code('1'))
  await one.flush()
  const other = await openTab()
  other.write({ type: 'rename', id: 'a', title: 'Mine' })
  await other.flush()
  one.save(base, 'Untitled', code('2'))
  await one.flush()
  expect(await listStored()).toEqual({ Mine: '2' })
})

test('a failed write stays available, holds up no other document, and succeeds later', async () => {
  const tab = await openTab()
  const full = failWrites(({ id }) => id === 'big')
  let big = fresh('big')
  for (const source of ['1', '2', '3']) {
    big = tab.save(big, 'Big', code(source))
    await tab.flush()
  }
  expect(tab.pending).toHaveLength(1)
  tab.save(fresh('small'), 'Small', code('s'))
  await tab.flush()
  expect(tab.store.get()).toMatchObject({ failure: 'full', unsaved: [{ content: code('3') }] })
  expect([list(tab), await listStored()]).toEqual([{ Big: '3', Small: 's' }, { Small: 's' }])
  full.mockRestore()
  await tab.flush()
  expect(tab.store.get()).toMatchObject({ failure: null, unsaved: [] })
  expect(await listStored()).toEqual({ Big: '3', Small: 's' })
})

test.each([{ version: 2, id: 'a' }, 'text', null])(
  'the record %j is set aside and never overwritten',
  async (value) => {
    const tab = await openTab()
    const base = tab.save(fresh('a'), 'Mine', code('1'))
    await tab.flush()
    await (await openDB('netsplit')).put('documents', value, 'a')
    tab.save(base, 'Mine', code('2'))
    await tab.flush()
    const later = await openTab()
    expect([list(later), later.store.get().damaged]).toEqual([
      { Mine: '2' },
      [{ id: 'a', unreadable: value }],
    ])
  },
)

test('an import overwrites nothing, doubles nothing, and takes no link to another site', async () => {
  const tab = await openTab()
  const run = (link) => ({ kind: 'run', about: '', link })
  const base = tab.save(fresh('a'), 'Mine', run('#/raft/own?seed=1'))
  const text = await toWorkFile(tab.store.get().documents).text()
  tab.save(base, 'Mine', run('#/raft/own?seed=2'))
  const importCount = async () => (await importInto(tab, text, () => {})).value.addedCount
  expect([await importCount(), await importCount(), tab.store.get().documents.length]).toEqual([1, 0, 2])
  expect((await readWorkFile(text.replace('#/raft', 'other:'))).value).toMatchObject({
    records: [],
    unreadable: [{}],
  })
  for (const bad of [text.slice(0, -9), text.replace('"version":2', '"version":3'), 'null'])
    expect((await readWorkFile(bad)).ok).toBe(false)
  await tab.flush()
})

const exportOf = (count) =>
  toWorkFile(Array.from({ length: count }, (_, n) => createRecord(`Draft ${n}`, code(`${n}`)))).text()

test('an import is one transaction, reports progress, and ends only once everything is stored', async () => {
  const [tab, text, progress] = [await openTab(), await exportOf(250), []]
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction')
  const result = await importInto(tab, text, (doneCount, totalCount) =>
    progress.push([doneCount / totalCount, tab.isWriting, tab.store.get().documents.length]),
  )
  expect([result.value.addedCount, tab.isWriting]).toEqual([250, false])
  expect(transaction).toHaveBeenCalledOnce()
  expect(progress).toEqual([0, 0.4, 0.8].map((share) => [share, true, 0]))
  expect(Object.keys(await listStored())).toHaveLength(250)
})

test('an import that fails halfway adds nothing, and can be repeated', async () => {
  const [tab, text] = [await openTab(), await exportOf(250)]
  const full = failWrites(({ title }) => title === 'Draft 150')
  expect((await importInto(tab, text, () => {})).ok).toBe(false)
  expect([list(tab), await listStored(), tab.isWriting]).toEqual([{}, {}, false])
  full.mockRestore()
  expect((await importInto(tab, text, () => {})).value.addedCount).toBe(250)
})

test('two tabs that import one file at once store it once', async () => {
  const [tabs, text] = [[await openTab(), await openTab()], await exportOf(3)]
  await Promise.all(tabs.map((tab) => importInto(tab, text, () => {})))
  expect((await openTab()).store.get().documents).toHaveLength(3)
})

test('a save is confirmed only if it is in storage', async () => {
  const tab = await openTab()
  failWrites(({ id }) => id === 'big')
  const saved = ['big', 'small'].map((id) => tab.save(fresh(id), id, code(id)))
  expect(await Promise.all(saved.map((document) => tab.confirm(document)))).toEqual([false, true])
})

test('a failed read is reported, and the next one finds the documents', async () => {
  const first = await openTab()
  await first.confirm(first.save(fresh('a'), 'Mine', code('1')))
  vi.spyOn(IDBObjectStore.prototype, 'getAll').mockImplementationOnce(() => {
    throw new DOMException('', 'UnknownError')
  })
  const tab = await openTab()
  expect(tab.store.get().hasReadFailed).toBe(true)
  await tab.load()
  expect([tab.store.get().hasReadFailed, list(tab)]).toEqual([false, { Mine: '1' }])
})

test('a profile of the release 22bdbbec9 migrates whole', async () => {
  const [tab, storage] = [await openTab(), createStorage(PROFILE.localStorage)]
  await migrate(tab, storage)
  const { documents, damaged } = (await openTab()).store.get()
  const find = (title) => documents.find((record) => record.title === title)
  expect([documents.map(({ content }) => content.kind).sort(), damaged]).toEqual([
    ['answer', 'cluster', 'code', 'code', 'design', 'design', 'run', 'setList', 'setList', 'story'],
    [],
  ])
  for (const [id, expected] of Object.entries(PROFILE.runsAt3s)) {
    const lab = createLocalLab(SIMS)
    expect((await lab.open(documents.find((record) => record.id === id).content.link)).trouble).toBeNull()
    const { frame, board, story, isHanded, prediction } = await lab.seek({ us: 3_000_000 })
    const chosen = prediction?.chosen ?? null
    expect({ fingerprint: frame.fingerprint, notes: board.canvas.notes, story, isHanded, chosen }).toEqual(
      expected,
    )
  }
  expect(find('Echo').content.source).toBe(PROFILE.localStorage['netsplit.draft.v1.code/echo'])
  expect(find('Monday').content.items).toMatchObject([{ of: find('Shop').id }])
  expect(find('Tuesday').content.items).toEqual(
    JSON.parse(PROFILE.localStorage['netsplit.shelf']).draft.picks,
  )
  expect(Object.keys(storage)).toEqual(
    Object.keys(PROFILE.localStorage).filter((key) => !/shelf|draft/.test(key)),
  )
})

test('the old copy stays until all of it reads back, and a second migration adds nothing twice', async () => {
  const storage = createStorage(PROFILE.localStorage)
  const full = failWrites(({ title }) => title === 'Shop')
  await migrate(await openTab(), storage)
  expect(storage['netsplit.shelf']).toBe(PROFILE.localStorage['netsplit.shelf'])
  full.mockRestore()
  await Promise.all([openTab(), openTab()].map(async (tab) => migrate(await tab, storage)))
  expect([(await openTab()).store.get().documents.length, storage['netsplit.shelf']]).toEqual([10, undefined])
})

test.each([
  ['five good entries, a set list and one bad entry', read('shelf-one-bad-entry.json'), 6],
  ['cut short', read('shelf-one-bad-entry.json').slice(0, 900), 0],
])('My runs with %s loses nothing', async (_, text, count) => {
  await migrate(await openTab(), createStorage({ 'netsplit.shelf': text }))
  const { documents, damaged } = (await openTab()).store.get()
  expect([documents.length, damaged.length]).toEqual([count, 1])
  expect(count === 0 ? [text] : JSON.parse(text).entries).toContainEqual(damaged[0].unreadable)
})
