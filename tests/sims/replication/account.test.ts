// Checks that "What happened" gives the mechanism of each harm in the replication system.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

test('a forced promotion under synchronous replication names the writes that it loses', async () => {
  const session = open('replication', { settings: { acks: 'all' } })
  const script =
    '2000 crash n2; 3500 c1 write key=x value=77; 4400 crash n1,n3; 4500 restart n2; 5000 n2 forcePromote; 8000'
  expect(await explained(play(session, script))).toMatch(
    /forced the promotion of n2.*n2 took over without .*x=77/,
  )
})

test('a backup, a delete and a restore say what they did', async () => {
  const script =
    '2000 c1 write key=x value=7; 2500 c1 snapshot key=*; 3000 c1 write key=x value=8; 3500 c1 wipe key=*; 4000 c1 restore key=*; 5000'
  const text = await explained(play(open('replication', { settings: { workloadEveryUs: 0 } }), script))
  expect(text).toContain('The backup saved x=7')
  expect(text).toContain('The delete removed x=8')
  expect(text).toContain('with x=7, undoing 1 write acknowledged since the backup')
})

test('a write that is rejected while the failover manager is down is followed to its end', async () => {
  const text = await explained(play(open('replication'), '2000 crash m; 3500 c1 write key=x value=77; 9000'))
  expect(text).toContain('the primary, n1, could not renew its lease while m was down')
  expect(text).toContain('It never took effect')
})

test('a late synchronous write names the replica that it waits for', async () => {
  const session = open('replication', { settings: { acks: 'all' } })
  expect(await explained(play(session, '2000 crash n2; 2100 c1 write key=x value=77; 5000'))).toContain(
    'n1 waited for n2 to confirm the write, but n2 had crashed',
  )
})

test('a request that was sent to a crashed replica says so after the restart', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0 } })
  const text = await explained(play(session, '2000 crash n1; 2050 c1 read key=x; 2120 restart n1; 5000'))
  expect(text).toContain('c1’s read got no reply from n1 (down)')
})

test('a read that goes to the former primary says that the client did not know of the failover', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0 } })
  const script = '2000 crash n1; 3600 c1 write key=x value=77; 5000 c1 read key=x; 5100 restart n1; 7000'
  expect(await explained(play(session, script))).toMatch(/clients are not told that n\d/)
})

test('a write that waits for a replica is not blamed on a later outage', async () => {
  const session = open('replication', { settings: { acks: 'all', workloadEveryUs: 0 } })
  const text = await explained(
    play(session, '2000 crash n3; 2050 c1 write key=x value=77; 2100 crash m; 7000'),
  )
  expect(text).toContain('n1 could not get enough replicas to confirm the write while n3 was down')
  expect(text).not.toContain('was not confirmed: it ran out of retries. When a replica first rejected it')
})

test('a read that is rejected while a replica rejoins says so', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 100_000 } })
  expect(await explained(play(session, '2000 crash n3; 4000 restart n3; 6000'))).toMatch(
    /restarted n3.*n1 told c1 to retry while it finished the reconfiguration to add n3/,
  )
})

test('a synchronous write names the slow replica that it needs', async () => {
  const session = open('replication', { settings: { acks: 'all', workloadEveryUs: 0 } })
  expect(await explained(play(session, '2000 slow n2 100; 2450 c1 write key=x value=7; 4000'))).toContain(
    'Writes needed confirmation from a slow replica (n2)',
  )
})

test('a synchronous group that has shrunk to its primary is not called asynchronous', async () => {
  const session = open('replication', { settings: { acks: 'all', workloadEveryUs: 0 } })
  const text = await explained(play(session, '2000 crash n2; 2100 crash n3; 6000'))
  expect(text).toContain('which left only n1')
  expect(text).not.toMatch(/async replication/i)
})

