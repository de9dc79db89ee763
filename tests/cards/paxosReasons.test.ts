// The reasons on the stage of Paxos.

import { expect, test } from 'vitest'
import { crash, expectNoReasons, reasonsAfter, type Step } from './experiment.ts'

const LINK = '#/paxos/sandbox-2?dice=2&v=3'

const ONE_DOWN: Step[] = [[2_400, crash('a1')]]
const TWO_DOWN: Step[] = [...ONE_DOWN, [3_000, crash('a3')]]

test.each([''])('a settled healthy sandbox has no reasons%s', (settings) =>
  expectNoReasons(LINK + settings, 1_000),
)

test.each<[string, string, Step[], number]>([
  ['Choosing a value takes 2 of 3 acceptors, and 2 are running without a1', '', ONE_DOWN, 3_000],
  ['Choosing a value takes 2 of 3 acceptors, and only 1 can reply', '', TWO_DOWN, 5_900],
  [
    'Each register is a separate Paxos instance: p1 is working on r3 and r6 at the same time',
    '',
    TWO_DOWN,
    5_900,
  ],
])('“%s”', async (reason, settings, steps, atMs) => {
  expect(await reasonsAfter(LINK + settings, steps, atMs)).toContain(reason)
})
