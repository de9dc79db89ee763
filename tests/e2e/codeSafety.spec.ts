// Shared code waits for Run, drafts are never lost, and stuck code does not take the page down.

import { writeFileSync } from 'node:fs'
import { SYSTEMS } from '../../src/app/systems.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import {
  button,
  echoWith,
  editor,
  openEditor,
  openExercise,
  results,
  run,
  runningSource,
  write,
} from './codePage.ts'
import { expect, openLab, test, visitor } from './page.ts'

const [MINE, THEIRS] = [echoWith('// mine'), echoWith('// theirs')]
const STUCK = echoWith('const big = new Array(1e6).fill(0); for (;;) big.indexOf(1)')
const WATCHDOG = { timeout: 30_000 }

async function share() {
  const lab = createLocalLab(
    (await SYSTEMS.of('code/echo')).filter(({ code }) => code?.exercise.id === 'code/echo'),
  )
  await lab.open('code/echo')
  await lab.setCode(THEIRS)
  const [link, document] = [await lab.link(), await lab.moment()]
  await lab.branch('main')
  await lab.compare({ branch: lab.getState().branches[1]!.id })
  return { link, document, inBranch: await lab.link() }
}

test('a link waits for Run, and leaves the draft alone', async ({ page }) => {
  const { link } = await share()
  await openExercise(page, 'echo')
  await run(page, MINE)
  await page.goto(`./${link}`)
  await expect(page.getByRole('dialog')).toContainText('// theirs')
  expect(await runningSource(page)).toBe(MINE)
  await page.reload()
  await page.getByRole('dialog').getByRole('button', { name: 'Run' }).click()
  await expect.poll(() => runningSource(page)).toBe(THEIRS)
  await expect(button(page, 'Back to my draft')).toBeVisible()
  await button(page, 'Use as my draft').click()
  await expect(editor(page)).toContainText('// theirs')
  await editor(page).press('ControlOrMeta+z')
  await expect(editor(page)).toContainText('// mine')
})

test('so do a replay, an embedded run and another branch', { tag: '@nightly' }, async ({ page }) => {
  const { link, inBranch } = await share()
  for (const address of [`#/replay?${new URLSearchParams({ run: link })}`, `?embed${link}`, inBranch]) {
    await page.goto(`./${address}`)
    await expect(page.getByRole('dialog')).toContainText('// theirs')
    expect(await runningSource(page)).toBeUndefined()
    await button(page, 'Open my draft instead').click()
    await expect(editor(page)).not.toContainText('// theirs')
    expect(await runningSource(page)).not.toBe(THEIRS)
  }
})

test('stuck code in a file waits for Run, and then the earlier run returns', async ({ page }, info) => {
  test.slow()
  const path = info.outputPath('run.json')
  writeFileSync(path, JSON.stringify({ ...(await share()).document, code: { api: 1, source: STUCK } }))
  await openLab(page)
  await button(page, 'More').click()
  const chooser = page.waitForEvent('filechooser')
  await page.locator('[data-key="page.file"]').click()
  await (await chooser).setFiles(path)
  await button(page, 'Run').click()
  await expect(page.getByText('ran too slowly')).toBeVisible(WATCHDOG)
  await expect(page.locator('.trouble')).toHaveCount(0)
})

test('a draft survives a reload and a second tab', { tag: '@nightly' }, async ({ page, context }) => {
  await openExercise(page, 'echo')
  await write(page, MINE)
  await page.reload()
  await expect.poll(() => runningSource(page)).toBe(MINE)
  const other = await context.newPage()
  await openExercise(other, 'echo')
  await expect(editor(other)).toContainText('// mine')
  await write(other, echoWith('// second tab'))
  await expect(editor(page)).toContainText('// second tab')
  await other.close()
})

test('with blocked storage, the editor says so and still runs', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Blocked', 'SecurityError')
        },
      })
  })
  await openExercise(page, 'echo')
  await run(page, MINE)
  await expect(page.getByRole('alert')).toContainText('not saved')
})

test('stuck workers are replaced without a verdict, and a reload does not rerun the code', async ({
  page,
}) => {
  test.slow()
  const { starter } = await openExercise(page, 'echo')
  await write(page, STUCK)
  await button(page, 'Grade').click()
  await expect(results(page)).toContainText('ran too slowly', WATCHDOG)
  await expect(button(page, 'Grade')).toBeVisible(WATCHDOG)
  await expect(page.locator('.code-verdict')).toHaveCount(0)
  await page.evaluate(() => window.netsplit.lab.fingerprint())
  await page.reload()
  await expect(editor(page)).toContainText('big.indexOf')
  await expect(results(page)).toContainText('ran too slowly', { timeout: 1000 })
  expect(await runningSource(page)).toBe(starter)
  await run(page, MINE)
  await expect(results(page)).toBeEmpty()
})

test('code that gets stuck twice gives way to the starter code', { tag: '@nightly' }, async ({ page }) => {
  test.slow()
  const { starter } = await openExercise(page, 'echo')
  const late = STUCK.replace(/const big.*/, 'if (this.now > 30000) { $& }')
  await run(page, late)
  await button(page, 'Pause').click()
  for (const restored of [late, starter]) {
    await page.evaluate(async () => {
      await window.netsplit.lab.seek({ us: 40e6 })
      await window.netsplit.lab.fingerprint()
    })
    expect(await runningSource(page)).toBe(restored)
    await expect(results(page)).toContainText('ran too slowly')
    await expect(editor(page)).toContainText('big.indexOf')
  }
})

test('without WebAssembly, the page says what is missing', async ({ page }) => {
  await page.route(/assets\/worker-/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: `delete self.WebAssembly;${await response.text()}` })
  })
  await openLab(page, '#/code/echo')
  await expect(page.getByRole('alert')).toContainText('need WebAssembly')
})

test('an exercise opens offline after a visit to another page', { tag: '@nightly' }, async ({ browser }) => {
  test.slow()
  const page = await visitor(browser, { serviceWorkers: 'allow' })
  await openLab(page)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await page.context().setOffline(true)
  await page.reload()
  await openEditor(page)
  await run(page, MINE)
  await page.context().close()
})
