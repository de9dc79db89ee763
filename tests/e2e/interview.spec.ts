// An interview from the cluster editor to the returned answer: by mouse, by keyboard alone, and on a phone with taps. Each click,
// tap, key and typed text counts as an action.

import type { Locator, Page } from '@playwright/test'
import { someCases } from '../effort.ts'
import { findings } from './axe.ts'
import { expect, labState, ready, settled, test, visitor, watch } from './page.ts'

type Way = 'mouse' | 'keyboard' | 'taps'

const QUESTION = 'Europe is cut off. Where will the leader be?'
const HIDDEN = /SECRET|FUTURE|[Rr]ight answer|in (asia|america) leads/
const PHONE = { viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true }

class Person {
  actions = 0
  readonly way: Way

  constructor(way: Way) {
    this.way = way
  }

  async key(page: Page, key: string) {
    this.actions++
    await page.keyboard.press(key)
  }

  async type(page: Page, text: string) {
    this.actions++
    await page.keyboard.insertText(text)
  }

  async tabTo(target: Locator) {
    const side = (element: Element) => document.activeElement!.compareDocumentPosition(element)
    for (let at = await target.evaluate(side); at !== 0; at = await target.evaluate(side)) {
      expect(this.actions, `on the way to ${target}`).toBeLessThan(100)
      await this.key(target.page(), at & 2 ? 'Shift+Tab' : 'Tab')
    }
  }

  /** By keyboard, `key` is what does it once it has the focus. */
  async use(target: Locator, key: string | null = 'Enter') {
    if (this.way !== 'keyboard') {
      this.actions++
      return this.way === 'taps' ? target.tap() : target.click()
    }
    await this.tabTo(target)
    if (key !== null) await this.key(target.page(), key)
  }

  /** A button or an item of its menu; by keyboard, the same from the palette. */
  async choose(page: Page, button: string, item?: string) {
    if (this.way === 'keyboard') {
      await this.key(page, 'Control+k')
      await this.type(page, item ?? button)
      await expect(page.getByRole('dialog').locator('[role][data-focused]').last()).toContainText(
        item ?? button,
        { ignoreCase: true },
      )
      await this.key(page, 'Enter')
    } else {
      await this.use(page.getByRole('button', { name: button, exact: true }))
      if (item !== undefined) await this.use(page.locator('[role^=menuitem]', { hasText: item }))
    }
    await settled(page)
  }

  async write(page: Page, name: string, text: string) {
    await this.use(page.getByRole('textbox', { name, exact: true }), null)
    await this.type(page, text)
  }
}

async function readEverything(page: Page): Promise<string> {
  const html = await page.locator('body').innerHTML()
  return [html, await page.title(), page.url(), await page.locator('body').ariaSnapshot()].join('\n')
}

async function buildAndAsk(page: Page, person: Person) {
  await page.goto('./#/raft/own')
  await expect(page.getByRole('button', { name: 'Presets' })).toBeVisible()
  await person.choose(page, 'Presets', 'Seven servers')
  await person.choose(page, 'Regions', 'Three continents')
  const { line, frame } = await labState(page)
  expect([line?.text.match(/\[/g)?.length, frame.table?.rows.length]).toEqual([3, 7])
  expect(person.actions).toBeLessThan(10)
  await person.choose(page, 'Run it')
  await person.choose(page, 'Network faults', 'Cut off europe')
  await person.choose(page, 'More', 'Tell your own story')
  await expect(page.getByRole('textbox', { name: 'Question' })).toBeFocused()
  await person.type(page, QUESTION)
  await person.write(page, 'Answer 1', 'In Europe')
  await person.key(page, 'Enter')
  await person.type(page, 'In America or Asia')
  const right = page.getByRole('combobox', { name: 'Right answer' })
  if (person.way === 'keyboard') await person.use(right, 'ArrowDown')
  else {
    person.actions += 2
    await right.selectOption('leader')
  }
  await expect(page.getByRole('radio', { name: 'Answer 2 is right' })).toBeChecked()
  await person.write(page, 'Notes', 'SECRET: ask for the size of a majority')
  await person.write(page, 'Told at the end', 'FUTURE: four of seven are a majority.')
}

for (const way of someCases(['mouse', 'keyboard', 'taps'] as const))
  test.describe(() => {
    const device = way === 'taps' ? PHONE : {}
    test.use({ ...device, permissions: ['clipboard-read', 'clipboard-write'] })

    test(`an interview by ${way}`, async ({ page, browser }) => {
      test.slow()
      const person = new Person(way)
      await buildAndAsk(page, person)
      if (way === 'mouse') expect(await findings(page, { within: '.author' })).toEqual([])
      await person.use(page.getByRole('button', { name: 'Copy their link' }))
      await expect(page.getByText('Their link is copied')).toBeVisible()
      const link = await page.evaluate(() => navigator.clipboard.readText())

      const opening = page.waitForEvent('popup')
      await person.use(page.getByRole('button', { name: 'Present', exact: true }))
      const audience = await opening
      await expect(audience.getByRole('region', { name: 'Question' })).toContainText(QUESTION)
      await expect(page.getByRole('region', { name: 'Notes' })).toContainText('SECRET')
      expect(await readEverything(audience)).not.toMatch(HIDDEN)
      if (way === 'keyboard') await person.key(page, 'Shift+Q')
      else await person.use(page.getByRole('button', { name: 'Stop presenting' }))
      await expect.poll(() => audience.isClosed()).toBe(true)

      const candidate = await visitor(browser, { ...device, reducedMotion: 'reduce' })
      const problems = watch(candidate)
      await candidate.goto(link)
      await ready(candidate)
      await expect(candidate.getByRole('heading', { name: QUESTION, level: 2 })).toBeVisible()
      expect(await readEverything(candidate)).not.toMatch(HIDDEN)
      for (const name of ['In Europe', 'Lock in and continue', 'Next', 'Send the answer back'])
        await person.use(candidate.getByRole('button', { name }))
      const field = candidate.getByRole('textbox', { name: 'With your answer' })
      await expect(field).toHaveValue(/#/)
      await page.goto(await field.inputValue())
      await candidate.context().close()

      await expect(page.getByText('Answer given: In Europe')).toBeVisible()
      expect((await labState(page)).prediction).toMatchObject({ chosen: 0, answer: 1 })
      expect(problems).toEqual([])
      expect(person.actions).toBeLessThan(60)
    })
  })
