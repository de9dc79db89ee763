// A CDN serves an object until it expires or is invalidated.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { need } from '../../../design/designs.ts'
import { run } from './requestFlows/running.ts'

const behind = (edge: string): string =>
  `edge: ${edge}; api: service [workers=32]; db: database; users -> edge -> api -> db`

function staleShare(design: Parameters<typeof run>[0]): number {
  const { outcome, world } = run(design, 10)
  expect(world.violations).toEqual([])
  return outcome.staleReads! / outcome.succeeded
}

test('a longer TTL gives more stale reads', () => {
  const [short, long] = ['1s', '1min'].map((ttl) => staleShare(behind(`cdn [ttl=${ttl}]`)))
  expect(short).toBeGreaterThan(0.03)
  expect(long).toBeGreaterThan(2 * short!)
})

test('free text gets the same CDN', async () => {
  const { board } = need(await sim.designs.importDesign('users -> cloudfront -> api -> postgres'))
  expect(staleShare(board.design)).toBeGreaterThan(0.2)
})

test.each(['cdn [write-policy=cache-aside]', 'cdn * 2 [broadcast-invalidation]', 'cache'])(
  'a write invalidates a %s',
  (edge) => {
    expect(staleShare(behind(edge))).toBe(0)
  },
)

test('a step of a flow purges the object', () => {
  const design = (purge: string): string => `edge: cdn; api: service [workers=32]; db: database
    flow read from users { users -> edge -> api -> db }
    flow write from users [rate=10/s, writes=100%] { users -> edge -> api -> db; ${purge} }`
  expect(staleShare(design(''))).toBeGreaterThan(0.2)
  expect(staleShare(design('api -> edge.write'))).toBeLessThan(0.02)
})

test('a write costs no hit, even without a database behind the CDN', () => {
  const { requests } = run(
    'edge: cdn; api: service; flow f from users [writes=50%, keys=1] { users -> edge -> api }',
    5,
  )
  expect(requests('api') / requests('edge')).toBeLessThan(0.6)
})

test.each(['api -> c; api -> db', 'flow f from users [writes=10%] { users -> api -> c; api -> db }'])(
  'the caller of a TTL-only cache does not invalidate it: %s',
  (calls) => {
    const design = `api: service; c: cache [write-policy=ttl-only]; db: database; users -> api; ${calls}`
    expect(staleShare(design)).toBeGreaterThan(0.2)
  },
)
