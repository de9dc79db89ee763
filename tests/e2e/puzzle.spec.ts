// Puzzles and manual mode, played from the page.

import { SIMS } from '../../src/app/registry.ts'
import { PUZZLES } from '../../src/catalog/puzzles.ts'
import { puzzleLink } from '../../src/document/links/stockLink.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { ATTACKS } from '../practice/attacks.ts'
import { play } from '../practice/play.ts'
import { findings } from './axe.ts'
import { expect, labState, node, openLab, press, ready, settled, test } from './page.ts'

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' })
const solved = (page) => page.getByRole('heading', { name: 'Solved' })

async function move(page, name) {
  await button(page, name).first().click()
  await settled(page)
}

test('the first puzzle is won, fixed and shared without its solution', { tag: '@main' }, async ({ page }) => {
  await page.goto('./')
  await ready(page)
  await page.getByRole('link', { name: 'Practice', exact: true }).click()
  await page.getByRole('link', { name: /^Puzzles/ }).click()
  await page.getByRole('link', { name: 'Start', exact: true }).click()
  await move(page, 'Read')
  await node(page, 'n3').click()
  await move(page, /^Deliver .*Alice to n3/)
  await expect(solved(page)).toHaveCount(0)
  await move(page, /^Deliver .*n3 to Alice/)
  await expect(solved(page)).toBeVisible()

  const verdicts = []
  for (const fix of await page
    .getByRole('group', { name: /Which change/ })
    .getByRole('button')
    .all()) {
    await fix.click()
    await expect(fix).toHaveAttribute('aria-pressed', 'true')
    verdicts.push(await page.locator('.puzzle-verdict').getAttribute('data-is-fixed'))
  }
  expect(verdicts.sort()).toEqual(['false', 'false', 'true'])

  await page.locator('.puzzle-panel').getByRole('button', { name: 'Share' }).click()
  const field = page.getByRole('textbox', { name: /without your moves/ })
  await expect(field).toHaveValue(/x=/)
  await page.goto(await field.inputValue())
  await expect(page.locator('.puzzle-panel')).toContainText('0 moves, par 3, 3 to beat')
  await page.getByRole('link', { name: 'All puzzles' }).click()
  await expect(page.getByRole('link', { name: /Solved at par.*Read stale data/ })).toBeVisible()
})

test('manual mode splits a vote by keyboard, survives a reload, and resumes', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page, '#/raft/sandbox-2?dice=2&t=2000ms')
  await move(page, 'Manual')
  const followers = (await labState(page)).frame.cluster.nodes.filter(({ role }) => role === 'follower')
  for (const name of [
    ...followers.map(({ id }) => `Fire ${id} election timeout`),
    'Deliver all',
    'Deliver all',
  ]) {
    await button(page, name).focus()
    await press(page, 'Enter')
  }
  expect(await findings(page)).toEqual([])
  const roles = async () => (await labState(page)).frame.cluster.nodes.map(({ role }) => role)
  expect((await roles()).filter((role) => role === 'candidate')).toHaveLength(4)
  expect(await roles()).not.toContain('leader')
  await page.waitForTimeout(1500)
  await page.reload()
  await expect(page.getByRole('slider', { name: 'move 6' })).toBeVisible()
  await move(page, 'Back')
  await expect(page.getByRole('slider', { name: 'move 5' })).toBeVisible()
  await move(page, 'Resume')
  await expect.poll(roles, { timeout: 30_000 }).toContain('leader')
})

test('a message is delivered on the stage, and a teacher sets a puzzle from there', async ({ page }) => {
  await openLab(page, '#/raft/sandbox-2?dice=2&t=2000ms')
  await move(page, 'Manual')
  await move(page, /^Fire n\d election timeout/)
  const count = await page.locator('.moves-messages li').count()
  await page
    .locator('.area-stage')
    .getByRole('button', { name: /^vote for me/ })
    .first()
    .focus()
  await press(page, 'Enter')
  await page.getByRole('menuitem', { name: 'Drop', exact: true }).click()
  await expect(page.locator('.moves-messages li')).toHaveCount(count - 1)

  await button(page, 'More').click()
  await page.getByText('Set a puzzle').click()
  await page.getByRole('combobox', { name: 'Faults' }).selectOption('3')
  const field = page.getByRole('textbox', { name: /^Puzzle \w+/ })
  await expect(field).toHaveValue(/x=/)
  const title = await page
    .getByRole('dialog')
    .getByText(/^Puzzle \w+/)
    .innerText()
  await page.goto(await field.inputValue())
  await expect(page.getByRole('heading', { name: title })).toBeVisible()
  await expect(page.locator('.puzzle-panel')).toContainText('3 faults left')
  await expect(page.locator('.moves-messages li')).toHaveCount(count - 1)
})

