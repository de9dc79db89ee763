// Checks that "What happened" gives the mechanism of each harm in the multileader system.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

const explain = (script: string) =>
  explained(play(open('multileader', { settings: { workloadEveryUs: 0 } }), script))

test('a stale read and a lost write name the regions involved', async () => {
  const text = await explain(
    '2000 cut n1,c1; 2500 c1 write key=x value=7; 3000 c2 read key=x; 3500 c2 write key=x value=8; 5000 heal; 7000',
  )
  expect(text).toContain('n2 answered c2 before it had x=7 from n1, because the link between them was cut')
  expect(text).toContain('n1 accepted x=7 and n2 accepted x=8, each without seeing the other write')
})

test('a write to a crashed region never takes effect', async () => {
  expect(await explain('2000 crash n2; 2100 c2 write key=x value=7; 6000')).toContain('It never took effect')
})

test('a stale read names a cut that healed just after it', async () => {
  const text = await explain(
    '2000 cut n1,c1; 2500 c1 write key=x value=7; 3010 c2 read key=x; 3120 heal; 5000',
  )
  expect(text).toContain('n2 answered c2 before it had x=7 from n1, because the link between them was cut')
})

test('a request that was sent to a crashed region says so after the restart', async () => {
  const text = await explain('2000 crash n2; 2050 c2 read key=x; 2120 restart n2; 5000')
  expect(text).toContain('c2’s read got no reply from n2 (down)')
})

test('a stale read names the region whose write it missed when another wrote the same value', async () => {
  const writes = '2200 c1 write key=x value=7; 2200.5 c2 write key=x value=7'
  const session = open('multileader', { line: 'n*3 + c*3', settings: { workloadEveryUs: 0 } })
  const text = await explained(play(session, `2000 cut n1,c1; ${writes}; 3000 c3 read key=x; 5000`))
  expect(text).toContain('n3 answered c3 before it had x=7 from n1, because the link between them was cut')
})

test('a lost write names the clock that lowered its timestamp', async () => {
  const text = await explain(
    '2000 skew n2 -1500; 3000 c1 write key=x value=7; 3020 c2 write key=x value=8; 5000',
  )
  expect(text).toContain('n2’s clock was 1,500 ms behind, and x=8 lost with a timestamp of')
})

test('a stale read after a heal says why the region missed the write', async () => {
  const text = await explain(
    '2000 cut n1,c1; 2500 c1 write key=x value=7; 3200 heal; 3210 c2 read key=x; 5000',
  )
  expect(text).toContain('n2 was cut off from n1 when that write was sent, and had not caught up yet')
})

test('an overdraft names the unseen withdrawal, and a declined withdrawal gives the balance', async () => {
  const withdrawals = '2200 c1 withdraw value=60; 2500 c2 withdraw value=70; 3000 c1 withdraw value=50'
  const text = await explain(`2000 cut n1,c1; ${withdrawals}; 4000`)
  expect(text).toContain('from its own balance of $100, without having seen “withdraw $60” from n1')
  expect(text).toContain('the true balance was −$30')
  expect(text).toContain('Declined: the balance in n1 was $40')
})

test('every write that was lost with a cart is named', async () => {
  const adds = '2200 c1 add value=tea; 2500 c1 add value=jam; 3000 c2 add value=rice'
  const text = await explain(`2000 cut n1,c1; ${adds}; 3500 heal; 6000`)
  expect(text).toContain(
    'Each write replaces the whole cart: n1 wrote [jam, tea], and n2 wrote [rice]. Also lost: “add tea” from n1',
  )
})

test('regions that diverge after a crash name the reused sequence number', async () => {
  const session = play(open('multileader', { settings: { workloadEveryUs: 0 } }), '1800')
  session.injectAll(null, [{ kind: 'lyingDisk', node: 'n1' }])
  const script =
    '2000 c1 write key=x value=7; 2500 cut n1,c1; 2600 crash n1; 2700 restart n1; 3000 c1 write key=x value=8; 3500 heal; 6000'
  expect(await explained(play(session, script))).toContain(
    'n1 lost x=7 in a crash and reused its sequence number for x=8',
  )
})

test('a lost add says that its item is still in the cart if another add put it there', async () => {
  const lose = (item: string) =>
    explain(`2000 cut n1,c1; 2200 c1 add value=tea; 3000 c2 add value=${item}; 3500 heal; 6000`)
  expect(await lose('tea')).toContain('The cart still contained tea, from a separate “add”')
  expect(await lose('jam')).not.toContain('The cart still contained')
})

test('a read that misses a recent write names the older gap that blocks it', async () => {
  const session = open('multileader', { settings: { workloadEveryUs: 0 } })
  session.setAtStart({ broken: ['noAntiEntropy'] })
  const gap = '2000 crash n2; 2200 c1 write key=x value=7; 2500 restart n2'
  const text = await explained(play(session, `${gap}; 3500 c1 write key=x value=8; 3700 c2 read key=x; 4500`))
  expect(text).toContain('before it had x=8 from n1. n2 applies writes in causal order')
})

test('a lost write says why the winning region had not seen it', async () => {
  const text = await explain(
    '2000 cut n1,c1; 2500 c1 write key=x value=7; 3500 c2 write key=x value=8; 5000 heal; 7000',
  )
  expect(text).toContain('n2 was cut off from n1 when n1 accepted x=7')
})

