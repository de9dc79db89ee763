// The reasons on the stage of the event log and its read models.

import { expect, test } from 'vitest'
import { between } from '../../src/kit/index.ts'
import { crash, expectNoReasons, frameAfter, reasonsAfter, restart, wipe } from './experiment.ts'

const LINK = '#/events/sandbox?dice=2&v=3'
/** r1 crashes between applying an event and committing its offset. */
const APPLIED_TWICE =
  '#/events/sandbox?dice=2&set=commit:after&set=looksAtNumber:false&x=zLY1BCsMgEEWvEmY9gmNKDF21uUKXgwtJpRFaA3WgC_HuVZLt-_z3mBk-8bl4Wbeb0bO14wXQzHYiPSKhRvgSOGTYDCARGWunRungDktFbnPX-JgAVf_ozgrkIBLTK8O11Nodj19snUH24S7qHXwWtac1QDuc7WYk5_4&v=3'

test.each(['', '&set=commit:before', '&set=commit:after&set=looksAtNumber:false', '&set=reads:writer'])(
  'a healthy sandbox has no reasons%s',
  (settings) => expectNoReasons(LINK + settings),
)

test('an event that was applied twice stays explained', async () => {
  expect(await reasonsAfter(APPLIED_TWICE, [], 15_000)).toEqual([
    'r1 applied #5 but crashed before committing its offset, so it fetched and applied it again',
  ])
})

test('a recovery is explained even before the sandbox’s first successful write', async () => {
  expect(
    await reasonsAfter(
      LINK,
      [
        [1_000, wipe('r1')],
        [1_100, restart('r1')],
      ],
      1_200,
    ),
  ).toContain('r1 starts from its disk, with events up to 0 applied, and fetches those after offset 0')
})

test('a read model that is cut off says why its reads are stale', async () => {
  const cut = { kind: 'cut', name: 'r1 from w', links: between(['r1'], ['w']) } as const
  expect(await reasonsAfter(LINK, [[2_000, cut]], 6_000)).toEqual([
    'r1 cannot fetch new events from w, and keeps retrying. It still answers reads, from its stale copy',
  ])
  expect(await reasonsAfter(`${LINK}&set=reads:writer`, [[2_000, cut]], 6_000)).toEqual([
    'r1 cannot fetch new events from w, and keeps retrying. Reads go to the writer, so they are not stale',
  ])
})

test('events that the log lost stay explained in a read model until it is rebuilt', async () => {
  const rebuild = { kind: 'tell', node: 'r2', order: { name: 'rebuild' } } as const
  const steps = [
    [5_000, wipe('w')],
    [5_500, restart('w')],
    [8_000, rebuild],
  ] as const
  expect((await frameAfter(LINK, [], 5_000)).cluster.nodes[0]!.headline!.text).toBe('9')
  expect(await reasonsAfter(LINK, steps, 20_000)).toEqual([
    'w’s disk lost 9 acknowledged events. The log has no replica, and their numbers are reused',
    'r1 applied events that the log has lost, in place of the new ones. Only a rebuild corrects it',
  ])
})

test('a crashed read model says why commands still succeed', async () => {
  expect(await reasonsAfter(LINK, [[2_000, crash('r1')]], 6_000)).toContain(
    'Commands do not wait for read models. The log keeps every event, so r1 will resume after its committed offset, and apply each event exactly once',
  )
})

test('only the balance with a repeated event is marked as wrong', async () => {
  const { nodes } = (await frameAfter(APPLIED_TWICE, [], 15_000)).cluster
  const marked = nodes.filter(({ parts }) => JSON.stringify(parts?.[0] ?? '').includes('"lost"'))
  expect(marked.map(({ id }) => id)).toEqual(['r1'])
})
