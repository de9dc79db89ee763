// Every way of entering a design takes real numbers as they are typed, and names the limit that a design is past.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { offeredRateOf } from '../../../../src/design/offeredLoad.ts'
import { formatQuantity, tokenize } from '../../../../src/design/options/quantity.ts'
import { need } from '../../../design/designs.ts'

const diagram = (users: string, api: string, db = 'Postgres') =>
  `flowchart LR\n u["${users}"] --> a["${api}"] --> d[("${db}")]`
const designText = (users: string, api: string, db = '') =>
  `design 5\nusers: users [${users}]\napi: service ${api}\ndb: database ${db}\nusers -> api -> db`

async function read(text: string) {
  const { design } = need(await sim.designs.importDesign(text)).board
  const [users, api, db] = design.components
  return {
    perS: offeredRateOf(design),
    keys: users.options.keys,
    servers: api.count,
    shards: db.options.shards,
    error: sim.designs.describe(design).problem?.error,
  }
}

test.each([
  designText('rate=1M req/s, keys=10B', '* 1.5k', '[shards=100]'),
  'users (1M req/s, 10B keys) -> api (1,500 servers) -> db (100 shards)',
  diagram('Users (1M req/s, 10B keys)', 'API x1,500', 'Postgres (100 shards)'),
  diagram('Users 1M req/s (10 billion keys)', 'API 1.5k servers', 'Postgres 100 shards'),
])('%s is read as typed', async (text) => {
  expect(await read(text)).toEqual({ perS: 1e6, keys: 1e10, servers: 1_500, shards: 100, error: undefined })
})

test.each([
  'users (200M daily users) -> api -> db',
  '200M users -> api -> db',
  diagram('200M daily users', 'API'),
  diagram('Users (200 million DAU)', 'API'),
])('%s is read as daily users', async (text) => {
  expect((await read(text)).perS).toBe(Math.round((200e6 * 10 * 2) / 86_400))
})

test.each([
  [designText('rate=20M/s', '* 800'), { perS: 20e6 }, /10M/],
  ['users (1M req/s) -> api x200000 -> db', { servers: 200_000 }, /100,000/],
  [diagram('Users (20M req/s)', 'API'), { perS: 20e6 }, /10M/],
  [diagram('Users', 'API', 'Postgres (2,000 shards)'), { shards: 2_000 }, /1000/],
])('%s is past a limit, and is not lowered to it', async (text, typed, limit) => {
  expect(await read(text)).toMatchObject({ ...typed, error: expect.stringMatching(limit) })
})

test('managed products warn at a million requests per second, and can be raised to serve them', async () => {
  const listOverloaded = async (lambda: string, s3: string) => {
    const text = `design 5\nusers: users [rate=1M/s]\nfn: lambda ${lambda}\nfiles: s3 ${s3}\nusers -> fn -> files`
    const { notices } = sim.designs.nodesOf(need(await sim.designs.importDesign(text)).board.design)
    return notices.filter(({ severity }) => severity === 'warning').map(({ component }) => component)
  }
  expect(await listOverloaded('', '')).toEqual(['fn', 'files'])
  expect(await listOverloaded('[concurrency-limit=300k]', '[workers=300k]')).toEqual([])
})

test('a field shows a large number so that it reads back exactly', () => {
  const values = [999_999, 1e6, 1_070_000, 1_234_567, 9_990_000_000, 1e10]
  expect(values.map((value) => tokenize(formatQuantity('count', value))[0].value)).toEqual(values)
})
