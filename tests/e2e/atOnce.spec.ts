// What is pressed right after something else goes where it was meant to.

import { expect, labState, openLab, settled, statusOf, test } from './page.ts'

test('after a click on a node the arrows are the run’s, and Escape gives them back from a walk on the stage', async ({
  page,
}) => {
  await openLab(page)
  const { row } = (await labState(page)).frame
  await page.locator('[data-key="node n3"]').click()
  await page.keyboard.press('x')
  await page.keyboard.press('ArrowRight')
  await settled(page)
  expect((await labState(page)).frame.row).toBe(row + 2)

  await page.locator('[data-key="node n2"]').focus()
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('Escape')
  await page.keyboard.press('ArrowRight')
  await settled(page)
  expect((await labState(page)).frame.row).toBe(row + 3)
})

test('letters that come before the palette is there are in it, and Enter runs what they find', async ({
  page,
}) => {
  await openLab(page)
  let release = () => {}
  const typed = new Promise<void>((done) => {
    release = done
  })
  await page.route('**/assets/*.js', (route) => typed.then(() => route.continue()))
  await page.keyboard.press('Control+k')
  await page.keyboard.type('crash n4')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  release()
  await expect(page.getByRole('dialog').getByRole('searchbox')).toHaveValue('crash n4')
  await page.keyboard.press('Enter')
  await expect.poll(() => statusOf(page, 'n4')).toBe('crashed')
})

/** In the page: from the first key on no time passes, however slow the machine is. */
function stopTimeAtKey(): void {
  const [start, now] = [setTimeout, performance.now.bind(performance)]
  let stoppedMs: number | null = null
  addEventListener('keydown', () => (stoppedMs = now()), { capture: true, once: true })
  performance.now = () => stoppedMs ?? now()
  Object.assign(window, {
    setTimeout: (run: () => void, ms = 0) => (stoppedMs === null || ms === 0 ? start(run, ms) : 0),
  })
}

test('a dialog that is opened for the first time waits for no timer', async ({ page }) => {
  await page.addInitScript(stopTimeAtKey)
  await openLab(page)
  await page.keyboard.press('g')
  await expect(page.getByRole('dialog')).toBeVisible()
})

test('a story that is opened from the gallery is the first that is seen', async ({ page }) => {
  await openLab(page)
  await page.getByRole('link', { name: 'Scenarios', exact: true }).click()
  const link = page.locator('a[href^="#/raft/two-leaders"]').first()
  await link.waitFor()
  await page.evaluate(() => {
    const titles: string[] = []
    Object.assign(window, { titles })
    new MutationObserver(() => {
      const title = document.querySelector('.bar h1')?.textContent
      if (title && titles.at(-1) !== title) titles.push(title)
    }).observe(document.body, { childList: true, subtree: true, characterData: true })
  })
  await link.click()
  await expect(page.locator('.bar h1')).toHaveText(/^Split brain/)
  expect(await page.evaluate(() => (window as unknown as { titles: string[] }).titles)).toHaveLength(1)
})
