// The account of the sharded store explains quorums, losses and the end of a rebalance.

import { expect, test } from 'vitest'
import { recordMisroute } from '../../../sims/hashing/observer/routes.ts'
import { open, play, type Setup } from '../../lab/explain/account/runs.ts'
import { accountText } from '../accountText.ts'

async function tell(script: string, setup: Setup = {}): Promise<string> {
  const { actions } = await play(open('hashing/sandbox', setup), script).account()
  const lines = actions.flatMap(({ consequences }) => consequences)
  return lines.map(({ text, mechanism }) => `${text} ${mechanism ?? ''}`).join('\n')
}

test('a coordinator that lacks its quorum is the reason for a wait', async () => {
  expect(await tell('2000 crash B; 6000', { settings: { copies: 2 } })).toMatch(
    /needed 2 of its 2 replicas, but B had crashed/,
  )
})

test('a rebalance is told as finished', async () => {
  expect(await tell('2000 D join; 4000')).toMatch(/Rebalancing finished\. \d+ of 12 keys moved to D/)
})

test('a loss names the wiped disk', async () => {
  expect(await tell('2000 wipe B; 3000')).toContain('The last copy was on B’s disk, which was wiped')
})

test('a member can be removed after its disk was wiped', () => {
  const session = play(open('hashing/sandbox'), '2000 wipe B; 2100')
  expect(session.menu('B').map(({ id }) => id)).toContain('remove')
})

test('a rebalance with replicas counts the new replicas as well as the primaries', async () => {
  expect(await tell('2000 B leave; 4000', { settings: { copies: 2 } })).toMatch(
    /A and C took on replicas of \d+ of 12 keys, and \d+ changed primary/,
  )
})

test('a coordinator that times out on a slow network is the reason for a wait', async () => {
  expect(await tell('2000 lag A,B 70; 2001 lag A,C 70; 8000', { settings: { copies: 3 } })).toContain(
    'the coordinating node timed out before enough of the key’s owners replied',
  )
})

test('clients keep routing when the directory loses its disk', async () => {
  expect(await tell('2000 wipe dir; 4000')).toContain('routed requests by their own copy')
})

test('a key that stays with its owner during a rebalance has no old or new owner', async () => {
  const text = await tell('2000 D join; 2050 crash A; 5000', { seed: '5' })
  expect(text).toContain('A, which had cumin, had crashed')
  expect(text).not.toContain('new owner during rebalancing')
})

test('a cut between stores is harmless while clients reach every owner', async () => {
  expect(await tell('2000 sever A,B; 5000')).toContain('still reachable from a client')
})

test('a loss names the wiped disk even if the node restarts at once', async () => {
  expect(await tell('2100 wipe B; 2200 restart B; 4000')).toContain('was on B’s disk')
})

test('a wait with a quorum available is traced to the choice of coordinator', async () => {
  expect(await tell('2000 crash C; 6000', { settings: { copies: 3 } })).toMatch(
    /got no reply from C \(down\)\..* In the end A answered/,
  )
})

test('hash mod N reports the keys that move between the old nodes', async () => {
  expect(await tell('2000 D join; 4000', { settings: { scheme: 'modulo' } })).toMatch(
    /Hash mod N moved \d+ of them between nodes that neither joined nor left/,
  )
})

test('a rejoin is reported however long the node had to wait for the directory', async () => {
  const session = play(open('hashing/sandbox'), '2000')
  session.injectAll(null, [{ kind: 'cut', name: 'C muted', links: [['C', 'dir']] }])
  session.injectAll(null, [{ kind: 'tell', node: 'dir', order: { name: 'remove', node: 'C' } }])
  const text = JSON.stringify(await play(session, '5000 heal; 6000').account())
  expect(text).toContain('C asked to rejoin, but had to wait for the directory')
  expect(text).toContain('C rejoined after its removal')
})

test('rebalancing does not wait for a node that crashed after every member had confirmed', async () => {
  const text = await tell('2130 dir weigh node=A weight=2; 2190 crash B; 4000', { seed: '3100' })
  expect(text).toContain('Rebalancing finished')
  expect(text).not.toMatch(/Rebalancing wait/)
})

