// The client history in the Clients tab: consistency verdicts, their evidence, and the list of operations.

import { expect, inspect, labState, test } from './page.ts'
import { openStory } from './stories.ts'

test('a lost write breaks linearizability, and the evidence links to its events', async ({ page }) => {
  await openStory(page, '#/replication/acked-and-lost', 'end')
  const history = await inspect(page, 'Clients')
  const verdict = history.getByRole('group').filter({ hasText: 'Linearizable' })
  await expect(verdict.getByRole('img', { name: 'broken' })).toBeVisible()
  await expect(verdict).toContainText('no order of these operations fits')
  await expect(verdict).toContainText('it returned 5, but the value was 7')
  await verdict
    .getByRole('button', { name: /c2 read x: 5/ })
    .first()
    .click()
  await expect.poll(async () => (await labState(page)).frame.now?.text).toMatch(/c2/)
  const { frame } = await labState(page)
  expect(frame.operations.find(({ client }) => client === 'c2')?.completedUs).toBe(frame.atUs)
})

test('every operation is listed, and a click seeks to its invocation', async ({ page }) => {
  await openStory(page, '#/quorum/two-operations', 'end')
  const ledger = (await inspect(page, 'Clients')).getByRole('table')
  const { frame } = await labState(page)
  await expect(ledger.getByRole('button', { name: /sending/ })).toHaveCount(frame.operations.length)
  await expect(ledger.locator('.truth-line')).toContainText('stale: the correct value was')
  await ledger
    .getByRole('button', { name: /sending/ })
    .last()
    .click()
  await expect.poll(async () => (await labState(page)).frame.atUs).toBe(frame.operations[0]!.invokedUs)
})
