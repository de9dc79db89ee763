// A bad address gives an error that names the problem, the original text, and a page that works.

import type { Page } from '@playwright/test'
import { tries } from '../effort.ts'
import { dice, mangled } from './mangled.ts'
import { expect, labState, moment, openLab, press, ready, test, unpainted } from './page.ts'

const LONG = '#/raft/leader-dies?x=zpVTBTsMwDP2VyOeIkhZV6pEhcUHixGFCaXE3iyap7Gxomvbv2GnLdkBw4Wb7+b3nF-cIAQ'

const CASES: readonly {
  readonly what: string
  readonly hash: string
  readonly names: readonly string[]
  readonly opens?: string
}[] = [
  { what: 'an unknown scenario', hash: '#/raft/leader-lives', names: ['raft/leader-lives'] },
  { what: 'an unknown system', hash: '#/zab/first', names: ['zab/first'] },
  {
    what: 'a setting out of range',
    hash: '#/raft/two-leaders?set=heartbeatUs:99999999999',
    names: ['heartbeatUs', '99999999999'],
    opens: 'raft/two-leaders',
  },
  {
    what: 'a setting there is not',
    hash: '#/raft/two-leaders?set=gravity:9',
    names: ['gravity'],
    opens: 'raft/two-leaders',
  },
  { what: 'a rule there is not', hash: '#/raft/leader-dies?off=allOfThem', names: ['allOfThem'] },
  { what: 'a time that is none', hash: '#/raft/leader-dies?t=soon', names: ['t is', 'soon'] },
  { what: 'an event that is none', hash: '#/raft/leader-dies?t=100ms&e=first', names: ['e is', 'first'] },
  { what: 'a fingerprint that is none', hash: '#/raft/leader-dies?t=100ms&f=xyz', names: ['f is', 'xyz'] },
  { what: 'a mangled link', hash: '#/raft/leader-dies?x=%%%zzz???&v=3', names: ['damaged'] },
  { what: 'a link cut short', hash: LONG, names: ['incomplete'] },
  {
    what: 'a run of another version',
    hash: '#/raft/leader-dies?t=100ms&e=20&f=0123456789abcdef',
    names: ['another version', 'differs here'],
  },
]

test('bad input is named and kept for copying, and a run that works stands behind', async ({ page }) => {
  // The first is opened afresh, the others by changing the address of the open page.
  for (const { what, hash, names, opens = 'raft/leader-dies' } of CASES) {
    await openLab(page, hash)
    const alert = page.getByRole('alert')
    for (const name of names) await expect(alert.locator('p'), what).toContainText(name)
    const original = alert.getByRole('textbox', { name: 'Original input' })
    await original.focus()
    const [value, selected] = await original.evaluate((area: HTMLTextAreaElement) => [
      area.value,
      area.value.slice(area.selectionStart, area.selectionEnd),
    ])
    expect(value).toBe(decodeURI(hash.replaceAll('%%%', '%25%25%25')))
    expect(selected).toBe(value)

    expect((await labState(page)).scenario.id).toBe(opens)
    await alert.getByRole('button', { name: 'Dismiss' }).click()
    await expect(alert).toHaveCount(0)
    const before = await moment(page)
    await press(page, 'n')
    expect((await moment(page)).row, what).toBe(before.row + 1)
  }
})

test('a link that a person shortened by one letter is named too, and the next good link clears it', async ({
  page,
}) => {
  await openLab(page)
  await press(page, '1', 'x', '2', 'z')
  const link = await page.evaluate(() => window.netsplit.link())
  await page.goto('about:blank')
  await openLab(page, link.slice(0, -6))
  await expect(page.getByRole('alert').locator('p')).toContainText('incomplete')
  await page.evaluate((whole) => {
    location.hash = whole
  }, link)
  await expect(page.getByRole('alert')).toHaveCount(0)
  expect((await moment(page)).faults).toEqual(['n1 crashed', 'n2 paused'])
})

/** `npm run test:links` goes through ten thousand; the gate has no time for more than a sample. */
const MANGLED = process.env.LINKS === 'all' ? 5_000 : tries(75)

/** Changes the address of the open page to each in turn. Gives those after which the page was not whole. */
async function walk(hashes: readonly string[]): Promise<{ readonly bad: string[]; readonly opened: number }> {
  const { lab } = window.netsplit
  const { open } = lab
  const bad: string[] = []
  let opened = 0
  let drawn = () => {}
  lab.open = async (text) => {
    opened++
    const state = await open(text)
    setTimeout(() => drawn())
    return state
  }
  for (const hash of hashes) {
    const answered = new Promise<boolean>((done) => {
      drawn = () => done(true)
      setTimeout(() => done(false), 10_000)
    })
    const isThere = location.hash === hash
    location.hash = hash
    // On a busy machine the address may just have been written so: then there is nothing to open.
    if (isThere) opened++
    else if (!(await answered)) bad.push(`not opened: ${hash}, at ${location.hash}`)
    const { status, frame } = lab.getState()
    const hasRun = status === 'ready' && frame.rows > 0
    const nodes = document.querySelectorAll('.stage [data-key^="node"]').length
    const says = document.querySelector('[role=status]')?.textContent ?? ''
    if (!hasRun || nodes < 3 || says === '' || document.body.textContent.includes('A fault of the page'))
      bad.push(hash)
  }
  lab.open = open
  return { bad, opened }
}

async function expectWhole(page: Page, seed: number, count: number): Promise<void> {
  await page.evaluate(async () => {
    await window.netsplit.inject({ kind: 'crash', node: 'n1' })
    await window.netsplit.inject({ kind: 'cut', name: 'n2 cut off', links: [['n2', 'n3']] })
    await window.netsplit.inject({ kind: 'tell', node: 'c1', order: { name: 'write', key: 'x', value: 9 } })
  })
  const good = await page.evaluate(() => window.netsplit.link())
  const roll = dice(seed)
  const hashes = new Set<string>()
  while (hashes.size < count) hashes.add(new URL(mangled(good, roll), page.url()).hash)
  expect(await page.evaluate(walk, [...hashes])).toEqual({ bad: [], opened: count })
}

test('mangled links leave a page with a run on it every time', async ({ page }) => {
  test.setTimeout(180_000)
  await openLab(page)
  await expectWhole(page, 20_261, 50)
  await ready(page)
})

// A phone draws the least, and a link is parsed and opened the same way at every size.
for (const seed of [1, 2])
  test.describe(`${MANGLED} mangled links, seed ${seed},`, () => {
    test.use({ viewport: { width: 390, height: 844 } })
    test('leave a page with a run on it every time', async ({ page }) => {
      test.setTimeout(1_800_000)
      await openLab(page)
      await unpainted(page)
      await expectWhole(page, seed, MANGLED)
    })
  })
