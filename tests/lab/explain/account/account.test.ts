// The account says what each action caused, in every system, and only what is true at each row.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { open, play, type Setup, told } from './runs.ts'

const FIVE = { line: 'n*5 + c1 + c2' }
const PRIMARY = 'n*3 + m + c*2'
const IDLE = { workloadEveryUs: 0 }

const run = (name: string, setup: Setup, script: string) => told(play(open(name, setup), script))

describe('each system', () => {
  test('raft: a failover, a write without the old leader, and its restart', async () => {
    expect(
      await run('raft', FIVE, '3000 crash n1; 6000 c1 write key=x value=77; 7000 restart n1; 10000'),
    ).toMatchInlineSnapshot(`
      [
        "You crashed the leader, n1 → n3 started an election → n3 won with 3 of 5 votes → 2 requests waited past the client timeout → Requests were answered again",
        "You wrote x=77 → Committed without n1",
        "You restarted n1 → n1 recovered from disk → n1 caught up with the committed log → No request failed, and the leader, n3, reaches every voter",
      ]
    `)
  })

  test('replication: async loses an acknowledged write, sync keeps it', async () => {
    const script = '3000 c1 write key=x value=77; 3050 crash n1; 7000'
    const asynchronous = { line: PRIMARY, settings: { ...IDLE, acks: 'none', shipDelayUs: 200_000 } }
    expect(await run('replication', asynchronous, script)).toMatchInlineSnapshot(`
      [
        "You wrote x=77 → Acknowledged while only n1 had it → The write was later lost",
        "You crashed the primary, n1 → m stopped hearing from n1 and began a failover → m promoted n2 to primary → The acknowledged write x=77 was lost",
      ]
    `)
    expect(
      await run('replication', { line: PRIMARY, settings: { ...IDLE, acks: 'all' } }, script),
    ).toMatchInlineSnapshot(`
      [
        "You wrote x=77 → Acknowledged with a copy on every replica",
        "You crashed the primary, n1 → m stopped hearing from n1 and began a failover → m promoted n2 to primary → Sync replication waits only for the replicas in the group, which no longer includes n1",
      ]
    `)
  })

  test('quorum: a stale read across a partition', async () => {
    const script =
      '2500 c1 write key=x value=3; 3000 cut n2,c2; 4000 c1 write key=x value=7; 4500 c2 read key=x; 6000'
    expect(
      await run('quorum', { line: 'n*3 + c*2', settings: { ...IDLE, r: 1, w: 1 } }, script),
    ).toMatchInlineSnapshot(`
      [
        "You wrote x=3 as c1 → Acknowledged with a copy on every replica",
        "You cut off n2 and c2 from the rest → 1 read returned stale data",
        "You wrote x=7 as c1 → Acknowledged without n2",
        "You read x as c2 → c2 got x=3, which is stale: x=7 was acknowledged",
      ]
    `)
  })

  test('hashing: the keys that move are those that the outcome counts', async () => {
    const session = play(
      open('hashing', { line: 'n*4 + n5(spare) + dir + c1', settings: { copies: 1 } }),
      '3000 n5 join; 6000',
    )
    expect(await told(session)).toMatchInlineSnapshot(`
      [
        "You added n5 → dir published a new cluster map, with a new owner for 30 of 127 keys → Rebalancing finished. 30 of 127 keys moved to n5 → No request failed",
      ]
    `)
    expect((await told(session))[0]).toContain(`finished. ${session.outcome().details.keysMoved} of `)
  })

  test('hashing: rebalancing waits for the only copy of a key', async () => {
    const session = open('hashing', { line: 'n*4 + dir + c1', settings: { ...IDLE, copies: 1 } })
    expect(
      await told(play(session, '3000 crash n2; 4000 dir remove node=n2; 8000 restart n2; 14000')),
    ).toMatchInlineSnapshot(`
      [
        "You crashed n2 → 27 of 127 keys could not be read or written without n2",
        "You removed n2 → dir published a new cluster map, with a new owner for 27 of 127 keys → Rebalancing waited for n2, which was down: keys have no replicas, so only their old owner can hand them over → 27 of 127 keys were unavailable without n2 (a migrating key needs its old and new owners)",
        "You restarted n2 → n2 rejoined after its removal → dir published a new cluster map → Rebalancing finished. Every key ends up with its owner from before this rebalancing → No client was affected",
      ]
    `)
  })

  test('transactions: 2PC blocks, in the present tense while it lasts', async () => {
    const session = play(open('transactions', { settings: IDLE }), '3000 c1 order; 3004.6 crash k1; 4500')
    expect((await told(session))[1]).toMatchInlineSnapshot(
      `"You crashed the coordinator, k1 → stock, card and courier hold their locks and wait for k1’s decision → 1 request waited at least 1 s"`,
    )
    expect(await told(play(session, '8000 restart k1; 12000'))).toMatchInlineSnapshot(`
      [
        "You placed an order → c1 had no result within the client timeout → Transaction c1.1@2 committed (request c1.1; “@2” is the coordinator’s epoch, which each restart increments)",
        "You crashed the coordinator, k1 → stock, card and courier held their locks and waited for k1’s decision → 1 request waited past the client timeout",
        "You restarted the coordinator, k1 → k1 had no record of transaction c1.1, so it presumed abort → card, stock and courier learned that c1.1 had aborted and released the locks → k1 received request c1.1 again and ran it as a new transaction, c1.1@2 → Outcome of c1’s pending order: transaction c1.1@2 committed (request c1.1; “@2” is the coordinator’s epoch, which each restart increments) → Requests were answered again",
      ]
    `)
  })

  test('events: committing the offset first skips an event', async () => {
    const setup = { settings: { ...IDLE, commit: 'before', applyUs: 200_000 } }
    expect(
      await run('events', setup, '3000 c1 deposit key=x amount=50; 3100 crash r1; 5000'),
    ).toMatchInlineSnapshot(`
      [
        "You deposited 50 in x as c1 → Acknowledged: the writer appended it as event 1",
        "You crashed r1 → 1 event was skipped by a read model → r1 contains a gap from a skipped event. Only a rebuild repairs that",
      ]
    `)
  })

  test('leases: a paused holder loses its lease', async () => {
    const script = '3000 c1 add count=1; 3020 pause w1; 3100 c2 add count=1; 5500 resume w1; 8000'
    expect(await run('leases', { settings: IDLE }, script)).toMatchInlineSnapshot(`
      [
        "You asked to add 1 to the file as c1 → The job finished and left the file at 2",
        "You paused the lock holder, w1 → w2 waited for w1’s lease to expire → 2 requests waited at least 1 s → w1’s lease expired: w1 was paused, and no renewal came in time → w2 got the lock with token 2 while w1 still had token 1 → Requests from c2 were answered again",
        "You asked to add 1 to the file as c2 → The job finished and left the file at 1",
        "You resumed w1 → w1 saw that the lease had expired and did not write → Requests from c1 were answered again",
      ]
    `)
  })

  test('load: every failed request is counted, though the history is a sample', async () => {
    const session = play(
      open('load', { line: 'users(100/s) -> lb(checks every 500ms) -> api*3' }),
      '3000 crash api1; 7000',
    )
    expect(await told(session)).toMatchInlineSnapshot(`
      [
        "You crashed api1 → 42 requests failed → api1 did not answer in time → api1 failed health checks and left the rotation → Requests stopped failing",
      ]
    `)
    expect((await told(session))[0]).toContain(`→ ${session.outcome().failed} requests failed`)
  })

  test('a system without words of its own is told by its landmarks and its outcome', async () => {
    const sims = SIMS.map(({ account: _, ...sim }) => ({
      ...sim,
      scenarios: sim.scenarios.map((each) => ({ ...each })),
    }))
    expect(
      await run('raft', { ...FIVE, sims }, '3000 crash n1; 5000 c1 write key=x value=7; 6000'),
    ).toMatchInlineSnapshot(`
      [
        "You crashed the leader, n1 → n3 has not heard from a leader for 630 ms, so it becomes a candidate in term 2 → n3 has 3 votes and needs 3, so it leads term 2 → 2 requests waited past the client timeout → Requests were answered again",
        "You wrote x=7 → c1 got an acknowledgement",
      ]
    `)
  })
})

