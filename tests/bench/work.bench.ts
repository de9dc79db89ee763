// How long My work takes to open, with few and with many documents, and to import them.

import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { createRecord, toWorkFile } from '../../src/ui/state/work/record.ts'
import { onBuiltPage } from './builtPage.ts'
import { below, type Figure, median, told } from './measure.ts'

const RUNS = 7

export function measure(): Promise<readonly Figure[]> {
  return onBuiltPage({ viewport: { width: 1440, height: 900 } }, async (page, address) => {
    await page.goto(`${address}#/load/own?dice=2&grammar=2&t=0ms`)
    await page.locator('.board-card').first().waitFor()
    const shop = readFileSync('tests/document/testdata/shop.txt', 'utf8')
    const work = await page.evaluate(async (text) => (await window.netsplit.lab.setLine(text)).work, shop)
    const figures: Figure[] = []
    for (const count of [5, 500, 5000]) {
      await page.evaluate(fill, { work, count })
      const times = []
      for (let run = 0; run < RUNS; run++) times.push(await openMs(page, address))
      const name = `Open My work with ${count} documents`
      const [click, read] = [0, 1].map((part) => median(times.map((each) => each[part])))
      figures.push(count === 500 ? below(name, click, 200, 'ms') : told(name, `${click.toFixed(0)} ms`))
      figures.push(told('… reading every record from IndexedDB', `${read.toFixed(0)} ms`))
    }
    return [...figures, ...(await measureImport(page, address, work))]
  })
}

async function measureImport(page: Page, address: string, { title, ...content }): Promise<Figure[]> {
  const files = [200, 2000].map((count) =>
    toWorkFile(Array.from({ length: count }, (_, n) => createRecord(`${title} ${n}`, content))),
  )
  const rounds = []
  for (let run = 0; run < RUNS; run++)
    rounds.push([await importMs(page, address, files[0]), await importMs(page, address, files[1])])
  const ratio = median(rounds.map(([few, many]) => many / few))
  return [
    told('Import 200 documents', `${median(rounds.map(([few]) => few)).toFixed(0)} ms`),
    below('Import 2,000 documents', median(rounds.map(([, many]) => many)), 5000, 'ms'),
    { name: '… against 200', value: `× ${ratio.toFixed(1)}`, goal: 'at most × 12', isMet: ratio <= 12 },
  ]
}

/** From dropping the file on an empty My work until IndexedDB holds every document. */
async function importMs(page: Page, address: string, file: Blob): Promise<number> {
  await page.evaluate(fill, { work: {}, count: 0 })
  await page.goto('about:blank')
  await page.goto(`${address}#/work`)
  await page.getByRole('region', { name: 'Set list' }).waitFor()
  return page.evaluate(
    async (text) => {
      const done = (request) =>
        new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)))
      const wanted = JSON.parse(text).documents.length
      const database = await done(indexedDB.open('netsplit'))
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([text], 'netsplit-work.json'))
      const begin = performance.now()
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
      while ((await done(database.transaction('documents').objectStore('documents').count())) < wanted)
        await new Promise((later) => setTimeout(later, 10))
      database.close()
      return performance.now() - begin
    },
    await file.text(),
  )
}

function fill({ work: { title, ...content }, count }) {
  return new Promise((filled) => {
    indexedDB.open('netsplit').onsuccess = ({ target: { result: database } }) => {
      const transaction = database.transaction('documents', 'readwrite')
      const store = transaction.objectStore('documents')
      store.clear()
      for (let n = 0; n < count; n++)
        store.put(
          { version: 1, id: `${n}`, revision: `${n}`, title: `${title} ${n}`, editedMs: n, content },
          `${n}`,
        )
      transaction.oncomplete = () => filled(database.close())
    }
  })
}

/** From the click in a freshly loaded page to the painted list, which includes loading the page's code. */
async function openMs(page: Page, address: string): Promise<number[]> {
  await page.goto('about:blank')
  await page.goto(`${address}#/raft/leader-dies`)
  await page.getByRole('button', { name: 'Kill the leader' }).waitFor()
  return page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame)
    const begin = performance.now()
    document.querySelector('.my-work').click()
    await new Promise((listed) => {
      const check = () => document.querySelector('.work-actions') && listed(null)
      new MutationObserver(check).observe(document.body, { childList: true, subtree: true })
    })
    await frame()
    await frame()
    const shown = performance.now()
    const done = (request) =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)))
    await done(
      (await done(indexedDB.open('netsplit'))).transaction('documents').objectStore('documents').getAll(),
    )
    return [shown - begin, performance.now() - shown]
  })
}
