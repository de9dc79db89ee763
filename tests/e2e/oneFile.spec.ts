// The whole lab in one file: from a disk, in a frame that may do nothing but run scripts, and as a text inside another
// page. There the leader dies as everywhere, bit for bit.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Frame, Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { expectSameCodeRuns } from './codeFingerprints.ts'
import { GOLDEN } from './golden.ts'
import { expect, test } from './page.ts'

/** Two ways to frame it in a page: by its name, and as a text. */
const FRAMES = {
  'by-name.html': () => '<iframe sandbox="allow-scripts" src="netsplit.html" width="1200" height="640">',
  'as-text.html': (lab: string) => {
    const text = lab.replaceAll('&', '&amp;').replaceAll('"', '&quot;')
    return `<iframe sandbox="allow-scripts" srcdoc="${text}" width="1200" height="640">`
  },
}

test('one file is the lab, on a disk and in a sandbox', async ({ page }) => {
  // Alone in its folder.
  const folder = test.info().outputPath()
  const lab = readFileSync('dist/netsplit.html', 'utf8')
  writeFileSync(join(folder, 'netsplit.html'), lab)

  await page.goto(`file://${folder}/netsplit.html`)
  await leaderDies(page.mainFrame())
  await expect(page).toHaveURL(/netsplit\.html#\/raft\/leader-dies\?/)

  for (const [name, framed] of Object.entries(FRAMES)) {
    writeFileSync(join(folder, name), framed(lab))
    await page.goto(`file://${folder}/${name}`)
    await leaderDies(frameOf(page))
    await othersOpen(frameOf(page))
  }
})

test('the single file runs user code as the sources do', { tag: '@nightly' }, async ({ page }) => {
  test.slow()
  await page.goto(`file://${process.cwd()}/dist/netsplit.html`)
  await expectSameCodeRuns(page)
})

function frameOf(page: Page): Frame {
  return page.frames()[1]!
}

async function leaderDies(frame: Frame): Promise<void> {
  await frame.waitForFunction(() => window.netsplit !== undefined)
  await frame.evaluate((hash) => {
    // A sandboxed file may not navigate, not even to a fragment.
    history.pushState(null, '', `${location.href.split('#')[0]}${hash}`)
    dispatchEvent(new HashChangeEvent('hashchange'))
  }, stockLink('raft/leader-dies'))
  await frame.getByRole('switch', { name: 'Inspect' }).check()
  if (frame.parentFrame() !== null) await expect(frame.locator('.notice')).toContainText('stores nothing')
  await frame.getByRole('button', { name: 'Kill the leader' }).click()
  await expect(frame.locator('.card[data-node=n1]')).toContainText('crashed')
  const end = await frame.evaluate(() => window.netsplit.seek('end'))
  expect(end.fingerprint).toBe(GOLDEN.find(({ id }) => id === end.scenario)!.fingerprint)
}

/** Links open inside the frame. */
async function othersOpen(frame: Frame): Promise<void> {
  await frame.getByRole('link', { name: 'Learn', exact: true }).click()
  await frame.locator('a[href^="#/quorum/"]').first().click()
  await expect.poll(() => frame.evaluate(() => window.netsplit.lab.getState().scenario.id)).toMatch(/^quorum/)
}