test('a crashed node that was removed does not explain a later coordinator timeout', async () => {
  const setup = { seed: '4422', settings: { copies: 2 } }
  const text = await accountText('hashing', '2270 wipe B; 5120 dir remove node=B; 13000', setup)
  expect(text).toContain('can also happen without any fault')
  expect(text).toContain('the coordinating node timed out before enough of the key’s owners replied')
  expect(text).not.toContain('the last attempt went unanswered')
})

test('a wipe is said to lose no data only if replicas survive', async () => {
  expect(await tell('2000 wipe B; 3000', { settings: { copies: 2 } })).toContain('Wiping B lost no data')
  expect(await tell('2000 wipe B; 3000')).not.toContain('lost no data')
})

test('a read from a former owner names the outdated cluster map', async () => {
  const setup = { seed: '1407', settings: { scheme: 'modulo' }, broken: ['noForwarding'] }
  expect(await accountText('hashing', '2000 sever c1,dir; 3000 D join; 5000', setup)).toContain(
    'outdated cluster map 1 to B',
  )
})

test('a cut between members stalls a rebalance', async () => {
  expect(await tell('2000 sever C,D; 2100 D join; 5000')).toContain('D needs a list of keys from C')
})

test('a lost key that is written again is not told as recovered', async () => {
  const text = await tell('2500 wipe A; 7000 restart A; 11000', { seed: '2407', settings: { tokens: 64 } })
  expect(text).toContain('5 keys lost their last copy; new values were later written to 3 of them')
  expect(text).toContain('The last copy of cherry, clove, leek, oat and cumin was on A’s disk')
})

test('a rewritten key can be lost again, even before its acknowledgment arrives', async () => {
  const text = await tell('2000 wipe B; 2100 restart B; 6000 wipe B; 7000')
  expect(text).toContain('The last copy of kiwi and clove was')
  expect(text).toContain('while the acknowledgment was on its way')
})

test('a read of the value that replaced a lost one is not stale', async () => {
  expect(await tell('2000 wipe B; 2100 restart B; 7000')).not.toContain('read clove=10')
})

test('a new cluster map says how many keys it reassigns', async () => {
  expect(await tell('2000 D join; 2060 crash B; 3000')).toContain('with a new owner for 3 of 12 keys')
})

test('rewritten keys do not make an unrelated fault look like a cause', async () => {
  const script = '1500 crash F; 2000 wipe B; 2100 restart B; 6000 wipe B; 6100 restart B; 9000'
  expect(await tell(script)).not.toContain('contributed')
})

test('a wipe while the acknowledgment is in flight violates nothing, and a rewritten key can be lost again', async () => {
  const text = await tell('2000 wipe B; 2100 restart B; 6000 wipe B; 9000')
  expect(text).toContain('2 acknowledged writes were lost')
  expect(text).not.toContain('Guarantee violated')
})

test('a read of a value that was written after a loss is fresh', async () => {
  const text = await accountText('hashing', '2500 D join; 7000', { broken: ['dropsEarly'] })
  expect(text).toContain('Guarantee violated: The acknowledged write clove=3')
  expect(text).not.toMatch(/A read of clove|read clove=10/)
})

test('a crashed node that has the last copy of a key is named', async () => {
  expect(await tell('2000 wipe A; 3000 crash C; 4000', { settings: { copies: 2 } })).toMatch(
    /only remaining copy of .* was on C/,
  )
})

test('only the latest misrouted operations are kept', () => {
  const truth = { misrouted: {} }
  for (let id = 0; id < 1000; id++) recordMisroute(truth, id, { attempt: '', node: 'A', epoch: 1 })
  expect(Object.keys(truth.misrouted)).toEqual(Array.from({ length: 256 }, (_, i) => String(744 + i)))
})

test.each([
  ['2000 dir weigh node=B weight=0.5; 4000', {}, 'at least one position'],
  ['2000 D join; 6000', { bytesPerSecond: 10_000 }, 'busy transferring keys'],
  ['2000 cut c1; 4000', {}, 'cannot get a reply from any member'],
])('"%s" with %j is explained by "%s"', async (script, settings, expected) => {
  expect(await accountText('hashing', script, { settings })).toContain(expected)
})
