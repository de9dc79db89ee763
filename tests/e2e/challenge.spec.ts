// Graded challenges on the Design page, and what an interviewer and a candidate each get of them.

import type { Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { lineLink } from '../design/frozen.ts'
import { findings } from './axe.ts'
import { button, centerOf, component, designOf, drag, expectRunning, field, pointOnWire } from './canvas.ts'
import { expect, labState, openLab, press, ready, test, visitor, watch } from './page.ts'

test.use({ hasTouch: true })

const CHALLENGE = 'load/url-shortener'
const GRADING = { timeout: 90_000 }

const scorecard = (page: Page) => page.getByRole('region', { name: 'Scorecard' })
const status = (page: Page) => page.locator('.grade-status')
const failed = (page: Page) => scorecard(page).locator('[data-status=failed]')

test('the URL shortener is built by mouse, loses a write with async, and passes with semi-sync', {
  tag: '@nightly',
}, async ({ page }) => {
  test.slow()
  await openLab(page, '#/')
  await page.getByRole('link', { name: 'Prepare for an interview' }).click()
  await page.getByRole('link', { name: /Graded challenges/ }).click()
  await expect(page.getByRole('main').getByRole('listitem')).toHaveCount(17)
  await page.getByRole('link', { name: 'Scale short-link redirects' }).click()
  await expect(page.getByRole('heading', { name: 'Requirements' })).toBeVisible()
  const thresholds = page.getByRole('complementary').getByText(/at most 250 ms p99/)
  await expect(thresholds).toBeHidden()
  await page.getByRole('complementary').getByText('Peak load').press('Enter')
  await expect(thresholds).toBeVisible()
  const cost = page.locator('.challenge-cost')
  const startCost = await cost.innerText()

  const add = async (kind: string) => centerOf(button(page, `Add: ${kind}`))
  await drag(page, await add('Load balancer'), await pointOnWire(page, 'call users api'))
  await expect(component(page, 'lb')).toBeVisible()
  await drag(page, await add('Cache'), await centerOf(component(page, 'api')))
  await expect(component(page, 'cache')).toBeVisible()
  await component(page, 'api').click()
  await field(page, 'Servers').fill('3')
  await component(page, 'db').click()
  await page.getByRole('radio', { name: /^Async/ }).click()
  await expect.poll(() => designOf(page)).toMatch(/lb -> api x3 .*-> db \(.*async/)
  await expect(cost).not.toHaveText(startCost, { useInnerText: true })
  const built = (await labState(page)).board

  await button(page, 'Grade').click()
  await expect(failed(page)).toHaveText([/Primary crash.*lost write/], GRADING)
  expect(await findings(page)).toEqual([])
  await failed(page).getByRole('button', { name: 'Watch it' }).click()
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText(/acknowledged writes? lost/)
  await expect(page.getByRole('region', { name: 'What the drill measured' })).toContainText(
    /lost write.*Target: no lost writes.*whole run/,
  )
  await expect(button(page, 'Back to the design')).toBeFocused()
  expect(await findings(page)).toEqual([])

  for (const goBack of [() => button(page, 'Back to the design').click(), () => page.goBack()]) {
    if (await failed(page).isVisible()) await failed(page).getByRole('button').click()
    await expect(page.getByRole('region', { name: 'Drill', exact: true })).toContainText('Primary crash')
    await goBack()
    await expect(failed(page)).toHaveCount(1)
    expect(await labState(page)).toMatchObject({
      board: built,
      run: { interventions: [] },
      lastAction: 'Change replication of db',
    })
  }

  await component(page, 'db').click()
  await page.getByRole('radio', { name: /^Semi-sync/ }).click()
  await expect(status(page)).toContainText('Out of date')
  await button(page, 'Grade').click()
  await expect(status(page).getByRole('status')).toHaveText(
    /^(\d+) of \1 requirements met(, 1 not applicable)?\s*$/,
    GRADING,
  )
})

test('grading is canceled by keyboard, hints come one at a time, and answers only on request', {
  tag: '@main',
}, async ({ page }) => {
  await openLab(page, stockLink(CHALLENGE))
  const start = await designOf(page)
  await button(page, 'Grade').press('Enter')
  await expect(status(page).getByRole('progressbar')).toBeVisible()
  await expect(button(page, 'Cancel')).toBeFocused()
  await press(page, 'Enter')
  await expect(button(page, 'Grade')).toBeFocused()
  await expect.poll(() => page.workers().length).toBe(1)
  await expect(status(page)).toHaveText('')

  const hints = page.getByRole('list', { name: 'Hints' }).getByRole('listitem')
  await expect(hints).toHaveCount(0)
  await button(page, /^Show hint 1/).press('Enter')
  await expect(hints).toHaveCount(1)
  for (const name of [/^Show hint 2/, /^Show hint 3/, /^Show hint 4/, 'Hide hints'])
    await button(page, name).press('Enter')
  await expect(hints).toHaveCount(0)
  await expect(page.getByText(/semi-sync/i)).toHaveCount(0)
  await button(page, 'Answers and interview guide').press('Enter')
  await page.getByText('Model answers').press('Enter')
  expect(await findings(page)).toEqual([])
  await button(page, /^Load onto the canvas/)
    .first()
    .press('Enter')
  await expect.poll(() => designOf(page)).toContain('semi-sync')
  await page.goBack()
  await expectRunning(page, start)
})

test('a reload keeps the hints and the scorecard, which a candidate does not see', {
  tag: '@nightly',
}, async ({ page }) => {
  test.slow()
  const reload = () => page.reload().then(() => ready(page))
  await openLab(page, lineLink(CHALLENGE, 'users -> cache -> api'))
  await component(page, 'api').click()
  await button(page, 'Add: Database').click()
  await expect.poll(() => designOf(page)).toContain('db')
  await button(page, 'Close').click()
  await button(page, /^Show hint 1/).click()
  await button(page, 'Grade').click()
  await expect(scorecard(page)).toBeVisible(GRADING)
  const [graded, cards] = [await designOf(page), await scorecard(page).textContent()]
  const box = await centerOf(component(page, 'db'))
  const url = page.url()
  await drag(page, box, { x: box.x, y: box.y + 50 })
  await expect.poll(async () => (await labState(page)).board.canvas.positions).toHaveProperty('db')
  await expect(page).not.toHaveURL(url)

  await reload()
  await expect(scorecard(page)).toHaveText(cards!)
  await expect(status(page)).not.toContainText('Out of date')
  await expect(page.getByRole('list', { name: 'Hints' }).getByRole('listitem')).toHaveCount(1)
  await button(page, 'Watch it: Primary crash').click()
  await expect(page.getByRole('region', { name: 'What the drill measured' })).toContainText('lost write')
  await button(page, 'Back to the design').click()
  await expectRunning(page, graded)

  await button(page, 'Add: Queue').click()
  await expect.poll(() => designOf(page)).toContain('queue')
  await expect(status(page)).toContainText('Out of date')
  await reload()
  await expect(status(page)).toContainText('Out of date')
  await button(page, 'Restore the graded design').click()
  await expectRunning(page, graded)
  await expect(status(page)).not.toContainText('Out of date')

  await button(page, 'Answers and interview guide').click()
  const link = field(page, 'For a candidate: your canvas and the requirements')
  await expect(link).toHaveValue(/#/)
  await page.goto(await link.inputValue())
  await expect(button(page, 'Hand in')).toBeVisible()
  await reload()
  await expect(button(page, 'Hand in')).toBeVisible()
  expect(await page.locator('body').textContent()).not.toMatch(/requirements met|Watch it|hint|At peak/i)
})

test('an edit is priced once', async ({ page }) => {
  await openLab(page, lineLink(CHALLENGE, 'users -> api'))
  const cost = page.locator('.challenge-cost')
  await expect(cost).toContainText('10 of')
  const posted = await page.evaluateHandle(() => {
    const messages: string[] = []
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (message) {
      messages.push(JSON.stringify(message))
      postMessage.call(this, message)
    }
    return messages
  })
  await button(page, 'Add: Cache').click()
  await expect(cost).toContainText('20 of')
  await button(page, 'Close').click()
  await expect(page.getByText('cache: 10')).toBeAttached()
  expect((await posted.jsonValue()).filter((text) => text.includes('priceDesign'))).toHaveLength(1)
})

test('values that grading replaces are listed before Grade, and can be adopted', async ({ page }) => {
  await openLab(page, lineLink(CHALLENGE, 'users (10/s) -> lb -> api x2 (1ms, 100 workers) -> db'))
  const notice = page.locator('.challenge-mismatch')
  await notice.getByText('Grading uses different values').press('Enter')
  await expect(notice.getByRole('listitem').first()).toHaveText(/^users runs with 150 req.s.* instead of 10/)
  expect(await findings(page)).toEqual([])
  await component(page, 'lb').click()
  await field(page, 'Name').fill('proxy')
  await button(page, 'Use those values').click()
  await expect.poll(() => designOf(page)).toMatch(/150 req.s.* -> proxy -> api x2/)
  await expect(button(page, 'Undo')).toBeFocused()
  await expect(notice).toHaveCount(0)
})

test('an old link keeps its starting design, and offers the current one', async ({ page }) => {
  await openLab(page, `#/${CHALLENGE}?dice=1`)
  const notice = page.locator('.challenge-mismatch')
  await expect(notice).toContainText('earlier starting design')
  expect(await designOf(page)).toContain('120/s')
  await button(page, 'Load the current one').click()
  await expect.poll(() => designOf(page)).toContain('150 req/s')
  await expect(notice).toHaveCount(0)
  await page.goBack()
  await expect(notice).toContainText('earlier starting design')
})

test('a design that cannot be graded says why', async ({ page }) => {
  await openLab(page, lineLink(CHALLENGE, 'alice:users -> api -> db; bob:users -> api'))
  await button(page, 'Grade').click()
  await expect(status(page)).toContainText(/cannot be graded.*alice and bob/)
})

test('a candidate gets the canvas and the requirements, and the interviewer grades the result', {
  tag: '@nightly',
}, async ({ page, browser }) => {
  await openLab(page, stockLink(CHALLENGE))
  await button(page, 'Answers and interview guide').click()
  await expect(page.getByRole('dialog')).toContainText(/Primary crash: .*Follow-up questions/)
  const link = field(page, 'For a candidate: your canvas and the requirements')
  await expect(link).toHaveValue(/#/)

  const candidate = await visitor(browser, { viewport: { width: 390, height: 780 }, hasTouch: true })
  const problems = watch(candidate)
  await candidate.goto(await link.inputValue())
  await ready(candidate)
  await button(candidate, 'Requirements').tap()
  await expect(candidate.getByRole('complementary')).toContainText(/no lost writes.*Workload/)
  expect(await candidate.locator('body').textContent()).not.toMatch(/Grade|hint|guide|Follow-up|semi-sync/i)
  expect(await findings(candidate)).toEqual([])
  await button(candidate, 'Requirements').tap()
  await component(candidate, 'api').tap()
  await button(candidate, 'Add: Cache').tap()
  // The new component is selected once the edit has been applied, which would reopen the panel.
  await expect.poll(() => designOf(candidate)).toContain('cache')
  await button(candidate, 'Close').tap()
  expect(await candidate.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await button(candidate, 'Hand in').tap()
  await page.goto(await field(candidate, 'Your design, for the interviewer').inputValue())
  await expectRunning(page, await designOf(candidate))
  await expect(button(page, 'Grade')).toBeVisible()
  await candidate.context().close()
  expect(problems).toEqual([])
})

test('the audience follows the design, and sees its requirements but not the guide', {
  tag: '@nightly',
}, async ({ page }) => {
  await openLab(page, stockLink(CHALLENGE))
  await button(page, 'More').click()
  const [audience] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByText('Present in two windows').click(),
  ])
  await expect(audience.getByRole('region', { name: 'Requirements' })).toContainText('no lost writes')
  await expect(button(page, 'Grade')).toBeVisible()
  await button(page, 'Add: Cache').click()
  await expect(audience.locator('.flow')).toContainText('cache')
  await button(page, 'Close').click()
  await button(page, /^Show hint 1/).click()
  const hint = await page.getByRole('list', { name: 'Hints' }).innerText()
  await expect(audience.locator('body')).not.toContainText(hint)
  expect(await findings(page)).toEqual([])
  await button(page, 'Stop presenting').click()
  await expect.poll(() => audience.isClosed()).toBe(true)
})
