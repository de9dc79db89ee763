// The card stage in every sandbox and in large clusters: nothing overlaps or is cut off, every node can be reached by
// keyboard, and the cards show exactly what the frame says, whether Inspect is open or not.

import type { Page } from '@playwright/test'
import { SIMS } from '../../src/app/registry.ts'
import { isSandboxId, stockLink } from '../../src/document/links/stockLink.ts'
import type { Command } from '../../src/engine/intervention.ts'
import { startSettings } from '../../src/kit/system/worldSpec.ts'
import { chaosFor } from '../../src/lab/tools/batch/trial.ts'
import { lineLink } from '../design/frozen.ts'
import { someCases } from '../effort.ts'
import { findings } from './axe.ts'
import { expectCardsToMatchFrame } from './cardText.ts'
import {
  expect,
  inspect,
  labState,
  node,
  openLab,
  press,
  settled,
  statusOf,
  test,
  whileTransparent,
} from './page.ts'
import { DESKTOP, LAPTOP, PHONE, SCREENS, stageProblems, storePrefs } from './screens.ts'

const SEED = '7'
const FAULTS_UNTIL_US = 6_000_000
const MOMENTS_MS = [1_100, 2_300, 3_500, 4_700, 5_900]

/** The newest sandbox of each system, with the random faults that "Find a failure" would try. */
const SANDBOXES = SIMS.map((sim) => {
  const scenario = sim.scenarios
    .filter(({ id }) => isSandboxId(id))
    .sort((a, b) => b.id.length - a.id.length)[0]!
  const settings = startSettings(sim, scenario, {})
  const faults = chaosFor(sim, scenario.topology, settings, null, SEED, FAULTS_UNTIL_US)
  return { system: sim.id, link: `${stockLink(scenario.id)}&t=1000ms`, faults }
})
/** The others draw a database or a design. */
const WITH_CARDS = SANDBOXES.filter(({ system }) => system !== 'isolation' && system !== 'load')

const raftLink = (line: string) => `${lineLink('raft/sandbox-2', line)}&t=2500ms`
const inspectSwitch = (page: Page) => page.getByRole('switch', { name: 'Inspect' })

async function seek(page: Page, ms: number): Promise<void> {
  await page.evaluate((to) => window.netsplit.seek(to).then(() => {}), ms)
  await settled(page)
}

async function openWithFaults(page: Page, { link, faults }: (typeof SANDBOXES)[number]): Promise<void> {
  await openLab(page, link)
  await page.evaluate(
    (json) => window.netsplit.lab.setInterventions(JSON.parse(json)).then(() => {}),
    JSON.stringify(faults),
  )
  await expect(page.locator('.area-stage [data-key^=node]').first()).toBeVisible()
}

async function setInspecting(page: Page, isOpen: boolean): Promise<void> {
  await inspectSwitch(page).setChecked(isOpen)
  await expect(page.getByRole('tabpanel')).toHaveCount(Number(isOpen))
  await settled(page)
}

/** Presses every arrow key on every node that the focus gets to. */
function reachByArrows(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const reached = new Set([document.querySelector<HTMLElement>('.card[tabindex="0"]')!])
    for (const card of reached)
      for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
        card.focus()
        card.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
        reached.add(document.activeElement as HTMLElement)
      }
    return [...reached].map(({ dataset }) => dataset.node!).sort()
  })
}

async function expectEveryCardReachable(page: Page, what: string): Promise<void> {
  const drawn = await page.locator('.card').evaluateAll((cards) => cards.map(({ dataset }) => dataset.node))
  expect.soft(await reachByArrows(page), what).toEqual(drawn.sort())
}

