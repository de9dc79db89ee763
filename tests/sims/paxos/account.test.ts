// Checks the mechanisms that "What happened" reports for Paxos.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { explained } from '../accountText.ts'

const run = (script: string, settings = {}) => explained(play(open('paxos', { seed: '1', settings }), script))

test('a write that its client gave up on is chosen when the majority returns', async () => {
  const script = '2000 crash a1; 3000 cut a2; 3500 c1 write key=x value=55; 11000 restart a1; 14000'
  const text = await run(script, { workloadEveryUs: 0 })
  expect(text).toMatch(/It took effect: the acceptors chose x=55 at 11,\d{3} ms, after c1 gave up/)
})

test('a write that reached no proposer never takes effect', async () => {
  const text = await run('2000 crash p1,p2; 2500 c1 write key=x value=55; 11000')
  expect(text).toContain('never took effect: no acceptor held it')
})

test('a second chosen value names the acceptors that forgot the first', async () => {
  const text = await run(
    '2000 c1 write key=x value=5; 3000 wipe a1; 3100 wipe a2; 3500 crash a3,p1,p2; 4000 restart a1,a2,p1,p2; 5000 c2 write key=x value=6; 9000',
  )
  expect(text).toContain('a1 and a2 had accepted x=5 but lost that record in a disk wipe')
  expect(text).toContain('Chosen, although x=5 had already been chosen')
})

test('a proposer without a majority names the missing acceptors and their faults', async () => {
  const text = await run('2000 crash a1; 2100 pause a2; 2500 c1 write key=x value=5; 8000')
  expect(text).toContain('needed 2 of 3 acceptors, but a1 was down and a2 was paused')
})

test('a write that is forwarded to a paused leader says so', async () => {
  const script = '1000 c1 write key=x value=5; 2000 pause p1; 2500 c2 write key=y value=6; 6000'
  expect(await run(script, { stableLeader: true, workloadEveryUs: 0 })).toMatch(
    /p2 forwarded a proposal to the leader, p1, which (is|was) paused/,
  )
})

test('a read that finds a chosen register empty names the acceptors that forgot it', async () => {
  const text = await run(
    '2000 c1 write key=x value=5; 3000 wipe a1; 3100 wipe a2; 3500 crash a3,p1,p2; 4000 restart a1,a2,p1,p2; 5000 c2 read key=x; 9000',
  )
  expect(text).toContain('had accepted x=5 but lost that record in a disk wipe, so the read found no value')
  expect(text).toContain('forgotten accepting x=5')
})

test('a slow acceptor is reported only once every quorum needs it', async () => {
  expect(await run('2000 slow a1 150; 8000')).not.toContain('Every quorum')
  expect(await run('2000 slow a1 150; 3500 crash a3; 8000')).toMatch(
    /Without a\d, every quorum ha[sd] to wait for the slow acceptor, a1/,
  )
})

test('a write that fails just after a restart names the outage that it waited through', async () => {
  const script = '2120 crash a1; 2870 crash a2; 3669 c1 write key=x value=6; 6640 restart a1; 10000'
  const text = await run(script, { workloadEveryUs: 0, clientRetries: 1 })
  expect(text).toContain('needed 2 of 3 acceptors, but a1 and a2 were down')
})

test('slow links explain a wait, and a write that loses the race says so', async () => {
  const script = '2000 lag p1 300; 2100 c1 write key=x value=5; 2110 c2 write key=x value=6; 7000'
  const text = await run(script, { workloadEveryUs: 0 })
  expect(text).toContain('p1’s links were slow (300 ms one way), and a write took three round trips')
  expect(text).toContain('x=5 was declined: x=6 was chosen first')
})

test('a value that is chosen while its proposer is down is reported at once', async () => {
  const script = '2000 lag p1 100; 2100 c1 write key=x value=5; 2450 crash p1; 6000'
  expect(await run(script, { workloadEveryUs: 0 })).toMatch(/x=5 was chosen when .* but p1 was down/)
})

test('a chosen value that a quorum has forgotten is reported', async () => {
  const text = await run(
    '2000 c1 write key=x value=55; 3000 wipe a1; 3000 wipe a2; 3500 restart a1,a2; 5000',
    { workloadEveryUs: 0 },
  )
  expect(text).toContain('x=55 had been chosen, but a1 and a2 now had no record of it')
})

test('slow links are not blamed for a write that loses to an earlier one', async () => {
  const script = '1500 c2 write key=x value=6; 2000 lag p1 300; 2100 c1 write key=x value=5; 7000'
  expect(await run(script, { workloadEveryUs: 0 })).not.toContain('was chosen first')
})

test('adopting a value that was acknowledged before the fault is routine', async () => {
  const script = '1500 c1 write key=x value=5; 2000 crash p1; 2100 c2 write key=x value=6; 5000'
  expect(await run(script, { workloadEveryUs: 0 })).not.toContain('adopted')
})

test('a slow quorum explains a wait better than a single preemption', async () => {
  const settings = { workloadCompetes: true, backoffUs: 0 }
  const session = play(open('paxos/sandbox-2', { seed: '4105', settings }), '2000 crash a1; 3000')
  session.injectAll(null, [{ kind: 'slowDisk', node: 'a2', syncUs: 300_000 }])
  const text = await explained(play(session, '9000'))
  expect(text).toContain('p2 needed 2 acceptors, and a2 was slow to fsync')
  expect(text).not.toContain('preempted p2 once')
  expect(text).toContain('preempting each other’s ballots')
})

test('leaders that cannot reach each other keep taking over', async () => {
  const start = () => open('paxos/sandbox-2', { seed: '4106', settings: { stableLeader: true } })
  const text = await explained(play(start(), '2500 sever p1,p2; 6000 pause p1; 9000 resume p1; 13000'))
  expect(text).toContain('each could take leadership from the other')
  expect(text).toContain('elected 4 more times, most recently p2 with ballot 6')
  expect(await explained(play(start(), '2500 crash p1; 6000'))).not.toContain('take leadership')
})

test('an acceptor that no proposer reaches is not counted as available', async () => {
  const text = await run('2000 cut a3; 3000 crash a1,a2; 6000')
  expect(text).toMatch(/No proposer (can|could) reach a majority/)
  expect(text).not.toMatch(/only 1 of 3 acceptors/i)
})

test('an answer without a quorum is explained', async () => {
  const script = '1000 c1 write key=x value=5; 2000 crash a1,a2; 2500 c1 read key=x; 4000'
  expect(await run(script, { workloadEveryUs: 0 })).toContain('the proposer already knew the chosen value')
})

test('a forwarded write names the acceptors that the leader lacks', async () => {
  // With a shorter timeout the forwarding proposer takes over, and the write spends most of its wait there.
  const text = await run('2000 crash a1,a2; 7000', { stableLeader: true, leaderTimeoutUs: 5_000_000 })
  expect(text).toContain('which had no quorum: a1 and a2 were down')
})
