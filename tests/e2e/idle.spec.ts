// What the page must not do: move while nothing happens, use the network, or depend on the path it is served from.

import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page, Request } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { GOLDEN } from './golden.ts'
import { answer } from './host.ts'
import { closeDialog, expect, inspect, labState, openLab, press, ready, settled, test } from './page.ts'

test.use({ savesData: false })

/** Opens the lab and waits for the idle prefetch, which ends with the worker's analysis tools. */
async function openPrefetched(page: Page): Promise<void> {
  const pending = new Set<Request>()
  page.on('request', (request) => /\/assets\/(?!worker)/.test(request.url()) && pending.add(request))
  page.on('requestfinished', (request) => pending.delete(request))
  await Promise.all([page.waitForResponse(/\/tools-[^/]*\.js$/, { timeout: 40_000 }), openLab(page)])
  await settled(page)
  await expect.poll(() => [...pending].map((request) => request.url())).toEqual([])
}

test('a paused page is still: two screenshots a second apart are the same', async ({ page }) => {
  // Prefetched stylesheets repaint a few pixels when they arrive.
  await openPrefetched(page)
  for (const key of [[], ['1', 'x', 'n', 'n']]) {
    await press(page, ...key)
    // Waits for transitions to end.
    await page.waitForTimeout(500)
    const first = await page.screenshot()
    await page.waitForTimeout(1000)
    expect((await page.screenshot()).equals(first)).toBe(true)
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
  }
})

/** Counts the distinct positions of the messages during playback, and the events that pass. */
function playedFor(page: Page, ms: number): Promise<{ pictures: number; events: number }> {
  return page.evaluate(async (length) => {
    const { lab } = window.netsplit
    const pictures = new Set<string>()
    const first = lab.getState().frame.row
    const until = performance.now() + length
    while (performance.now() < until) {
      await new Promise((drawn) => requestAnimationFrame(drawn))
      const dots = [...document.querySelectorAll('.card-stage .disc')]
      pictures.add(dots.map((dot) => dot.parentElement!.getAttribute('transform')).join())
    }
    return { pictures: pictures.size, events: lab.getState().frame.row - first }
  }, ms)
}

async function play(page: Page, rate: string): Promise<void> {
  // The prediction would stop it.
  await page.evaluate(() => window.netsplit.lab.predict('skip'))
  await inspect(page, 'Guarantees')
  await page.getByRole('button', { name: /^Speed/ }).click()
  await page.getByRole('menuitemcheckbox', { name: rate, exact: true }).click()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
}

test.describe('with normal motion', () => {
  // On a busy machine, prefetching would take the frames that are counted here.
  test.use({ savesData: true, contextOptions: { reducedMotion: 'no-preference' } })

  test('messages move smoothly during playback', async ({ page }) => {
    await openLab(page)
    await play(page, '0.005×')
    const { pictures, events } = await playedFor(page, 1000)
    expect(pictures).toBeGreaterThan(events + 5)
  })
})

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('the run goes on in steps, and nothing is animated', async ({ page }) => {
    await openLab(page)
    await play(page, '0.02×')
    // Messages move only when an event happens.
    const { pictures, events } = await playedFor(page, 1500)
    expect(events).toBeGreaterThan(1)
    expect(pictures).toBeLessThanOrEqual(events + 2)
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
    await page.getByRole('button', { name: 'Pause', exact: true }).click()
    await page.keyboard.press('Control+k')
    await expect(page.getByRole('dialog')).toBeVisible()
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
  })
})

test('no request goes to another origin, and none at all once the page is idle', async ({ page }) => {
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  page.on('websocket', (socket) => asked.push(socket.url()))
  await openPrefetched(page)
  const origin = new URL(page.url()).origin
  expect(asked.filter((url) => !url.startsWith(origin) && !/^(blob|data):/.test(url))).toEqual([])

  asked.length = 0
  await page.context().setOffline(true)
  // Every lazy view must work offline now.
  for (const tab of ['Messages', 'Logs', 'Node state', 'Events', 'Clients', 'Charts', 'Faults and rules'])
    await expect((await inspect(page, tab)).locator('*').first()).toBeAttached()
  for (const key of ['Control+k', '?', 'y', 'g']) {
    await page.keyboard.press(key)
    await expect(page.getByRole('dialog')).toBeVisible()
    await closeDialog(page)
  }
  await page.getByRole('button', { name: 'Choose a fault' }).click()
  await page.getByRole('menuitem', { name: /^Lose messages everywhere/ }).click()
  await page.getByRole('button', { name: 'Lose them' }).click()
  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  await expect(page.getByText(/^Go deeper/).first()).toBeVisible()
  await page
    .locator(`a[href="${stockLink('raft/two-leaders')}"]`)
    .first()
    .click()
  await expect.poll(async () => (await labState(page)).scenario.id).toBe('raft/two-leaders')
  await page.evaluate(() => window.netsplit.step(20))
  await settled(page)
  expect(asked).toEqual([])
})

/** Serves the built page under one path, and nothing else. */
function serveUnder(path: string, strays: string[]): Promise<Server> {
  const server = createServer(({ url = '/' }, response) => {
    const { pathname } = new URL(url, 'http://localhost')
    const file = pathname.startsWith(path) ? pathname.slice(path.length - 1) : 'none'
    const isThere = answer(response, process.env.PAGE_FOLDER!, file)
    if (!isThere && pathname !== '/favicon.ico') strays.push(pathname)
  })
  return new Promise((listening) => server.listen(0, 'localhost', () => listening(server)))
}

test('it works from any folder of a static host', async ({ page }) => {
  const strays: string[] = []
  const server = await serveUnder('/a/b/', strays)
  const { port } = server.address() as AddressInfo
  const address = `http://localhost:${port}/a/b/${stockLink('raft/split-vote')}`
  await page.goto(address)
  await ready(page)
  const end = await page.evaluate(() => window.netsplit.seek('end'))
  expect(end.fingerprint).toBe(GOLDEN.find(({ id }) => id === 'raft/split-vote')?.fingerprint)
  await press(page, '?')
  await expect(page.getByRole('dialog')).toBeVisible()
  await closeDialog(page)
  await press(page, 'y')
  await expect(page.getByRole('textbox', { name: 'From the start' })).toHaveValue(address)
  expect(strays).toEqual([])
  server.close()
})