test('an append that a cut-off replica accepts is not shown as an assignment', async () => {
  const session = open('replication', { settings: { whenCutOff: 'answer', workloadEveryUs: 0 } })
  const script = '2000 cut n1,c1; 3500 c1 append key=cart value=tea; 5000'
  expect(await explained(play(session, script))).toContain('n1 accepted cart+=tea without replicating it')
})

test('a replica whose disk ignored fsync reports the writes that it lost', async () => {
  const session = play(open('replication', { settings: { workloadEveryUs: 0 } }), '1800')
  session.injectAll(null, [{ kind: 'lyingDisk', node: 'n1' }])
  const script = '2000 c1 write key=x value=7; 3000 crash n1; 3200 restart n1; 5000'
  expect(await explained(play(session, script))).toContain(
    'n1 came back without 1 write, because its disk had ignored fsync',
  )
})

test('a stale read names the write that preceded it, not a concurrent one', async () => {
  const settings = { acks: 'none', workloadEveryUs: 0, latencyMinUs: 30_000, latencyMaxUs: 30_000 }
  const session = open('replication', { line: 'n*3 + m + c*2', settings })
  const writes = '1700 c1 write key=x value=6; 2200 sever n1,n2,n3; 2300 c1 write key=x value=7'
  const script = `${writes}; 2600 c2 read key=x level=eventual; 2610 c1 write key=x value=8; 3500`
  expect(await explained(play(session, script))).toContain('although x=7 was written before the read began')
})

test('a stale read at a restarted replica is listed under its crash', async () => {
  const settings = { acks: 'none', workloadEveryUs: 0, latencyMinUs: 30_000, latencyMaxUs: 30_000 }
  const session = open('replication', { line: 'n*3 + m + c*2', settings })
  const outage = '2000 crash n2,n3; 2200 c1 write key=x value=7'
  expect(
    await explained(play(session, `${outage}; 2775 c2 read key=x level=eventual; 2800 restart n2,n3; 5000`)),
  ).toMatch(/crashed n2.*n3 had crashed, and had not caught up since its restart/)
})

test('a stale read names the cut that hid the write, not a later pause', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0 } })
  const script =
    '2000 sever n1,n3; 2100 c1 write key=x value=7; 2300 pause n1; 2400 c1 read key=x level=eventual to=n3; 3000'
  const text = await explained(play(session, script))
  expect(text).toContain('At the time of that write, n3 was cut off from n1')
})

test('a handover and a rollback name their writes', async () => {
  const session = open('replication', {
    settings: { workloadEveryUs: 0, acks: 'none', whenCutOff: 'answer' },
  })
  const script = '2000 cut n1,c1; 2050 c1 write key=x value=3; 3500 c1 write key=x value=7; 5000 heal; 7000'
  const text = await explained(play(session, script))
  expect(text).toContain('was cut off from n1')
  expect(text).toContain('n1 handed over x=7')
  expect(text).toContain('including x=3')
})

test('a lease that a slow failover manager renews too late says so', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0 } })
  const script = '2000 slow m 300; 4000 c1 read key=x; 7000'
  const text = await explained(play(session, script))
  expect(text).toContain('could not renew its lease in time: m was slow')
})

test('without fencing, the account tells how a reconfiguration leads to split brain', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0, acks: 'none' } })
  session.setAtStart({ broken: ['noFencing'] })
  const text = await explained(play(session, '2500 crash n3; 7000'))
  expect(text).toContain('stopped hearing from n3')
  expect(text).toContain('n1 did not comply')
  expect(text).toContain('Split brain: n1 and n2')
})

test('a second primary is explained by the lease that it ignores', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0, acks: 'none' } })
  session.setAtStart({ broken: ['ignoresLease'] })
  const text = await explained(play(session, '2000 cut n1,c1; 4500 c1 write key=x value=7; 6000'))
  expect(text).toContain('after its lease had expired, the former primary still answered')
})

