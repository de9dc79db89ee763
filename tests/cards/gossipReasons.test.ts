// The reasons on the stage of the gossip cluster.

import { expect, test } from 'vitest'
import { deaf } from '../../src/kit/index.ts'
import { crash, expectNoReasons, reasonsAfter } from './experiment.ts'

const LINK = '#/gossip/sandbox?dice=2&v=3'

test.each(['', '&set=suspicionUs:0', '&set=indirectProbes:0', '&set=cacheTtlUs:0'])(
  'a healthy sandbox has no reasons%s',
  (settings) => expectNoReasons(LINK + settings),
)

test('a member that receives nothing is named as the source of suspicion, and its peers refute it', async () => {
  const cut = { kind: 'cut', ...deaf('n3', ['n1', 'n2', 'n3', 'n4', 'n5']) } as const
  expect(await reasonsAfter(LINK, [[2_400, cut]], 4_000)).toEqual(
    expect.arrayContaining([
      'n3 receives nothing, so it gossips that healthy peers are suspect, and never learns that it must refute',
      'n5 hears that it is listed as suspect, and refutes that with incarnation 1: a higher incarnation wins',
    ]),
  )
})

test.each([
  [2_010, 'Nobody is told that n2 has stopped: it stays alive in every list until a probe of it fails'],
  [3_200, 'n2 missed a probe. It is only a suspect until the 1,500 ms suspicion timeout ends'],
  [3_200, 'c1 gets its list from n1, which includes n2 until it is declared dead'],
  [9_000, 'n2 missed a probe and did not refute the suspicion in time, so it was declared dead'],
])('%i ms into a run in which n2 crashes: “%s”', async (atMs, reason) => {
  expect(await reasonsAfter(LINK, [[2_000, crash('n2')]], atMs)).toContain(reason)
})
