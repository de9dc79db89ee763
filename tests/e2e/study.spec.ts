// A candidate makes a plan and follows it. Their study record survives tabs, files, damage and an upgrade.

import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { someCases, someStories } from '../effort.ts'
import { findings } from './axe.ts'
import { listCutText } from './cutText.ts'
import { expect, labState, settled, test, visitor } from './page.ts'
import { LAPTOP, PHONE, stageProblems } from './screens.ts'
import { LAST_SCREEN } from './walkLesson.ts'

const QUESTION = './#/review/quorum/availability'
const GENERATING = { timeout: 60_000 }

const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name })
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const rows = (page: Page) => page.getByRole('region', { name: 'Today’s plan' }).getByRole('listitem')
const readStudy = (page: Page) => page.evaluate(() => JSON.parse(localStorage['netsplit.study']))

async function activate(page: Page, target: Locator): Promise<void> {
  await expect(target).toBeVisible()
  for (let tabs = 0; !(await target.evaluate((element) => element === document.activeElement)); tabs++) {
    expect(tabs, 'the keyboard reaches it').toBeLessThan(60)
    await page.keyboard.press('Tab')
  }
  await page.keyboard.press('Enter')
}

/** Answers by key, and returns the question's family. */
async function answer(page: Page, isRight: boolean): Promise<string> {
  await expect(page.locator('#ask-title')).toBeFocused(GENERATING)
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
  const { question } = await page.evaluate(() => window.netsplit.lab.script())
  await page.keyboard.press(String(1 + ((question!.answer! + (isRight ? 0 : 1)) % question!.options.length)))
  await expect(page.locator('.review-reason')).toContainText(isRight ? 'Correct.' : 'Not quite.')
  return /review\/([^?]+)/.exec(page.url())![1]!
}

/** Returns the families that were asked. */
async function playRound(page: Page, isRight: (index: number) => boolean): Promise<string[]> {
  const asked: string[] = []
  for (let isLast = false; !isLast;) {
    asked.push(await answer(page, isRight(asked.length)))
    isLast = await button(page, 'Back to Today').isVisible()
    await page.keyboard.press('Enter')
    await expect(page.locator('.review-reason p')).toHaveCount(0)
  }
  return asked
}

async function playLesson(page: Page): Promise<void> {
  await expect(page.locator('.bar-progress')).toBeVisible()
  while (!(await page.locator(LAST_SCREEN).isVisible())) {
    await page.keyboard.press('ArrowRight')
    await settled(page)
  }
  await activate(page, button(page, 'One question'))
}

for (const { viewport } of someCases([LAPTOP, PHONE]))
  test(`from the home page through the placement and three days, by keyboard, at ${viewport.width} px`, {
    tag: '@nightly',
  }, async ({ browser }) => {
    test.setTimeout(300_000)
    const page = await visitor(browser, { viewport, timezoneId: 'America/Los_Angeles' })
    // Late in the evening, UTC is already on the next day.
    const setDay = (day: number) => page.clock.setFixedTime(`2027-03-0${day}T22:00:00-08:00`)
    await setDay(1)
    await page.goto('./')
    await activate(page, link(page, 'Prepare for an interview'))
    await expect(page.getByLabel('Interview date')).toHaveValue('2027-03-15')
    expect(await findings(page)).toEqual([])
    await activate(page, button(page, 'Make my plan'))
    await expect(page.getByText('14 days until your interview')).toBeVisible()
    await expect(rows(page).nth(1)).toContainText('Lesson: Raft')

    await activate(page, link(page, /^Start$/))
    const placed = await playRound(page, (index) => index < 2)
    expect(placed).toHaveLength(8)
    await expect(rows(page).first()).toContainText('skips Five big ideas')
    await expect(link(page, /^Five big ideas/)).toContainText(/2 of \d/)
    await expect(rows(page).nth(1)).toContainText('Lesson: Utilization')
    await activate(page, link(page, /^Continue$/))
    await playLesson(page)
    await playRound(page, () => true)
    await expect(link(page, /^Done: Lesson: Utilization/)).toBeVisible()
    expect(await findings(page)).toEqual([])

    await setDay(2)
    await page.reload()
    await expect(page.getByText('13 days until your interview')).toBeVisible()
    await expect(link(page, /Lesson: Utilization/)).toHaveCount(0)
    await activate(page, link(page, /^Start$/))
    const reviewed = await playRound(page, (index) => index !== 3)
    expect(reviewed.toSorted()).toEqual(placed.slice(2).sort())
    await expect(rows(page).first()).toContainText('5 right')

    // The third day of study comes after a missed one, and starts on the home page.
    await setDay(4)
    await page.goto('./')
    await expect(page.getByText('11 days until your interview')).toBeVisible()
    await activate(page, link(page, /^Start$/))
    await answer(page, true)
    expect(await findings(page)).toEqual([])
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Review: 2 of/)
    const { log } = await readStudy(page)
    expect(log.at(-1)).toMatchObject({ id: reviewed[3], date: '2027-03-04' })
    await page.context().close()
  })

test('a link replays its question, hides the answer until one is given, and counts it once @main', async ({
  page,
  context,
}) => {
  await page.goto(QUESTION)
  await expect(page).toHaveURL(/seed=\d+&v=1$/, GENERATING)
  await expect(page.locator('#ask-title')).toBeVisible()
  const [address, asked] = [page.url(), await labState(page)]
  expect(asked.frame.row).toBe(asked.run.predict!.row)
  await expect(page.locator('.lab')).not.toContainText(/succeeded|failed/)
  await answer(page, false)
  await page.reload()
  await expect(page.locator('.review-reason')).toContainText('Not quite.', GENERATING)

  const other = await context.newPage()
  await other.goto(address)
  await expect(other.locator('#ask-title')).toBeVisible(GENERATING)
  expect((await labState(other)).frame.fingerprint).toBe(asked.frame.fingerprint)
  await answer(other, true)
  expect((await readStudy(other)).log).toMatchObject([{ isCorrect: false }])
  await other.close()

  const { fingerprint } = (await labState(page)).frame
  await link(page, 'Open in sandbox').click()
  await expect(page.getByRole('region', { name: 'Summary' })).toBeVisible()
  expect((await labState(page)).frame.fingerprint).toBe(fingerprint)
  await page.goBack()
  await expect(page.locator('.review-reason')).toContainText('Not quite.')
})

