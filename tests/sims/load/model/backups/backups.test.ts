// Bad deletes and restores: their effect on each kind of database, their interplay with faults, and their errors.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { parsePayload } from '../../../../../sims/load/model/databases/payload.ts'
import { sim } from '../../../../../sims/load/sim.ts'
import type { Command, Json } from '../../../../../src/kit/index.ts'
import { createLocalLab } from '../../../../../src/lab/remote/local.ts'
import { crashAt } from '../../compile/running.ts'
import { S } from '../../running.ts'
import { designOf, stopAt } from '../requestFlows/running.ts'
import { MODES, runSteps, type Step, shop } from './running.ts'

const ARCHIVED = 'snapshot-interval=2s, archive-interval=200ms'
const DELETE_AND_RESTORE: Step[] = [
  [3, 'badDelete'],
  [3.5, 'restore'],
]

const tablesOf = ({ world }: ReturnType<typeof runSteps>) =>
  world.nodes.flatMap(({ memory }) => memory?.backup?.table ?? [])

describe.each(MODES)('replication=%s', (mode) => {
  test('without a backup, a bad delete loses every write, even after a restart', () => {
    const steps: Step[] = [
      [2, 'badDelete'],
      ...crashAt(2.5, mode === 'none' ? 'db' : 'db-1'),
      [3.5, { kind: 'heal' }],
    ]
    const result = runSteps(shop(`replication=${mode}`), 5, steps)
    expect(result.outcome.lostWrites).toBe(result.flow('buy').confirmed)
    expect(result.outcome.lostWrites).toBeGreaterThan(50)
    expect(tablesOf(result).map(({ rowCount }) => rowCount)).toEqual(mode === 'none' ? [0] : [0, 0, 0])
  })

  test('point-in-time recovery brings back the same rows, twice in a row', () => {
    const text = shop(`replication=${mode}, ${ARCHIVED}`)
    const steps: Step[] = [...DELETE_AND_RESTORE, stopAt(6.5), [7.1, 'badDelete'], [7.5, 'restore']]
    const [before, after] = [runSteps(text, 7, steps), runSteps(text, 10, steps)]
    expect(tablesOf(after).map(({ rows }) => rows)).toEqual(tablesOf(before).map(({ rows }) => rows))
    expect(after.outcome).toMatchObject({ lostWrites: 0, details: { rpoMs: 0 } })
  })

  test.each([
    ['badDelete', ARCHIVED],
    ['badDelete', 'snapshot-interval=2s'],
    ['loseDisks', ARCHIVED],
  ])('after %s with %s, a counter continues from its restored value', (incident, options) => {
    const text = `api: service; db: store [replication=${mode}, ${options}]
      flow count from users [rate=40/s, keys=1] { users -> api -> db.increment }`
    const result = runSteps(text, 8, [[3.15, incident], [3.3, { kind: 'heal' }], [3.5, 'restore'], stopAt(7)])
    const [{ rows, rowCount }] = tablesOf(result)
    const stored = Object.values<Json>(rows).at(-1)
    const lost = result.outcome.lostWrites!
    expect(mode === 'none' ? stored : parsePayload(stored).row).toMatchObject({
      value: result.flow('count').confirmed - lost,
    })
    expect([rowCount, lost === 0]).toEqual([1, incident === 'badDelete' && options === ARCHIVED])
  })

  test('a restore survives a bad network, with a cache and change data capture attached', () => {
    const text = `api: service; cache: cache; db: store [replication=${mode}, ${ARCHIVED}]; index: service
      flow buy from users [rate=30/s] { users -> api -> db.write; db ~> index }
      flow view from users [rate=30/s] { users -> api -> cache; api -> db }`
    const { outcome, world } = runSteps(text, 8, [
      [1, { kind: 'duplicate', links: 'all', probability: 0.3 }],
      [1, { kind: 'reorder', links: 'all', probability: 0.3, extraUs: 30_000 }],
      [3.4, { kind: 'loss', links: 'all', probability: 0.1 }],
      ...DELETE_AND_RESTORE,
    ])
    expect(outcome).toMatchObject({ lostWrites: 0, details: { rpoMs: 0 } })
    expect(world.violations).toEqual([])
  })
})

