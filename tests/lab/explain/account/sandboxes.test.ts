// The account of isolation levels, multi-leader replication, Paxos and gossip, in their sandboxes.

import { describe, expect, test } from 'vitest'
import { account } from '../../../../sims/paxos/account.ts'
import { SIMS } from '../../../../src/app/registry.ts'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { open, openDocument, play, type Setup, told } from './runs.ts'
import { drawTrial } from './trials.ts'

const IDLE = { workloadEveryUs: 0 }

const run = (system: string, settings: NonNullable<Setup['settings']>, script: string) =>
  told(play(open(`${system}/sandbox`, { settings }), script))

describe('isolation', () => {
  test('each statement gets its own result, also where the client wraps, blocks or skips it', async () => {
    const script =
      '1000 c1 begin; 1000 c1 select key=a; 1400 c2 update key=a add=1; 1800 c2 begin; 1800 c2 delete key=b; 2200 c1 update key=b value=5; 5000 c2 rollback; 5500 c1 update key=a value=101; 5700 c2 commit; 6000 c1 commit; 6500 c2 begin; 6500 c2 commit; 7000'
    expect(await run('isolation', IDLE, script)).toMatchInlineSnapshot(`
      [
        "You ran BEGIN as c1 → T101 began",
        "You ran SELECT a as c1 → T101 read a=100",
        "You ran UPDATE a += 1 as c2 → T102 wrote a=101, and c2 then sent COMMIT → T102 committed",
        "You ran BEGIN as c2 → T103 began",
        "You ran DELETE b as c2 → T103 deleted b",
        "You ran UPDATE b = 5 as c1 → T101 waited for T103’s row lock on b → T101 wrote b=5",
        "You ran ROLLBACK as c2 → T103 rolled back",
        "You ran UPDATE a = 101 as c1 → T101 wrote a=101",
        "You ran COMMIT as c2",
        "You ran COMMIT as c1 → T101 committed, with an anomaly: lost update. T101 overwrote T102’s update (a=101) with a=101, without having read it",
        "You ran BEGIN as c2 → T104 began",
        "You ran COMMIT as c2 → T104 committed",
      ]
    `)
  })

  const WRITE_SKEW =
    '1000 c1 begin; 1000 c2 begin; 1300 c1 select from=x to=y; 1300 c2 select from=x to=y; 1600 c1 insert key=x value=1; 1600 c2 insert key=y value=1; 2000 c1 commit; 2400 c2 commit; 3000'
  const repeat = (select: string, write: string) =>
    `1000 c1 begin; 1300 c1 ${select}; 1600 c2 ${write}; 2200 c1 ${select}; 2600 c1 commit; 3000`

  test('an anomaly has its standard name, and tells who read and wrote what', async () => {
    const lastLine = async (isolation: string, script: string) =>
      (await run('isolation', { ...IDLE, isolation }, script)).at(-1)
    expect([
      await lastLine('snapshot', WRITE_SKEW),
      await lastLine('read-committed', repeat('select from=x to=y', 'insert key=x value=1')),
      await lastLine('read-committed', repeat('select key=a', 'update key=a add=1')),
    ]).toMatchInlineSnapshot(`
      [
        "You ran COMMIT as c2 → T102 committed, with an anomaly: write skew. Each missed the other’s write: T101 read x..y and wrote x, while T102 read x..y and wrote y",
        "You ran COMMIT as c1 → T101 committed, with an anomaly: phantom read. T101 repeated SELECT x..y after T102 inserted x, and found x only the second time",
        "You ran COMMIT as c1 → T101 committed, with an anomaly: non-repeatable read. T101 repeated SELECT a after T102 updated a, and got a=100, then a=101",
      ]
    `)
  })

  test('write skew under snapshot isolation is replayed with serializable, which has no anomaly', async () => {
    const session = play(
      open('isolation/sandbox', { settings: { ...IDLE, isolation: 'snapshot' } }),
      WRITE_SKEW,
    )
    const lab = createLocalLab(SIMS)
    await lab.open(await session.link())
    expect((await lab.sandbox()).alternatives).toEqual(['Serializable', 'Read committed'])
    const { rows } = (await lab.tradeoff())!
    expect(
      rows.map(({ title, cells }) => `${title}: ${cells.map(({ text }) => text).join(' vs ')}`),
    ).toMatchInlineSnapshot(`
      [
        "anomalies: 1 vs 0",
        "aborts: 0 vs 1",
        "write skews: 1 vs 0",
        "abandoned transactions: 0 vs 1",
      ]
    `)
  })

  test('an abandoned transaction says whether its client had retried', async () => {
    const listHarms = async (link: string) => {
      const lab = createLocalLab(SIMS)
      await lab.open(link)
      return (await lab.outcome()).harms.map(({ text, explanation }) => `${text}. ${explanation}`)
    }
    const byHand = play(
      open('isolation/sandbox', { settings: { ...IDLE, isolation: 'serializable' } }),
      WRITE_SKEW,
    )
    expect(await listHarms(await byHand.link())).toEqual([
      '1 transaction abandoned after an abort. The client did not retry.',
    ])
    const slowDisk =
      '#/isolation/own?seed=27166&dice=2&set=isolation:serializable&t=118.792ms&e=45&x=zi46ONtAxNjQwMNAx0DHVUUpJUtIxNjUwMDCI1Yk20DE3g8gYWuooZRgqxcbGAgA'
    expect(await listHarms(slowDisk)).toEqual([
      '1 transaction abandoned after an abort. The client gave up after 5 attempts.',
    ])
  })

  test('a crash loses an asynchronous commit, and a crashed session blocks another', async () => {
    const script =
      '1000 c1 update key=a add=1; 1250 crash db; 2000 restart db; 4000 c1 begin; 4000 c1 delete key=a; 4500 crash c1; 4700 c2 delete key=a; 11000'
    expect(await run('isolation', { ...IDLE, synchronousCommit: false }, script)).toMatchInlineSnapshot(`
      [
        "You ran UPDATE a += 1 as c1 → T101 wrote a=101, and c1 then sent COMMIT → T101 committed → What the request wrote was later lost",
        "You crashed db → 1 acknowledged commit was lost → No statement could run while db was down",
        "You restarted db → db had nothing to replay from its WAL. New transactions reuse the IDs from T101 on → No client was affected",
        "You ran BEGIN as c1 → T101 began",
        "You ran DELETE a as c1 → T101 deleted a",
        "You crashed c1 → c2 waited for a row lock held by client c1, which was down → 1 request waited past the client timeout → db rolled back T101 and released any locks, because its session had timed out → Requests from c2 were answered again",
        "You ran DELETE a as c2 → T102 waited for T101’s row lock on a → T102 deleted a, and c2 then sent COMMIT → T102 committed",
      ]
    `)
  })

  test('a statement reads as SQL in the undo title and in the feed', async () => {
    const session = play(open('isolation/sandbox', { settings: IDLE }), '1000 c1 insert key=x value=60')
    expect(session.state.lastAction).toBe('Tell c1 to run INSERT x = 60')
    const { lines } = await session.why({ row: session.state.frame.row })
    expect(lines[0]!.text).toBe('You tell c1 to run INSERT x = 60')
    expect((await told(play(open('isolation/write-skew'), '9000'))).join('\n')).toMatch(
      /^\w+ ran INSERT 10:30 = 60 if the SELECT found no rows → T\d+ inserted/m,
    )
  })
})

