// The Placement tab: the ring, the ruler, loads, the table and the comparison of schemes.

import type { Page } from '@playwright/test'
import { angleOf, onCircle } from '../../src/ui/figures/ring/polar.ts'
import { ringGeometry } from '../../src/ui/figures/ring/ringGeometry.ts'
import { findings } from './axe.ts'
import { expect, inspect, labState, openLab, press, settled, test } from './page.ts'
import { seek } from './stories.ts'

const JOINS = '#/hashing/node-joins'

function ring(page: Page) {
  return page.getByRole('listbox', { name: /^Hash ring/ })
}

function cell(page: Page, table: string, row: string, column = 0) {
  return page
    .getByRole('table', { name: table })
    .getByRole('row', { name: new RegExp(`^${row}`) })
    .getByRole('cell')
    .nth(column)
}

async function share(text: Promise<string | null>): Promise<number> {
  return Number.parseFloat((await text) ?? '')
}

/** Lets n6 join, skips the question and seeks to the end. */
async function joined(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Let n6 join' }).click()
  await page.evaluate(() => window.netsplit.lab.predict('skip'))
  await seek(page, 'end')
}

test('a join moves close to the minimum of keys, and far more with modulo in a compared run', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, JOINS)
  await inspect(page, 'Placement')
  await expect(ring(page)).toBeVisible()
  await expect(page.getByText('keys on 5 nodes', { exact: true })).toBeVisible()
  await joined(page)
  await expect(page.getByText('of keys change owner when n6 joins', { exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'Table', exact: true }).click()
  const moved = await share(cell(page, 'The latest change', 'share of keys reassigned').textContent())
  const min = await share(cell(page, 'The latest change', 'minimum to rebalance').textContent())
  expect(min).toBeCloseTo(16.7, 1)
  expect(moved).toBeGreaterThan(5)
  expect(moved).toBeLessThan(33)
  await expect(cell(page, 'The latest change', 'bytes moved')).toHaveText('220 kB')
  const every = 'All schemes, with the same keys and change'
  expect(await share(cell(page, every, 'Hash ring').textContent())).toBe(moved)
  expect(await share(cell(page, every, 'Modulo').textContent())).toBeGreaterThan(70)
  // The same join, placed by modulo in a run beside it.
  await inspect(page, 'Branches')
  await page.getByRole('button', { name: 'Side by side' }).click()
  await inspect(page, 'Placement')
  const both = 'The latest change in both runs'
  await expect(cell(page, both, 'sharding scheme', 0)).toHaveText('Hash ring with virtual nodes')
  await expect(cell(page, both, 'sharding scheme', 1)).toHaveText('Modulo N')
  expect(await share(cell(page, both, 'share of keys reassigned', 0).textContent())).toBe(moved)
  expect(await share(cell(page, both, 'share of keys reassigned', 1).textContent())).toBeGreaterThan(70)
  expect(await share(cell(page, both, 'minimum to rebalance', 1).textContent())).toBe(min)
})

test('the arrow keys move through nodes, virtual nodes and keys, and describe each', async ({ page }) => {
  await openLab(page, '#/hashing/same-host')
  await inspect(page, 'Placement')
  await ring(page).focus()
  const line = ring(page).getByRole('option')
  await expect(line).toHaveText(/^n1: primary owner of \d+ keys; .*of the circle in 64 arcs/)
  await press(page, 'ArrowRight')
  await expect(line).toHaveText(/^n2: /)
  await press(page, 'ArrowDown')
  await expect(line).toHaveText(/^Virtual node of n2 at 0\.\d{3}/)
  await press(page, 'ArrowDown')
  await expect(line).toHaveText(
    /^post:\d+(~\d)? at 0\.\d{3} of the circle: n\d is its primary owner, with replicas on n\d and n\d/,
  )
  await expect(line).toHaveAttribute('aria-setsize', '167')
  const { frame } = await labState(page)
  const name = (await line.textContent())!.split(' ')[0]!
  const key = frame.ring!.keys.find((each) => each.key === name)!
  const owners = key.owners.map((node) => frame.ring!.nodes[node]!.id)
  await expect(line).toContainText(
    `${owners[0]} is its primary owner, with replicas on ${owners[1]} and ${owners[2]}`,
  )
  // A pinned key stays when the focus leaves, and is part of the link.
  await press(page, 'Enter')
  await page.getByRole('tab', { name: 'Placement', exact: true }).focus()
  await expect(page.locator('.said').first()).toContainText(name)
  expect(decodeURIComponent(await page.evaluate(() => window.netsplit.link()))).toContain(`key:${name}`)
})

