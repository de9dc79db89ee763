// The challenges that start from a stored design, and the interview that their guide runs.

import { stockLink } from '../../src/document/links/stockLink.ts'
import { someCases } from '../effort.ts'
import { findings } from './axe.ts'
import { button, component, designOf, expectRunning, field } from './canvas.ts'
import { expect, labState, openLab, ready, test, visitor } from './page.ts'

const GRADING = { timeout: 90_000 }

for (const id of someCases(['flash-sale', 'short-codes', 'messaging', 'timelines', 'dispatch', 'charges']))
  test(`${id} opens on the whiteboard, and a loaded answer survives a reload`, async ({ page }) => {
    await openLab(page, stockLink(`load/${id}`))
    await expect(component(page, 'api')).toBeVisible()
    await expect(page.locator('.challenge-cost')).toContainText(/\d+ of \d+/)
    await expect(page.locator('.challenge-mismatch')).toHaveCount(0)
    await button(page, 'Answers and interview guide').click()
    await page.getByText('Model answers', { exact: true }).click()
    await button(page, /^Load onto the canvas/)
      .first()
      .click()
    await expect(component(page, 'lb')).toBeVisible()
    await expect(page).toHaveURL(/v=10/)
    const answer = await designOf(page)
    await page.reload()
    await ready(page)
    await expectRunning(page, answer)
  })

test('the first draft of the flash sale oversells, and the run can be watched', { tag: '@nightly' }, async ({
  page,
}) => {
  test.slow()
  await openLab(page, stockLink('load/flash-sale'))
  const start = await designOf(page)
  await button(page, 'Grade').click()
  await button(page, 'Watch it: Concurrent buyers').click(GRADING)
  await expect(page.getByRole('region', { name: 'Step by step' })).toContainText(/\d+ .*oversold/)
  await button(page, 'Back to the design').click()
  await expectRunning(page, start)
  await page.reload()
  await expect(page.locator('.grade-status')).toContainText('requirements met')
  await expect(page.locator('.grade-status')).not.toContainText('Out of date')
  await button(page, 'Edit the steps of Buy').click()
  await expect(page.locator('.design-path')).toBeInViewport()
  await component(page, 'api').click()
  await field(page, 'Servers').fill('2')
  await page.keyboard.press('Enter')
  await expect(page.locator('.grade-status')).toContainText('Out of date')
})

test('a candidate gets a requirement by its code, and keeps it through a reload', {
  tag: '@nightly',
}, async ({ page, browser }) => {
  await openLab(page, stockLink('load/flash-sale'))
  await expect(page.getByRole('complementary')).toContainText('Sell exactly the stock')
  await button(page, 'Answers and interview guide').click()
  await button(page, /^Reveal: How available/).press('Enter')
  const link = field(page, 'For a candidate: your canvas and the requirements')
  await expect(link).toHaveValue(/revealed/)

  const candidate = await visitor(browser, { viewport: { width: 390, height: 844 } })
  await candidate.goto(await link.inputValue())
  await ready(candidate)
  await button(candidate, 'Requirements').click()
  const body = candidate.locator('body')
  await expect(body).toContainText('Survive the loss')
  await expect(body).not.toContainText(/Sell exactly|Never confirm|through a failover/)

  await button(page, /^Reveal: Can we oversell/).click()
  const code = (
    await page
      .getByText(/^Code \d{4}$/)
      .first()
      .innerText()
  ).slice(-4)
  await page.getByText('Assess with the rubric').click()
  expect(await findings(page)).toEqual([])
  for (const [typed, shown] of [
    ['12', 'No requirement has this code'],
    [code, 'Sell exactly the stock'],
  ] as const) {
    await field(candidate, 'Code from the interviewer').fill(typed)
    await candidate.keyboard.press('Enter')
    await expect(body).toContainText(shown)
  }
  await expect(candidate).toHaveURL(/server\.race/)
  await candidate.reload()
  await ready(candidate)
  await expect(body).toContainText('Sell exactly the stock')
  await expect(body).not.toContainText('through a failover')
  await button(candidate, 'Hand in').click()
  await expect(field(candidate, 'Your design, for the interviewer')).toHaveValue(/server\.race/)
  await candidate.context().close()
})

test('the audience follows reveals and follow-ups, but never sees what to expect', {
  tag: '@nightly',
}, async ({ page }) => {
  test.slow()
  await openLab(page, stockLink('load/dispatch'))
  const start = await designOf(page)
  await button(page, 'More').click()
  const [audience] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByText('Present in two windows').click(),
  ])
  const requirements = audience.getByRole('region', { name: 'Requirements' })
  await expect(requirements).toContainText('Riders see nearby drivers')
  await expect(requirements).not.toContainText('Assign each driver once')
  await button(page, 'Answers and interview guide').click()
  await button(page, /^Reveal: Can several riders/).click()
  await expect(requirements).toContainText('Assign each driver once')

  await button(page, 'Run: Zombie consumer').click()
  await expect(page.getByRole('list', { name: 'Follow-ups' })).toContainText(
    'The design has no consumer',
    GRADING,
  )
  await button(page, 'Run: Surge').click()
  await expect(page.getByRole('region', { name: 'Drill', exact: true })).toContainText(
    'What to expect',
    GRADING,
  )
  expect(JSON.stringify((await labState(page)).run.interventions)).toContain('10,000 req/s')
  await expect(page.getByText('This design fails even before that.')).toBeVisible()
  await expect(audience.getByRole('region', { name: 'Follow-up' })).toContainText(
    /Result: \d+ double assignments/,
  )
  await expect(audience.locator('body')).not.toContainText('Inserts run in parallel')
  await button(page, 'Back to the design').click()
  await expectRunning(page, start)
  expect((await labState(page)).run.interventions).toEqual([])
  await expect(requirements).toContainText('Assign each driver once')
  await button(page, 'Answers and interview guide').click()
  await expect(button(page, /^Hide: Can several riders/)).toBeVisible()
})

test('the longest list of revealed requirements fits the audience’s window', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(
    page,
    `${stockLink('load/messaging')}&see=revealed:order.presence.push.server.failover.broker`,
  )
  await button(page, 'More').click()
  const [audience] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByText('Present in two windows').click(),
  ])
  await audience.setViewportSize({ width: 1366, height: 657 })
  const requirements = audience.getByRole('region', { name: 'Requirements' })
  await expect(requirements.getByRole('listitem')).toHaveCount(8)
  await expect(requirements).toBeInViewport({ ratio: 1 })
})

test('a model answer passes, and leads to the next chapter', async ({ page }) => {
  test.slow()
  await openLab(page, stockLink('load/charges'))
  await button(page, 'Answers and interview guide').click()
  await page.getByText('Model answers', { exact: true }).click()
  await button(page, /^Load onto the canvas: Record/).click()
  await expect(component(page, 'lb')).toBeVisible()
  await button(page, 'Grade').click()
  await expect(page.locator('.grade-status').getByRole('link', { name: 'Next chapter' })).toBeVisible(GRADING)
})
