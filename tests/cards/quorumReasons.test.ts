// The reasons on the stage of quorum replication.

import { expect, test } from 'vitest'
import { between } from '../../src/kit/chaos/partitions.ts'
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
    'Alice’s x=1 was stored nowhere: a write first reads the current version, and that found no quorum',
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
