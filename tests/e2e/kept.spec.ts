// The user's changes survive the end of the worker, a reload, and the limits of a run.

import type { Page } from '@playwright/test'
import { expect, labState, openLab, press, ready, settled, test } from './page.ts'

/** Two branches, the playhead in the middle of the second. */
async function doSomething(page: Page): Promise<void> {
  await openLab(page, '#/raft/two-leaders')
  await page.evaluate(async () => {
    const { seek, inject, step, lab } = window.netsplit
    await seek(600)
    await inject({ kind: 'crash', node: 'n2' })
    await lab.renameBranch('b1', 'one follower fewer')
    await lab.branch('main')
    await seek(1000)
    await inject({ kind: 'pause', node: 'n4' })
    await step(5)
  })
  await settled(page)
}

/** All that was done, and where one stands. */
async function here(page: Page) {
  const { frame, run, branches, lastAction } = await labState(page)
  const { row, atUs, fingerprint } = frame
  return { row, atUs, fingerprint, interventions: run.interventions, branches, lastAction }
}

/** Ends the newest worker that does this, as a browser would: without a word. */
async function endWorker(page: Page, task: string): Promise<void> {
  for (const worker of page.workers().reverse()) {
    const name = await worker.evaluate(() => self.name).catch(() => '')
    if (!name.startsWith(task)) continue
    await worker.evaluate(() => self.close()).catch(() => {})
    return
  }
  throw new Error(`no worker for ${task}`)
}

test('when the worker ends the page says so, and goes on where one was', async ({ page }) => {
  await doSomething(page)
  const before = await here(page)
  await endWorker(page, 'run')
  await expect(page.getByRole('alert')).toContainText('The browser has ended the worker')
  await page.keyboard.press('n')
  await expect(page.locator('.notice')).toContainText('start the lab again first')
  await page.getByRole('button', { name: 'Start again from here' }).click()
  await expect(page.getByRole('alert')).toHaveCount(0)
  await settled(page)
  expect(await here(page)).toEqual(before)
  await press(page, 'Control+z')
  expect((await labState(page)).branches.map(({ name }) => name)).toEqual(['main', 'one follower fewer'])
})

test('a reload has every branch again, and its undo, however soon it comes', async ({ page }) => {
  await doSomething(page)
  const { branches, lastAction } = await here(page)
  await page.reload()
  await ready(page)
  const after = await here(page)
  expect(after.branches.map(({ name }) => name)).toEqual(branches.map(({ name }) => name))
  expect(after.lastAction).toBe(lastAction)
})

test('a reload keeps the session when the URL changes after the reload has started', async ({ page }) => {
  await doSomething(page)
  await expect(page).toHaveURL(/\?/)
  const before = await here(page)
  await page.evaluate(() =>
    addEventListener('beforeunload', () => history.replaceState(history.state, '', `${location.hash}&`)),
  )
  await page.reload()
  await ready(page)
  expect(await here(page)).toEqual(before)
})

test.describe('without its script', () => {
  // What cannot be fetched is an error of the page, and here it is meant to be one.
  test.use({ problems: async ({ page: _ }, use) => use([]) })

  test('the lab says so, and can be tried again', async ({ page }) => {
    let isAway = true
    await page.route(/\/worker-[^/]*\.js$/, (route) => (isAway ? route.abort() : route.continue()))
    await page.goto('./#/raft/two-leaders?t=500ms')
    await expect(page.getByRole('alert')).toContainText('could not be loaded')
    isAway = false
    await page.getByRole('button', { name: 'Try again' }).click()
    await ready(page)
    expect((await labState(page)).frame.atUs).toBe(500_000)
  })
})

test('futures whose worker ends say so, and can be run again', async ({ page }) => {
  await openLab(page)
  await page.evaluate(async () => {
    await window.netsplit.lab.predict('skip')
    // The first workers never get their work, so that they are not done before one is ended.
    window.Worker = class extends Worker {
      override postMessage() {}
    }
  })
  await page.keyboard.press('u')
  // The page watches a worker by waiting for its lock.
  const watched = () => page.evaluate(async () => (await navigator.locks.query()).pending?.length)
  await expect
    .poll(async () => (await watched()) === page.workers().length && page.workers().length > 1)
    .toBe(true)
  await page.evaluate(() => {
    window.Worker = Object.getPrototypeOf(Worker)
  })
  await endWorker(page, 'futures')
  const dialog = page.getByRole('dialog', { name: 'Was it luck?' })
  await expect(dialog.getByRole('alert')).toContainText('ended the worker')
  await dialog.getByRole('button', { name: 'Run them again' }).click()
  await expect(dialog.getByRole('status').filter({ hasText: '200 futures' })).toBeVisible({ timeout: 30_000 })
})

test.describe('in a lab that holds few events', () => {
  const FEW = 3_000

  test.beforeEach(async ({ page }) => {
    // Two million take half a minute. Only the number is another.
    await page.route(/\/start-[^/]*\.js$/, async (route) => {
      const response = await route.fetch()
      const script = (await response.text()).replace(/=2e6\b/g, `=${FEW}`)
      await route.fulfill({ response, body: script })
    })
  })

  test('a full run that is changed is all there after a reload, and says why it ends', {
    tag: '@nightly',
  }, async ({ page }) => {
    await openLab(page, '#/raft/leader-dies?t=600000ms')
    expect((await labState(page)).run.rows).toBe(FEW)
    await page.evaluate(async () => {
      await window.netsplit.seek(5000)
      await window.netsplit.inject({ kind: 'tell', node: 'c1', order: { name: 'write', key: 'x', value: 9 } })
    })
    await expect.poll(() => page.evaluate(() => location.hash)).toContain('x=')
    const before = await here(page)
    await page.reload()
    await ready(page)
    const after = await here(page)
    expect([after.fingerprint, after.interventions]).toEqual([before.fingerprint, before.interventions])

    const end = await page.evaluate(() => window.netsplit.seek(600_000))
    expect(end.trouble).toContain('The run ends here')
    for (const key of ['n', 'Space']) {
      // The previous notice fades by itself.
      await expect(page.locator('.notice')).toBeEmpty({ timeout: 15_000 })
      await press(page, key)
      await expect(page.locator('.notice')).toContainText('The run ends here')
    }
  })
})