test('a link to another version or an unknown topic says why it cannot be opened', async ({ page }) => {
  await page.goto(`${QUESTION}?seed=7&v=99`)
  await expect(page.getByRole('alert')).toContainText('version 99', GENERATING)
  await page.goto('./#/review/quorum/availabilty')
  await expect(page.getByRole('alert')).toContainText('quorum/availability')
})

test('two tabs keep each other’s answers, and the progress file, erase and undo include them', async ({
  page,
  context,
}) => {
  await page.goto('./#/practice')
  await button(page, 'Make my plan').click()
  const tabs = [await context.newPage(), await context.newPage()]
  for (const tab of tabs) await tab.goto(QUESTION)
  for (const tab of tabs) await answer(tab, true)
  for (const tab of tabs) await tab.close()
  const meter = link(page, /^Replication and quorums/)
  await expect(meter).toContainText(/1 of \d/)
  const study = await readStudy(page)
  expect(study.log).toHaveLength(2)

  const save = async (name: string) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
    return readFile(await file.path())
  }
  expect(String(await save('Add to calendar')).match(/BEGIN:VEVENT/g)).toHaveLength(14)
  const buffer = await save('Save progress')
  await button(page, 'Erase').click()
  await expect(meter).toContainText('not tried')
  await button(page, 'Undo erase').click()
  expect(await readStudy(page)).toEqual(study)
  await button(page, 'Erase').click()
  await page
    .getByLabel('Saved progress')
    .setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer })
  await expect(rows(page).first()).toBeVisible()
  expect(await readStudy(page)).toEqual(study)
})

test('released progress opens whole beside a damaged study record, which is set aside', async ({ page }) => {
  const progress =
    '{"netsplit":"progress","version":1,"course":null,"stories":{"raft/intro":"right","replication/cap-intro":"wrong","load/busy":"played"},"tasks":["replication/acked-and-lost:lose-a-write","load/home-page","code/echo"]}'
  const damaged = '{"version":1,"plan":null,"log":[{"kind":"quest'
  await page.goto('./#/glossary')
  await page.evaluate((items) => void Object.assign(localStorage, items), {
    'netsplit.progress': progress,
    'netsplit.study': damaged,
  })
  await page.goto('./#/practice')
  await page.reload()
  for (const name of ['Puzzles', 'Design', 'Code'])
    await expect(
      page.getByRole('main').getByRole('link', { name: new RegExp(`^${name} .* 1 of \\d+$`) }),
    ).toBeVisible()
  await page.getByRole('checkbox').uncheck()
  await button(page, 'Make my plan').click()
  await expect(rows(page).first()).toContainText('Review: 2 questions')
  await expect(rows(page).nth(1)).toContainText('Lesson: Sync vs async')
  await page.reload()
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the copy').click()])
  expect(await readFile(await file.path(), 'utf8')).toBe(`${damaged}\n`)
  expect(await page.evaluate(() => localStorage['netsplit.progress'])).toBe(progress)
})

for (const { name, viewport, hasTouch } of [LAPTOP, PHONE])
  test(`every family’s question and answer fit ${name}`, async ({ browser }) => {
    test.setTimeout(600_000)
    const page = await visitor(browser, { viewport, hasTouch })
    await page.goto('./#/practice/questions')
    const topics = page.locator('.practice-topics a')
    await expect(topics.nth(23)).toBeAttached()
    const families = await topics.evaluateAll((links) =>
      links.map(({ hash }) => hash.replace('#/review/', '')),
    )
    const problems: string[] = []
    for (const id of someStories(families, name === PHONE.name ? 1 : 3)) {
      await page.goto(`./#/review/${id}?seed=1`)
      for (const step of ['question', 'answer']) {
        if (step === 'answer') await answer(page, false)
        else await expect(page.locator('#ask-title')).toBeFocused(GENERATING)
        await expect(page.locator('.stage-waiting')).toHaveCount(0)
        await page.locator('.lab-main').evaluate((main) => main.scrollTo(0, 0))
        await settled(page)
        const found = [...(await stageProblems(page)), ...(hasTouch ? await page.evaluate(listCutText) : [])]
        problems.push(...found.map((problem) => `${id}, ${step}: ${problem}`))
      }
      await page.goto('./#/practice/questions')
    }
    expect(problems).toEqual([])
    await page.context().close()
  })

test('a solved puzzle is ticked off, and leads back to the day', async ({ page }) => {
  await page.goto('./#/practice')
  await page.getByRole('checkbox').uncheck()
  await button(page, 'Make my plan').click()
  await link(page, /^Puzzle: Lose an acknowledged write/).click()
  await expect(page.locator('.puzzle-panel')).toBeVisible()
  await page.evaluate(async () => {
    await window.netsplit.lab.seek({ us: 440_000 })
    await window.netsplit.lab.inject({ kind: 'crash', node: 'n1' })
  })
  await button(page, 'See what happens').click()
  await link(page, 'Back to Today').click()
  await expect(link(page, /^Done: Puzzle: Lose an acknowledged write/)).toBeVisible()
})
