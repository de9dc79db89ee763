// The lesson view: its flow by keyboard, predictions, and the switch to Inspect.

import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { expect, labState, moment, openLab, press, pressUntil, sentence, test } from './page.ts'

test.use({ viewport: { width: 1440, height: 900 } })

const STORY = 'replication/acked-and-lost'
const TAKEAWAY = '.lesson-caption > b'

const inspect = (page: Page) => page.getByRole('switch', { name: 'Inspect' })

test('Tab and Enter lead through story, prediction, variant and trade-off back to Learn', {
  tag: '@main',
}, async ({ page }) => {
  await openLab(page, `#/${STORY}`)
  await expect(page.locator('.lesson-harm')).toHaveCount(0)
  await pressUntil(page, 'Tab', '.lesson-next:focus')
  await pressUntil(page, 'Enter', '.lesson-question h2:focus')
  await pressUntil(page, 'Tab', '.lesson-question button:focus')
  const option = await page.locator(':focus').innerText()
  await pressUntil(page, 'Enter', '.prediction-result')
  const { prediction, run } = await labState(page)
  expect(run.predict!.options[prediction!.chosen!]).toBe(option)

  await pressUntil(page, 'Enter', TAKEAWAY)
  await expect(sentence(page)).toHaveText(run.learnt!)
  await expect(page.locator('.lesson-harm')).toHaveText('1 acknowledged write lost')

  await pressUntil(page, 'Enter', '.bar-progress:has-text(",")')
  await press(page, 'ArrowLeft')
  await expect(sentence(page)).toHaveText(run.learnt!)
  await pressUntil(page, 'Enter', '.tradeoff')
  await expect(page.locator('.tradeoff dl > div', { hasText: /lost/i }).locator('dd')).toHaveText(['1', '0'])
  await expect(page.locator('.prediction-result')).toContainText(option)
  await expect(page.locator('.prediction-result')).toContainText(run.predict!.question)
  const progress = await page.evaluate(() => JSON.parse(localStorage.getItem('netsplit.progress')!))
  expect(progress.stories).toEqual({ [STORY]: prediction!.chosen === prediction!.answer ? 'right' : 'wrong' })
  await press(page, 'Enter')
  await expect(page).toHaveURL(/#\/gallery\/replication/)
})

for (const [index, verdict] of ['Not quite.', 'Correct.'].entries())
  test(`a prediction is marked “${verdict}” at the step that decides it`, async ({ page }) => {
    await openLab(page, '#/replication/old-primary')
    await pressUntil(page, 'ArrowRight', '.lesson-question')
    await page
      .getByRole('button', { name: (await labState(page)).run.predict!.options[index]!, exact: true })
      .click()
    await press(page)
    await pressUntil(page, 'ArrowRight', '.prediction-result')
    await expect(page.locator('.prediction-result')).toContainText(verdict)
    const { beat, run } = await labState(page)
    expect(beat).toBeLessThan(run.beats.length - 1)
    await press(page, 'e')
    await expect(page.locator('.lesson-reason > p, .lesson-causes > ol > li').first()).toBeVisible()
    expect(await findings(page)).toEqual([])
    await press(page, 'ArrowLeft')
    await expect(page.locator('.prediction-result, .lesson-reason, .lesson-causes')).toHaveCount(0)
  })

for (const view of ['a lesson', 'a lesson with Inspect'])
  test(`no event appears in the caption while ${view} plays to the next step`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await openLab(page)
    if (view.endsWith('Inspect')) await inspect(page).click()
    await page.evaluate(async () => {
      const { lab } = window.netsplit
      const { run } = await lab.predict('skip')
      await lab.seek({ row: run.beats[2]!.row })
    })
    await press(page)
    const expected = (await labState(page)).run.beats.slice(2, 4).map(({ say }) => say)
    await expect(sentence(page)).toHaveText(expected[0]!)
    const captions = await sentence(page).evaluateHandle((caption) => {
      const seen = new Set([caption.textContent])
      new MutationObserver(() => seen.add(caption.textContent)).observe(caption, {
        subtree: true,
        childList: true,
        characterData: true,
      })
      return seen
    })
    await page.keyboard.press('PageDown')
    await expect.poll(async () => (await labState(page)).beat).toBe(4)
    expect(await captions.evaluate((seen) => [...seen])).toEqual(expected)
  })

test('Inspect opens at the same moment and is remembered', async ({ page }) => {
  await openLab(page)
  await press(page, 'ArrowRight')
  const before = await moment(page)
  await inspect(page).press('Space')
  await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible()
  await expect(inspect(page)).toBeFocused()
  expect(await moment(page)).toEqual(before)
  await page.reload()
  await page.getByRole('tab', { name: 'Events' }).click()
  await inspect(page).click()
  await expect(page.getByRole('tabpanel')).toHaveCount(0)
})

test('released links to a panel and stored layouts open Inspect', async ({ page }) => {
  await openLab(page, '#/raft/leader-dies?see=tab:feed')
  await expect(page.getByRole('tabpanel', { name: 'Events' })).toBeVisible()
  await expect(inspect(page)).toBeChecked()
  // A fresh page, because a hash change can cross the page's `replaceState`, and the reload then opens the old link.
  await page.goto('about:blank')
  await openLab(page, `#/${STORY}`)
  await expect(inspect(page)).not.toBeChecked()
  await page.evaluate(() => localStorage.setItem('netsplit.prefs', '{"layout":"debugging"}'))
  await page.reload()
  await expect(page.getByRole('tabpanel', { name: 'Messages' })).toBeVisible()
})

for (const [step, node] of [
  [4, 'n1'],
  [9, 'n2'],
] as const)
  test(`after crashing ${node}, Next shows the election and ends on the outcome`, async ({ page }) => {
    await openLab(page, '#/raft/intro')
    await page.evaluate(
      async ({ step, node }) => {
        const { lab } = window.netsplit
        const { run } = await lab.predict('skip')
        await lab.seek({ row: run.beats[step]!.row })
        await lab.inject({ kind: 'crash', node })
      },
      { step, node },
    )
    await expect(sentence(page)).toContainText(`You crash ${node}`)
    await pressUntil(page, 'ArrowRight', '[role=status]:has-text("n3")')
    await pressUntil(page, 'ArrowRight', TAKEAWAY)
    await expect(page.locator('.lesson-caption')).toContainText(/Outcome of your change: \d requests/)
    await expect(page.locator('.lesson-next')).toHaveText('Compare: No majority (1 of 3)')
  })

test('the palette ranks a term’s first lesson first, but after commands of that name', async ({ page }) => {
  await openLab(page)
  await press(page, 'Control+k')
  for (const [typed, first] of [
    ['CAP', /^Open: CAP theorem: consistency or/],
    ['consistant hashing', /^Open: .*hashing/],
    ['partition by timestamp', /^Look up: Range sharding/],
    ['clock skew', /^Open: /],
    ['crash', /^Crash/],
  ] as const) {
    await page.getByRole('searchbox').fill(typed)
    await expect(page.getByRole('menuitem').first()).toHaveText(first)
  }
})
