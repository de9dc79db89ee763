// Two transactions interleaved by hand in the sandbox: the second writer waits for the row lock, and the level decides the rest.

import type { Page } from '@playwright/test'
import { expect, openLab, test } from './page.ts'

async function send(page: Page, session: string, sql: string, reply: string) {
  const statements = page.locator('.database-statements li')
  const count = await statements.count()
  await page.locator(`[data-key="node ${session}"]`).press('Enter')
  await page.getByRole('menuitem', { name: sql, exact: true }).press('Enter')
  await expect(statements).toHaveCount(count + 1)
  // A statement that waited moves below the commit that released it.
  await expect(statements.filter({ hasText: `${session}: ${sql}` }).last()).toContainText(
    `${session}: ${sql} ${reply}`,
  )
}

/** T101 has read a, and T102 has only begun. */
async function beginTwoTransactions(page: Page): Promise<void> {
  await openLab(page, '#/isolation/sandbox')
  await page.getByRole('button', { name: 'By hand' }).click()
  await expect(page.locator('.database-statements li')).toHaveCount(0)
  await send(page, 'c1', 'BEGIN', 'T101')
  await send(page, 'c1', 'SELECT a', '100')
  await send(page, 'c2', 'BEGIN', 'T102')
}

test('a lost update by hand becomes a serialization failure at snapshot isolation', {
  tag: '@nightly',
}, async ({ page }) => {
  await beginTwoTransactions(page)
  await send(page, 'c2', 'UPDATE a += 1', 'OK')
  await send(page, 'c1', 'UPDATE a = 101', 'waiting for T102')
  await send(page, 'c2', 'COMMIT', 'OK')
  await send(page, 'c1', 'COMMIT', 'OK, but lost update')
  await page.getByRole('button', { name: 'Snapshot', exact: true }).click()
  await expect(page.getByText('serialization failure', { exact: true })).toBeVisible({ timeout: 30_000 })
})

for (const [width, height] of [
  [390, 844],
  [1366, 657],
] as const)
  test(`at ${width}x${height}, every row version stays in view, and "Why?" lists a whole anomaly`, {
    tag: '@nightly',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await beginTwoTransactions(page)
    for (const sql of ['INSERT x = 1', 'INSERT y = 1', ...Array(4).fill('UPDATE a += 1')])
      await send(page, 'c2', sql, 'OK')
    const versions = page.locator('.database-versions data')
    await expect(versions).toHaveText(['100', '101', '102', '103', '104', '100', '100', '1', '1'])
    await send(page, 'c2', 'COMMIT', 'OK')
    for (const each of [...(await versions.all()), page.locator('[data-key="node c1"]')])
      await expect(each).toBeInViewport({ ratio: 1 })
    await send(page, 'c1', 'UPDATE a = 101', 'OK')
    await send(page, 'c1', 'COMMIT', 'OK, but lost update')
    await page.getByRole('button', { name: /^1 lost update/ }).click()
    await page.getByRole('button', { name: 'Why?' }).click()
    const causes = page.locator('.lesson-causes > ol > li')
    await expect(causes).toContainText(['T101 reads a=100', 'a=104', 'T102 commits', 'a=101', 'lost update'])
    for (const each of await causes.all()) await expect(each).toBeInViewport()
  })
