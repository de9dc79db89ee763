// The mechanisms that "What happened" gives for harm in the events sandbox.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText } from '../accountText.ts'

test('a stale read names its read model, the missed event and the cause', async () => {
  const text = await accountText('events', '2000 r1 stop; 8000', { seed: '6' })
  expect(text).toContain('It lacked the log from event 4 onward, because it had been stopped')
})

test('a read model stays wrong after the log is wiped, until it is rebuilt', async () => {
  const text = await accountText('events', '3000 wipe w; 4000 restart w; 7000 r1 rebuild; 12000', {
    seed: '2',
  })
  expect(text).toContain('The wipe of w’s disk erased events 1 to 4 from the log')
  expect(text).toContain('r1 and r2 still held events that the writer had lost')
  expect(text).toContain('r2 contains events that the log no longer has')
})

test('a read model catches up after a partition heals', async () => {
  const text = await accountText('events', '2000 sever r2,w; 6000 heal; 9000', { seed: '6' })
  expect(text).toContain('r2 was more than 400 ms behind the log, and could not fetch events from the writer')
  expect(text).toContain('r2 caught up with the log, after falling')
})

test('a read that a stopped read model cannot answer is followed to the next read model', async () => {
  const script = '2000 r1 stop; 2500 c1 deposit key=x amount=50; 3000 c1 read key=x level=own; 6000'
  expect(await accountText('events', script, { seed: '12' })).toContain('c1 retried at r2 and got x=')
})

test('a read that times out at a crashed read model is followed to its failover', async () => {
  const text = await accountText('events', '3038 crash r2; 9000', { seed: '10' })
  expect(text).toContain('got no reply from r2 (down). In the end r1 answered')
})

test('a stale read is traced to a rebuild that finished while the reply was in flight', async () => {
  const text = await accountText('events', '3000 r1 rebuild; 3010 c1 read key=x; 5000', { seed: '40' })
  expect(text).toContain('because it was rebuilding its read model')
})

test('a read that waits at both read models says what held back each of them', async () => {
  const script =
    '2000 r1 stop; 2000 sever r2,w; 2500 c1 deposit key=x amount=50; 3000 c1 read key=x level=own; 6000'
  expect(await accountText('events', script, { settings: { workloadEveryUs: 0 } })).toContain(
    'it had to include event 1, but r1 had been stopped, and r2 could not fetch from the writer',
  )
})

test('a stale read is traced to a fetch that was never retried', async () => {
  const script = '2000 crash w; 2500 restart w; 3000 c1 deposit key=x amount=50; 4000 c1 read key=x; 6000'
  const setup = { settings: { workloadEveryUs: 0 }, broken: ['neverAsksAgain'] }
  expect(await accountText('events', script, setup)).toContain(
    'it never retried a fetch that went unanswered',
  )
})

const QUIET = { settings: { workloadEveryUs: 0 } }

test('a reply gives the event number of a write, or the balance that was too low', async () => {
  const text = await accountText(
    'events',
    '2000 c1 deposit key=x amount=50; 2500 c1 withdraw key=x amount=70; 4000',
    QUIET,
  )
  expect(text).toContain('the writer appended it as event 1')
  expect(text).toContain('The writer declined it: the balance was only 50')
})

test('a stale read just after a heal is traced to the partition', async () => {
  const script = '2000 sever r1,w; 2500 c1 deposit key=x amount=50; 3500 heal; 3501 c1 read key=x; 5000'
  expect(await accountText('events', script, QUIET)).toContain('it had been cut off from the writer')
})

test('a read model that was rebuilt on top of its balances is not called up to date', async () => {
  const script = '2000 c1 deposit key=x amount=50; 3000 r1 rebuild; 5000'
  const text = await accountText('events', script, { ...QUIET, broken: ['rebuildsOnTop'] })
  expect(text).toContain('r1’s balances are wrong, because the rebuild did not reset them')
  expect(text).not.toContain('matched the log')
  expect(await accountText('events', script, QUIET)).toContain('its balances matched the log')
})

test('a rebuild is not blamed for an event that a partition kept from the read model', async () => {
  const script =
    '2000 sever r1,w; 2500 c1 deposit key=x amount=50; 3900 r1 rebuild; 5760 heal; 5761 c1 read key=x; 7000'
  const text = await accountText('events', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain('because it had been cut off')
  expect(text).not.toContain('because it was rebuilding')
})

test('an event that was in flight when the writer lost it explains the wrong balance', async () => {
  const script = '2000 c1 deposit key=x amount=50; 2045 crash w; 3000 c2 read key=x; 5000'
  const settings = { workloadEveryUs: 0, diskSyncUs: 50_000 }
  const text = await accountText('events', script, { settings, broken: ['shipsUnsynced'] })
  expect(text).toContain('applied events that the writer had published and then lost in its crash')
  expect(text).toContain('r1 and r2 still held events')
})

test('a read that misses a skipped event does not blame an erased one', async () => {
  const setup = { seed: '5128', settings: { commit: 'before' } }
  const text = await accountText('events', '2454.5 crash r2; 3900 restart r2; 5000', setup)
  expect(text).toContain(
    '120 instead of 90 (as acknowledged before the read). It lacked event 3, because it had skipped that event after its crash',
  )
})

test('a withdrawal that is declined because of erased deposits is reported', async () => {
  const withdrawals = '5000 c1 withdraw key=x amount=80; 5500 c1 withdraw key=x amount=10'
  const script = `2000 c1 deposit key=x amount=50; 3000 wipe w; 4000 restart w; ${withdrawals}; 7000`
  const text = await accountText('events', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain('withdrawal of 10: x was only 0, after its crash had erased a net +50')
  expect(text).not.toContain('withdrawal of 80')
})

test('a crashed read model says what it left on disk', async () => {
  const script = '2000 c1 deposit key=x amount=50; 3000 crash r2; 5000'
  const text = await accountText('events', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain('r2’s balances and committed offset both stood at event 1 on disk')
})

test('a slow link explains both lag and late replies', async () => {
  expect(await accountText('events', '2000 lag w,r1 900; 9000')).toContain(
    'because its link to the writer was slow',
  )
  expect(await accountText('events', '2000 lag w,c1 400; 9000')).toContain('slow link to w took 800 ms')
})

test('a wiped read model that cannot refetch is stale for both reasons', async () => {
  const text = await accountText('events', '2000 cut w; 4000 wipe r1; 5000 restart r1; 7000', { seed: '12' })
  expect(text).toMatch(/The wipe of r1’s disk erased \d+ events? from its read model/)
  expect(text).toContain('erased events that it had applied, and it could not fetch')
})

test.each([
  ['2000 sever w,r1; 3000 r1 rebuild; 6000', 'the rebuild had reset it, and it could not fetch'],
  ['2000 sever w,r1; 3200 r1 stop; 6000', 'it had been cut off from the writer, then stopped'],
])('a stale read after "%s" names both causes', async (script, expected) => {
  expect(await accountText('events', script)).toContain(expected)
})

test('a crashed read model is harmless if clients read from the writer', async () => {
  const session = play(open('events', { settings: { reads: 'writer' } }), '2000 crash r1; 5000')
  const text = JSON.stringify(await session.account())
  expect(text).toContain('they do not need r1')
})

test('a wrong read says that its read model was also stopped', async () => {
  const text = await accountText('events', '2000 r2 stop; 5000 wipe w; 6000 heal; 8000', { seed: '9' })
  expect(text).toContain('r2 was also still stopped')
})
