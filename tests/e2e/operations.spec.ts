// Data operations on the Design page, and the steps behind a broken invariant.

import { stockLink } from '../../src/document/links/stockLink.ts'
import { findings } from './axe.ts'
import { button, component, field } from './canvas.ts'
import { expect, labState, openLab, press, test } from './page.ts'

const FLASH_SALE = stockLink('load/flash-sale')
const GRADING = { timeout: 90_000 }

test('a flash sale oversells, shows the collision, and is fixed with an atomic increment', async ({
  page,
}) => {
  test.slow()
  await openLab(page, FLASH_SALE)
  const race = page
    .getByRole('region', { name: 'Scorecard' })
    .locator('[data-status]', { hasText: 'Concurrent buyers' })
  await button(page, 'Grade').click()
  await expect(race).toContainText(/\d+ oversold unit/, GRADING)
  await race.getByRole('button', { name: 'Watch it' }).click()

  const collision = page.getByRole('region', { name: 'Step by step' })
  const reads = collision.getByRole('button', { name: /db reads stock/ })
  await expect(reads).toHaveCount(2)
  const [first, second] = (await reads.allTextContents()).map((text) => text.split('reads')[1])
  expect(first).toBe(second)
  const write = collision.getByRole('button', { name: /db writes stock/ }).last()
  await write.click()
  await expect(page.locator('.area-stage [data-highlighted]')).toContainText(
    (await write.textContent())!.split('writes ')[1]!,
  )
  expect((await labState(page)).frame.clients!.outcome.details.oversold).toBe(0)
  await collision.getByRole('button', { name: 'Next' }).press('Enter')
  await expect(collision.locator('[aria-current]')).toContainText('purchase confirmed')
  expect(await findings(page)).toEqual([])

  await button(page, 'Back to the design').click()
  await page.locator('.request-flow').click()
  await page.getByLabel('Operation of step 3').selectOption('Atomic increment')
  await field(page, 'By').fill('-2')
  await press(page, 'Enter')
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('subtracts 2')
  await field(page, 'By').fill('')
  await field(page, 'Minimum').fill('0')
  await press(page, 'Enter')
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('unless the result is below 0')
  await expect(page.locator('[data-key="call api db"]')).toContainText('atomic increment')
  expect(await findings(page)).toEqual([])
  await component(page, 'api').click()
  await field(page, 'Servers').fill('5')
  await press(page, 'Enter')
  await page.getByRole('button', { name: /^Grade/ }).click()
  await expect(race).toHaveAttribute('data-status', 'passed', GRADING)
})

test('a refused operation gives its reason and a fix, and leaves the run alone', async ({ page }) => {
  await openLab(page, FLASH_SALE)
  await component(page, 'db').click()
  await page.getByRole('radio', { name: /^Quorum/ }).click()
  const running = async () => (await labState(page)).line!.text
  await expect.poll(running).toContain('quorum')
  const before = await running()
  await button(page, 'Close').click()
  await page.locator('.request-flow').click()
  await page.getByLabel('Operation of step 3').press('c')
  await expect(page.locator('#design-problem')).toContainText(
    /cannot provide “Conditional update”.*leaderless/,
  )
  expect(await running()).toBe(before)
  await button(page, 'Apply the suggested fix').click()
  await expect.poll(running).toMatch(/raft.*db\.update/s)
})

test('a false sell-out has steps, although it is known only in hindsight', { tag: '@nightly' }, async ({
  page,
}) => {
  test.slow()
  await openLab(page, FLASH_SALE)
  await button(page, 'Text').click()
  await field(page, 'The design as text').press('ControlOrMeta+a')
  await page.keyboard.insertText(`design 3
users: users; lb: balancer [health-check=500ms]; api: service * 2; db: database
users -> lb [timeout=600ms, retries=2]
flow Buy from users [rate=40/s, action=buy] { users -> lb -> api -> db.increment [min=0] }`)
  await expect.poll(async () => (await labState(page)).line!.text).toContain('increment')
  await button(page, 'Text').click()
  await component(page, 'lb').click()
  await expect(page.getByText('only if none is healthy')).toBeVisible()
  await page.getByRole('button', { name: /^Grade/ }).click()
  const retry = page.locator('[data-status]', { hasText: /\d+ false sell-out/ }).first()
  await expect(retry).toBeVisible(GRADING)
  await retry.getByRole('button', { name: 'Watch it' }).click()

  const collision = page.getByRole('region', { name: 'Step by step' })
  await expect(collision.locator('[aria-current][data-violation]')).toContainText('sold out')
  expect((await labState(page)).frame.clients!.outcome.details.falseSellOuts).toBe(0)
  await expect(collision).toContainText('times out, and is retried')
  const last = collision.getByRole('listitem').last().getByRole('button')
  await last.click()
  await expect(last).toHaveAttribute('aria-current', 'step')
})