describe('blame', () => {
  test('of joint causes, the crash that loses the majority', async () => {
    expect(
      await run('raft', FIVE, '3000 crash n2; 5000 crash n3; 7000 crash n4; 9000 crash n5; 12000'),
    ).toMatchInlineSnapshot(`
      [
        "You crashed n2 → So far, no request had failed: 4 of 5 nodes still formed a majority → This contributed to harm that is listed under “You crashed n4”: 2 requests waited past the client timeout",
        "You crashed n3 → So far, no request had failed: 3 of 5 nodes still formed a majority → This contributed to harm that is listed under “You crashed n4”: 2 requests waited past the client timeout",
        "You crashed n4 → Only 2 of 5 voters were available, so nothing new could commit → 2 requests waited past the client timeout",
        "You crashed n5 → Still unresolved: only 1 of 5 voters is available, so nothing new can commit",
      ]
    `)
  })

  test('of redundant causes, the one that dropped the messages', async () => {
    const [first, second] = await run('raft', FIVE, '3000 cut n1; 3100 crash n1; 6000')
    expect(first).toContain('won with 3 of 5 votes')
    expect(second).not.toContain('waited past')
    expect(first).toContain('2 requests waited past the client timeout')
    expect(second).not.toContain('won with')
  })

  test('not the end of a short pause that only stood in the way', async () => {
    const [crash, ...others] = await run('raft', {}, '3000 crash n1; 3100 pause n3; 3200 resume n3; 6000')
    expect(crash).toContain('won with 2 of 3 votes')
    expect(others.join()).not.toMatch(/won with|election/)
  })

  test('not a later fault for the elections that packet loss causes', async () => {
    const [loss, slow] = await run('raft', FIVE, '3000 loss 0.4; 12000 slow c1 1; 25000')
    expect(loss).toContain('won with')
    expect(slow).not.toMatch(/won with|election/)
  })

  test('an old fault keeps its harm, and counts all of it', async () => {
    const session = play(open('quorum', { line: 'n*3 + c*2' }), '3000 cut n1,c1; 45000 slow n3 1; 60000')
    const [cut, slow] = await told(session)
    expect(cut).toContain(`→ ${session.outcome().failed} requests failed`)
    expect(slow).not.toContain('failed')
  })
})

