// Each action and each disabled rule is credited with its own part, and with nothing else.

import { expect, test } from 'vitest'
import { formatAccount } from '../../../../src/lab/explain/account/text.ts'
import { accountText, explained } from '../../../sims/accountText.ts'
import { open, play, told } from './runs.ts'

test('a disabled rule is named where it first acts, although no harm follows', async () => {
  const script = '2000 crash file; 2300 restart file; 5000'
  const text = await accountText('leases', script, { broken: ['forgetsToken'] })
  expect(text).toMatch(/deliberate bug .*\n.* it knows is 0\. In the correct protocol: .* it knows is [1-9]/)
  expect(await accountText('leases', script)).not.toContain('deliberate bug')
})

test('harm is explained in a run without actions', async () => {
  expect(await accountText('multileader', '10000', { seed: '8' })).toMatch(
    /^The acknowledged write x=9 was lost\n/,
  )
})

test('the election that a transfer starts is not listed under an earlier crash', async () => {
  const session = open('raft/sandbox-2', { seed: '204' })
  const [crash, transfer] = await told(play(session, '2060 crash n5; 2300 Alice transfer server=n2; 5000'))
  expect(crash).not.toContain('n2 won')
  expect(transfer).toContain('n2 won')
})

test('cutting off one client is not said to enable the harm to another', async () => {
  const script = '2000 cut Bob; 2300 cut Alice; 2600 cut n3; 5100 heal; 8000'
  const { actions } = await play(open('raft/sandbox-2', { seed: '203' }), script).account()
  const late = actions[1]!.consequences.find(({ topic }) => topic === 'slow')!
  expect(late.explanation ?? '').not.toContain('would not have happened')
})

test('a setting that does not help is not said to keep the system working', async () => {
  const script = '2000 cut n1,n2,Alice; 4000 set w 1; 7000'
  const text = await accountText('quorum', script, { seed: '9', settings: { r: 1 } })
  expect(text).not.toContain('No request failed')
})

test('writes with the same fate share a line, which names them all', async () => {
  const session = play(open('replication/sandbox-2', { seed: '201' }), '2000 crash m; 7000')
  const [, others = ''] =
    /never took effect.*? → The same goes for (.*?)\./.exec(await explained(session)) ?? []
  const unknown = (await session.judge()).ledger.filter(
    ({ outcome, f }) => outcome === 'unknown' && f === 'write',
  )
  expect(unknown.length).toBeGreaterThan(2)
  expect(others.match(/write/g)).toHaveLength(unknown.length - 1)
})

test('a cut link is not called unused because another cut dropped its messages', async () => {
  const { actions } = await play(open('raft/sandbox-2'), '2000 cut n3; 3000 sever n1,n3; 6000').account()
  expect(actions[1]!.consequences).not.toHaveLength(0)
  expect(JSON.stringify(actions[1])).not.toContain('No message was sent')
})

test('a producer’s metadata requests are not attempts of its writes', async () => {
  const text = await accountText('kafka', '2000 cut k1,Alice; 4000 heal; 8000', { seed: '8' })
  expect(text).toContain('got no reply from b1 (reply blocked, then unreachable).')
})

test('a deposed leader’s stale reads are listed under the partition, although local reads can be stale anyway', async () => {
  const session = open('raft/sandbox-2', { seed: '21', settings: { reads: 'local' } })
  const [cut] = await told(play(session, '2000 cut n1,n2,Alice; 6000 Alice read key=x to=n1; 7500'))
  expect(cut).toContain('returned stale data')
})

test.each([
  [
    'gossip',
    '2000 cut n3; 7000 heal; 10000',
    { seed: '29' },
    'n5 still got marked dead by at least one member that heard an earlier accusation through gossip',
  ],
  ['kafka', '2000 cut Alice; 8000', {}, 'later records in flight to that partition'],
  ['replication', '2000 set acks all; 4000', {}, 'because a replication setting had changed'],
  ['paxos', '2000 crash a1; 3000 lag a2 900; 7000 restart a1; 12000', {}, /Requests .*again/],
  [
    'isolation',
    '2000 set isolation read-committed; 2500 lag Bob 330; 9000',
    { seed: '33' },
    /^This contributed to harm/,
  ],
])('%s: "%s" is told to its end', async (system, script, setup, expected) => {
  expect(await accountText(system, script, setup)).toMatch(expected)
})

test('an isolated candidate with the same term is not said to depose the leader', async () => {
  const session = play(open('raft/sandbox-2', { seed: '47' }), '2000 cut n2; 3000')
  session.inject(session.menu('n5').find(({ title }) => title === 'Fill its disk')!.command)
  expect(await explained(play(session, '4000'))).toContain('n5 stepped down as leader')
})

test('a restart is not credited with a request that succeeds without it', async () => {
  const script = '2000 crash m; 3000 crash n1; 6000 restart m; 8500 restart n1; 12000'
  const [, , manager, primary] = await told(play(open('replication/sandbox-2', { seed: '44' }), script))
  expect(manager).toContain('succeeded again')
  expect(primary).not.toContain('succeeded again')
})

test('two harms that need the same other fault both say so', async () => {
  const session = play(open('raft/sandbox-2', { seed: '1' }), '2000 crash n4,n5; 3000 crash n3; 10000')
  const lines = formatAccount(await session.account())
  expect(
    lines.filter((line) => /too needed/.test(line) || line.includes('would not have happened without')),
  ).toHaveLength(2)
})