test('a lost write names the backup that rolled it back', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0 } })
  session.setAtStart({ broken: ['promotesLaggard'] })
  const text = await explained(
    play(session, '2000 sever n1,n3; 2100 c1 write key=x value=7; 2500 crash n3; 5000'),
  )
  expect(text).toContain('n2 had received x=7, but rolled it back')
})

test('a primary that cannot receive messages says why it is not replaced', async () => {
  const session = play(open('replication', { settings: { workloadEveryUs: 0 } }), '2000')
  session.injectAll(null, [{ kind: 'cut', name: 'one way', links: [['m', 'n1']] }])
  expect(await explained(play(session, '5000'))).toContain('m saw no reason to fail over')
})

test('a slow link is blamed for a late rejoin, but not for a write that was never sent', async () => {
  const session = play(
    open('replication', { settings: { acks: 'none', shipDelayUs: 300_000, workloadEveryUs: 0 } }),
    '1800',
  )
  const links = [
    ['n1', 'n2'],
    ['n2', 'n1'],
    ['n1', 'n3'],
    ['n3', 'n1'],
  ] as const
  session.injectAll(null, [{ kind: 'latency', links, latency: { kind: 'constant', us: 1_500_000 } }])
  const text = await explained(
    play(
      session,
      '2000 c1 write key=x value=7; 2200 crash n1; 4000 c1 write key=x value=8; 6000 restart n1; 9000',
    ),
  )
  expect(text).toContain('n1 crashed before x=7 was replicated')
  expect(text).not.toContain('When x=7 was written')
  expect(text).toContain('n1 had still not rejoined the group')
})

test('a request that spans a failover says so', async () => {
  const session = open('replication', { settings: { workloadEveryUs: 0 } })
  const text = await explained(play(session, '2000 crash n1; 2700 c1 write key=x value=7; 6000'))
  expect(text).toMatch(/first sent it to the former primary, n1, and waited out the timeout/)
})

test('a request whose retries were lost is not blamed on an early rejection', async () => {
  const session = open('replication/sandbox-2', { seed: '6202', settings: { acks: 'one' } })
  const text = await explained(play(session, '2000 crash n2; 3500 crash n1; 6000 restart n2; 11000'))
  expect(text).toContain('read got no reply from n2 and n1 (down)')
  expect(text).not.toContain('the primary, n1, was still syncing')
})

test.each([
  ['needs every replica to rebuild its lost state', '2000 wipe m; 2500 crash n2; 4000 restart m; 8000', {}],
  ['kept it as primary', '2000 crash n1; 2300 restart n1; 4000', {}],
  [
    'session token makes the read wait',
    '2000 sever n1,n2; 7000',
    { settings: { reads: 'anywhere', session: 'token' } },
  ],
  ['for a manual failover', '2000 crash n1; 4000', { settings: { failover: 'byHand' } }],
  ['m still heard from n1', '2000 sever n1,Alice; 6000', {}],
  ['could not be replaced while m was cut off', '2000 crash n1; 2100 cut m; 6000', {}],
  ['m did not wait for n1', '2000 cut m; 4100 heal; 6000', {}],
  ['had not sent x=1 when the failover began', '2000 sever n1,m; 5000', { broken: ['ignoresLease'] }],
  ['a copy was already in flight', '2000 wipe n1; 5000', { seed: '11' }],
  ['Bob then tried the next replica', '2000 pause n2; 5000', {}],
  [
    'for a reconfiguration, with no answer from n3',
    '2000 crash n3; 5000',
    { settings: { protocol: 'chain' } },
  ],
])('the account says “%s”', async (phrase, script, setup) => {
  expect(await accountText('replication', script, setup)).toContain(phrase)
})

test('disabled fencing is not blamed for an ordinary asynchronous loss', async () => {
  const session = open('replication/sandbox-2')
  session.setAtStart({ settings: {}, broken: ['noFencing'] })
  const account = JSON.stringify(await play(session, '2000 cut n1,Alice; 5000').account())
  expect(account).toContain('Async replication does not protect')
  expect(account).not.toContain('Fencing is off')
})
