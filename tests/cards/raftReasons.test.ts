// The reasons on the stage of Raft.

import { expect, test } from 'vitest'
import { between, cutInboundLinks } from '../../src/kit/chaos/partitions.ts'
import { crash, expectNoReasons, reasonsAfter, restart, type Step } from './experiment.ts'

const LINK = '#/raft/sandbox-2?dice=2&v=3'

const cut = (a: string[], b: string[]) => ({ kind: 'cut', name: 'partition', links: between(a, b) }) as const

const DEAF_LEADER: Step[] = [
  [2_400, { kind: 'cut', ...cutInboundLinks('n1', ['n1', 'n2', 'n3', 'n4', 'n5']) }],
]
const SPLIT: Step[] = [[2_400, cut(['n1', 'n2', 'Alice'], ['n3', 'n4', 'n5', 'Bob'])]]
const CRASH: Step[] = [[2_400, crash('n1')]]

test.each(['', '&set=reads:local', '&set=preVote:true&set=checkQuorum:true'])(
  'a settled healthy sandbox has no reasons%s',
  (settings) => expectNoReasons(LINK + settings, 5_000),
)

test.each<[string, string, Step[], number]>([
  [
    'n1’s heartbeats still reach n2, n3, n4 and n5 and reset their timers, so they start no election',
    '',
    DEAF_LEADER,
    7_900,
  ],
  [
    'n1 cannot commit a write or confirm a read without a majority, and has no recent ack from n2, n3, n4 and n5. Without CheckQuorum, it does not step down',
    '',
    DEAF_LEADER,
    7_900,
  ],
  [
    'n1 has not heard of term 2, so it still acts as leader, but no majority follows it. The logs diverge at #4: n1 has x=1 from term 1, n4 has no-op from term 2',
    '',
    SPLIT,
    5_900,
  ],
  ['Only the leader can commit a write, and Alice is cut off from n4', '', SPLIT, 5_900],
  [
    'n1 discarded the uncommitted x=1 (#4 to #9, with retries) to match the leader’s log',
    '',
    [...SPLIT, [5_900, { kind: 'heal' }]],
    12_000,
  ],
  [
    'Heartbeats from n1 are overdue at n2, n3, n4 and n5, but an election starts only when a timer runs out',
    '',
    CRASH,
    2_850,
  ],
  [
    'n2 replaced n1 with no acked write lost: each was on a majority, and a vote requires an up-to-date log',
    '',
    CRASH,
    9_000,
  ],
  [
    'n4 can get votes only from itself and n5, and needs 3. Each new attempt raises its term',
    '',
    [...CRASH, [2_400, crash('n2')], [2_400, crash('n3')]],
    6_000,
  ],
  [
    'n1 must sync new entries before it sends any more messages, and each sync takes 500 ms',
    '',
    [[2_400, { kind: 'slowDisk', node: 'n1', syncUs: 500_000 }]],
    5_000,
  ],
])('“%s”', async (reason, settings, steps, atMs) => {
  expect(await reasonsAfter(LINK + settings, steps, atMs)).toContain(reason)
})

test('a leader with a full disk says why it transferred its leadership', async () => {
  const fill = { kind: 'degrade', name: 'short of disk space', node: 'n1', plan: { logLimit: 3 } } as const
  expect(await reasonsAfter(LINK, [[2_200, fill]], 6_900)).toContain(
    'n1 could not append a write to its full disk, so it transferred leadership to n2. It still cannot store new entries',
  )
})

test('an old leader that no client can reach is not said to serve reads', async () => {
  const steps: Step[] = [[2_400, cut(['n1'], ['n2', 'n3', 'n4', 'n5', 'Alice', 'Bob'])]]
  expect(await reasonsAfter(`${LINK}&set=reads:local`, steps, 5_600)).toContainEqual(
    expect.stringContaining('still acts as leader, but no client can reach it, so it serves no stale reads'),
  )
})

/** “Crash the leader in the middle of its next write”, which fires on Alice's x=1. */
const MID_WRITE = `${LINK}&x=zLY09CsMwDIWvIjSrYLshIVuhh-ggNBisEkHqgmNooPTutUPG9_c9ZsaXpUexqrdwncMQJqQwj5MbRvLkCLNHEfr-iIW416NlpEvPXHPwXuK2QF0UVo1JC1g-VMOmVeH9BKsbZN0rfPoNtuH51Lhe5A8`

test.each([
  [3_300, 'No other log has x=1'],
  [5_490, 'A client retry added x=1 as #6: the log order is the order of arrival at n4'],
])('a crash names the unsynced write that it lost, at %i ms', async (atMs, fate) => {
  expect(await reasonsAfter(MID_WRITE, [], atMs)).toContain(
    `n1 had appended x=1 in memory but crashed before the disk sync, so it lost it. ${fate}`,
  )
})

test('a write to a crashed leader was never received', async () => {
  expect(await reasonsAfter(MID_WRITE, [], 3_300)).toContain(
    'n1 was already down and never received x=6. Bob waits out a 500 ms timeout',
  )
})

test('a restarted server without a leader says why it has applied nothing', async () => {
  const crashes = ['n1', 'n2', 'n3', 'n4'].map((id): Step => [2_400, crash(id)])
  expect(await reasonsAfter(LINK, [...crashes, [3_000, restart('n2')]], 6_000)).toContainEqual(
    expect.stringContaining(
      'The commit index is not saved on disk, so n2 cannot apply its log until a leader sends it',
    ),
  )
})
