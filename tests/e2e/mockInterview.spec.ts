// A solo mock interview, from the list of challenges to its debrief.

import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { button, component, designOf, expectRunning, field } from './canvas.ts'
import { expect, test, visitor } from './page.ts'

const GRADING = { timeout: 120_000 }
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

async function ask(page: Page, question: string): Promise<void> {
  await field(page, 'Your question').fill(question)
  await page.keyboard.press('Enter')
}

async function skipToDesign(page: Page): Promise<void> {
  await button(page, 'Start 15 minutes').click()
  await button(page, 'Next: estimate the load').click()
  await button(page, 'Next: draw the design').click()
}

test('a short interview survives a reload, and its debrief opens from a link and from My work', async ({
  page,
  browser,
}) => {
  test.setTimeout(300_000)
  await page.goto('/#/interview/flash-sale?seed=7')
  await button(page, 'Start 15 minutes').click()
  await expect(field(page, 'Your question')).toBeVisible()
  await expect(page.locator('body')).not.toContainText(/oversell|req\/s/i)
  await ask(page, 'could two people get the last item?')
  await expect(page.getByRole('list', { name: 'Conversation' })).toContainText('20 units')
  await button(page, 'Stuck? Get a topic').click()
  await ask(page, 'do clients retry')
  expect(await findings(page)).toEqual([])
  await button(page, 'Next: estimate the load').click()
  await page.getByRole('textbox', { name: /^Average load/ }).fill('3500')
  await page.getByRole('textbox', { name: /^Storage/ }).fill('lots')
  await button(page, 'Next: draw the design').click()
  await expect(page.getByRole('textbox', { name: /^Storage/ })).toBeFocused()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('12k')
  await button(page, 'Next: draw the design').click()

  await expect(page.getByRole('complementary')).toContainText('Concurrent buyers')
  await expect(page.getByRole('complementary')).not.toContainText('Database failover')
  await expect(button(page, /^(Grade|Hand in|Show hint.*|Answers and.*)$/)).toHaveCount(0)
  const draft = await designOf(page)
  await component(page, 'api').click()
  await field(page, 'Servers').fill('6')
  await page.keyboard.press('Enter')
  await expect.poll(() => designOf(page)).not.toBe(draft)
  const design = await designOf(page)
  await button(page, 'Interviewer').click()
  await button(page, 'Next: follow-ups').click()
  await expect(page.getByRole('timer')).not.toHaveText('15:00')
  await button(page, 'Pause the clock').click()
  await button(page, 'Meets the target').click()
  const interviewer = region(page, 'Interviewer')
  await expect(interviewer).toContainText('You predicted: meets')
  const timeLeft = await page.getByRole('timer').innerText()

  await page.reload()
  await expect(interviewer).toContainText('Not quite', GRADING)
  await expectRunning(page, design)
  await expect(page.getByRole('timer')).toHaveText(timeLeft)
  await button(page, 'Resume the clock').click()
  expect(await findings(page)).toEqual([])
  await button(page, 'Watch the run').click()
  await expect(region(page, 'Drill')).not.toContainText('What to expect')
  await button(page, 'Back to the design').click()
  await button(page, 'Continue').click()
  await button(page, 'Misses the target').click()
  await expect(interviewer).toContainText('Correct', GRADING)
  await button(page, 'Continue').click()
  await button(page, 'Skip this question').click()
  await interviewer.getByRole('textbox').fill('The decrement should be atomic.')
  await button(page, 'Finish and see the debrief').click()

  const expectDebrief = async (shown: Page) => {
    await expect(region(shown, 'Requirements')).toContainText('1 of 7')
    await expect(region(shown, 'Requirements')).toContainText('Asked after a prompt')
    await expect(region(shown, 'Estimates')).toContainText('Estimate: 3,500. Real: 3,000')
    await expect(region(shown, 'Estimates')).toContainText('1 of 5')
    await expect(region(shown, 'Predictions')).toContainText('1 of 3 correct', GRADING)
    await expect(region(shown, 'Scorecard')).toContainText(/\d+ .*oversold/, GRADING)
    await expect(region(shown, 'Wrap-up')).toContainText('atomic')
    await expect(shown.getByRole('link', { name: 'Lost updates' })).toBeVisible()
  }
  await expectDebrief(page)
  expect(await findings(page)).toEqual([])
  const friend = await visitor(browser)
  await friend.goto(await field(page, 'Link to this debrief').inputValue())
  await expectDebrief(friend)
  expect(await region(friend, 'Scorecard').innerText()).toBe(await region(page, 'Scorecard').innerText())
  const readLog = (shown: Page) =>
    shown.evaluate(() => JSON.parse(localStorage['netsplit.study'] ?? '{}').log)
  expect(await readLog(friend)).toBeUndefined()
  await friend.context().close()

  await page.getByRole('link', { name: 'My work' }).click()
  await page.reload()
  await expect(region(page, 'Documents').getByRole('listitem')).toHaveCount(1)
  await page.getByRole('link', { name: /^Mock interview/ }).click()
  await expect(region(page, 'Estimates')).toContainText('Estimate: 3,500.')
  await expectDebrief(page)
  expect(await readLog(page)).toMatchObject([
    { kind: 'mock', missed: expect.arrayContaining(['isolation/lost-update']) },
  ])
  await button(page, 'Repeat with seed 7').click()
  await expect(field(page, 'Your question')).toBeVisible()
  await expect(page.getByRole('list', { name: 'Conversation' })).toBeEmpty()
})

