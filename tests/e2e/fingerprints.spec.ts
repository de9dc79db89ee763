// Stock scenarios run in the browser as they ran in Node, bit for bit: a quarter of them, or all with NIGHTLY=1.

import { SIMS } from '../../src/app/registry.ts'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { listScenarios } from '../../src/kit/system/listed.ts'
import { someCases } from '../effort.ts'
import { GOLDEN } from './golden.ts'
import { expect, openLab, test, unpainted } from './page.ts'

test('the page offers the scenarios that Node has, but for those that only old links open', async ({
  page,
}) => {
  await openLab(page)
  const all = SIMS.flatMap(({ scenarios }) => scenarios)
  expect(all.map(({ id }) => id)).toEqual(GOLDEN.map(({ id }) => id))
  const offered = SIMS.flatMap(listScenarios).map(({ id }) => id)
  expect(await page.evaluate(() => window.netsplit.scenarios())).toEqual(offered)
})

test('every scenario gives in the browser the fingerprint it gives in Node', async ({ page }) => {
  test.setTimeout(360_000)
  const golden = someCases(GOLDEN)
  await openLab(page)
  await unpainted(page)
  const ends = await page.evaluate(
    async (ids) => {
      const found = []
      for (const id of ids) {
        await window.netsplit.load(id)
        const { scenario, seed, event, fingerprint } = await window.netsplit.seek('end')
        found.push({ id: scenario, seed, events: event + 1, fingerprint })
      }
      return found
    },
    golden.map(({ id }) => id),
  )
  expect(ends).toEqual(golden)
})

test('another seed gives another fingerprint', async ({ page }) => {
  await openLab(page)
  const [{ id, fingerprint } = GOLDEN[0]!] = GOLDEN
  const other = await page.evaluate(
    async (link) => {
      await window.netsplit.load(link)
      return window.netsplit.seek('end')
    },
    stockLink(id, 'other'),
  )
  expect(other.seed).toBe('other')
  expect(other.fingerprint).not.toBe(fingerprint)
})