test('a region is named even though its clients stay up', async () => {
  const line = 'eu[n1 + n2 + c1] -40ms- asia[n3 + n4 + n5]'
  const { actions } = await play(open('raft', { line }), '1000 crash n1,n2').account()
  expect(actions[0]!.text).toBe('You crashed every server in eu')
})

test('interventions that are injected together are one action, and clicks on a paused run are not', async () => {
  const line = 'eu[n1 + n2 + n3 + c1] -40ms- asia[n4 + n5]'
  const session = play(open('raft', { line }), '4000 crash n4,n5; 4000 slow c1 1')
  const { actions } = await session.account()
  expect(actions.map(({ text, ids }) => [text, ids!.length])).toEqual([
    ['You crashed every node in asia', 2],
    ['You slowed c1 down to 1 ms per event', 1],
  ])
})

test('it looks ahead, counts only up to the playhead, and every line can be sought', async () => {
  const session = play(open('quorum', { line: 'n*3 + c*2' }), '9000 cut n1,c1')
  const harm = async () =>
    (await session.account()).actions[0]!.consequences.find(({ tone }) => tone === 'harm')!
  const { row, atUs, text } = await harm()
  expect([row > session.state.frame.row, text]).toEqual([true, '1 request failed'])
  session.seek({ row })
  expect([session.state.frame.row, session.state.frame.atUs, session.outcome().failed]).toEqual([
    row,
    atUs,
    1,
  ])
  for (const us of [15_000_000, 12_000_000]) {
    session.seek({ us })
    expect((await harm()).text).toBe(`${session.outcome().failed} requests failed`)
  }
})

test.each([
  ['replication', { line: PRIMARY, settings: { acks: 'none', shipDelayUs: 200_000 } }, 'n1', 'n2,c2'],
  ['transactions', { line: 'k1 + stock + card + courier + c*2' }, 'k1', 'card'],
  ['load', { line: 'users(30/s, 20 keys, 20% writes) -> api -> cache -> db' }, 'cache', 'db'],
])('%s: the account is the same however the user got there', async (name, setup, node, side) => {
  const steps = [
    `3300 wipe ${node}`,
    '4100',
    `5000 cut ${side}`,
    `6200 restart ${node}`,
    '9000 heal',
    '20000',
    `33500 pause ${node}`,
    '37000',
  ]
  const played = open(name, setup)
  for (const step of steps) {
    await play(played, step).account()
    // A detour that is undone.
    await play(played, `${Number.parseInt(step, 10) + 50} crash ${side}`).account()
    played.undo()
  }
  played.seek({ us: 37_000_000 })
  const direct = await play(open(name, setup), steps.join(';')).account()
  expect(await played.account()).toEqual(direct)
  expect(direct.actions.flatMap(({ consequences }) => consequences).length).toBeGreaterThan(6)
})
