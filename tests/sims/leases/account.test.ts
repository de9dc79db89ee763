// The account of the distributed lock says how updates and tokens were lost.

import { expect, test } from 'vitest'
import { open, play, type Setup } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

async function tell(script: string, setup: Setup = {}): Promise<string> {
  const { actions } = await play(open('leases', setup), script).account()
  const lines = actions.flatMap(({ consequences }) => consequences)
  return lines.map(({ text, mechanism }) => `${text} ${mechanism ?? ''}`).join('\n')
}

test('a reissued token is traced to the lock server’s disk', async () => {
  expect(await tell('2000 wipe lock; 3000 restart lock; 6000')).toContain('lost its latest token number')
})

test('lost updates are traced to the storage’s disk', async () => {
  expect(await tell('3000 wipe file; 4000')).toContain('held the only copy of these writes')
})

test('a clock jump is harmless only with a monotonic clock', async () => {
  const script = '2000 skew lock 500; 6000'
  expect(await tell(script)).toContain('timed by a monotonic clock')
  expect(await tell(script, { settings: { clock: 'wall' } })).not.toContain('monotonic')
})

test('a one-way partition is explained by the direction that is blocked', async () => {
  const session = play(open('leases'), '2000')
  const links = [
    ['file', 'w1'],
    ['file', 'w2'],
  ] as const
  session.injectAll(null, [{ kind: 'cut', name: 'replies blocked', links }])
  const text = JSON.stringify((await play(session, '8000').account()).actions)
  expect(text).toContain('waited for file, whose replies could not reach it')
  expect(text).not.toMatch(/which it could not reach|cut off from file/)
})

test('a disk loss says how far the file went back', async () => {
  expect(await tell('3000 wipe file; 4000')).toMatch(/The file went back from [1-9]\d* to 0/)
})

test('a client whose worker is down is stuck', async () => {
  expect(await tell('2000 crash w1; 9000')).toContain('c1 cannot use its only worker, w1, which is down')
})

test('a reissued token is told apart from a stale one', async () => {
  const text = await tell('4000 wipe lock; 4500 restart lock; 8000')
  expect(text).toMatch(/reissued token 1, because it had already seen token \d/)
  expect(text).not.toContain('stale fencing token')
})

test('a worker whose reply left before the partition is not said to wait', async () => {
  const session = play(open('leases/sandbox', { seed: '1510' }), '2450 cut file; 5000')
  const text = JSON.stringify((await session.account()).actions)
  expect(text).toContain('w1 waits for the storage')
  expect(text).not.toMatch(/w2 wait(s|ed)? for the storage/)
})

test('a slow job names the tokens that were rejected', async () => {
  expect(await tell('2000 wipe lock; 4500 restart lock; 9000')).toMatch(
    /was slow: .*the lock server was down.*the storage rejected its token/,
  )
})

test('a job that waits for the lock names what slows the holder', async () => {
  expect(await tell('2000 lag w1,file 700; 12000')).toContain(
    'w2 held and renewed the lock while the link between w2 and file was slow',
  )
})

test('a job that waits after a restart of the lock server names the TTL', async () => {
  expect(await tell('2000 crash lock; 3000 restart lock; 9000')).toContain(
    'lock server waited out the TTL after its crash',
  )
})

test('a late release is told as such', async () => {
  const setup = { broken: ['releasesAnothers'] }
  expect(await accountText('leases', '2000 lag lock 1200; 12000', setup)).toContain(
    'freed its own newer lease',
  )
})

test('the steps that one fault slows down are told as one phase', async () => {
  const text = await tell('2000 lag w1,file 700; 12000')
  expect(text).toMatch(/[:;] the link between w\d and file was slow/i)
  expect(text).not.toContain('worked on the job while')
})

test('an outage is the reason for a wait only if the request arrives during it', async () => {
  const restartAt = (ms: number): Promise<string> => {
    const session = play(open('leases', { settings: { workloadEveryUs: 0 } }), '1000')
    const links = [
      ['w1', 'file'],
      ['file', 'w1'],
    ] as const
    session.injectAll(null, [{ kind: 'latency', links, latency: { kind: 'constant', us: 700_000 } }])
    return explained(play(session, `2000 c1 add count=1; 2010 crash file; ${ms} restart file; 8000`))
  }
  const text = await restartAt(2650)
  expect(text).toContain('the link between w1 and file was slow')
  expect(text).not.toContain('was down')
  expect(await restartAt(4000)).toContain('file was down')
})

test.each([
  ['2300 crash w1; 9000', { lockDelayUs: 2_000_000 }, 'lock server waited out the lock-delay'],
  [
    '2300 pause w1; 2500 crash lock; 3000 restart lock; 7000',
    {},
    'waited out the TTL after its crash (for 1,500 ms)',
  ],
  ['2300 pause w1; 2500 skew lock 2000; 5000', { clock: 'wall' }, 'expired after lock’s clock jumped ahead'],
  [
    '2250 skew w1 2000; 5000',
    { clock: 'wall' },
    'expired by the local clock, although not yet on the lock server',
  ],
  ['2300 pause lock; 5000 heal; 7000', {}, 'lock had been paused, and could process no renewal or release'],
  ['2300 cut c1; 5000 wipe file; 9000', {}, ', but at least one of them had been overwritten or erased'],
  ['2300 crash file; 2800 heal; 6000', {}, 'w1 had to retry an unanswered request to file'],
  ['2300 wipe file; 2800 heal; 6000', {}, 'restarted with the file at 0 and no record of any token'],
  ['2300 wipe file; 3800 heal; 7000', {}, 'by writing a value based on an earlier read'],
])('during a job, “%s” with %j reports “%s”', async (script, settings, text) => {
  expect(await accountText('leases', `2000 c1 add count=3; ${script}`, { settings })).toContain(text)
})

test('a job that the network dropped is said to be lost, also after the fault has ended', async () => {
  const text = await accountText('leases', '2000 loss 0.3; 8000 heal; 12000', { seed: '3' })
  expect(text).toContain('the job or its reply had been lost in the network')
})

test('an update that is overwritten before its acknowledgement names the overwrite', async () => {
  const script = '2317 pause w2; 3000 crash lock; 3500 restart lock; 7000 heal; 9000'
  expect(await accountText('leases', script, { settings: { storage: 'nothing' } })).toContain(
    'w1 overwrote it',
  )
})
