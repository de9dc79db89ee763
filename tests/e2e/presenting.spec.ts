// A talk in two windows, and a set list that a candidate answers and returns.

import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { findings } from './axe.ts'
import { expect, inspect, labState, moment, openLab, press, ready, test, watch } from './page.ts'
import { documents, link } from './work.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

const windowFrom = async (page: Page, name: string) =>
  (await Promise.all([page.context().waitForEvent('page'), button(page, name).click()]))[0]

async function writeStory(page: Page): Promise<void> {
  await openLab(page, '#/raft/own?dice=2&t=600ms')
  await page.evaluate(async () => {
    const { lab } = window.netsplit
    const at = (us: number) => ({ us, after: 0 })
    const steps = [
      { at: at(600_000), say: 'All is calm.', notes: 'SECRET step' },
      { at: at(900_000), say: 'Now think.', notes: '' },
      { at: at(1_500_000), say: 'FUTURE sentence.', notes: '' },
    ]
    const question = {
      at: steps[1]!.at,
      text: 'Does it hold?',
      options: ['Yes', 'No'],
      answer: 0,
      probe: null,
      probeAfterUs: 1_000_000,
    }
    await lab.setStory({ title: 'Draft', notes: '', learnt: '', steps, question: null })
    await lab.setStory({ title: 'Mine', notes: 'SECRET story', learnt: '', steps, question })
  })
}

async function composeSetList(page: Page): Promise<void> {
  await writeStory(page)
  await page.getByRole('link', { name: 'My work', exact: true }).click()
  await page.getByLabel('Story to add').selectOption('raft/leader-dies-2')
  await button(page, 'Add to the set list').click()
  await page.getByLabel('Story to add').selectOption({ label: 'Mine' })
  await button(page, 'Add to the set list').click()
  await button(page, 'Move up: Mine').click()
}

test('a clicker leads two windows through a set list, and the audience is told nothing ahead', async ({
  page,
}) => {
  await composeSetList(page)
  await page.evaluate(() => Object.assign(window, { open: () => null }) && null)
  await button(page, 'Present').click()
  await expect(page.getByRole('alert')).toContainText('blocked')
  await page.reload()
  const room = await windowFrom(page, 'Open the audience’s window')
  const problems = watch(room)
  await expect(region(page, 'This step')).toContainText('SECRET step')
  await expect(room.getByRole('status')).toHaveText('All is calm.')

  await room.keyboard.press('PageDown')
  await button(room, 'No').click()
  await expect(region(page, 'Question')).toContainText(/Yes\s+right answer.*No chosen/)
  const known = await room.evaluate(() =>
    JSON.stringify([document.documentElement.outerHTML, location.href, history.state, { ...sessionStorage }]),
  )
  expect(known).toContain('Does it hold?')
  expect(known).not.toMatch(/SECRET|FUTURE|right answer/)
  expect(JSON.stringify(await labState(room))).not.toContain('SECRET')
  expect([...(await findings(page)), ...(await findings(room))]).toEqual([])

  await page.keyboard.press('PageDown')
  await expect(room.getByRole('status')).toHaveText('FUTURE sentence.')
  await page.evaluate(() => window.netsplit.lab.inject({ kind: 'crash', node: 'n2' }).then(() => {}))
  await expect(room.locator('.card[data-node=n2]')).toContainText('crashed')
  await room.reload()
  await expect(room.locator('.card[data-node=n2]')).toContainText('crashed')
  expect(await moment(room)).toEqual(await moment(page))

  await room.keyboard.press('PageDown')
  await expect(region(room, 'Question')).toContainText(/Yes\s+right answer/)
  await room.keyboard.press('PageDown')
  await expect(room.getByRole('banner')).toContainText('2 of 2')
  const { beats, predict } = (await labState(page)).run
  const earlier = beats.filter(({ row }) => row < predict!.row)
  for (const _ of earlier) await press(page, 'PageDown')
  await expect(region(room, 'Question')).toBeVisible()
  await page.reload()
  await expect(button(page, 'Reveal')).toBeFocused()
  for (const _ of earlier) await press(page, 'PageUp')
  await page.keyboard.press('PageUp')
  await expect(room.getByRole('banner')).toContainText('Mine1 of 2')
  await button(page, 'Stop presenting').click()
  await expect.poll(() => room.isClosed()).toBe(true)
  expect(problems).toEqual([])
})

test('the audience of a sandbox sees its caption, the key figures and the time', async ({ page }) => {
  await openLab(page, '#/replication/sandbox-2?dice=2&t=0ms')
  await button(page, 'More').click()
  const [room] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByText('Present in two windows').click(),
  ])
  await page.evaluate(async () => {
    const { seek, inject } = window.netsplit
    await seek(2000)
    await inject({ kind: 'crash', node: 'n1' })
    await seek(4000)
  })
  await expect(region(room, 'Consequences')).toContainText(/1 acknowledged write lost.*p99.*time\s*4,000 ms/)
  await expect(room.locator('.stage-caption')).toHaveText(await page.locator('.stage-caption p').innerText())
  await expect(region(room, 'Side panel')).toHaveCount(0)
  await expect(button(room, 'Next')).toHaveCount(0)
  expect(await findings(room)).toEqual([])
  await button(page, 'Stop presenting').click()
})