describe('multileader', () => {
  test('a write that is lost without a fault stands under itself, and one lost to skew under the skew', async () => {
    const script =
      '1000 c1 write key=x value=1; 1000 c2 write key=x value=2; 3000 skew US -2000; 4000 c1 write key=x value=3; 5000 c2 write key=x value=4; 7000'
    expect(await run('multileader', IDLE, script)).toMatchInlineSnapshot(`
      [
        "You wrote x=1 as c1 → Acknowledged by EU alone. When the reply arrived, every region had it",
        "You wrote x=2 as c2 → Acknowledged while only US had it → The write was later lost",
        "You set US’s clock 2,000 ms behind → The acknowledged write x=4 was lost",
        "You wrote x=3 as c1 → Acknowledged by EU alone. When the reply arrived, only EU and US had it",
        "You wrote x=4 as c2 → Acknowledged, but the write was already lost",
      ]
    `)
  })

  test('a partition is blamed for its own lost write, although writes are lost anyway', async () => {
    expect(await run('multileader', {}, '4000 cut EU,c1; 8000 heal; 11000')).toMatchInlineSnapshot(`
      [
        "You cut off EU and c1 from the rest → EU and US diverged: each had writes that the other lacked → 4 reads returned stale data → The acknowledged write x=13 was lost",
        "You healed everything → Anti-entropy sent EU 2 writes that it had missed → Anti-entropy sent US 2 writes that it had missed → Anti-entropy sent Asia 2 writes that it had missed → Harm that surfaced later is listed under “You cut off EU and c1 from the rest”: the acknowledged write x=13 was lost → Every region had caught up with the writes of the others → c1 read up-to-date data again",
      ]
    `)
  })

  test('an idle system is not said to have replicated or accepted anything', async () => {
    expect(await run('multileader', IDLE, '1000 sever EU,US; 4000')).toEqual([
      'You cut the link between EU and US → Each region can accept writes without waiting for the others, and anti-entropy can relay them through Asia',
    ])
    expect(await run('multileader', IDLE, '1000 cut EU,c1; 4000 heal; 7000')).toContain(
      'You cut off EU and c1 from the rest → Each region could accept writes without waiting for the others',
    )
  })

  test('a cart is read as a list of items', async () => {
    const script =
      '1000 c1 add key=cart value=jam; 2000 c1 add key=cart value=tea; 3000 c3 read key=cart; 4000'
    expect((await run('multileader', IDLE, script)).at(-1)).toMatch(/c3 got a cart containing jam and tea$/)
  })

  test('withdrawals overdraw the account locally, and wait for the home region otherwise', async () => {
    const script = '1000 cut EU,c1; 1500 c1 withdraw value=60; 1600 c2 withdraw value=60; 3000'
    const crdt = { ...IDLE, resolution: 'crdt' }
    expect(await run('multileader', crdt, script)).toMatchInlineSnapshot(`
      [
        "You cut off EU and c1 from the rest → 1 withdrawal overdrew the account → EU and US diverged: each had writes that the other lacked",
        "You withdrew $60 as c1 → Approved while only EU knew of it. It left a balance of $40 in EU",
        "You withdrew $60 as c2 → Approved while only US knew of it. It left a balance of $40 in US → It overdrew the account: with every region’s withdrawals, the balance was −$20",
      ]
    `)
    expect(await run('multileader', { ...crdt, withdrawals: 'home' }, script)).toMatchInlineSnapshot(`
      [
        "You cut off EU (the home region) and c1 from the rest → Withdrawals wait for the home region, EU, which is unreachable → 1 request waited past the client timeout",
        "You withdrew $60 as c1 → Approved while only EU knew of it. It left a balance of $40 in EU",
        "You withdrew $60 as c2 → c2 had no result within the client timeout",
      ]
    `)
  })
})

