// Fire and forget, and change data capture.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import type { Truth } from '../../../../../sims/load/measure/observer/observer.ts'
import { MAX_DETACHED } from '../../../../../sims/load/model/calls/detached.ts'
import { findLeader } from '../../../../../sims/load/model/databases/status.ts'
import type { NodeView } from '../../../../../sims/load/system.ts'
import { SHOP } from '../../../../../src/ui/features/design/flows/shop.ts'
import { tries } from '../../../../effort.ts'
import { crashAt, type Fault } from '../../compile/running.ts'
import { degrade, designOf, run, stopAt, warningsOf } from './running.ts'

test.each([
  ['with flows', (path: string) => `flow x from users { ${path} }`],
  ['without flows', (path: string) => path],
])('slow telemetry adds no latency and holds no thread, %s', (_, wrap) => {
  const boxes = 'api: service [threads=8]; logs: service [service-time=2s]'
  const { p50Ms, p99Ms } = run(`${boxes}; ${wrap('users -> api')}`, 4).outcome
  const { outcome, world } = run(`${boxes}; ${wrap('users -> api ~> logs')}`, 4)
  expect(outcome).toMatchObject({ p50Ms, p99Ms, failed: 0 })
  expect(outcome.details.droppedCalls).toBeGreaterThan(250)
  expect(world.violations).toEqual([])
})

test('the send buffer is bounded, and drops outlast a crash of the caller', () => {
  const { flow } = run(
    'lb: balancer; logs: service; lb ~> logs [timeout=60s]; flow x from users [rate=1000/s] { users -> lb ~> logs }',
    4,
    [...crashAt(0.001, 'logs'), stopAt(2), ...crashAt(3, 'lb')],
  )
  expect(flow('x').dropped).toBe(flow('x').confirmed - MAX_DETACHED)
})

test('a cache sends telemetry for hits too', () => {
  const { requests } = run(
    'cdn: cdn; db: store; logs: service; flow x from users { users -> cdn -> db; cdn ~> logs }',
    3,
    [stopAt(2)],
  )
  expect(requests('logs')).toBe(requests('users'))
})

const captured = (store: string) => `db: store ${store}; events: log; users -> db [timeout=3s]
  flow buy from users { users -> db.write; db ~> events }; flow other from users [rate=20/s, writes=50%] { users -> db }`

/** The requests of the first flow whose writes the observer saw take effect, in that order. */
function listStored({ world }: ReturnType<typeof run>): number[] {
  const facts = (world.truth as Truth).ledger.entries.partitions[0]!.recent.map(({ fact }) => fact)
  return facts.flatMap((fact) => (fact.kind === 'stored' && fact.path![0] === 0 ? fact.n : []))
}

const listPublished = ({ node }: ReturnType<typeof run>) =>
  (node('events') as NodeView<'log'>).disk.jobs.map(({ n }) => n)

test.each(['', '[replication=async]', '[replication=raft]'])(
  'without a fault, each write is published once and in order %s',
  (store) => {
    const result = run(captured(store), 3, [stopAt(2)])
    expect(listPublished(result)).toEqual(listStored(result))
    expect(listPublished(result)).toHaveLength(result.flow('buy').confirmed)
  },
)

test.each(['[replication=semi-sync, replicas=2]', '[replication=raft]'])(
  'capture survives a failover with a backlog %s',
  (store) => {
    for (let seed = 1; seed <= tries(40); seed++) {
      const backlog: Fault[] =
        seed % 2 === 0 ? [...crashAt(0.7, 'events'), [1.5, { kind: 'restart', node: 'events' }]] : []
      const result = run(
        captured(store),
        5,
        [...backlog, ...crashAt(1 + seed / 300, 'db-1'), stopAt(2.5)].sort((a, b) => a[0] - b[0]),
        seed,
      )
      const [published, stored] = [listPublished(result), listStored(result)]
      expect(findLeader(result.world.nodes as readonly NodeView[], 'db')).toMatch(/db-[23]/)
      expect([...new Set(published)]).toEqual(stored)
      expect(published.length - stored.length).toBeLessThan(40)
      expect(result.outcome).toMatchObject({ lostWrites: 0, details: { undeliveredChanges: 0 } })
    }
  },
)

test('a plain store publishes exactly the writes that survive its crash', () => {
  for (let seed = 1; seed <= tries(40); seed++) {
    const text =
      'db: store; events: log; flow buy from users [keys=1, rate=300/s] { users -> db.write; db ~> events }'
    const result = run(
      text,
      2,
      [...crashAt(0.5, 'db'), stopAt(0.6), [1, { kind: 'restart', node: 'db' }]],
      seed,
    )
    expect(new Set(listPublished(result)).size).toBe(result.node('db').disk.k1)
  }
})

test('without flows, changes wait for a target that is down, and users do not', () => {
  const text = 'db: store; search: store [idempotency-keys=true]; users -> db ~> search'
  const faults: Fault[] = [
    degrade(0, 'users', { keys: 50, writes: 0.5 }),
    ...crashAt(1, 'search'),
    stopAt(2),
    [3, { kind: 'restart', node: 'search' }],
  ]
  expect(run(text, 2.5, faults).outcome.details.undeliveredChanges).toBeGreaterThan(30)
  const { outcome, node } = run(text, 7, faults)
  expect(outcome).toMatchObject({
    failed: 0,
    lostWrites: 0,
    duplicateWrites: 0,
    details: { undeliveredChanges: 0 },
  })
  expect(node('search').disk.k1).toBe(node('db').disk.k1)
})

test('a quorum store refuses change data capture', () => {
  expect(compileDesign(designOf(captured('[replication=quorum]'))).nodes).toMatchObject({
    error: expect.stringContaining('no ordered log'),
  })
})

const SHARED_CACHE = `a: service; b: service; cache: cache [ttl=60s]; adb: store; bdb: store
  writers: users [keys=1, writes=100%, rate=20/s]; writers -> bdb
  users -> a -> cache; a -> adb; users -> b -> cache; b -> bdb`
const THROUGH_QUEUE = 'events: queue; worker: service; bdb ~> events -> worker -> cache'

test.each(['bdb ~> cache', THROUGH_QUEUE])('%s invalidates only the keys of its own origin', (path) => {
  const readsOnly = [degrade(0, 'users', { keys: 1, writes: 0 })]
  const { requests } = run(`${SHARED_CACHE}; ${path}`, 3, readsOnly)
  expect(requests('adb')).toBeLessThan(10)
  expect(requests('bdb') - requests('writers')).toBeGreaterThan(30)
})

test('one consumer for the changes of two origins gets a warning', () => {
  const text = `${SHARED_CACHE}; ${THROUGH_QUEUE}`
  expect(warningsOf(text).join()).not.toContain('wrong keys')
  expect(warningsOf(`${text}; adb ~> events`).join()).toContain('wrong keys')
})

test('no note says that a database waits for the target of its changes', () => {
  const { flows: _, ...plain } = SHOP.design
  const connections = plain.connections.map(({ isAsync: _, ...call }) => call)
  const saysSo = [SHOP.design, plain, { ...plain, connections }].map((design) =>
    compileDesign(design).notices.some(({ text }) => text.includes('PostgreSQL waits')),
  )
  expect(saysSo).toEqual([false, false, true])
})