test('a puzzle is offered at the end of a lesson, and solved in real time', { tag: '@nightly' }, async ({
  page,
}) => {
  await openLab(page)
  await move(page, 'Kill the leader')
  await move(page, /It survives, and takes effect once/)
  while (!(await page.locator('.tradeoff').isVisible())) await press(page, 'PageDown')
  await page.getByRole('link', { name: 'Try a puzzle' }).click()
  await move(page, 'See what happens')
  await expect(solved(page)).toHaveCount(0)
  await move(page, 'Start over')
  // Until n1 has sent the write on.
  for (let events = 0; (await labState(page)).frame.atUs < 417_000 && events < 50; events++)
    await press(page, 'n')
  await node(page, 'n1').click()
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click()
  await settled(page)
  await expect(solved(page)).toHaveCount(0)
  await move(page, 'See what happens')
  await expect(solved(page)).toBeVisible()
  await page.goBack()
  await expect(page.locator('.lesson-next')).toBeVisible()
})

test('a puzzle is solved by keyboard alone, with a setting', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 })
  await openLab(page, '#/replication/acked-and-lost?dice=2&practice=keep-the-write')
  const setting = page.getByRole('combobox', { name: 'Acknowledge a write after' })
  await expect(setting).toBeInViewport({ ratio: 1 })
  expect(await findings(page)).toEqual([])
  await setting.focus()
  await page.keyboard.type('one backup')
  await settled(page)
  await button(page, 'See what happens').focus()
  await press(page, 'Enter')
  await expect(solved(page)).toBeVisible()
})

test('search finds a puzzle', async ({ page }) => {
  await openLab(page)
  await press(page, 'Control+k')
  await page.keyboard.type('puzzle figure 8')
  await page.getByRole('menuitem', { name: /Puzzle: Figure 8/ }).click()
  await expect(page.getByRole('heading', { name: 'Puzzle 24: Figure 8' })).toBeVisible()
})

test('a puzzle that allows an option offers it on the stage', async ({ page }) => {
  await openLab(page, puzzleLink('load/stampede', 'ask-once'))
  await node(page, 'cache').click()
  await page.getByRole('menuitem', { name: /coalescing/ }).click()
  await move(page, 'See what happens')
  await expect(solved(page)).toBeVisible()
})

test('on a phone, every message in flight is counted, and scrolls into view below the stage', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openLab(page, puzzleLink('raft/intro', 'forgotten-vote'))
  await move(page, /^Fire n1/)
  await move(page, /^Fire n2/)
  const list = page.getByRole('list', { name: /^4 / })
  await expect(list.getByRole('listitem')).toHaveCount(4)
  expect(await list.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0)
  await list.getByRole('button', { name: /^Drop/ }).last().click()
  await expect(page.locator('.moves-messages li')).toHaveCount(3)
  await expect(page.locator('.area-stage')).toBeInViewport({ ratio: 1 })
})

test('every puzzle calls its nodes what its stage calls them', { tag: '@nightly' }, async ({ page }) => {
  test.slow()
  const found: string[] = []
  for (const { scenario, id } of PUZZLES) {
    const lab = createLocalLab(SIMS)
    await lab.open(scenario)
    const { nodes } = (await lab.practise(id)).frame.cluster
    const ids = nodes.filter((each) => each.label && each.label !== each.id).map((each) => each.id)
    if (ids.length === 0) continue
    const raw = new RegExp(`.{0,20}(?<![Tt]he |\\w)(${ids.join('|')})(?![\\w=]).{0,20}`, 'g')
    for (const step of ATTACKS[`${scenario.split('/')[0]}/${id}`].split(',')) {
      await play(lab, step)
      await page.evaluate((link) => window.netsplit?.lab.open(link).then(() => {}), await lab.link())
      if (page.url() === 'about:blank') await openLab(page, await lab.link())
      await settled(page)
      const texts = await page.locator('.stage-caption, .lab-side, .transport').allInnerTexts()
      found.push(...(texts.join('\n').match(raw) ?? []).map((text) => `${id}: ${text}`))
    }
  }
  expect([...new Set(found)]).toEqual([])
})