test('paxos: an adopted value, a minority and a majority of crashed acceptors', async () => {
  const script =
    '1000 c1 write key=x value=1; 1110 crash p1; 1500 c2 write key=x value=2; 4000 crash a1; 4500 c2 write key=y value=3; 7000 crash a2; 8000'
  expect(await run('paxos', IDLE, script)).toMatchInlineSnapshot(`
    [
      "You wrote x=1 as c1 → c1 had no result within the client timeout → c1 had retried at p2. Chosen: 3 of 3 acceptors accepted it",
      "You crashed p1 → x=1 was chosen when a1 and a3 accepted it, but p1 was down and could not tell the client → p2 adopted x=1, which p1 had proposed → c1 timed out on p1 and retried at p2 → 1 request waited past the client timeout → Outcome of c1’s pending write x=1: it succeeded, and the value was chosen at 1,110 ms → Requests from c1 were answered again",
      "You wrote x=2 as c2 → Declined: x=1 had been chosen",
      "You crashed a1 → No request failed: 2 of 3 acceptors still formed a majority",
      "You wrote y=3 as c2 → Chosen by a2 and a3, without a1",
      "You crashed a2 → Only 1 of 3 acceptors is available, so no new proposal can be chosen",
    ]
  `)
})

test.each([3000, 4100])('paxos: without a majority from %i ms, overdue requests lower availability', (ms) => {
  const session = play(open('paxos/sandbox'), `${ms} crash a1; ${ms + 300} cut a2; ${ms + 3300}`)
  const { availability, errorRate } = session.state.frame.clients!.outcome
  expect(errorRate).toBe(0)
  expect(availability).toBeLessThan(0.9)
})

test('gossip: a member shows how many it lists as alive', () => {
  const { nodes } = play(open('gossip/sandbox'), '4000 cut n1,n2; 11000').state.frame.cluster
  expect(nodes.slice(0, 5).map(({ value }) => value)).toEqual(['2/5', '2/5', '3/5', '3/5', '3/5'])
})

