// Designs on the command line and in the package's API.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { type Scorecard, sweep } from '../../src/cli/api.ts'
import { documentFrom } from '../../src/cli/source.ts'
import { findComponent } from '../../src/design/design.ts'
import { drawio, MODEL, png } from '../design/import/samples.ts'
import { canvas, design, openShop, SHOP_FILE, SHOP_TEXT } from '../document/shop.ts'
import { netsplit } from './netsplit.ts'
import { spawnBuilt } from './spawn.ts'

const SLOW = { timeout: 120_000 }
const SHOP = ['load', '--design', SHOP_FILE]
const folder = mkdtempSync(join(tmpdir(), 'netsplit-design-'))
afterAll(() => rmSync(folder, { recursive: true }))

function save(name: string, text: string | Uint8Array): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const json = async (...args: string[]) => JSON.parse((await netsplit([...args, '--json'])).out)
const spawnJson = async (...args: string[]) => JSON.parse((await spawnBuilt([...args, '--json'])).out)
const fingerprintOf = async (...args: string[]) => (await json('run', ...args, '--until', '1s')).fingerprint

test('every way to pass a design gives the run that the page has', SLOW, async () => {
  const { frame } = await (await openShop()).seek({ us: 1_000_000 })
  const saved = (await netsplit(['export', ...SHOP, '--as', 'run', '--until', '1s'])).out
  expect(JSON.parse(saved)).toMatchObject({ v: 9, design, canvas })
  for (const source of [
    SHOP,
    [SHOP_FILE],
    ['load', '--cluster', SHOP_TEXT],
    [save('bare.json', JSON.stringify(design))],
    [save('imported.json', JSON.stringify(await json('import', SHOP_FILE)))],
    [save('shop.run.json', saved)],
  ])
    expect(await fingerprintOf(...source), source.join(' ')).toBe(frame.fingerprint)
})

const BACKED_UP = [
  'load',
  '--until',
  '6s',
  '--cluster',
  'design 3\nusers: users; db: store [snapshot-interval=2s]; users -> db',
]
const withIncidents = (...incidents: string[]) => [
  'run',
  ...BACKED_UP,
  ...incidents.flatMap((each) => ['--incident', each]),
]

test.each([[['badDelete.db@3s']], [['loseDisks.db@3s', 'loseDisks.db@3.5s']]])(
  'run reports the cost of a restore after %s',
  async (incidents) => {
    const { outcome, account } = await json(...withIncidents(...incidents, 'restore.db@4s'))
    expect(outcome.details.rpoMs).toBeCloseTo(1000, -1)
    expect(outcome.details.rtoMs).toBeGreaterThan(1000)
    expect(account.summary.result.text).toBe(`${outcome.lostWrites} acknowledged writes lost`)
    expect(JSON.stringify(account)).toContain('has completed the restore')
  },
)

test.each([
  ['try hotKey, badDelete.db', ['delete@1s']],
  ['needs a time', ['restore.db']],
  ['raise --until', ['restore.db@7s']],
  ['already running', ['restore.db@3s', 'restore.db@3001ms']],
])('--incident is refused: %s', async (error, incidents) => {
  expect(await netsplit(withIncidents(...incidents))).toMatchObject({
    status: 2,
    out: '',
    err: expect.stringContaining(error),
  })
})

test('run reports each flow', async () => {
  const { outcome, components } = await json('run', ...SHOP, '--until', '2s')
  const { out } = await netsplit(['run', ...SHOP, '--until', '2s'])
  expect(outcome.flows).toHaveLength(2)
  for (const { name, requests, confirmed } of outcome.flows)
    expect(out).toMatch(new RegExp(`^ +${requests} +${confirmed} .* ${name}$`, 'm'))
  expect(components).toContainEqual(expect.objectContaining({ name: 'db', kind: 'store' }))
})

test('a diagram runs with its guesses shown, and imports as text with the same run', async () => {
  const file = save('a.mmd', 'flowchart LR\n  n1(["users"]) --> n2["api"] --> n3[("Orders")]\n')
  const { status, err } = await netsplit(['run', file, '--until', '1s'])
  expect(status).toBe(0)
  expect(err).toMatch(/guess: "Orders": database[\s\S]*design 5/)
  const { out } = await netsplit(['import', file])
  expect(await fingerprintOf(save('a.txt', out))).toBe(await fingerprintOf(file))
  expect((await netsplit(['import', SHOP_FILE, '--mermaid'])).out).toMatch(/^flowchart/)
})

test('import shows the request rate of each component', async () => {
  const file = save('split.mmd', 'graph LR;U["Users (90 req/s)"] --> gateway --> a & b')
  const { out, err } = await netsplit(['import', file, '--json'])
  expect(JSON.parse(out).loads.map(({ rate }: { rate: number }) => rate)).toEqual([90, 90, 45, 45])
  expect(err).toContain('b: 45 req/s')
})