test('a set list follows its story, and a candidate returns it as one link', { tag: '@nightly' }, async ({
  page,
}) => {
  await composeSetList(page)
  await button(page, 'Rename: Mine').click()
  await page.keyboard.type('SECRET <name>\n')
  await link(page, 'SECRET <name>').click()
  await ready(page)
  await page.evaluate(() => window.netsplit.lab.setSeed('another').then(() => {}))
  await link(page, 'My work').click()
  await button(page, 'Delete: SECRET <name>').click()

  const follow = async (label: string) => {
    await expect(page.getByLabel(label)).toHaveValue(/#\/set/)
    const address = await page.getByLabel(label).inputValue()
    await page.goto('about:blank')
    await page.goto(address)
    await ready(page)
  }
  await button(page, 'Get links').click()
  await follow('For a candidate')
  await page.keyboard.press('PageDown')
  await page.getByText('No', { exact: true }).click()
  await button(page, /^Lock in/).click()
  await button(page, 'Next story').click()
  await expect(page.getByRole('navigation', { name: 'Set list' })).toContainText('2 of 2')
  await button(page, 'All answers').click()
  await expect(page.getByRole('dialog')).toContainText(/MineAnswered: No.*Not answered yet/)
  await follow('to send back')
  const state = await labState(page)
  expect(state).toMatchObject({ seed: 'another', prediction: { chosen: 1 } })
  expect(JSON.stringify(state)).not.toContain('SECRET')

  await page.goto(page.url().slice(0, -40))
  await expect(page.getByRole('heading')).toContainText('cut short or damaged')
})

test('a set list comes back into its editor, and the one that was there is kept', async ({ page }) => {
  await composeSetList(page)
  await button(page, 'Play').click()
  await ready(page)
  const address = page.url()
  await link(page, 'My work').click()
  await button(page, 'Take out: Mine').click()
  await page.goto(address)
  await button(page, 'All stories').click()
  await button(page, 'Edit this set list').click()
  await expect(region(page, 'Set list').getByRole('listitem')).toHaveText([/Mine/, /leader dies/])
  await expect(documents(page)).toHaveText(['Set list', 'Set list', 'Mine'])
})

test('a candidate cannot try the schemes before answering', async ({ page }) => {
  await openLab(page, '#/hashing/node-joins?dice=2')
  await openLab(page, await page.evaluate(() => window.netsplit.lab.link({ for: 'audience' })))
  await inspect(page, 'Placement')
  await button(page, 'Schemes').click()
  await expect(page.getByText('trying the schemes would give it away')).toBeVisible()
  await page.evaluate(() => window.netsplit.lab.predict(0).then(() => {}))
  await expect(region(page, 'All schemes')).toBeVisible()
})

test('Share warns about a local link and offers a candidate file without the notes', async ({ page }) => {
  await writeStory(page)
  await button(page, 'Share').click()
  await expect(page.getByRole('note')).toContainText('Links point to localhost')
  expect(await findings(page)).toEqual([])
  const save = async (name: string) =>
    (await Promise.all([page.waitForEvent('download'), button(page, name).click()]))[0].path()
  expect(readFileSync(await save('Run file, with your notes'), 'utf8')).toContain('SECRET')
  const file = await save('Save candidate file')
  expect(readFileSync(file, 'utf8')).not.toContain('SECRET')

  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open a file').click()])
  await chooser.setFiles(file)
  await expect.poll(async () => (await labState(page)).isHanded).toBe(true)
  await page.evaluate(() => window.netsplit.lab.seek({ us: 5_000_000 }).then(() => {}))
  await expect(page.locator('body')).toContainText('Does it hold?')
  await expect(page.locator('body')).not.toContainText(/SECRET|FUTURE/)
})

for (const link of ['#/raft/sandbox-2?dice=2&t=3000ms', '#/raft/leader-dies-2?dice=2&t=400ms'])
  test(`${link}: two windows open at the playhead`, async ({ page }) => {
    await openLab(page, link)
    const { row, atUs } = await moment(page)
    await button(page, 'More').click()
    const [room] = await Promise.all([
      page.waitForEvent('popup'),
      page.getByText('Present in two windows').click(),
    ])
    await expect(room.locator('.area-stage')).toBeVisible()
    expect(await moment(page)).toMatchObject({ row, atUs })
    await expect.poll(() => moment(room)).toMatchObject({ row, atUs })
    await button(page, 'Stop presenting').click()
  })

for (const link of ['#/raft/sandbox-2?dice=2&t=3000ms', '#/raft/leader-dies-2?dice=2', '#/load/shop?dice=2'])
  test(`${link}: Escape clears the selection, and then leaves the enlarged view`, async ({ page }) => {
    await openLab(page, link)
    const enlarged = page.locator('html[data-presenting]')
    await press(page, 'm', '1', 'Escape')
    await expect(enlarged).toHaveCount(1)
    await press(page, 'Escape')
    await expect(enlarged).toHaveCount(0)
  })