test('paxos: a restarted acceptor says what it recovered or forgot', async () => {
  const restart = async (script: string, broken: string[] = []) => {
    const session = open('paxos/sandbox', { settings: IDLE })
    session.setAtStart({ broken })
    return (await told(play(session, `${script}; 3000 restart a3; 4000`))).at(-1)
  }
  const write = '1000 c1 write key=x value=1'
  expect([
    await restart('2000 crash a3'),
    await restart(`${write}; 2000 crash a3`),
    await restart(`${write}; 2000 crash a3`, ['skipsFsync']),
    await restart(`${write}; 1500 c1 write key=y value=2; 2000 wipe a3`),
  ]).toMatchInlineSnapshot(`
    [
      "You restarted a3 → a3 had no promises or accepted values to recover → Every proposer reaches every acceptor",
      "You restarted a3 → a3 recovered promises and accepted values from disk → Every proposer reaches every acceptor",
      "You restarted a3 → a3 had lost all acceptor state and forgotten accepting x=1 → Every proposer reaches every acceptor → No harm to clients has been traced to a deliberate bug (“Acceptors reply without fsync”), which had begun to change the run by 1,250 ms",
      "You restarted a3 → a3 had lost all acceptor state and forgotten accepting y=2 and 1 other value → Every proposer reaches every acceptor",
    ]
  `)
})

test('paxos: both values of a register count as chosen', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('#/paxos/power-failure?off=skipsFsync')
  await lab.predict('skip')
  await lab.seek({ to: 'end' })
  expect((await lab.outcome()).details).toMatchObject({ conflicts: 1, valuesChosen: 2 })
})

test('paxos: dueling proposers are a stuck system', async () => {
  const session = open('paxos/dueling-proposers')
  const place = scenarioOf(SIMS, session.document)
  const world = createWorld(specOfRun(place, session.document))
  const listStuck = () => account.conditions!(world as never).filter(({ tone }) => tone === 'stuck')
  world.advanceTo(1)
  while (listStuck().length === 0 && world.step(place.scenario.durationUs));
  expect(listStuck()[0]?.text).toBe('p1 and p2 [keep|kept] preempting each other’s ballots for x (livelock)')
})

test('gossip: a crash is detected, a cut link is bypassed, and a paused member is a false positive', async () => {
  const script =
    '2000 crash n3; 2300 c1 lookup; 8000 restart n3; 12000 sever n1,n2; 16000 pause n4; 21000 resume n4; 24000'
  expect(await run('gossip', {}, script)).toMatchInlineSnapshot(`
    [
      "You crashed n3 → n1 suspected n3 → No request failed → n1 declared n3 dead → c1 refreshed its list from n1 and stopped using n3 → All 4 remaining members listed n3 as dead",
      "You looked up the instances → c1 got a list of 5 instances, including n3, which was down",
      "You restarted n3 → n3 restarted with a fresh list, in which every member was alive → n3 rejoined with a higher incarnation number → All running members listed each other as alive again → c1 refreshed its list from n1 and added n3 back → No request failed, and every member listed all the others as alive",
      "You cut the link between n1 and n2 → No request failed: indirect probes could bypass the faulty link, which guarded against false suspicion → n2 reached n1 with an indirect probe through n3 → 11 more indirect probes succeeded",
      "You paused n4 → n5 suspected n4 → n5 declared n4 dead → 1 false positive: a live member was declared dead → 1 request ended with an unknown outcome → Requests succeeded again → c1 refreshed its list from n1 and stopped using n4",
      "You resumed n4 → n4 rejoined with a higher incarnation number → n4’s refutation reached n3, the last member that listed it as dead → A reply from n4 reached c1 after its timeout → c1 refreshed its list from n1 and added n4 back → No request failed since this action, and indirect probes can bypass the faulty link, which guards against false suspicion",
    ]
  `)
})

test('a rare wrong answer that first occurred at startup is not blamed on a harmless fault', async () => {
  const line = 'k1 + stock + card + courier + c*3'
  const { document, nudge } = drawTrial('transactions', 129, [
    { line, settings: { protocol: 'orchestrated', workloadEveryUs: 100_000 } },
  ])
  const session = openDocument({ ...document, added: nudge })
  expect(await told(play(session, '8000'))).toMatchInlineSnapshot(`
    [
      "You slowed c2’s disk to 3 ms per fsync → No harm to clients was traced to this",
    ]
  `)
})
