// The reasons on the stage of primary-backup replication.

import { expect, test } from 'vitest'
import { between, cutInboundLinks } from '../../src/kit/chaos/partitions.ts'
import { crash, expectNoReasons, frameAfter, reasonsAfter, restart, type Step } from './experiment.ts'

const LINK = '#/replication/sandbox-2?dice=2&v=3'

const cut = (a: string[], b: string[]) => ({ kind: 'cut', name: 'partition', links: between(a, b) }) as const

const SPLIT: Step[] = [
  [2_400, cut(['n1', 'Alice'], ['n2', 'n3', 'm', 'Bob'])],
  [6_900, { kind: 'heal' }],
]
const PAUSE: Step[] = [[2_400, { kind: 'pause', node: 'n1' }]]
const NO_CLIENTS: Step[] = [[2_400, cut(['n1'], ['Alice', 'Bob'])]]

test.each(['', '&set=acks:one', '&set=acks:all', '&set=whenCutOff:answer'])(
  'a settled healthy sandbox has no reasons%s',
  (settings) => expectNoReasons(LINK + settings, 4_000),
)

test.each<[string, string, Step[], number]>([
  [
    'Acked x=1 is lost: async replication replies OK before copying, and n2 took over without it. Only writes accepted after a lease expired are merged',
    '&set=whenCutOff:answer',
    SPLIT,
    7_600,
  ],
  [
    'Alice’s read at 6.9 s missed x=10: n1 did not have it. In AP mode, nodes keep answering while their copies diverge',
    '&set=whenCutOff:answer',
    SPLIT,
    7_600,
  ],
  ['n1’s lease has expired, so it cannot act as the primary when it resumes', '', PAUSE, 5_400],
  [
    'n1 has no lease, so it rejects a write or consistent read from Alice',
    '',
    [...PAUSE, [5_400, { kind: 'resume', node: 'n1' }]],
    5_700,
  ],
  [
    'n2 had every acked write when it took over: a write is acked only after it is replicated',
    '&set=acks:all',
    [[2_400, crash('n1')]],
    5_000,
  ],
  ['n1’s heartbeats still reach m before the timeout, so m keeps it as the primary', '', NO_CLIENTS, 5_000],
  ['Only the primary can serve this request, and Bob is cut off from n1', '', NO_CLIENTS, 5_000],
])('“%s”', async (reason, settings, steps, atMs) => {
  expect(await reasonsAfter(LINK + settings, steps, atMs)).toContain(reason)
})

test('a fence lists the members that it counts, although a smaller group was announced', async () => {
  const deafReplica: Step = [2_400, { kind: 'cut', ...cutInboundLinks('n3', ['n1', 'n2', 'n3', 'm']) }]
  const link = `${LINK}&set=acks:one`
  const managerAt = async (steps: Step[], atMs: number) =>
    (await frameAfter(link, steps, atMs)).cluster.nodes.find(({ id }) => id === 'm')!
  let atMs = 4_900
  while ((await managerAt([deafReplica], atMs)).detail !== 'waits until n1 is ready' && atMs < 7_000)
    atMs += 50
  expect(atMs).toBeLessThan(7_000)
  const manager = await managerAt(
    [deafReplica, [atMs, { kind: 'heal' }], [atMs, crash('n1')], [atMs, crash('n2')]],
    10_000,
  )
  expect(manager.detail).toBe('fence: 1 of 3 replied, needs 2')
  expect(manager.parts).toContainEqual(expect.objectContaining({ title: 'members', total: 3 }))
  expect(manager.reason).toBe(
    'm cannot promote n3 yet: an acked write may be on only 2 of 3 members, so it takes 2 answers to be sure of finding it',
  )
})

test('a stale read names its replica, and bystanders make room for it', async () => {
  const latency = { kind: 'uniform', minUs: 330_000, maxUs: 330_000 } as const
  const steps: Step[] = [
    [2_200, cut(['n1'], ['n2'])],
    [2_200, { kind: 'latency', links: between(['n1'], ['n3']), latency }],
  ]
  const reasons = await reasonsAfter(`${LINK}&set=reads:anywhere`, steps, 8_990)
  expect(reasons).toContainEqual(
    expect.stringMatching(/^Bob’s read at 8.\d s missed x=7: n3 had not applied it yet/),
  )
  expect(reasons.length).toBeLessThanOrEqual(4)
})

test.each<[string, string, Step[], number]>([
  [
    'n2 was removed from the group: at 4.8 s, n1 reported two lease periods without an ack from it. It must catch up to rejoin, but still serves any-replica reads',
    '&set=reads:anywhere',
    [[2_400, cut(['n1'], ['n2'])]],
    9_000,
  ],
  [
    'n3 was removed from the group: at 3.5 s, the manager timed out waiting for its heartbeat',
    '',
    [[2_400, crash('n3')]],
    9_000,
  ],
  [
    'm promoted n2 after n1 timed out at 3.5 s: no other member that answered had a more up-to-date log',
    '',
    [[2_400, crash('n1')]],
    9_000,
  ],
])('the trigger outlasts its note: “%s”', async (reason, settings, steps, atMs) => {
  expect(await reasonsAfter(LINK + settings, steps, atMs)).toContain(reason)
})

test('a write that its client retries at the new primary is not lost, even at its old index', async () => {
  const unheard = ['n2', 'n3', 'm', 'Alice', 'Bob'].map((to) => ['n1', to] as const)
  const frame = await frameAfter(
    LINK,
    [[2_392, { kind: 'cut', name: 'n1 not heard', links: unheard }]],
    6_000,
  )
  expect(frame.clients!.outcome.lostWrites).toBe(0)
})

test('a restarted replica says why its value went back', async () => {
  const steps: Step[] = [
    [2_400, crash('n2')],
    [2_400, crash('n3')],
    [4_000, crash('n1')],
    [4_050, restart('n2')],
  ]
  expect(await reasonsAfter(`${LINK}&set=acks:one`, steps, 7_000)).toContain(
    'n2 restarted, and the commit index on its disk is 1: it is saved only with the next write. So x=4 (#2) stays unapplied until a primary confirms it',
  )
})

test('a local read names the replica that it waits for', async () => {
  const steps: Step[] = [
    [2_392, { kind: 'slow', node: 'n3', serviceUs: 70_000 }],
    [2_392, cut(['n2'], ['n1', 'n3', 'm', 'Alice', 'Bob'])],
  ]
  expect(await reasonsAfter(`${LINK}&set=reads:anywhere`, steps, 5_490)).toEqual(
    expect.arrayContaining([
      'Alice’s local read went to n2, which is cut off. A client tries the next node only after a 600 ms timeout',
      expect.stringContaining('not renewed in time, so it refuses writes. Local reads need no lease'),
    ]),
  )
})

test('a primary that no client can reach is not said to accept writes', async () => {
  const steps: Step[] = [[2_400, cut(['n1'], ['n2', 'n3', 'm', 'Alice', 'Bob'])]]
  expect(await reasonsAfter(`${LINK}&set=whenCutOff:answer`, steps, 5_900)).toContain(
    'In AP mode n1 would accept writes without a lease, but no client can reach it, so it has none to merge',
  )
})