test('import reads the chosen page of an editable PNG', async () => {
  const file = save(
    'two.drawio.png',
    png(['tEXtmxfile\0', Buffer.from(encodeURIComponent(drawio('', MODEL)))]),
  )
  for (const page of ['2', 'Take 2'])
    expect(findComponent((await json('import', file, '--page', page)).design, 'Carts')?.kind).toBe('cache')
  expect(await netsplit(['import', file, '--page', '3'])).toMatchObject({
    status: 2,
    err: expect.stringContaining('Take 2'),
  })
})

test.each([
  'flowchart LR\nU[Users] --> A[API]\nA -.-> M[Mailer 2s]\nA --> K[Kafka] --> W[Worker] --> D[(Postgres)]',
  'users -> api:80 -> kafka -> worker -> dynamodb',
  SHOP_TEXT,
])('--cluster and --design give the same run for %j', async (text) => {
  const exported = (...args: string[]) =>
    netsplit(['export', 'load', '--as', 'run', '--until', '1s', ...args])
  const inline = await exported('--cluster', text)
  expect(inline).toEqual(await exported('--design', save('same.txt', text)))
  expect(JSON.parse(inline.out)).toMatchObject({
    v: 9,
    design: { version: 5 },
    fingerprint: expect.any(String),
  })
})

test.each([
  [['run', save('typo.txt', SHOP_TEXT.replace('workers', 'wrkers'))], 'typo.txt:3:19: '],
  [
    ['run', save('cycle.txt', 'design 3\nu: users\na: service\nb: service\nu -> a -> b -> a')],
    /cycle.txt:[34]:1: /,
  ],
  [['import', save('cut.excalidraw', '{"type":"excalidraw","elements":[')], 'cut.excalidraw:1:'],
  [['import', save('empty.txt', '')], 'empty.txt:1:1: '],
  [['import', save('comments.txt', '\n# To do\n')], 'comments.txt:1:1: '],
  [['run', 'load', '--design', save('empty.txt', '')], 'empty.txt:1:1: '],
  [['run', 'load', '--design', join(folder, 'missing')], 'cannot be read'],
  [['run', 'raft', '--design', SHOP_FILE], 'raft/own does not accept a design'],
  [['run', ...SHOP, '--cluster', 'users -> api'], 'cannot be combined'],
  [['sweep', ...SHOP, '--seeds', '1', '--any-cluster'], 'leave out --design'],
])('bad input %# exits with 2', async (args, message) => {
  const { status, out, err } = await netsplit(args)
  expect([status, out]).toEqual([2, ''])
  expect(err).toMatch(message)
})

test('verify and knee take a design', SLOW, async () => {
  expect((await json('verify', ...SHOP)).same).toBe(true)
  const narrow = save('narrow.txt', SHOP_TEXT.replace('payments: service', 'payments: service [workers=1]'))
  expect((await netsplit(['knee', 'load', '--design', narrow])).out.split('\n\n')[1]).toContain('payments')
})

test('break finds a lost write and a safer design, both with the flows and the canvas', SLOW, async () => {
  const { link, safer } = await spawnJson(
    'break',
    ...SHOP,
    '--target',
    'lostWrite',
    '--budget',
    '150k',
    '--faults',
    'pause,crash',
  )
  expect(await documentFrom(link)).toMatchObject({ design, canvas })
  const fixed = await documentFrom(safer.link)
  expect(fixed).toMatchObject({ design: { flows: design.flows }, canvas })
  expect(findComponent(fixed.design!, 'db')!.options.replication).toMatch(/^(semi-)?sync$/)
})

test('the API sweeps a board, and its links keep it', SLOW, async () => {
  const { harmLinks } = await sweep('load', {
    design: { design, canvas },
    seeds: [1, 1],
    chaos: true,
    ms: 8000,
  })
  const link = Object.values(harmLinks)[0]!
  expect(await documentFrom(link)).toMatchObject({ design, canvas })
  expect((await json('replay', link)).same).toBe(true)
})

test('each Watch link opens the graded design on its canvas', SLOW, async () => {
  const card: Scorecard = await spawnJson('grade', 'load/rate-limiter', '--design', SHOP_FILE)
  const links = card.requirements.flatMap(({ watch }) => watch?.link ?? [])
  expect(links).toHaveLength(2)
  const positions = { users: canvas.positions.shoppers, api: canvas.positions.api }
  for (const link of links)
    expect(await documentFrom(link)).toMatchObject({ design: card.design, canvas: { ...canvas, positions } })
})

test('the command that reproduces a violation keeps --design', SLOW, async () => {
  const text =
    'design 3\nu: users; a: service [errors=100%]\nu -> a [retries=3, retry-budget=10%]\nflow f from u { u -> a }'
  const file = save('retry storm.txt', text)
  const options = ['--seeds', '1', '--until', '3s', '--switch', 'retriesFreely']
  const { violations } = await spawnJson('sweep', 'load', '--design', file, ...options)
  expect(violations[0].reproduce).toContain(`sweep load --seeds 1 --design '${file}'`)
})
