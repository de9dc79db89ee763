// Leaving out a rule marks the run as unsafe. Playback stops where a guarantee breaks, and the guarantee links to that event.

import { expect, inspect, labState, moment, openLab, press, settled, test } from './page.ts'
import { stage } from './stories.ts'

const CASES = [
  {
    scenario: 'raft/figure-8',
    rule: 'Commits old-term entries by counting replicas',
    promise: 'A leader has every committed entry',
    invariant: 'leaderCompleteness',
  },
  {
    scenario: 'raft/leader-dies',
    rule: 'Ignores idempotency keys',
    promise: 'Each request takes effect once',
    invariant: 'exactlyOnce',
  },
] as const

for (const { scenario, rule, promise, invariant } of CASES) {
  test(`${scenario}: “${rule}” breaks “${promise}”, where playback stops`, async ({ page }) => {
    await openLab(page, `#/${scenario}`)
    await expect(stage(page).getByText('Unsafe variant')).toHaveCount(0)
    await inspect(page, 'Faults and rules')
    await page.getByText(rule, { exact: true }).click()
    await settled(page)
    await expect(stage(page).getByText(`Unsafe variant: ${rule}`)).toBeVisible()

    const violation = (await labState(page)).run.landmarks.find(({ kind }) => kind === 'violation')
    if (violation === undefined) throw new Error('nothing breaks')
    await inspect(page, 'Guarantees')
    await expect(page.locator('.promises .broken')).toHaveCount(0)

    // A changed run asks no question, so only the violation stops playback.
    await page.getByRole('button', { name: /^Speed/ }).click()
    await page.getByRole('menuitemcheckbox', { name: '0.5×' }).click()
    await page.getByRole('button', { name: 'Play', exact: true }).click()
    await expect.poll(async () => (await moment(page)).row, { timeout: 15_000 }).toBe(violation.row)
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
    await page.waitForTimeout(300)
    const there = await moment(page)
    expect(there.row).toBe(violation.row)

    const broken = page.locator('.promises .broken').filter({ hasText: promise })
    await expect(page.locator('.promises .broken')).toHaveCount(1)
    const { promises } = (await labState(page)).frame
    expect(promises.filter((each) => each.broken !== null).map(({ id }) => id)).toEqual([invariant])
    const [red, plain] = await Promise.all([
      broken.evaluate((li) => getComputedStyle(li).color),
      page.getByRole('heading', { name: /^Guarantees/ }).evaluate((h3) => getComputedStyle(h3).color),
    ])
    expect(red).not.toBe(plain)

    await press(page, 'End')
    expect((await moment(page)).row).toBeGreaterThan(violation.row)
    await broken.getByRole('button', { name: /^Go to the violation/ }).click()
    expect(await moment(page)).toEqual(there)

    // It holds one event earlier, and to the end once the rule is restored.
    await press(page, 'p')
    await expect(broken).toHaveCount(0)
    await page.evaluate(() => window.netsplit.undo())
    await press(page, 'End')
    await expect(broken).toHaveCount(0)
    await expect(page.locator('.guarantees h3')).toHaveText(/\d+ hold|do not cover this/)
    await expect(stage(page).getByText('Unsafe variant')).toHaveCount(0)
  })
}
