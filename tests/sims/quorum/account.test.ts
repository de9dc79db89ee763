// Checks that "What happened" gives the mechanism of each harm in the quorum system.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

test('a rejected write names the missing replica, and is not rolled back', async () => {
  const session = open('quorum', { settings: { w: 3, workloadEveryUs: 0 } })
  const text = await explained(play(session, '2000 crash n3; 2500 c1 write key=x value=77; 5000'))
  expect(text).toContain('n1 needed 3 of 3 replicas, but n3 was down')
  expect(text).toContain('It was stored on n1 and n2 anyway')
})

test('a request to a crashed coordinator is not called lost in the network', async () => {
  const session = open('quorum', { settings: { workloadEveryUs: 0 } })
  const text = await explained(play(session, '2000 crash n1; 2100 c1 read key=x; 2200 restart n1; 5000'))
  expect(text).toContain('its coordinator, n1, was down')
})

test('a stale read names the replicas that had the write', async () => {
  const session = open('quorum', { line: 'n*3 + c*2', settings: { r: 1, w: 1, workloadEveryUs: 0 } })
  const script = '2000 cut n1,c1; 2500 c1 write key=x value=77; 3000 c2 read key=x; 5000'
  expect(await explained(play(session, script))).toContain('x=77 was acknowledged while only n1 had it')
})

test.each([
  ['later', 2800, 0, 'c1 got x=77'],
  [
    'concurrent',
    2401,
    1,
    'ranks x=6 higher although it was concurrent, so this read counts as stale. A write’s version is one above',
  ],
])('a read of an outranked write is judged by real time: a %s write', async (_, atMs, staleReads, says) => {
  const session = open('quorum', { line: 'n*3 + c*2', settings: { r: 1, w: 1, workloadEveryUs: 0 } })
  const writes = `2100 c2 write key=x value=5; 2400 c2 write key=x value=6; ${atMs} c1 write key=x value=77`
  const text = await explained(play(session, `2000 cut n1,c1; ${writes}; 3200 c1 read key=x; 5000`))
  expect(text).toContain(says)
  expect(await session.outcome()).toMatchObject({ staleReads })
})

test('an unconfirmed write that a later write replaced is not said to have left no copy', async () => {
  const session = open('quorum', { line: 'n*3 + c*2', settings: { w: 3, workloadEveryUs: 0 } })
  const writes = '2500 c1 write key=x value=77; 2800 c2 write key=x value=78'
  const text = await explained(play(session, `2000 crash n3; ${writes}; 6000`))
  expect(text).toContain('was stored anyway, and then superseded by x=78')
  expect(text).not.toContain('left no copy')
})

test('a slow replica is reported only once a quorum needs it', async () => {
  const explain = (script: string) =>
    explained(play(open('quorum', { settings: { workloadEveryUs: 0 } }), `2000 slow n3 60; ${script}; 4000`))
  expect(await explain('2450 c1 write key=x value=7')).not.toContain('slow replica')
  expect(await explain('2100 crash n2; 2450 c1 write key=x value=7')).toContain('for a slow replica (n3)')
})

test('an acknowledged write that loses to a concurrent one says so', async () => {
  const settings = { workloadEveryUs: 0, latencyMinUs: 30_000, latencyMaxUs: 30_000 }
  const session = open('quorum', { line: 'n*3 + c*2', settings })
  const script = '2000 c1 write key=x value=77; 2005 c2 write key=x value=78; 4000'
  expect(await explained(play(session, script))).toContain(
    'x=77 loses under last write wins: the concurrent write x=78',
  )
})

test('a write that a disk wipe destroys names that disk', async () => {
  const session = open('quorum', { settings: { r: 1, w: 1, workloadEveryUs: 0 } })
  const script = '2000 cut n1,c1; 2500 c1 write key=x value=77; 3500 wipe n1; 5000'
  expect(await explained(play(session, script))).toContain('Wiping n1’s disk destroyed the last copy of x=77')
})

test('a read that waits for write replies says that it is writing the value back', async () => {
  const session = open('quorum', { settings: { w: 3, workloadEveryUs: 0 } })
  const script = '2000 crash n3; 2100 c1 write key=x value=7; 3500 c1 read key=x; 4200 restart n3; 6000'
  expect(await explained(play(session, script))).toContain(
    'n1 needed 3 of 3 replicas to write the value back (a write-back waits for W), but n3 was down',
  )
})

test('an overwritten write is not called readable when a paused replica stores it late', async () => {
  const session = open('quorum', { line: 'n*3 + c*2', settings: { w: 3, workloadEveryUs: 0 } })
  const writes = '2500 c1 write key=x value=77; 2800 c2 write key=x value=78'
  const text = await explained(play(session, `2000 pause n3; ${writes}; 5000 resume n3; 7000`))
  expect(text).toContain('was stored anyway, and then superseded by x=78')
  expect(text).not.toContain('was stored on n3 anyway')
})

test('an unconfirmed write that one replica has replaced is not said to have reached only the others', async () => {
  const session = open('quorum', { line: 'n*3 + c*2', settings: { w: 3, workloadEveryUs: 0 } })
  const writes = '2500 c1 write key=x value=77; 2900 cut n2,c2; 3000 c2 write key=x value=78 level=one'
  const text = await explained(play(session, `2000 crash n3; ${writes}; 6000`))
  expect(text).toContain('n1 still had it, but another replica already had x=78')
})

