// The reasons on the stage of multi-leader replication.

import { expect, test } from 'vitest'
import { expectNoReasons, reasonsAfter, type Step } from './experiment.ts'

const LINK = '#/multileader/sandbox?dice=2&v=3'

const SKEW: Step[] = [[2_400, { kind: 'clock', node: 'US', offsetUs: -2_000_000, driftPpm: 0 }]]

// With concurrent writes, even a healthy run has conflicts to explain.
test('a healthy sandbox has no reasons before its first conflict', () => expectNoReasons(LINK, 100, 2_100))

test.each<[string, string, Step[], number]>([
  [
    'US stamps writes with a clock that is behind, so they can lose to older writes from other regions',
    '',
    SKEW,
    6_900,
  ],
  ['EU discards x=11 and keeps x=13, because 4,492 ms is earlier than 6,101 ms', '', SKEW, 6_900],
  [
    'c2’s acked “x=11” is lost. Clock skew gave it a lower timestamp than the write that it should have replaced',
    '',
    SKEW,
    12_000,
  ],
  [
    'This strategy uses logical clocks, so a wrong wall clock has no effect',
    '&set=resolution:lamport',
    SKEW,
    3_000,
  ],
])('“%s”', async (reason, settings, steps, atMs) => {
  expect(await reasonsAfter(LINK + settings, steps, atMs)).toContain(reason)
})
