// axe finds nothing on any page, in any state or theme. Without NIGHTLY=1, the dark and projector themes are sampled.

import type { Page } from '@playwright/test'
import { IS_NIGHTLY } from '../effort.ts'
import { findings } from './axe.ts'
import { closeDialog, expect, inspect, labState, node, openLab, settled, test } from './page.ts'
import { storePrefs } from './screens.ts'

interface State {
  readonly name: string
  readonly show: (page: Page) => Promise<void>
  /** Returns to where the next state begins. */
  readonly leave?: (page: Page) => Promise<void>
  /** What is new here. The rest of the page is as in the state before. */
  readonly within?: string
}

/** On a phone, a node's menu is a sheet. */
const MENU = '[role=menu], [role=dialog]'

const dialogBy = (name: string, key: string): State => ({
  name,
  show: async (page) => {
    await page.keyboard.press(key)
    await expect(page.locator('.modal')).toHaveCSS('opacity', '1')
  },
  leave: closeDialog,
  within: '[role=dialog]',
})

const tab = (name: string, before?: (page: Page) => Promise<unknown>): State => ({
  name: `the tab ${name}`,
  show: async (page) => {
    await before?.(page)
    await expect((await inspect(page, name)).locator('*').first()).toBeAttached()
    await settled(page)
  },
  within: '.drawer',
})

const STATES: readonly State[] = [
  { name: 'a lesson as it opens', show: (page) => openLab(page) },
  {
    name: 'a lesson with many faults',
    show: async (page) => {
      await page.evaluate(async () => {
        const { inject, step } = window.netsplit
        const cut = [
          ['n2', 'n3'],
          ['n3', 'n2'],
          ['n4', 'n1'],
        ] as const
        await inject({ kind: 'crash', node: 'n1' })
        await inject({ kind: 'pause', node: 'n5' })
        await inject({ kind: 'cut', name: 'two links cut', links: cut })
        await inject({ kind: 'loss', links: 'all', probability: 0.3 })
        await inject({ kind: 'rule', rule: 'noDedup', broken: true })
        await step(40)
      })
      await settled(page)
    },
  },
  {
    name: 'a violated guarantee',
    show: async (page) => {
      await openLab(page, '#/raft/leader-dies?off=noDedup&t=2400ms')
      await inspect(page, 'Guarantees')
      await expect(page.locator('.promises .broken')).toHaveCount(1)
    },
  },
  {
    name: 'diverged replicas, compared with a run where they agree',
    show: async (page) => {
      await openLab(page, '#/replication/cap?set=whenCutOff:answer')
      await page.evaluate(async () => {
        const { lab, seek } = window.netsplit
        await lab.predict('skip')
        await seek('end')
        await seek(1200)
        await lab.compare({ name: 'refusing', settings: { whenCutOff: 'refuse' } })
      })
      await settled(page)
      expect((await labState(page)).compare?.parting).toBeTruthy()
    },
    leave: (page) => page.evaluate(async () => void (await window.netsplit.lab.compare(null))),
  },
  {
    name: 'an open question',
    show: async (page) => {
      await openLab(page, '#/raft/leader-dies')
      await page.getByRole('button', { name: 'Kill the leader' }).click()
      await expect(page.locator('.lesson-question').getByRole('button')).toHaveCount(3)
    },
    leave: (page) => page.evaluate(async () => void (await window.netsplit.lab.predict('skip'))),
  },
  tab('Messages', (page) => page.keyboard.press('2')),
  ...['Logs', 'Node state', 'Events', 'Clients', 'Charts', 'Faults and rules', 'Branches'].map((name) =>
    tab(name),
  ),
  dialogBy('the palette', 'Control+k'),
  dialogBy('the list of shortcuts', '?'),
  dialogBy('the share dialog', 'y'),
  {
    name: 'the dialog of a fault',
    show: async (page) => {
      await page.keyboard.press('Control+k')
      await page.getByRole('searchbox', { name: 'Search' }).pressSequentially('Lose messages everywhere')
      await expect(page.locator('.palette-menu [data-focused]')).toContainText('Lose messages')
      await page.keyboard.press('Enter')
      await expect(page.getByRole('button', { name: 'Lose them' })).toBeVisible()
    },
    leave: closeDialog,
    within: '[role=dialog]',
  },
  {
    name: 'the dialog of cuts',
    show: async (page) => {
      await page.keyboard.press('Control+k')
      await page.keyboard.type('Cut off nodes you choose')
      await page.keyboard.press('Enter')
      await expect(page.getByRole('button', { name: 'Cut them off' })).toBeVisible()
    },
    leave: closeDialog,
    within: '[role=dialog]',
  },
  {
    name: 'the menu of a node',
    show: async (page) => {
      await node(page, 'n2').click({ button: 'right' })
      await expect(page.locator(MENU).first()).toBeVisible()
    },
    leave: (page) => page.keyboard.press('Escape'),
    within: MENU,
  },
  tab('Placement', (page) => openLab(page, '#/hashing/node-joins?t=1500ms')),
  tab('Transactions', (page) => openLab(page, '#/transactions/coordinator-dies?t=500ms')),
  tab('Requests', (page) => openLab(page, '#/load/busy?t=2000ms')),
  { name: 'a bad link', show: (page) => openLab(page, '#/raft/nowhere?x=zzz'), within: '[role=alert]' },
  {
    name: 'the gallery',
    show: async (page) => {
      await page.goto('./#/gallery/appendix')
      await expect(page.getByRole('heading', { name: 'Raft', exact: true })).toBeVisible()
    },
  },
  {
    name: 'a search in the gallery',
    show: async (page) => {
      await page.getByRole('searchbox').fill('split brain')
      await expect(page.getByRole('heading', { name: 'Split brain', exact: true })).toBeVisible()
    },
  },
  {
    name: 'the glossary',
    show: async (page) => {
      await page.goto('./#/glossary/hot-key')
      await expect(page.getByRole('link', { name: /^Hot keys: / })).toBeVisible()
    },
  },
]