test('a stale read names its coordinator, and says that one replica was enough', async () => {
  const session = open('quorum', { line: 'n*3 + c*2', settings: { r: 1, w: 1, workloadEveryUs: 0 } })
  const script = '2000 cut n1,c1; 2500 c1 write key=x value=77; 3000 c2 read key=x; 5000'
  expect(await explained(play(session, script))).toContain(
    'n2 answered c2 after reading a single replica, which did not have it',
  )
})

test('a wipe says that it destroyed no write', async () => {
  const session = open('quorum', { settings: { workloadEveryUs: 0 } })
  const script = '2000 c1 write key=x value=7; 2500 wipe n3; 4000'
  const text = await explained(play(session, script))
  expect(text).toContain('n3 lost no current write')
})

test('a timeout names its slow coordinator', async () => {
  const session = open('quorum', { settings: { workloadEveryUs: 0 } })
  const script = '2000 slow n1 600; 2500 c1 write key=x value=7; 5000'
  const text = await explained(play(session, script))
  expect(text).toContain('n1, was too slow to answer')
})

test('a read quorum that a bug lowers is quoted as lowered', async () => {
  const session = open('quorum')
  session.setAtStart({ broken: ['quorumsMiss'] })
  const text = await explained(play(session, '2000 crash n3; 5000'))
  expect(text).toContain('R=1 (lowered by the bug)')
})

test('a slow replica that the quorum does not need says so', async () => {
  const session = open('quorum', { line: 'n*3 + c*2' })
  const { actions } = await play(session, '2000 slow n3 100; 5000').account()
  const text = actions[0]!.consequences.map(({ explanation }) => explanation).join(' ')
  expect(text).toContain('only the fastest 2 of 3')
})

test('a timeout names a coordinator that crashed while it waited for replicas', async () => {
  const session = open('quorum', { settings: { w: 3, workloadEveryUs: 0 } })
  const script = '2000 slow n3 600; 2500 c1 write key=x value=7; 2900 crash n1; 5000'
  expect(await explained(play(session, script))).toContain('n1, crashed while the request was pending')
})

test('a timeout at a slow coordinator is not blamed on a crash that left a quorum', async () => {
  const session = open('quorum', { settings: { workloadEveryUs: 0 } })
  const text = await explained(play(session, '1900 crash n3; 2000 slow n1 600; 2500 c1 read key=x; 5000'))
  expect(text).toContain('n1, was too slow to answer')
  expect(text).not.toContain('n3 had crashed')
})

test('a slight slowdown is not named beside a severe one', async () => {
  const session = open('quorum', { settings: { workloadEveryUs: 0 } })
  const script = '1900 slow n1 5; 2000 slow n3 2000; 2100 crash n2; 2500 c1 read key=x; 5000'
  expect(await explained(play(session, script))).toContain('while n2 was down and n3 was slow')
})

test('a write that clock skew discards is told even if a concurrent write masks the loss', async () => {
  const session = open('quorum', { line: 'n*3 + c*2' })
  session.setAtStart({ settings: { w: 3, workloadEveryUs: 0 }, broken: ['trustsClock'] })
  const writes = '2100 c2 write key=x value=4; 3000 c1 write key=x value=9; 3001 c2 write key=x value=6'
  const again = '4000 c1 write key=x value=11; 4001 c2 write key=x value=8'
  const text = await explained(play(session, `2000 skew n2 3000; ${writes}; ${again}; 5000`))
  expect(text).toContain('No replica kept x=11 either')
  expect(text).toContain('x=9 was acknowledged, but no replica kept it → x=9 ranked below the older x=4')
})

test('a rejection names a replica with a slow disk only if it missed the deadline too', async () => {
  const tell = (syncUs: number) => {
    const session = play(open('quorum', { settings: { w: 3, r: 1, workloadEveryUs: 0 } }), '2000 crash n3')
    session.injectAll(null, [{ kind: 'slowDisk', node: 'n2', syncUs }])
    return explained(play(session, '2500 c1 write key=x value=3; 5000'))
  }
  expect(await tell(800_000)).toContain('but n3 was down and n2’s disk was too slow')
  expect(await tell(50_000)).not.toContain('disk was too slow')
})

test('a write that no replica holds is not assumed to have been stored', async () => {
  const session = open('quorum/sandbox-2', { seed: '6205' })
  const text = await explained(play(session, '2500 crash n1; 4000 crash n2; 7000 heal; 10000'))
  expect(text).toContain('was superseded by x=4, if any replica ever stored it')
})

test.each([
  ['Alice’s coordinator, n1, can reach 1 of 3', '2000 sever n1,n2,n3; 5000', {}],
  ['No client can make a round trip to its coordinator', '2000 crash n1,n2; 5000', {}],
  [
    'written without seeing the other',
    '2000 cut n1,Alice; 5500 heal; 8000',
    { settings: { r: 1, w: 1, conflicts: 'siblings' } },
  ],
  [
    'brought x up to date on n3',
    '2000 pause n3; 2100 Alice write key=x value=7; 4000 heal; 6000',
    { settings: { workloadEveryUs: 0 } },
  ],
])('the account says “%s”', async (phrase, script, setup) => {
  expect(await accountText('quorum', script, setup)).toContain(phrase)
})
