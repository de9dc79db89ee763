// The account of the sharded store explains quorums, losses and the end of a rebalance.

import { expect, test } from 'vitest'
import { open, play, type Setup } from '../../lab/explain/account/runs.ts'

async function tell(script: string, setup: Setup = {}): Promise<string> {
  const { actions } = await play(open('hashing/sandbox', setup), script).account()
  const lines = actions.flatMap(({ consequences }) => consequences)
  return lines.map(({ text, mechanism }) => `${text} ${mechanism ?? ''}`).join('\n')
}

test('a coordinator that lacks its quorum is the reason for a wait', async () => {
  expect(await tell('2000 crash B; 6000', { settings: { copies: 2 } })).toMatch(
    /needs 2 of its 2 replicas, but B has crashed/,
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