test('on a phone, a design that does not do the job gets no result, and the interview can be resumed', {
  tag: '@nightly',
}, async ({ page }) => {
  test.slow()
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('/#/gallery/design')
  await expect(page.getByRole('link', { name: 'Mock interview' })).toHaveCount(6)
  await page
    .getByRole('listitem')
    .filter({ hasText: 'Design ride dispatch' })
    .getByRole('link', { name: 'Mock interview' })
    .click()
  await skipToDesign(page)
  await component(page, 'db').click()
  await page.keyboard.press('Delete')
  await expect(component(page, 'db')).toHaveCount(0)
  await button(page, 'Interviewer').click()
  await button(page, 'Next: follow-ups').click()
  await button(page, 'Meets the target').click()
  await expect(region(page, 'Interviewer')).toContainText('does not do the job', GRADING)
  await button(page, 'Back to the question').click()

  await page.goto('/#/interview/dispatch')
  await page.getByRole('link', { name: /^Resume/ }).click()
  await button(page, 'Interviewer').click()
  await expect(region(page, 'Interviewer')).toContainText('Follow-up 1 of 3')
  await expect(component(page, 'db')).toHaveCount(0)
})

test('the challenge’s page starts an interview, which goes on when the time is up', {
  tag: '@nightly',
}, async ({ browser }) => {
  const page = await visitor(browser)
  await page.clock.install()
  await page.goto('/#/load/charges')
  await page.getByRole('link', { name: 'Mock interview' }).click()
  await button(page, 'Start 15 minutes').click()
  await field(page, 'Your question').fill('Do we need a ledger?')
  await page.clock.runFor('15:30')
  await expect(region(page, 'Mock interview')).toContainText('Time is up')
  await button(page, 'Ask').click()
  await expect(page.getByRole('list', { name: 'Conversation' })).toContainText('needs a record')
  await page.reload()
  await expect(page.getByRole('timer')).toHaveText(/^\+/)
  await button(page, 'Next: estimate the load').click()
  await expect(button(page, 'Next: draw the design')).toBeVisible()
  await page.context().close()
})

test('a damaged link gets a message', async ({ page }) => {
  await page.goto('/#/interview/flash-sale?x=abc&v=1')
  await expect(page.getByRole('alert')).toContainText('damaged')
})
