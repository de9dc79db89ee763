// The reasons on the stage of the gossip cluster.

import { expect, test } from 'vitest'
import { cutInboundLinks } from '../../src/kit/chaos/partitions.ts'
import { between } from '../../src/kit/index.ts'
import { crash, expectNoReasons, reasonsAfter } from './experiment.ts'

const LINK = '#/gossip/sandbox?dice=2&v=3'

test.each(['', '&set=suspicionUs:0', '&set=indirectProbes:0', '&set=cacheTtlUs:0'])(
  'a healthy sandbox has no reasons%s',
  (settings) => expectNoReasons(LINK + settings),
)

test('a member that receives nothing is named as the source of suspicion, and its peers refute it', async () => {
  const cut = { kind: 'cut', ...cutInboundLinks('n3', ['n1', 'n2', 'n3', 'n4', 'n5']) } as const
  expect(await reasonsAfter(LINK, [[2_400, cut]], 4_000)).toEqual(
    expect.arrayContaining([
      'n3 can send but hears no acks, so it accuses healthy peers. It never hears that it is accused, so it cannot refute',
      'n3 first suspected n1 at 3.6 s, after a failed probe, and gossip told n2, n4 and n5. n1’s refutation is still spreading',
      'n5 hears that it is listed as suspect, and refutes that with incarnation 1: only a higher one wins',
    ]),
  )
})

test.each([
  [2_010, 'Nobody is told that n2 has stopped: it stays alive in every list until a probe of it fails'],
  [
    3_200,
    expect.stringMatching(
      /^n\d first suspected n2 at .* n2 has 1,500 ms to refute before it is declared dead$/,
    ),
  ],
  [3_200, 'c1 gets its list from n1, which includes n2 until it is declared dead'],
  [9_000, expect.stringMatching(/gossip told .* n2 did not refute in time, so it was declared dead$/)],
])('%i ms into a run in which n2 crashes: “%s”', async (atMs, reason) => {
  expect(await reasonsAfter(LINK, [[2_000, crash('n2')]], atMs)).toContainEqual(reason)
})

test('gossip is not said to have crossed a partition', async () => {
  const links = between(['n3'], ['n1', 'n2', 'n4', 'n5', 'c1'])
  const reasons = await reasonsAfter(
    LINK,
    [
      [2_300, { kind: 'cut', name: 'cut', links }],
      [2_300, crash('n5')],
    ],
    8_000,
  )
  expect(reasons).toContainEqual(expect.stringMatching(/^n[124] suspected n5 .* gossip told/))
})

test('a false death is traced to the member that first declared it, until it is refuted', async () => {
  const steps = [
    [2_900, { kind: 'cut', ...cutInboundLinks('n3', ['n1', 'n2', 'n3', 'n4', 'n5', 'c1']) }],
  ] as const
  const link = `${LINK}&set=suspicionUs:0`
  const early = await reasonsAfter(link, steps, 5_900)
  expect(early).toContain(
    'n3 first declared n5 dead at 5.1 s, after a failed probe, and gossip told n1 and n2. n5 can refute only once it hears this',
  )
  expect(early.join()).not.toContain('suspect')
  expect(await reasonsAfter(link, steps, 12_000)).toEqual([
    'n3 receives no messages, so it cannot refute. It does not probe peers that it lists as dead, and their higher incarnations override its claims',
  ])
})

test.each([
  [
    ['n1'],
    ['n2'],
    'Direct pings between n1 and n2 fail, but a probe still succeeds if a helper relays the ack',
  ],
  [['c1'], ['n2'], 'c1 cannot reach n2, but n1 can, so n2 stays on the list that c1 gets'],
  [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
    'Probes of n1 and n2 cannot get across the cut and back. n3’s side lists them as dead, and needs no majority for that',
  ],
])('a cut between %s and %s names the rule that applies', async (a, b, reason) => {
  const cut = { kind: 'cut', name: 'cut', links: between(a, b) } as const
  expect(await reasonsAfter(LINK, [[2_900, cut]], 12_000)).toContain(reason)
})