test('hovering over a key names its owner, and a click on an arc selects its node', async ({ page }) => {
  await openLab(page, JOINS)
  await inspect(page, 'Placement')
  const box = (await ring(page).boundingBox())!
  const { frame } = await labState(page)
  const { radius, dots } = ringGeometry(frame.ring!, box)
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  const key = frame.ring!.keys.find(({ at }) => at > 3_000_000_000)!
  const at = onCircle({ x, y }, dots.first, angleOf(key.at))
  await page.mouse.move(at.x, at.y)
  await expect(page.locator('.said').first()).toContainText(
    /^post:\d+(~\d)? at 0\.\d{3} of the circle: n\d is its primary owner/,
  )
  const arc = onCircle({ x, y }, radius, 1)
  await page.mouse.click(arc.x, arc.y)
  await expect(page.getByRole('toolbar', { name: /^Break n\d$/ })).toBeVisible()
})

test('a link names the view, and O cycles through the views', async ({ page }) => {
  await openLab(page, `${JOINS}?see=stage:schemes`)
  await expect(page.getByRole('region', { name: 'All schemes' })).toBeVisible()
  await press(page, 'o')
  await expect(ring(page)).toBeVisible()
  await page.getByRole('button', { name: 'Loads', exact: true }).click()
  const link = await page.evaluate(() => window.netsplit.link())
  expect(link).toContain('see=stage:loads')
  await expect(page.getByRole('listbox', { name: /^Load per node/ })).toBeVisible()
})

test('the schemes place a million keys in a second worker, while the run stays usable', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, `${JOINS}?see=stage:schemes`)
  await page.getByRole('combobox', { name: /^Keys/ }).selectOption('1000000')
  await page.getByRole('button', { name: 'Let n6 join' }).click()
  await page.evaluate(() => window.netsplit.lab.predict('skip'))
  await seek(page, 'end')
  await expect(page.getByText(/^1,000,000 keys placed twice by each of 9 schemes/)).toBeVisible({
    timeout: 30_000,
  })
  const table = page.getByRole('table', { name: /^When n6 joins: at best 16\.7 %/ })
  const cells = (scheme: string) =>
    table.getByRole('row', { name: new RegExp(`^${scheme}`) }).getByRole('cell')
  await expect(cells('Rendezvous').nth(1)).toHaveText(/^16\.[678] %$/)
  await expect(cells('Rendezvous').nth(2)).toHaveText('0.0 %')
  await expect(cells('Modulo').nth(1)).toHaveText(/^83\.\d %$/)
  await page.getByRole('button', { name: 'Fixed partitions' }).click()
  await expect(page.getByRole('listbox', { name: /^Fixed partitions: 6 members/ })).toBeVisible()
})

test('the ruler has every key twice, by hash and by key', async ({ page }) => {
  await openLab(page, `#/hashing/latest-posts?see=stage:ruler`)
  const ruler = page.getByRole('listbox', { name: /^Ruler: / })
  await ruler.focus()
  await press(page, 'ArrowUp', 'Home')
  await expect(ruler.getByRole('option')).toHaveText(/^post:\d+(~\d)? at 0\.0/)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })
  test('selecting a node opens its actions in a sheet, where a spare can join', async ({ page }) => {
    await openLab(page, '#/hashing/node-joins?see=stage:loads')
    const loads = page.getByRole('listbox', { name: /^Load per node/ })
    await loads.focus()
    await press(page, 'End', 'Enter')
    await page.getByRole('dialog').getByText('Join the cluster').click()
    await settled(page)
    const { run } = await labState(page)
    expect(run.interventions.filter(({ isPlanned }) => !isPlanned)).toMatchObject([
      { do: { kind: 'tell', node: 'n6', order: { name: 'join' } } },
    ])
  })
})

const LOOKS = [
  {
    viewport: { width: 1440, height: 900 },
    colorScheme: 'light',
    scenario: 'same-host',
    rules: undefined,
    views: ['Ring', 'Ruler', 'Loads', 'Table', 'Schemes'],
  },
  {
    viewport: { width: 1280, height: 720 },
    colorScheme: 'dark',
    scenario: 'node-joins?t=900ms',
    rules: ['color-contrast'],
    views: ['Ring', 'Table', 'Schemes'],
  },
  {
    viewport: { width: 390, height: 844 },
    colorScheme: 'light',
    scenario: 'cache-dies',
    rules: ['target-size', 'color-contrast'],
    views: ['Ring', 'Schemes'],
  },
] as const

for (const { viewport, colorScheme, scenario, rules, views } of LOOKS)
  test(`axe finds nothing in figures of a placement, ${viewport.width} wide and ${colorScheme}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await page.emulateMedia({ colorScheme })
    await openLab(page, `#/hashing/${scenario}`)
    const panel = await inspect(page, 'Placement')
    for (const view of views) {
      await panel.getByRole('button', { name: view, exact: true }).click()
      await settled(page)
      expect.soft(await findings(page, { rules, within: '.placement' }), view).toEqual([])
    }
  })
