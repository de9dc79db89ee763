// Diagnose an incident: the evidence, the answer, the run, and the link.

import type { Page } from '@playwright/test'
import { SYSTEMS } from '../../src/app/systems.ts'
import { createLocalRunner } from '../../src/lab/tools/pool/local.ts'
import { requestIncident } from '../../src/lab/tools/pool/requestSearch.ts'
import { findings } from './axe.ts'
import { expect, sentence, test } from './page.ts'

async function answer(page: Page, node: string, title: string): Promise<void> {
  await page.getByRole('radio', { name: node, exact: true }).press('Space')
  await page.getByRole('radio', { name: title, exact: true }).press('Space')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
}

test('a seed gives the same puzzle as in Node, and the explanation comes only after an answer', {
  tag: '@main',
}, async ({ page }) => {
  const { symptoms, components, solution } = await requestIncident(createLocalRunner(SYSTEMS), 'leases', '2')
  const { choices } = components.find(({ node }) => node === solution.node)!
  const [right, wrong] = [true, false].map((is) => choices.find(({ id }) => (id === solution.choice) === is)!)
  await page.goto('./#/diagnose/leases?seed=2')
  await expect(page.getByRole('list', { name: 'Symptoms' }).getByRole('listitem')).toHaveText([...symptoms])
  await page.getByRole('tab').first().press('ArrowRight')
  await expect(page.getByRole('list', { name: /^Log of/ })).toContainText('Process started')
  await expect(page.getByRole('img', { name: /^Messages sent, every 500 ms: \d/ })).toBeVisible()
  const html = await page.content()
  for (const secret of [solution.text, ...solution.clues, 'class="chart-band"'])
    expect(html).not.toContain(secret)
  expect(await findings(page)).toEqual([])

  await answer(page, solution.node, wrong!.title)
  const explanation = page.getByRole('region', { name: /Right component, wrong fault/ })
  await expect(explanation).toBeFocused()
  for (const text of [solution.text, solution.rebuttals[wrong!.id]!])
    await expect(explanation).toContainText(text)
  await expect(page.getByRole('tab', { selected: true })).toHaveText(solution.node)
  await expect(page.locator('.chart-band').first()).toBeVisible()
  expect(await findings(page)).toEqual([])

  await page.getByRole('button', { name: 'Watch the run' }).click()
  await expect(sentence(page)).toContainText('There is no fault')
  await page.keyboard.press('ArrowRight')
  await expect(sentence(page)).toContainText(solution.text.split(' at ')[0]!)
  await page.getByRole('button', { name: 'Back to the incident' }).click()
  await expect(explanation).toBeVisible()

  await page.reload()
  await expect(explanation).toBeVisible()
  await page.goto('about:blank')
  await page.goto('./#/diagnose/leases?seed=2')
  await answer(page, solution.node, right!.title)
  await expect(page.getByRole('region', { name: /^Correct/ })).not.toContainText('Why not')
  await page.getByRole('link', { name: 'Next incident' }).click()
  await expect(page).toHaveURL(/#\/diagnose\/leases\?seed=3&v=2$/)
  await expect(page.getByRole('button', { name: 'Check my diagnosis' })).toBeDisabled()
})

test('the debrief explains the mechanism, points at the evidence and replays the fix', {
  tag: '@nightly',
}, async ({ page }) => {
  const { components, solution } = await requestIncident(createLocalRunner(SYSTEMS), 'quorum', '1', 2)
  const { mechanism, fix } = solution.debrief!
  const right = components.flatMap(({ choices }) => choices).find(({ id }) => id === solution.choice)!
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('./#/diagnose/quorum?seed=1&v=2')
  await expect(page.getByRole('img', { name: /^Connections: / })).toBeVisible()
  await expect(page.getByRole('list', { name: 'Configuration changes' }).getByRole('listitem')).toHaveCount(2)
  await expect(page.locator('[data-culprit="true"], [data-line="rerun"]')).toHaveCount(0)

  await answer(page, solution.node, right.title)
  await expect(page.getByRole('region', { name: /^Correct/ })).toContainText(mechanism)
  await expect(page.locator('#incident-verdict')).toBeInViewport()
  await expect(page.getByRole('table', { name: 'The fix' }).getByRole('cell').nth(2)).toHaveText(
    `${fix.rows[0]!.fixed}${fix.rows[0]!.unit}`,
  )
  for (const clue of solution.clues) {
    await page.getByRole('tab', { name: 'c2' }).click()
    await page.getByRole('button', { name: `Show: ${clue}` }).click()
    await expect(page.locator('[data-cited="true"]').first()).toBeInViewport()
  }
  expect(await findings(page)).toEqual([])

  await page.getByRole('button', { name: 'Replay the fix' }).click()
  await expect(sentence(page)).toContainText(fix.text)
  await page.getByRole('button', { name: 'Open in sandbox' }).click()
  await expect(page).toHaveURL(/#\/quorum/)
})

test('Practice leads to an incident whose link has a seed, and Back returns', async ({ page }) => {
  await page.goto('./#/practice')
  await page.getByRole('link', { name: /^Incidents/ }).click()
  await expect(page).toHaveURL(/#\/diagnose\/any\?seed=\d+&v=2$/)
  await page.goBack()
  await expect(page.getByRole('heading', { name: 'Prepare for an interview' })).toBeVisible()
})

test('a misspelled system is named, with a suggestion', async ({ page }) => {
  await page.goto('./#/diagnose/rafft?seed=1')
  await expect(page.getByRole('alert')).toHaveText(/Unknown system .rafft.*Did you mean .raft/)
})

test('a link without a seed draws one, also when the page’s code is already loaded', async ({ page }) => {
  await page.goto('./#/gallery')
  for (let visit = 0; visit < 2; visit++) {
    await page.getByRole('searchbox').fill('incident')
    await page.getByRole('link', { name: 'Diagnose an incident' }).first().click()
    await expect(page.locator('.incident main:not([aria-busy])')).toBeVisible({ timeout: 30_000 })
    await page.getByRole('link', { name: 'Learn' }).click()
  }
})
