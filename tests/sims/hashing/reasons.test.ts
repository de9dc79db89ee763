// What the stage says about why a sharded store behaves as it does.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/hashing/sim.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import type { NodePicture } from '../../../src/kit/pictures/picture.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'

const lab = createLocalLab([sim])

async function run(settings: string, ...commands: [ms: number, Command][]): Promise<void> {
  await lab.open(`#/hashing/sandbox?dice=2${settings}`)
  for (const [ms, command] of commands) {
    await lab.seek({ us: ms * 1000 })
    await lab.inject(command)
  }
}

async function cardsAt(ms: number): Promise<Record<string, NodePicture>> {
  const { frame } = await lab.seek({ us: ms * 1000 })
  return Object.fromEntries(frame.cluster.nodes.map((node) => [node.id, node]))
}

test.each(['', '&set=copies:2', '&set=copies:3&set=tokens:64', '&set=scheme:modulo'])(
  'a healthy sandbox has no callouts (%s)',
  async (settings) => {
    await run(settings)
    for (let ms = 500; ms < 15_000; ms += 130)
      expect(Object.values(await cardsAt(ms)).filter(({ reason, decisions }) => reason || decisions)).toEqual(
        [],
      )
  },
)

test('a joining node counts down to the retry that ends its wait', async () => {
  await run(
    '',
    [2_400, { kind: 'tell', node: 'D', order: { name: 'join' } }],
    [2_500, { kind: 'crash', node: 'B' }],
    [6_900, { kind: 'restart', node: 'B' }],
  )
  const { D } = await cardsAt(9_400)
  expect(D!.reason).toBe(
    'D cannot finish without the key list of every old member. It retries only on a timer, with exponential backoff',
  )
  const retryMs = 9_400 + 1000 * Number(/^asks B again in (.+) s$/.exec(D!.detail!)![1])
  expect((await cardsAt(retryMs - 150)).D!.detail).toMatch(/^asks B again/)
  expect((await cardsAt(retryMs + 500)).D!.headline!.text).toBe('3')
})

test('a removed node shows no share of the ring, and says why it comes back', async () => {
  const links = ['A', 'B', 'dir', 'c1'].flatMap((id): [string, string][] => [
    [id, 'C'],
    ['C', id],
  ])
  await run(
    '&set=tokens:6',
    [3_400, { kind: 'cut', name: 'C cut off', links }],
    [4_400, { kind: 'tell', node: 'dir', order: { name: 'remove', node: 'C' } }],
    [5_900, { kind: 'heal' }],
  )
  const { A, B, C } = await cardsAt(5_800)
  expect([A!.role, B!.role, C!.role]).toEqual(['44% of ring', '56% of ring', 'shard'])
  expect(C!.reason).toBe('Map 2 removes C, but C has not received it and still has map 1')
  expect((await cardsAt(9_400)).C!.reason).toBe(
    'C was removed but never told to leave, so it asked to rejoin as soon as it saw a map without itself',
  )
})

test('a node that leaves when told to is not said to rejoin', async () => {
  await run('', [2_000, { kind: 'tell', node: 'C', order: { name: 'leave' } }])
  expect((await cardsAt(3_000)).C!.reason).toBeUndefined()
})

test('a crashed replica states the quorum, and a wiped one how its copies return', async () => {
  await run(
    '&set=copies:3',
    [2_000, { kind: 'crash', node: 'B', loseDisk: true }],
    [3_000, { kind: 'restart', node: 'B' }],
  )
  expect((await cardsAt(2_500)).B!.reason).toBe(
    'Each request needs 2 of 3 replicas, so it can succeed without B. No node takes over for B until it is removed by hand',
  )
  expect((await cardsAt(4_000)).B!.reason).toBe(
    'There is no background repair: B gets cherry and 10 more back only on a read (read repair) or a write',
  )
})

test('the directory says why it refuses to let a node leave', async () => {
  await run('&set=copies:3', [2_000, { kind: 'tell', node: 'C', order: { name: 'leave' } }])
  expect((await cardsAt(3_000)).dir!.decisions!.map(({ text }) => text)).toEqual([
    'C cannot leave: each key needs 3 replicas, and too few nodes would remain',
  ])
})

const crash = (node: string): Command => ({ kind: 'crash', node })
const cut = (from: string, to: string): Command => ({ kind: 'cut', name: 'one way', links: [[from, to]] })

test.each<[number, Command[], string]>([
  [
    3,
    [crash('A'), crash('B')],
    'Each request needs 2 of 3 replicas, so it fails for a key that has 2 of them on A, B',
  ],
  [
    2,
    [cut('c1', 'A')],
    'Clients cannot reach A, but other nodes can. Any replica of a key can coordinate a retry',
  ],
  [1, [cut('A', 'B')], 'Clients go straight to a key’s owner, so A needs B only when keys move'],
])('with %i replicas, %j is explained', async (copies, faults, reason) => {
  await run(`&set=copies:${copies}`, ...faults.map((fault): [number, Command] => [2_000, fault]))
  expect((await cardsAt(3_000)).A!.reason).toBe(reason)
})

test('after two wipes, keys that survive elsewhere are told apart from lost keys', async () => {
  await run(
    '&set=copies:2&set=tokens:6',
    [3_900, { kind: 'crash', node: 'B', loseDisk: true }],
    [3_900, { kind: 'crash', node: 'C', loseDisk: true }],
    [4_800, { kind: 'restart', node: 'B' }],
    [4_800, { kind: 'restart', node: 'C' }],
  )
  expect((await cardsAt(7_700)).B!.reason).toMatchInlineSnapshot(
    `"There is no background repair: B gets mint back only on a read (read repair) or a write. No node has mango and 4 more: only a new write recreates a lost key"`,
  )
})

test.each<[string, Command, string]>([
  [
    'B',
    { kind: 'tell', node: 'C', order: { name: 'leave' } },
    'C asked to leave, and was taken off the map at 2.0 s',
  ],
  [
    'C',
    { kind: 'tell', node: 'dir', order: { name: 'remove', node: 'C' } },
    'C was removed by hand at 2.0 s',
  ],
])('with %s down, the directory tells leaving from removal', async (down, command, reason) => {
  await run('', [2_000, crash(down)], [2_000, command])
  expect((await cardsAt(15_000)).dir!.reason).toContain(reason)
})

test('a spare that was told to join is joining at once, so “Add a node” takes the next one', async () => {
  await run('')
  await cardsAt(2_900)
  const { frame } = await lab.inject({ kind: 'tell', node: 'D', order: { name: 'join' } })
  const joining = frame.cluster.nodes.filter(({ role }) => role === 'joining')
  expect(joining.map(({ id }) => id)).toEqual(['D'])
})

test('a move that cannot rely on a wiped source says so', async () => {
  await run(
    '&set=copies:2',
    [1_000, { kind: 'crash', node: 'A', loseDisk: true }],
    [1_100, { kind: 'restart', node: 'A' }],
    [1_900, cut('B', 'D')],
    [2_000, { kind: 'tell', node: 'D', order: { name: 'join' } }],
  )
  expect((await cardsAt(5_000)).D!.reason).toContain('that of a wiped node may be incomplete')
  expect(JSON.stringify(await lab.whyNot())).toContain('the list from A may be incomplete after a wipe')
})