for (const [nth, { name, viewport, hasTouch, isPresenting }] of SCREENS.entries())
  test.describe(`on ${name}`, () => {
    test.use({ viewport, hasTouch })
    test.beforeEach(({ page }) => storePrefs(page, { isPresenting }))

    test('every sandbox is readable under random faults, with Inspect closed and open', async ({ page }) => {
      test.setTimeout(240_000)
      for (const sandbox of someCases(SANDBOXES, nth)) {
        // With NIGHTLY=1, each system gets both color schemes and both states of the drawer from axe, on one screen each.
        const turn = (Math.floor(SANDBOXES.indexOf(sandbox) / SCREENS.length) + nth) % SCREENS.length
        await page.emulateMedia({ colorScheme: turn % 2 === 0 ? 'light' : 'dark' })
        await openWithFaults(page, sandbox)
        for (const isOpen of [false, true]) {
          const what = `${sandbox.system}, Inspect ${isOpen ? 'open' : 'closed'}`
          await whileTransparent(page, async () => {
            await setInspecting(page, isOpen)
            for (const ms of MOMENTS_MS.filter((_, at) => at % 2 === Number(isOpen))) {
              await seek(page, ms)
              expect.soft(await stageProblems(page), `${what}, at ${ms} ms`).toEqual([])
            }
            if (WITH_CARDS.includes(sandbox)) await expectEveryCardReachable(page, what)
          })
          if (isOpen === turn >= 2) expect.soft(await findings(page), what).toEqual([])
        }
      }
    })

    test('up to nine servers are readable across a partition', { tag: '@nightly' }, async ({ page }) => {
      test.slow()
      await page.emulateMedia({ colorScheme: nth % 2 === 0 ? 'dark' : 'light' })
      for (const servers of [3, 7, 9]) {
        await openLab(page, raftLink(`n*${servers} + Alice:client + Bob:client`))
        await press(page, '1', 'i', '2', 'z', '0')
        await seek(page, 4_000)
        for (const isOpen of [true, false]) {
          const what = `${servers} servers, Inspect ${isOpen ? 'open' : 'closed'}`
          await setInspecting(page, isOpen)
          await expect(page.locator('.card')).toHaveCount(servers + 2)
          expect.soft(await stageProblems(page), what).toEqual([])
          await expectEveryCardReachable(page, what)
        }
      }
      expect(await findings(page)).toEqual([])
    })

    test('among 30 nodes, one can be selected, read in full and crashed', async ({ page }) => {
      await openLab(page, raftLink('n*29 + c1'))
      for (const [id, isOpen] of [
        ['n17', false],
        ['n29', true],
      ] as const) {
        await setInspecting(page, isOpen)
        await expect(page.locator('.card')).toHaveCount(30)
        expect.soft(await stageProblems(page)).toEqual([])
        await expectEveryCardReachable(page, id)
        const { width, height } = (await node(page, id).boundingBox())!
        expect.soft(Math.min(width, height)).toBeGreaterThanOrEqual(24)
        await (hasTouch ? node(page, id).tap() : node(page, id).click())
        await expect(node(page, id)).toHaveAttribute('data-density', 'full')
        await expect(node(page, id)).toBeInViewport({ ratio: 0.99 })
        const shown = (await node(page, id).boundingBox())!
        expect.soft(shown.width, 'the expanded card has a readable size').toBeGreaterThanOrEqual(200)
        expect.soft(await stageProblems(page)).toEqual([])
        await page.getByRole('menuitem', { name: 'Crash', exact: true }).click()
        await expect.poll(() => statusOf(page, id)).toBe('crashed')
        await expect(node(page, id)).toContainText('crashed')
      }
    })
  })

test.describe('the cards show the frame', () => {
  test.use({ viewport: DESKTOP.viewport })

  for (const sandbox of someCases(WITH_CARDS)) {
    test(`of ${sandbox.system} under random faults, with Inspect closed and open`, async ({ page }) => {
      await openWithFaults(page, sandbox)
      const faults = new Set<string>()
      for (const ms of MOMENTS_MS) {
        await seek(page, ms)
        await expectCardsToMatchFrame(page)
        const { frame } = await labState(page)
        for (const { id } of frame.faults) faults.add(id)
        await press(page, 's')
        await expect(page.getByRole('tabpanel')).toBeVisible()
        await settled(page)
        expect((await labState(page)).frame.cluster.nodes).toEqual(frame.cluster.nodes)
        await expectCardsToMatchFrame(page)
        await press(page, 's')
      }
      expect(faults.size).toBeGreaterThan(0)
    })
  }
})

/** Records every position of the cards and every size of the figure, once per animation frame. */
function watchPlaces(page: Page) {
  return page.evaluateHandle(() => {
    const places: Record<string, string[]> = {}
    const record = (name: string, element: Element) => {
      const { x, y, width, height } = element.getBoundingClientRect()
      // A card's status line may wrap, which makes it taller.
      const place = [x, y, width, name === 'figure' ? height : 0].map(Math.round).join(' ')
      places[name] = [...new Set([...(places[name] ?? []), place])]
    }
    const watch = () => {
      record('figure', document.querySelector('.stage-figure')!)
      for (const card of document.querySelectorAll<HTMLElement>(
        '.card-stage .card[aria-pressed=false], .react-flow__node',
      ))
        record(card.dataset.node ?? card.dataset.id!, card)
      requestAnimationFrame(watch)
    }
    watch()
    return places
  })
}

const inject = (page: Page, command: Command) =>
  page.evaluate(
    (json) => window.netsplit.lab.inject(JSON.parse(json)).then(() => {}),
    JSON.stringify(command),
  )

