// Find a failure: the search in its dialog, and the replay of what it finds.

import type { Page } from '@playwright/test'
import { ownLink, stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { expect, inspect, labState, moment, openLab, press, sentence, test } from './page.ts'

const SEARCH = { timeout: 45_000 }
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const status = (page: Page) => page.getByRole('dialog').getByRole('status')

/** Presses Enter on Next until the last step, and returns every caption. */
async function stepToEnd(page: Page, title: string): Promise<string> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
  const captions = []
  for (let step = 1; ; step++) {
    await expect(page.locator('.bar-progress')).toHaveText(new RegExp(`^${step} of`))
    captions.push(await sentence(page).textContent())
    if ((await button(page, 'Next').count()) === 0) return captions.join(' ')
    await page.keyboard.press('Enter')
  }
}

test('by keyboard: async replication loses a write, the safer setting keeps it, and the own run is untouched', async ({
  page,
}) => {
  await openLab(page, `${stockLink('replication/sandbox')}&set=acks:none`)
  await button(page, 'Pause').click()
  await page.evaluate(() => window.netsplit.lab.inject({ kind: 'crash', node: 'n3' }))
  const { tree, frame } = await labState(page)
  await button(page, 'Find a failure').press('Enter')
  await expect(status(page)).toContainText('1 acknowledged write lost', SEARCH)
  expect(await findings(page, { within: '[role=dialog]' })).toEqual([])
  await expect(button(page, 'Watch it step by step')).toBeFocused()
  await page.keyboard.press('Enter')

  expect(await stepToEnd(page, 'Lost write')).toMatch(/x=2 is written.*promotes.*x=2 had been acknowledged/)
  await expect(page.locator('.stage')).toContainText('x=2: OK, lost')
  // The replay was opened during the check of the safer setting, which continues in the background.
  await expect(button(page, 'Try the safer setting')).toBeFocused(SEARCH)
  await expect(page).toHaveURL(/&safer=/)
  expect(await findings(page)).toEqual([])
  await page.keyboard.press('Enter')
  expect(await stepToEnd(page, 'Safer setting')).toMatch(/“Replication” set to “Semi-sync”.*promotes/)
  await expect(page.locator('.lesson-results')).toHaveText('No lost write')
  await expect(page.locator('.stage')).not.toContainText('lost')
  await page.keyboard.press('ArrowLeft')
  await expect(page.locator('.lesson-results')).toBeEmpty()

  await page.goBack()
  await expect(page.locator('.sandbox-account')).toContainText('n3')
  const after = await labState(page)
  expect([after.tree, after.frame.fingerprint]).toEqual([tree, frame.fingerprint])
})

test('a rule switch is searched, and its replay survives a reload and opens in the sandbox', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, `${stockLink('raft/leader-dies')}&see=tab:rules`)
  await button(page, 'Find a failure: Votes more than once in a term').click()
  await expect(status(page)).toContainText('has two leaders', SEARCH)
  await button(page, 'Watch it step by step').click()
  await expect(page).toHaveURL(/#\/replay/)
  await expect(button(page, 'Back to your run')).toBeVisible()
  await page.reload()
  expect(await stepToEnd(page, 'Broken guarantee')).toContain('One leader per term')
  await expect(button(page, 'Back to your run').first()).toBeVisible()
  await button(page, 'Open in sandbox').click()
  await expect(page.locator('.run-summary')).toContainText('One leader per term')
})

async function openReplay(page: Page): Promise<void> {
  await openLab(page, `${stockLink('replication/sandbox-2')}&set=acks:none`)
  await button(page, 'Find a failure').click()
  await button(page, 'Watch it step by step').click(SEARCH)
  await expect(page.locator('.bar-progress')).toHaveText(/^1 of/)
}

test('a replay has the shortcuts and Inspect, and a change to it continues in the sandbox', {
  tag: '@nightly',
}, async ({ page }) => {
  await openReplay(page)
  await inspect(page, 'Events')
  const clock = page.getByRole('button', { name: 'go to a time or an event' }).locator('span')
  const event = await clock.getAttribute('title')
  await page.keyboard.press('n')
  await expect(clock).not.toHaveAttribute('title', event!)
  await button(page, 'More').click()
  await expect(page.getByRole('menu')).toContainText('Open a file')
  await expect(page.getByRole('menu')).not.toContainText(/Present in two|Edit the/)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('menu')).toHaveCount(0)

  await press(page, '3', 'x')
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('crash n3')
  expect((await moment(page)).faults).toContain('n3 crashed')
})

