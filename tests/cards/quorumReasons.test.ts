// The reasons on the stage of quorum replication.

import { expect, test } from 'vitest'
import { between } from '../../src/kit/chaos/partitions.ts'
import type { Order } from '../../src/kit/index.ts'
import { crash, expectNoReasons, frameAfter, listReasons, reasonsAfter, type Step } from './experiment.ts'

const LINK = '#/quorum/sandbox-2?dice=2&v=3'

const cut = (a: string[], b: string[]) => ({ kind: 'cut', name: 'partition', links: between(a, b) }) as const

const SPLIT: Step[] = [[2_400, cut(['n1', 'Alice'], ['n2', 'n3', 'n4', 'Bob'])]]
const TWO_DOWN: Step[] = [
  [2_400, crash('n2')],
  [2_400, crash('n3')],
]

test.each([''])('a settled healthy sandbox has no reasons%s', (settings) =>
  expectNoReasons(LINK + settings, 1_000),
)

test.each<[string, string, Step[], number]>([
  [
    'x=5 and x=10 both got version 5. The writer’s ID breaks the tie, in favor of x=10',
    '&set=r:1&set=writeBack:false&set=w:1',
    SPLIT,
    6_900,
  ],
  [
    'Alice’s read at 5.8 s missed x=8. With N=3, R=1 and W=1, read and write quorums need not overlap',
    '&set=r:1&set=writeBack:false&set=w:1',
    SPLIT,
    6_900,
  ],
  [
    'A strict quorum counts only the home replicas of x (n1, n2 and n3), so n4 cannot stand in',
    '',
    TWO_DOWN,
    5_400,
  ],
  [
    'Alice’s write x=1 was rejected at 3.7 s and stored nowhere: it first reads the current version, and fewer than R=2 replicas replied',
    '',
    TWO_DOWN,
    5_400,
  ],
])('“%s”', async (reason, settings, steps, atMs) => {
  expect(await reasonsAfter(LINK + settings, steps, atMs)).toContain(reason)
})

test('a later write with a lower version is explained, and not drawn as stale', async () => {
  const frame = await frameAfter(
    `${LINK}&set=r:1&set=writeBack:false&set=w:1`,
    SPLIT.map(([, command]) => [2_200, command]),
    5_560,
  )
  expect(listReasons(frame)).toContain(
    'x=8 was acked after x=5, but has the lower version: each side counts only the writes that it sees. The higher version wins a merge',
  )
  expect(frame.cluster.nodes.find(({ id }) => id === 'n3')?.detail).toBe('acked later, but x=5 outranks it')
})

test('a request’s own consistency level is named as the reason for its success', async () => {
  const order = (order: Order) => ({ kind: 'tell', node: 'Alice', order }) as const
  const steps: Step[] = [
    ...TWO_DOWN,
    [2_400, order({ name: 'read', key: 'x', level: 'quorum' })],
    [2_400, order({ name: 'write', key: 'x', value: 3, level: 'any' })],
  ]
  const reasons = await reasonsAfter(LINK, steps, 5_400)
  expect(reasons).toContainEqual(
    expect.stringContaining(
      'Alice’s write x=3 used level “any”, which overrides W=2: it needed 1 ack, and even a hint counts',
    ),
  )
  expect(reasons.join()).not.toMatch(/W=1|cannot stand in/)
})