interface Look {
  readonly theme: string
  readonly rules: readonly string[]
}

const COLORS = ['color-contrast', 'link-in-text-block']
const DARK: Look = { theme: 'dark', rules: COLORS }
// On a projector contrast is enhanced, 7 to 1.
const PROJECTOR: Look = { theme: 'projector', rules: [...COLORS, 'color-contrast-enhanced'] }

/** A theme changes only colors, so only the color rules run again. */
async function expectNothing(page: Page, { name, within }: State, others: readonly Look[]): Promise<void> {
  expect.soft(await findings(page, { within }), name).toEqual([])
  for (const { theme, rules } of others) {
    await page.evaluate((other) => document.documentElement.setAttribute('data-theme', other), theme)
    expect.soft(await findings(page, { rules, within }), `${name}, ${theme}`).toEqual([])
  }
  await page.evaluate(() => document.documentElement.removeAttribute('data-theme'))
}

/** By default, the states alternate between the dark and the projector theme. */
function isDue(look: Look, nth: number): boolean {
  return IS_NIGHTLY || look === (nth % 2 === 1 ? DARK : PROJECTOR)
}

const DEVICES = [
  { device: 'a desktop', viewport: { width: 1440, height: 900 }, hasTouch: false, others: [DARK, PROJECTOR] },
  { device: 'a phone', viewport: { width: 360, height: 740 }, hasTouch: true, others: [DARK] },
]

for (const { device, viewport, hasTouch, others } of DEVICES) {
  test.describe(device, () => {
    test.use({ viewport, hasTouch })
    test('axe finds nothing in any state', async ({ page }) => {
      test.setTimeout(300_000)
      for (const [nth, state] of STATES.entries()) {
        await test.step(state.name, async () => {
          await state.show(page)
          await expectNothing(
            page,
            state,
            others.filter((look) => isDue(look, nth)),
          )
          await state.leave?.(page)
        })
      }
    })
  })
}

test('axe finds nothing in the projector theme, with Inspect closed and open', { tag: '@main' }, async ({
  page,
}) => {
  await storePrefs(page, { theme: 'projector' })
  await openLab(page)
  expect(await findings(page)).toEqual([])
  await inspect(page, 'Events')
  expect(await findings(page)).toEqual([])
})
