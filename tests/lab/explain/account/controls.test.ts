// Statements that must agree with the history, the event log, and a control run without one action.

import { expect, test } from 'vitest'
import { accountText, explained } from '../../../sims/accountText.ts'
import { open, play, told } from './runs.ts'

test('an ISR that flaps is told as a cycle, which the heal ends', async () => {
  const session = open('kafka/sandbox', { seed: '120', settings: { minInsyncReplicas: 3 } })
  const [fault, heal] = (await explained(play(session, '2000 deafen b2; 9000 heal; 15000'))).split(
    'You healed',
  )
  expect(fault).toContain('b2 left the ISR of P0 → This kept happening, at least until 8,827 ms')
  expect(heal).toContain('b2 caught up and rejoined')
})

test('a session timeout comes before the election that it causes', async () => {
  expect(await accountText('kafka', '2000 crash b1; 9000')).toMatch(
    /broker session timeout.*controller elected/s,
  )
})

test('a read that fails in its write-back says so', async () => {
  const text = await accountText('quorum', '2000 crash n1; 3000 lag n3 900; 5000 set r 1; 7500', {
    seed: '128',
  })
  expect(text).toContain('n2 had its read quorum, but could not write the value back to W = 2')
})

test('a late write ends an outage during which only local reads worked', async () => {
  const session = open('raft/sandbox-2', { seed: '122', settings: { reads: 'local' } })
  const script =
    '2000 cut n4,n5,Alice; 4500 Bob write key=x value=77; 6000 Alice read key=x; 7500 heal; 11000'
  const { actions } = await play(session, script).account()
  expect(actions.at(-1)!.consequences.find(({ topic }) => topic === 'recovery')!.atUs).toBeLessThan(8_000_000)
})

test('contention long after a restart does not postpone the recovery', async () => {
  const session = open('leases/sandbox', { seed: '135' })
  const [wipe] = await told(play(session, '3000 wipe lock; 4000 restart lock; 6000 c1 add count=3; 12000'))
  expect(wipe).toContain('2 requests waited at least 1 s')
})

test('a stale read after a retry names the replica that answered', async () => {
  const text = await accountText('replication', '2000 lag n3 900; 3000 pause n2; 7000 heal; 11000', {
    seed: '105',
    settings: { reads: 'anywhere' },
  })
  expect(text).toContain('n2 answered Alice with x=1')
})

test('a membership change that cannot commit names the voters that count', async () => {
  const text = await accountText(
    'raft',
    '2000 degrade n1 logLimit=1; 3000 crash n3; 4000 Alice remove server=n2; 7000',
    { seed: '121' },
  )
  expect(text).toMatch(/change was pending.*majority of n1, n3, n4 and n5/)
})

test('a slow acceptor matters only once another is down', async () => {
  const [, crash] = await told(
    play(open('paxos/sandbox', { seed: '146' }), '2000 lag a1 300; 3000 crash a2; 8000'),
  )
  expect(crash).toContain('Without a2, every quorum had to wait for the slow acceptor, a1')
  expect(crash).toContain('waited at least 1 s')
})

test('a job that its worker forgot is resolved as partly applied', async () => {
  const text = await accountText('leases', '2000 c1 add count=3; 2250 crash w1; 6000 restart w1; 13000', {
    seed: '149',
    broken: ['noTtl'],
  })
  expect(text).toContain('the storage has 1 of its 3 writes')
  expect(text).toContain('w1 had forgotten its lock')
})

test('a lost election is told apart from the one that follows', async () => {
  const text = await accountText('raft', '2000 pause n1; 2500 resume n1; 3000 set heartbeatUs 900000; 6000', {
    seed: '143',
  })
  expect(text).toMatch(/refused to vote for n4.*term 2 had no winner/s)
})

test('a wiped replica restarts empty and gets its key back', async () => {
  const text = await accountText('quorum', '2000 wipe n1; 2300 crash n2; 4000 restart n1; 7000', {
    seed: '151',
    settings: { hints: false },
  })
  expect(text).toMatch(/n1 restarted with an empty disk.*brought x up to date on n1/s)
})

test('a later fault does not hide the rule behind a stale read', async () => {
  const session = open('quorum/sandbox-2', { seed: '153' })
  session.setAtStart({ settings: { r: 1, w: 1 }, broken: ['trustsClock'] })
  const { actions } = await play(session, '1500 skew n1 -2000; 3000 cut n1,Alice; 6500').account()
  expect(actions[0]!.consequences.find(({ topic }) => topic === 'staleReads')!.causes!.rules).toEqual([
    'trustsClock',
  ])
})

test('a stalled consumer does not postpone the recovery of a producer', async () => {
  const session = open('kafka/sandbox', { seed: '160', settings: { acks: 'leader' } })
  const { actions } = await play(session, '2000 cut b1; 3000 pause w1; 6500').account()
  expect(actions[0]!.consequences.findLast(({ topic }) => topic === 'recovery')!.atUs).toBeLessThan(4_000_000)
})

