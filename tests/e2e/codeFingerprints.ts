// Checks that a build of the page runs user code exactly as the sources do.

import type { Frame, Page } from '@playwright/test'
import { listCodeRuns } from '../engines/codeRuns.ts'
import { expect } from './page.ts'

export async function expectSameCodeRuns(page: Page | Frame): Promise<void> {
  await page.waitForFunction(() => window.netsplit !== undefined)
  for (const { id, link, fingerprint } of await listCodeRuns())
    expect(await page.evaluate((each) => window.netsplit.load(each), link)).toMatchObject({
      scenario: id,
      fingerprint,
    })
}