describe('with replication lag', () => {
  const text = shop(`replication=async, lag=300ms, ${ARCHIVED}, restore-rate=50/s`)

  test('the delete reaches the replicas late', () => {
    const statusesAt = (second: number) =>
      tablesOf(runSteps(text, second, [[3, 'badDelete']])).map(({ marker }) => marker.status)
    expect(statusesAt(3.1)).toEqual(['dropped', 'online', 'online'])
    expect(statusesAt(3.6)).toEqual(['dropped', 'dropped', 'dropped'])
  })

  test('a failover can lose the delete', () => {
    const { outcome } = runSteps(text, 6, [[3, 'badDelete'], ...crashAt(3.05, 'db-1')])
    expect(outcome.lostWrites).toBeLessThan(25)
  })

  test('a restore whose last step is lost in a failover completes again', () => {
    const rtoMs = runSteps(text, 8, DELETE_AND_RESTORE).outcome.details.rtoMs!
    const { outcome } = runSteps(text, 8, [...DELETE_AND_RESTORE, ...crashAt(3.02 + rtoMs / 1000, 'db-1')])
    expect(outcome.details.rtoMs).toBeGreaterThan(rtoMs + 200)
  })
})

test('the restore time follows from the rows to load and the writes to replay', () => {
  const text = shop(`${ARCHIVED}, restore-rate=30/s, replay-rate=20/s`)
  const { rowCount, writes } = runSteps(text, 3.6, DELETE_AND_RESTORE).node('db-backup').disk.backups.db
  const { rtoMs } = runSteps(text, 10, DELETE_AND_RESTORE).outcome.details
  expect(rtoMs! / 1000).toBeCloseTo(0.5 + rowCount / 30 + writes.length / 20, 1)
})

test.each([
  ['archive-interval=1s', 'on top of a snapshot'],
  ['replication=quorum, snapshot-interval=1s', 'db is leaderless'],
])('%s is refused', (options, error) => {
  expect(compileDesign(designOf(shop(options))).nodes).toMatchObject({
    error: expect.stringContaining(error),
  })
})

const tell = (node: string, name: string): Command => ({ kind: 'tell', node, order: { name } })
const [DROP, RESTORE] = [tell('db', 'dropTable'), tell('db-backup', 'restore')]

async function openShop(options: string, second: number) {
  const lab = createLocalLab([sim])
  await lab.open('load/sandbox')
  await lab.setDesign(designOf(shop(options)))
  await lab.seek({ us: second * S })
  return lab
}

test.each<[string, string, number, Command[]]>([
  ['no backup of db', 'workers=4', 1, [tell('db', 'restore')]],
  ['no snapshot of db yet', ARCHIVED, 0, [RESTORE]],
  ['is already running', ARCHIVED, 1, [RESTORE, RESTORE]],
  ['until the restore of db ends', ARCHIVED, 1, [RESTORE, DROP]],
  ['has already been dropped', ARCHIVED, 1, [DROP, DROP]],
  ['before you restore db', ARCHIVED, 1, [{ kind: 'crash', node: 'db-backup' }, RESTORE]],
  ['needs a database server', ARCHIVED, 1, [tell('users', 'dropTable')]],
])('“%s” leaves the run unchanged', async (error, options, second, commands) => {
  const lab = await openShop(options, second)
  for (const command of commands.slice(0, -1)) await lab.inject(command)
  const link = await lab.link()
  expect(JSON.stringify((await lab.inject(commands.at(-1)!)).trouble)).toContain(error)
  expect(await lab.link()).toEqual(link)
})

test('cards show the rows and the backup, and a link reproduces a restore', async () => {
  const lab = await openShop(ARCHIVED, 3)
  await lab.inject(DROP)
  await lab.seek({ us: 3.5 * S })
  await lab.inject(RESTORE)
  const { frame } = await lab.seek({ us: 3.6 * S })
  const [, db, storage] = frame.flow!.boxes
  const { rowCount, writes } = runSteps(shop(ARCHIVED), 3.6, DELETE_AND_RESTORE).node('db-backup').disk
    .backups.db
  expect(db!.table).toEqual({ rows: '0 rows', warning: 'offline for a restore' })
  expect(storage!.backup).toMatchObject({
    snapshot: `Snapshot: ${rowCount} rows at 2 s`,
    archive: `Log: ${writes.length} writes, to 3.4 s`,
    restore: { progress: expect.closeTo(0.1 / (rowCount / 200 + writes.length / 100), 1) },
  })
  const reopened = await createLocalLab([sim]).open(await lab.link())
  expect([reopened.trouble, reopened.frame.fingerprint]).toEqual([null, frame.fingerprint])
})