for (const [nth, { name, viewport, hasTouch }] of [LAPTOP, PHONE].entries())
  test.describe(`on ${name}`, () => {
    test.use({ viewport, hasTouch })

    for (const { system, link } of someCases(SANDBOXES, nth))
      test(`the cards of ${system} stay in place through playback, a selection and faults`, async ({
        page,
      }) => {
        await openLab(page, link)
        await expect(page.locator('.area-stage [data-key^=node]').first()).toBeVisible()
        await settled(page)
        const places = await watchPlaces(page)
        const { nodes } = (await labState(page)).frame.cluster
        const { id } =
          nodes.find(({ glyph }) => glyph === 'leader') ?? nodes.find(({ glyph }) => glyph !== 'client')!
        await inject(page, { kind: 'crash', node: id })
        await press(page, ' ')
        await expect.poll(async () => (await labState(page)).frame.atUs).toBeGreaterThan(1_200_000)
        await press(page, ' ')
        for (const ms of [1_900, 2_600, 3_300]) await seek(page, ms)
        await inject(page, { kind: 'restart', node: id })
        await inject(page, { kind: 'loss', links: 'all', probability: 0.2 })
        for (const ms of [3_500, 4_700, 5_900]) await seek(page, ms)
        await page.locator('.area-stage [data-key^=node]').first().click()
        await settled(page)
        expect(Object.entries(await places.jsonValue()).filter(([, seen]) => seen.length > 1)).toEqual([])
      })
  })

test('only the selected node shows its latest reason', async ({ page }) => {
  await openLab(page, `${stockLink('raft/sandbox-2')}&t=2500ms`)
  await inject(page, { kind: 'crash', node: 'n1' })
  await seek(page, 4_000)
  const { id, decision } = (await labState(page)).frame.cluster.nodes.find((each) => each.decision)!
  const stage = page.getByRole('region', { name: 'Stage' })
  await expect(stage).not.toContainText(decision!.text)
  await node(page, id).click()
  await expect(page.locator('.stage-decision')).toContainText(decision!.text)
  await seek(page, 9_000)
  await expect(page.locator('.stage-decision')).toBeEmpty()
})

test.describe('the legend', () => {
  const legend = (page: Page) => page.getByRole('list', { name: 'Legend' })

  test('lists a mark only while it is on screen', async ({ page }) => {
    await openLab(page, `${stockLink('raft/sandbox-2')}&t=2500ms`)
    await expect(legend(page).locator('[data-state=committed]')).toBeVisible()
    await expect(legend(page).locator('[data-state=lost]')).toHaveCount(0)
    await inject(page, { kind: 'crash', node: 'n1' })
    const crosses = page.locator('.card-stage :is(.x, .x-muted)')
    const seen = new Set<boolean>()
    for (let ms = 2_500; ms < 4_500; ms += 100) {
      await seek(page, ms)
      const hasCross = (await crosses.count()) > 0
      await expect(legend(page).getByText('✕')).toHaveCount(Number(hasCross))
      seen.add(hasCross)
    }
    expect(seen.size).toBe(2)
  })

  test('does not flicker with the messages during playback', async ({ page }) => {
    await openLab(page, `${stockLink('raft/sandbox-2')}&t=2500ms`)
    await press(page, ' ')
    const dot = '.background-message'
    await page.waitForSelector(dot)
    const seen = await page.evaluate(async (selector) => {
      const states = new Set<string>()
      for (const endMs = performance.now() + 2_500; performance.now() < endMs;) {
        await new Promise(requestAnimationFrame)
        const has = (each: string) => document.querySelector(each) !== null
        states.add(`drawn ${has(selector)}, listed ${has('.stage-background-dot')}`)
      }
      return [...states].sort()
    }, dot)
    expect(seen).toEqual(['drawn false, listed true', 'drawn true, listed true'])
  })
})

/** Everything outside the drawer that tells where the user is. */
async function readWorkspace(page: Page) {
  await settled(page)
  // The side panel polls the lab, so its “Updating…” outlasts the work.
  await expect(page.locator('.sandbox-updating')).toHaveCount(0)
  return page.evaluate(() => {
    const { frame, beat, run } = window.netsplit.lab.getState()
    const texts = (selector: string) =>
      [...document.querySelectorAll(selector)].map((each) => each.textContent)
    const box = (selector: string) => document.querySelector(selector)!.getBoundingClientRect().toJSON()
    return {
      playhead: [frame.row, frame.atUs, frame.fingerprint, beat, run.beats.length],
      texts: texts('.page-bar, .transport, .lab-side'),
      boxes: [box('.page-bar'), box('.transport')],
      cards: [...document.querySelectorAll('.card')].map((card) => card.getAttribute('aria-label')),
    }
  })
}

for (const [mode, link] of [
  ['lesson', stockLink('replication/acked-and-lost')],
  ['sandbox', `${stockLink('raft/sandbox-2')}&t=2500ms`],
] as const)
  test(`no tab of Inspect changes anything else in a ${mode}`, async ({ page }) => {
    await openLab(page, link)
    await press(page, 'PageDown')
    await inspectSwitch(page).focus()
    const before = await readWorkspace(page)
    expect(before.cards.length).toBeGreaterThan(3)
    await inspect(page, 'Messages')
    for (const tab of await page.getByRole('tab').allTextContents()) {
      await inspect(page, tab)
      expect(await readWorkspace(page), tab).toEqual(before)
    }
    await setInspecting(page, false)
    expect(await readWorkspace(page)).toEqual(before)
  })