test('siblings from a partition are reported although the fault-free run also has a conflict', async () => {
  const settings = { resolution: 'siblings' }
  const session = open('multileader/sandbox', { seed: '7326', settings })
  const writes = '3100 c1 write key=x value=77; 3300 c2 write key=x value=88'
  const text = await explained(play(session, `2200 cut EU,c1; ${writes}; 6130 heal; 10000`))
  expect(text).toContain('US kept concurrent writes as siblings: x=10|11')
})

test('a stale read says so if its cart looks the same as with the missed write', async () => {
  const text = await explain(
    '2000 c1 remove value=jam; 2500 wipe n1; 3000 restart n1; 3010 c1 read key=cart; 5000',
  )
  expect(text).toContain('The read counts as stale, although its cart had no jam')
})

test('a heal says when the regions have caught up', async () => {
  const text = await explain('2000 cut n1,c1; 2500 c1 write key=x value=7; 4000 heal; 6000')
  expect(text).toMatch(/healed everything.*Every region had caught up/)
})

test('a read at a wiped region does not say that the write had yet to arrive', async () => {
  const session = open('multileader', { settings: { workloadEveryUs: 0 } })
  const script = '2000 c1 write key=x value=7; 2600 wipe n2; 3100 restart n2; 3110 c2 read key=x; 5000'
  const text = await explained(play(session, script))
  expect(text).toContain(
    'n2 answered c2 without x=7 from n1. n2 lost log entries in a crash after that write',
  )
  expect(JSON.stringify(await session.account())).toContain('A restarted region serves reads at once')
})

test('a write that is lost in a crash says why it had no other copy', async () => {
  const session = open('multileader', { settings: { workloadEveryUs: 0 } })
  const script = '2000 cut n1,c1; 2500 c1 write key=x value=7; 3000 wipe n1; 5000'
  const text = await explained(play(session, script))
  expect(text).toContain('cut off from n1 when it was accepted')
})

test('a lost write names a skewed clock that has since been reset', async () => {
  const session = open('multileader', { settings: { workloadEveryUs: 0 } })
  const script =
    '2000 skew n2 -1500; 3000 c1 write key=x value=7; 3020 c2 write key=x value=8; 3500 heal; 5000'
  const text = await explained(play(session, script))
  expect(text).toContain('n2’s clock was 1,500 ms behind')
})

test('a stale read of the winning value says why it counts', async () => {
  const session = open('multileader', { settings: { workloadEveryUs: 0 } })
  const text = await explained(
    play(
      session,
      '2000 cut n1,c1; 2500 c1 write key=x value=7; 2500.5 c2 write key=x value=8; 3500 c2 read key=x; 5000',
    ),
  )
  expect(text).toContain('although last write wins would have discarded that write')
})

test('a wait for a paused region is explained as a whole', async () => {
  const session = open('multileader', { settings: { workloadEveryUs: 0 } })
  const text = await explained(play(session, '2000 pause n1; 2100 c1 read key=x; 3500 resume n1; 5000'))
  expect(text).toContain('c1 uses only its own region, and n1 was paused')
})

test('a skewed clock is not named if the earlier write lost', async () => {
  const writes = '2500 c1 write key=x value=7; 3000 c2 write key=x value=8'
  const text = await explain(`1900 skew n1 -1500; 2000 cut n1,c1; ${writes}; 4000 heal; 6000`)
  expect(text).toContain('n2’s write was later')
  expect(text).not.toContain('clock was')
})

test.each(['wallClock', 'siblings', 'crdt'])(
  'a write that a peer restores is not a duplicate (%s)',
  async (resolution) => {
    const session = play(open('multileader', { settings: { workloadEveryUs: 0, resolution } }), '1800')
    session.injectAll(null, [{ kind: 'lyingDisk', node: 'n1' }])
    const text = await explained(play(session, '2000 c1 write key=x value=7; 2600 crash n1; 3000 heal; 6000'))
    expect(text).not.toMatch(/more than once|Guarantee violated: .*Lamport/)
  },
)

test('a stale read names a missed write that changes its cart', async () => {
  const session = open('multileader/sandbox', {
    seed: '6210',
    settings: { resolution: 'siblings', workload: 'cart' },
  })
  const text = await explained(play(session, '2000 sever EU,US; 4000 crash Asia; 7500 heal; 11000'))
  expect(text).toContain('answered c3 before it had “add tea”')
  expect(text).toContain('answered c2 before it had “add rice”')
})

test.each([
  ['only its own region, and was cut off from EU', '2000 cut c1; 6000', {}],
  ['never took effect', '2000 crash EU; 2100 pause US; 6000', {}],
  ['accepted it after c1 had given up', '2000 pause EU; 6000 heal; 7000', {}],
  ['Every region had caught up', '2000 cut US,c2; 5000 wipe US; 6000 heal; 9000', {}],
  [
    'US won the tie-break',
    '2000 cut EU,c1; 2100 c1 write key=x value=1; 2300 c2 write key=x value=2; 2500 heal; 4000',
    { settings: { workloadEveryUs: 0, resolution: 'lamport' } },
  ],
  [
    'missed $20 of deposits',
    '2000 cut EU,c1; 2100 c2 deposit value=20; 3000 c1 withdraw value=110; 4000',
    {},
  ],
])('the account says “%s”', async (phrase, script, setup) => {
  expect(await accountText('multileader', script, setup)).toContain(phrase)
})
