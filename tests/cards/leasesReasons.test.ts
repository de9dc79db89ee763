// The reasons on the stage of the distributed lock.

import { expect, test } from 'vitest'
import { crash, expectNoReasons, frameAfter, reasonsAfter, restart, wipe } from './experiment.ts'

const LINK = '#/leases/sandbox?dice=2&v=3'
/** Without fencing, w2 is paused just before its write and resumed after its lease. */
const OVERWRITE =
  '#/leases/sandbox?dice=2&set=storage:nothing&x=zLY07DsIwFASvYr16kfwjIVQ5AQ0FheUCIoe4wJYSSyks350XQTuzmnXO0SvMeQ2PNZYwamVkZweCNqrr5QUKGrRr8nC0aII594O0FhLmxz1qg2PNpc8zJsJJsZUHq7SFUmJ6b3StrR2N-x7LtIiSxS2LOaSJLfH6f8w55f0X&v=3'

test.each(['', '&set=storage:nothing', '&set=ttlUs:500000', '&set=ttlUs:5000000'])(
  'a healthy sandbox has no reasons%s',
  (settings) => expectNoReasons(LINK + settings),
)

test('a reset token counter is explained until it has caught up', async () => {
  const steps = [
    [5_700, wipe('lock')],
    [6_000, restart('lock')],
  ] as const
  expect(await reasonsAfter(LINK, steps, 6_400)).toEqual(
    expect.arrayContaining([
      'lock’s disk lost the token counter, which had reached 6, so old tokens are issued again, one per grant',
      'w2 reads with token 1, but file has seen the newer token 6, so it rejects the read',
    ]),
  )
  expect(await reasonsAfter(LINK, steps, 7_500)).toContain(
    'lock lost its token counter and issued tokens up to 6 twice, which is unsafe. The counter has caught up, so new tokens pass the fencing check',
  )
  expect(await reasonsAfter(LINK, steps, 20_000)).toEqual([])
})

test('a holder that waits for the storage says why it blocks the others', async () => {
  expect(await reasonsAfter(LINK, [[3_000, crash('file')]], 5_000)).toContain(
    'w1 keeps renewing its lease while it waits for file, which blocks other workers',
  )
})

test('writes that the storage lost stay explained, and are counted once', async () => {
  expect(
    await reasonsAfter(
      LINK,
      [
        [5_000, wipe('file')],
        [5_500, restart('file')],
      ],
      20_000,
    ),
  ).toEqual([
    'file’s disk lost 10 acknowledged writes. It has no replica, and a lock does not protect against that',
  ])
})

test('an overwrite by a stale holder stays explained', async () => {
  expect(await reasonsAfter(OVERWRITE, [], 15_000)).toEqual([
    'file accepted w2’s write of 4 (token 2), based on an old read. It overwrote 5 newer updates',
  ])
})

test('a paused lock server does not blame the holder', async () => {
  const reasons = await reasonsAfter(LINK, [[3_000, { kind: 'pause', node: 'lock' }]], 3_100)
  expect(reasons).toContain(
    'lock is the only lock server: while it is paused, no lease is granted or renewed',
  )
  expect(reasons.join()).not.toContain('dead or slow')
})

test('a write that fencing rejected stays explained for 10 s', async () => {
  const fenced = OVERWRITE.replace('&set=storage:nothing', '')
  expect(await reasonsAfter(fenced, [], 12_000)).toEqual([
    expect.stringMatching(/^At [\d.]+ s, file rejected w2’s token 2 because it had seen token \d+: fencing/),
  ])
  expect(await reasonsAfter(fenced, [], 25_000)).toEqual([])
})

test('leases that are shorter than the round trips are explained', async () => {
  const latency = { kind: 'uniform', minUs: 150_000, maxUs: 300_000 } as const
  const steps = [[2_200, { kind: 'latency', links: 'all', latency }]] as const
  const reasons = await reasonsAfter(`${LINK}&set=ttlUs:500000`, steps, 7_000)
  expect(reasons.find((reason) => reason.includes('without a write'))).toMatchInlineSnapshot(
    `"5 leases ended without a write. A worker counts the 500 ms from its request, and must get the grant and read the file, or renew, in that time"`,
  )
})

test('the write that overwrote others stays on the storage’s card after newer writes', async () => {
  const { cluster } = await frameAfter(OVERWRITE, [], 7_000)
  const writes = cluster.nodes.find(({ id }) => id === 'file')!.parts![1]!
  expect(
    writes.kind === 'table' && writes.rows.map(({ key, state }) => `${key} ${state ?? 'kept'}`),
  ).toMatchInlineSnapshot(`
    [
      "v11 file=6 kept",
      "v9 file=4 kept",
    ]
  `)
})

test('a lease that a wiped lock server forgot is not said to be over', async () => {
  const link =
    '#/leases/sandbox?dice=2&set=ttlUs:5000000&x=zLY67DoMwDEV_JfLsSrFDeXTqP3ToEGWgyC1RKUgkFQPi32sq5M3nXh977-Ehz2mW-xyzXNm6hooSkB2Vla2RkBEWhoAeegYkqhzXFveBYeregHn-imKL3DTOFQroQCHguqFXqJpPG0fAE_2rulshSc5xfCW4rNu2C25LzF1v8mTOJplB2iSg4eMpvUYh_AA&v=3'
  expect(await reasonsAfter(link, [], 4_900)).toContain(
    'The lock server lost w2’s lease with its disk, but w2 will not check it again before it writes',
  )
})