test('harms of one kind go to different faults if their mechanisms differ', async () => {
  const session = open('kafka/sandbox', { seed: '66', settings: { partitions: 2 } })
  const [pause, crash] = await told(play(session, '2500 pause w1; 3500 crash k1; 6000 restart k1; 10000'))
  expect(pause).toContain('1 record was processed again')
  expect(pause).not.toContain('contributed')
  expect(crash).toContain('3 records were processed again')
})

test('a write is no evidence of recovery if only reads were harmed', async () => {
  const session = play(
    open('events/sandbox', { seed: '77', settings: { commit: 'before' } }),
    '2303.5 crash r1; 5000 heal; 12000',
  )
  const { actions } = await session.account()
  const recovery = actions
    .flatMap(({ consequences }) => consequences)
    .findLast(({ topic }) => topic === 'recovery')!
  const { ledger } = await session.judge()
  expect(ledger.find(({ completedUs }) => completedUs === recovery.atUs)!.f).toBe('read')
})

test('a node that has read its wall clock is not said to ignore it', async () => {
  const session = open('leases/sandbox', { seed: '70', settings: { clock: 'wall' } })
  play(session, '2300 skew lock 10; 9000')
  const { consequences } = (await session.account()).actions[0]!
  expect(consequences.find(({ topic }) => topic === 'verdict')!.explanation).toContain(
    'timed by the wall clock',
  )
})

test.each([
  [
    'kafka',
    '2000 deafen b1; 8000 heal; 11000',
    { seed: '64' },
    'heartbeats still reached the controller. In the end b1 answered, after 2,054 ms. The cause was similar for Alice’s write y=12',
  ],
  [
    'events',
    '1500 r1 stop; 2000 mute w; 2100 c1 deposit key=x amount=50; 2700 heal; 9000',
    { seed: '79', broken: ['noRequestKey'] },
    /^(?!.*cancel out).*a balance of 0 instead of 50/s,
  ],
  ['kafka', '2194 crash w1; 3000 loss 0.3; 12000', { seed: '57' }, 'fell behind on P0'],
  [
    'paxos',
    '2000 Alice write key=z value=7; 3000 crash a1,a2; 3001 Alice read key=z; 4000',
    { settings: { workloadEveryUs: 0 } },
    'answered without a quorum',
  ],
  [
    'hashing',
    '2000 wipe B; 4000 dir remove node=B; 6000 heal; 7000',
    { settings: { copies: 2 } },
    'was no longer a member',
  ],
  ['hashing', '2000 D join; 2100 crash D; 4000', {}, 'extra round trips'],
  ['multileader', '2000 sever EU,US; 2000 crash Asia; 8000', {}, 'relayed through Asia (down)'],
  [
    'multileader',
    '2000 cut Asia,c3; 3000 c1 withdraw value=60; 3200 c3 withdraw value=60; 6000 heal; 10000',
    { seed: '77', settings: { resolution: 'crdt', workload: 'balance' } },
    /\$130, .*\$20” from EU and another \$100 .* −\$50/,
  ],
  [
    'quorum',
    '2000 cut n1,n4,Alice; 3000 Alice write key=x value=77 level=any; 4500 wipe n4; 6000',
    { seed: '71' },
    'n4 lost 1 undelivered hint',
  ],
  [
    'hashing',
    '2000 wipe B; 7000 pause C; 11000',
    { seed: '94', settings: { copies: 2 } },
    /paused after it got the request.*12 of 12 keys/s,
  ],
  [
    'quorum',
    '2000 wipe n3; 3000 set r 1; 4500 restart n3; 6000',
    { seed: '93', settings: { hints: false, exchangeEveryUs: 0 } },
    'read brought x up to date on n3',
  ],
  [
    'quorum',
    '2000 lag n2 600; 6000',
    { seed: '89', settings: { r: 3 } },
    'could not reach a quorum over its slow links',
  ],
  [
    'replication',
    '2000 pause n2; 3000 crash n3; 5500',
    { seed: '83', settings: { acks: 'one' } },
    'began a reconfiguration at 3,100 ms',
  ],
  [
    'leases',
    '2000 c1 add count=3; 2400 sever w1,file; 6000 crash w1; 14000',
    { seed: '92', settings: { ttlUs: 5_000_000, workUs: 300_000 } },
    /^1 request waited at least 1 s/m,
  ],
  [
    'raft',
    '2000 degrade n1 logLimit=1; 5000',
    { seed: '43', settings: { workloadReads: 1 } },
    'no disk space until the next write',
  ],
])('in %s, "%s" with %j explains %s', async (system, script, setup, expected) => {
  expect(await accountText(system, script, setup)).toMatch(expected)
})

test('asynchronous commit is blamed for a lost commit, but not for an anomaly', async () => {
  const settings = { synchronousCommit: false, isolation: 'read-committed' }
  const session = play(
    open('isolation/sandbox-2', { seed: '90', settings }),
    '3056 crash db; 7000 heal; 12000',
  )
  const { actions, otherHarms = [] } = await session.account()
  const lines = [...actions.flatMap(({ consequences }) => consequences), ...otherHarms]
  const blamed = lines.filter(({ causes }) => causes?.settings?.includes('synchronousCommit'))
  expect(lines.map(({ topic }) => topic)).toContain('readSkews')
  expect(blamed.map(({ topic }) => topic)).toEqual(['lostWrites'])
})
