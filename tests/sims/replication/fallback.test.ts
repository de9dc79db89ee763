// Semi-sync with a timeout keeps serving without its replicas, whether they fail together or in turn.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'

test.each([
  ['2000 crash n2,n3', 300_000, true],
  ['2000 crash n2; 5000 crash n3', 300_000, true],
  ['2000 crash n2,n3', 0, false],
])('after "%s" with a timeout of %d µs, writes succeed: %s', async (script, semiSyncTimeoutUs, succeeds) => {
  const session = open('replication/sandbox-2', { settings: { acks: 'one', semiSyncTimeoutUs } })
  const { ledger } = await play(session, `${script}; 14000`).judge()
  const late = ledger.filter(({ f, invokedUs }) => f === 'write' && invokedUs > 9_000_000)
  expect(late.some(({ outcome }) => outcome === 'ok')).toBe(succeeds)
})