test('a fault that only one client’s failures needed is named for that client', async () => {
  const session = open('quorum/sandbox-2', { seed: '173' })
  const { actions } = await play(session, '2000 crash n3; 3000 lag n2 600; 8000').account()
  expect(actions[1]!.consequences.find(({ topic }) => topic === 'errors')!.explanation).toContain(
    'would not have happened to Alice without the action at 2,000 ms',
  )
})

test('a long wait is dated by its own start, not by the next event', async () => {
  const session = play(open('leases/sandbox', { seed: '135' }), '3000 wipe lock; 4000 restart lock; 6000')
  const { dueUs } = (await session.account()).actions[0]!.consequences.find(
    ({ topic }) => topic === 'stalls',
  )!
  // c1 sends its job at 3,557 ms, and the first event after 4,557 ms is at 4,582 ms.
  expect(Math.round(dueUs! / 1000)).toBe(4557)
})

test('a job behind an abandoned one is not said to be in progress', async () => {
  const text = await accountText('leases', '2000 set workUs 700000; 3000 sever w1,lock; 7000 heal; 12000', {
    seed: '172',
    settings: { ttlUs: 500_000 },
  })
  expect(text).toContain('still working on an earlier job of c1')
})

test('timeouts that a transfer to a paused node begins are listed under the transfer', async () => {
  const session = open('raft/sandbox-2', { seed: '183' })
  const { actions } = await play(
    session,
    '2000 pause n2; 2500 Alice transfer server=n2; 4500 Alice remove server=n5; 7000',
  ).account()
  expect(actions[1]!.consequences.find(({ topic }) => topic === 'slow')!.explanation).toContain(
    'you paused n2',
  )
})

test('one client’s slow link is reported with its recovery', async () => {
  const session = open('isolation/sandbox-2', { seed: '187' })
  const [, heal] = await told(play(session, '2000 lag Bob 330; 10000 heal; 16000'))
  expect(heal).toContain('were faster than they would have been')
})

test('keys that only a removed node has are named', async () => {
  const text = await accountText('hashing', '2000 wipe B; 4000 restart B; 6000 cut C; 13000', {
    seed: '188',
    settings: { copies: 2, removeAfterUs: 3_000_000 },
  })
  expect(text).toMatch(/no remaining member had a copy of .*kale.*left behind on C/)
})

test('a second fault does not hide what first held a request up', async () => {
  const text = await accountText('transactions', '2100 mute BankB; 3000 crash k1; 4500 restart k1; 7000', {
    seed: '183',
    settings: { protocol: 'orchestrated' },
  })
  expect(text).toMatch(/transfer of \$5 \(sent at 1,951 ms\) was not confirmed: its saga needed BankB/)
})

test('a write does not show that reads have recovered', async () => {
  const session = open('events/sandbox', { seed: '214' })
  const [crash, heal] = await told(play(session, '2214 crash r2; 6000 heal; 11000'))
  expect(crash).not.toContain('again')
  expect(heal).toContain('answered within the timeout again')
})

test('a transfer that failed long before is not a cause of a chance election', async () => {
  const text = await accountText(
    'raft',
    '2000 pause n1; 3000 Alice transfer server=n1; 5000 set heartbeatUs 900000; 7000 resume n1; 12000',
    { seed: '215' },
  )
  expect(text).toContain('sent a heartbeat only every 900 ms')
  expect(text).not.toContain('listed under “You set')
})

test('of two lock timeouts, the one that the coordinator heard of is named', async () => {
  expect(await accountText('transactions', '2000 mute BankB; 6500', { seed: '201' })).toContain(
    'c1.2 timed out at BankA',
  )
})

test('an election is not crowded out by the events of other partitions', async () => {
  const text = await accountText('kafka', '2000 crash k1; 3000 crash b2; 7000 restart k1; 14000', {
    seed: '211',
    settings: { partitions: 3 },
  })
  expect(text).toContain('elected b3 from the ISR to lead P1')
})

test('a follower that resumes is seen to catch up', async () => {
  expect(await accountText('raft', '2000 pause n4; 7000 resume n4; 8000', { seed: '221' })).toContain(
    'n4 processed the queued messages and caught up',
  )
})

test('a write that loses to one that it had seen is not called concurrent', async () => {
  const { actions } = await play(
    open('multileader/sandbox', { seed: '235' }),
    '2000 skew US -2000; 7000',
  ).account()
  expect(actions[0]!.consequences.find(({ topic }) => topic === 'lostWrites')!.explanation).toContain(
    'clock skew',
  )
})

test('a rejected retry does not hide the attempt that timed out', async () => {
  const script = '2000 crash m; 3000 crash n1; 5000 restart m; 8000 restart n1; 11000'
  expect(await accountText('replication', script, { seed: '223', settings: { acks: 'one' } })).toMatch(
    /x=5 .*first sent it to n1/,
  )
})