test('a file that is opened from a replay replaces it', { tag: '@nightly' }, async ({ page }) => {
  await openLab(page, '#/raft/two-leaders')
  const { text } = await page.evaluate(() => window.netsplit.export('run'))
  await openReplay(page)
  await button(page, 'Share').click()
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open a file').click()])
  await chooser.setFiles({ name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) })
  await expect(page).toHaveURL(/#\/raft\/two-leaders/)
  expect((await labState(page)).scenario.id).toBe('raft/two-leaders')
})

test('a search can be cancelled, and closing the dialog ends its workers', async ({ page }) => {
  await openLab(page, stockLink('raft/sandbox'))
  const searching = () => page.workers().length - 1
  await button(page, 'Find a failure').click()
  await expect(page.getByRole('dialog')).toContainText(/\d+ runs tried/)
  await button(page, 'Cancel').click()
  await expect(status(page)).toContainText(/Stopped before a failure was found.*Tried \d+ runs.*not a proof/)
  await expect.poll(searching).toBe(0)
  await button(page, 'Search again').click()
  await expect.poll(searching).toBeGreaterThan(0)
  await page.keyboard.press('Escape')
  await expect.poll(searching).toBe(0)
  await expect(button(page, 'Find a failure')).toBeFocused()
  await expect(button(page, 'Pause')).toBeVisible()
})

test('the check of the safer setting can be cancelled, and the failure stays', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, `${stockLink('replication/sandbox')}&set=acks:none`)
  await button(page, 'Find a failure').click()
  // The check takes about a second, so the click happens in the first frame that shows the button.
  const cancelCheck = () => {
    const cancel = document.querySelector<HTMLElement>('.find-progress button')
    cancel?.click()
    return cancel !== null
  }
  await page.waitForFunction(cancelCheck, null, SEARCH)
  await expect(status(page)).toContainText(/write lost.*Stopped before a safer setting was confirmed/)
  await expect(button(page, 'Watch it step by step')).toBeVisible()
  await expect.poll(() => page.workers().length).toBe(1)
})

test('the chosen target and faults are searched, and finding nothing is no proof', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, stockLink('raft/sandbox'))
  await button(page, 'Find a failure').click()
  await page.getByLabel('Look for').selectOption('Lost write')
  await page.getByText(/Faults allowed: /).click()
  await page.getByRole('dialog').getByText('Pauses', { exact: true }).click()
  await expect(status(page)).toContainText('No failure found.', SEARCH)
  await expect(status(page)).toContainText(
    /Looked for: lost write\. Faults: crashes, partitions.*not a proof/,
  )
})

test('a design without stored data is searched for an outage', async ({ page }) => {
  await openLab(page, ownLink('load', 'users (10 req/s) -> api'))
  await page.getByRole('radio', { name: 'Results' }).click()
  await button(page, 'Find a failure').click()
  await expect(page.getByLabel('Look for')).toHaveValue('outage')
  await expect(page.getByRole('dialog')).toContainText(/[1-9]\d+ runs tried/)
  await button(page, 'Cancel').click()
  await expect(status(page)).toContainText('api is a single point of failure')
})

test('a duplicate’s replay ends with a mark on the component that applied it', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, ownLink('load', 'users (2 req/s, 100% writes) -> api -> queue -> worker -> db'))
  await page.getByRole('radio', { name: 'Results' }).click()
  await button(page, 'Find a failure').click()
  await page.getByLabel('Look for').selectOption('duplicate')
  await expect(status(page)).toContainText('applied more than once', SEARCH)
  await button(page, 'Watch it step by step').click()
  await stepToEnd(page, 'Duplicate effect')
  await expect(page.locator('.flow-warning', { hasText: 'duplicate write' })).toHaveCount(1)
})

test('a replay link that was cut short says so', async ({ page }) => {
  await page.goto(`./#/replay?run=${encodeURIComponent(stockLink('raft/own'))}`)
  await expect(page.getByRole('alert')).toContainText('The link is incomplete')
})

test('the search runs in the single-file build', { tag: '@nightly' }, async ({ page }) => {
  await page.goto(`file://${process.cwd()}/dist/netsplit.html${stockLink('isolation/sandbox')}`)
  await button(page, 'Find a failure').click()
  await button(page, 'Watch it step by step').click(SEARCH)
  await stepToEnd(page, 'Anomaly')
  await expect(page.locator('.lesson-results')).toHaveText('1 lost update')
})
