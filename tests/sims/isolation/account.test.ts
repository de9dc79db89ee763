// The mechanisms that "What happened" gives for harm in the isolation sandbox.

import { expect, test } from 'vitest'
import { describeRetry } from '../../../sims/isolation/account/tolerance.ts'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText } from '../accountText.ts'

const MANUAL = { settings: { workloadEveryUs: 0 } }
const UPDATE = '2000 Alice begin; 2200 Alice update key=a add=1'

test.each([
  ['2500 cut Alice; 9000 heal', 'db had heard nothing from Alice within the session timeout'],
  ['2500 crash db; 3000 restart db', 'db had crashed and restarted since T101 began'],
])('a COMMIT after "%s" says why it failed, and that it was rolled back', async (faults, reason) => {
  const text = await accountText('isolation', `${UPDATE}; ${faults}; 9500 Alice commit; 11000`, MANUAL)
  expect(text).toContain(reason)
  expect(text).toContain('never took effect: T101 was rolled back')
})

test('a lost update names both transactions', async () => {
  const reads = '2000 Alice begin; 2000 Bob begin; 2200 Alice select key=a; 2200 Bob select key=a'
  const writes =
    '2400 Alice update key=a value=1; 2600 Alice commit; 2800 Bob update key=a value=2; 3000 Bob commit'
  const settings = { ...MANUAL.settings, isolation: 'read-committed' }
  const text = await accountText('isolation', `${reads}; ${writes}; 5000`, { settings })
  expect(text).toMatch(/T\d+ overwrote T\d+’s update \(\w+=\d+\) with \w+=\d+, without having read it/)
})

test('a rollback after a partition is traced to the session timeout', async () => {
  const text = await accountText('isolation', `${UPDATE}; 2500 cut Alice; 9000`, MANUAL)
  expect(text).toContain('db rolled back T101 and released any locks, because its session had timed out')
})

test('a wait in an undetected deadlock is traced to the deadlock, even if the other client is down', async () => {
  const cycle =
    '2300 Bob begin; 2500 Bob update key=b add=1; 2700 Alice update key=b add=1; 2900 Bob update key=a add=1'
  const setup = { ...MANUAL, broken: ['noDeadlockDetection'] }
  const text = await accountText('isolation', `${UPDATE}; ${cycle}; 3500 crash Alice; 10000`, setup)
  expect(text).toContain('waited for a lock that T102 held, and db had not broken this deadlock')
})

test('recovery names the open transaction that was rolled back, and the IDs that are reused', async () => {
  const text = await accountText('isolation', `${UPDATE}; 2500 crash db; 3000 restart db; 4000`, MANUAL)
  expect(text).toContain(
    'T101 had not committed and was rolled back. New transactions reuse the IDs from T101 on',
  )
})

test('a deadlock victim is told what closed the cycle', async () => {
  const cycle =
    '2300 Bob begin; 2500 Bob update key=b add=1; 2700 Alice update key=b add=1; 2900 Bob update key=a add=1'
  expect(await accountText('isolation', `${UPDATE}; ${cycle}; 4000`, MANUAL)).toContain(
    'T102 was aborted to break a deadlock: it needed a row lock whose holder was already waiting for it',
  )
})

test('commits on a wiped disk are not blamed on asynchronous commit', async () => {
  const session = open('isolation/sandbox', { settings: { ...MANUAL.settings, synchronousCommit: false } })
  play(session, '2000 c1 begin; 2200 c1 update key=a add=1; 2400 c1 commit; 4000 wipe db; 5000')
  const { actions } = await session.account()
  expect(actions.at(-1)!.consequences.find(({ tone }) => tone === 'harm')!.explanation).toContain(
    'there is no replica',
  )
})

test('only a write outside an explicit transaction is followed by COMMIT', async () => {
  const text = await accountText('isolation', `${UPDATE}; 2500 Bob update key=b add=1; 4000`, MANUAL)
  expect(text).toContain('T102 wrote b=101, and Bob then sent COMMIT')
  expect(text).not.toContain('Alice then sent COMMIT')
})

test('aborts that clients retried during a fault are reported', async () => {
  const text = await accountText('isolation', '2000 lag db 100; 6000', { seed: '1307' })
  expect(text).toContain('the row had changed since its snapshot. Alice retried it')
})

test('a paused session that blocks nobody says why', async () => {
  const session = play(open('isolation/sandbox', MANUAL), '2000 c1 begin; 2500 pause c1; 4500')
  const text = JSON.stringify(await session.account())
  expect(text).toContain('c1’s open T101 held no row locks')
})

test('a lost commit names its change', async () => {
  const text = await accountText('isolation', `${UPDATE}; 2400 Alice commit; 3000 wipe db; 5000`, MANUAL)
  expect(text).toContain('Alice’s T101 (a=101)')
})

test('under asynchronous commit, a conflict is not told as an effect of a slow disk', async () => {
  const setup = { seed: '3305', settings: { synchronousCommit: false } }
  const session = play(open('isolation/sandbox-2', setup), '2000')
  session.injectAll(null, [{ kind: 'slowDisk', node: 'db', syncUs: 300_000 }])
  const text = JSON.stringify(await play(session, '8000').account())
  expect(text).toContain('without waiting for the fsync')
  expect(text).not.toMatch(/serialization failure|Conflicts aborted/)
})

test.each([
  ['failure', []],
  ['BEGIN', [{ id: 0, client: 'Alice', f: 'commit', outcome: 'fail' }]],
])('a retry is not reported if the history lacks its %s', (_missing, history) => {
  expect(describeRetry('Alice', { history } as unknown as Parameters<typeof describeRetry>[1])).toBeNull()
})

test('a session that had already expired is not blamed on a later crash', async () => {
  const script = `${UPDATE}; 2500 cut Alice; 8000 crash db; 8300 heal; 8500 Alice commit; 10000`
  const text = await accountText('isolation', script, MANUAL)
  expect(text).toContain('heard nothing from Alice')
  expect(text).not.toMatch(/crashed and restarted|had not committed/)
})

test.each([
  ['2500 pause db; 8000 heal; 8500 Alice commit', 'session had timed out while db was paused'],
  ['2500 wipe db', 'erased the WAL and every row'],
  ['2500 Bob update key=b add=1; 3000 Alice select key=b', 'snapshot, which was taken before T102 committed'],
  ['3000 crash Alice; 3500 heal; 4000 Bob update key=a add=1', 'Alice, had abandoned that transaction'],
])('"%s" during an open transaction is explained', async (steps, expected) => {
  expect(await accountText('isolation', `${UPDATE}; ${steps}; 10000`, MANUAL)).toContain(expected)
})

test('a write that a faulty recovery replays is not said to be rolled back', async () => {
  const script = `${UPDATE}; 2500 Bob update key=b add=1; 3000 crash db; 3500 heal; 4000 Alice commit; 5000`
  const text = await accountText('isolation', script, { ...MANUAL, broken: ['replaysUncommitted'] })
  expect(text).toContain('did not commit T101')
  expect(text).not.toContain('rolled back')
})
