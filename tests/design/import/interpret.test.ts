// A diagram becomes the design that its author meant, every change is listed, and corrections override guesses.

import { expect, test } from 'vitest'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { sim } from '../../../sims/load/sim.ts'
import type { Imported } from '../../../src/design/import/imported.ts'
import { designsOf } from '../../../src/design/support.ts'
import { placeOf } from '../../../src/document/document.ts'
import { createWorld } from '../../../src/engine/world.ts'
import { measureOutcome } from '../../../src/kit/outcome/measure.ts'
import { defaultSettings, worldSpec } from '../../../src/kit/system/worldSpec.ts'
import { OWN } from '../../sims/load/compile/running.ts'
import { need } from '../designs.ts'
import { SHOP } from './samples.ts'

const read = (source: string) => need(importDesign(`graph LR\n${source}`))
const callsOf = ({ board }: Imported) =>
  board.design.connections.map(({ from, to, isAsync }) => `${from}${isAsync ? '~' : '>'}${to}`).join(' ')
const flowsOf = ({ board }: Imported) =>
  board.design.flows?.map(({ name, hops }) => `${name} = ${hops.map(({ to }) => to).join(' ')}`)

test.each([
  ['API x3 (8 workers)', { kind: 'service', count: 3, options: { workers: 8 } }],
  ['api:80', { count: 1 }],
  ['Builder (8080) x86', { count: 1 }],
  ['Edge servers (login, rate limiting)', { kind: 'service' }],
  ['Cache (99,5% hit rate)', { kind: 'cache', count: 1, options: { hitRate: 0.995 } }],
  ['UserDB (Shard 2)', { kind: 'store', count: 1 }],
  ['MySQL (primary + 2 replicas)', { product: 'mysql', count: 3 }],
  ['Cache warmer', { kind: 'service' }],
  ['API replica', { kind: 'service' }],
  ['Kafak cluster', { kind: 'service' }],
  ['Message queue (Kafka)', { kind: 'log', product: 'kafka' }],
  ['Stripe API', { product: 'provider' }],
  ['__proto__', { kind: 'service' }],
  ['🙂', { kind: 'service' }],
])('the label %s stays as typed', (label, expected) => {
  expect(read(`Users --> api --> X["${label}"]`).board.design.components[2]).toMatchObject({
    label,
    ...expected,
  })
})

test.each([
  ['api --> Users', '', 'response'],
  ['api --> api', '', 'service time'],
  ['db <--> api', ' api>db', 'Two arrowheads'],
  ['db --> api', ' api>db', 'data being read'],
  ['api --> b --> c --> api', ' api>b b>c', 'cycle'],
  ['api -.-> b', ' api~b', 'dotted'],
  ['api --> M[Log Shipper] --> P[Paging System]', ' api~Log-Shipper Log-Shipper~Paging-System', 'telemetry'],
  ['Prometheus -->|scrape| api', ' api~Prometheus', 'monitored'],
  ['api --> db --> Debezium --> Kafka', ' api>db db~Debezium Debezium>Kafka', 'Change data capture'],
  ['api --> queue; b -->|consumes from| queue', ' api>queue queue>b', 'consumes'],
  ['api & worker --> Redis', ' api>Redis Redis>worker', 'consumes'],
  ['api --> db --> replica; api --> replica', ' api>db', 'as a replica'],
  ['api --> Shard1 & Shard2', ' api>Shard1', 'as its shards'],
  ['api --> queue --> worker --> DLQ', ' api>queue queue>worker', 'Dead-lettering'],
  ['api --> Kafka --> db', ' api>Kafka Kafka>Consumer Consumer>db', 'was added'],
  ['api & cron --> db', ' api>db cron>db Other-traffic>cron', 'was added'],
  ['api --> Kafka --> ZooKeeper', ' api>Kafka', 'Broker coordination'],
  [
    'subgraph S;A[Cart API];B[Tax API];end;subgraph D;CartDB;TaxDB;end;api --> S --> D',
    ' api>Cart-API api>Tax-API Cart-API>CartDB Tax-API>TaxDB',
    'By its name',
  ],
  ['Terraform --> api', '', 'became a note'],
  ['subgraph Data;db;cache;end;api --> Data', ' api>cache api>db', 'attached to a group'],
])('%s is read as meant, and reported', (source, calls, reason) => {
  const imported = read(`Users --> api; ${source}`)
  expect(callsOf(imported)).toBe(`Users>api${calls}`)
  expect(imported.notices.map(({ text }) => text).join()).toContain(reason)
})

test('a shop gets one flow per service, publishes only writes, and runs without errors', () => {
  const imported = need(importDesign(SHOP))
  const { design, canvas } = imported.board
  expect(flowsOf(imported)).toEqual([
    'Catalog = API-Gateway Catalog Redis PostgreSQL',
    'Order Service: read = API-Gateway Order-Service PostgreSQL Sessions Prometheus',
    'Order Service: write = API-Gateway Order-Service PostgreSQL Stripe Sessions Kafka Mailer Prometheus',
  ])
  expect(canvas.groups).toMatchObject([{ kind: 'region' }])
  expect(design.components.flatMap(({ placement }) => placement)).toEqual([])
  const world = createWorld(
    worldSpec(sim, placeOf(OWN, { design }).scenario, '1', defaultSettings(sim), [], []),
  )
  world.advanceTo(4_000_000)
  const { flows } = measureOutcome(sim, world).outcome
  expect(flows!.map(({ confirmed, failed }) => confirmed > 5 && failed === 0)).toEqual([true, true, true])
})

test('a balancer pools copies of a server, and routes to different services', () => {
  expect(flowsOf(read('lb --> A[Node 1: Europe] & B[Node 2: Asia] & Search'))).toEqual([
    'Node = lb Node-1-Europe Node-2-Asia',
    'Search = lb Search',
  ])
})

test('a stated rate is divided, and otherwise a slow service lowers the rate', () => {
  const ratesOf = (source: string) => read(source).board.design.flows!.map(({ options }) => options.rate)
  expect(ratesOf('U["Users (900 req/s)"] --> gateway --> a & b')).toEqual([450, 450])
  expect(ratesOf('Users --> gateway --> a & b["b (500ms)"]')).toEqual([50, 8])
})

test('free text gets flows only where paths differ', () => {
  expect(flowsOf(need(importDesign('users -> api -> db')))).toBeUndefined()
  expect(flowsOf(need(importDesign('client -> API gateway -> profile service, cart service')))).toHaveLength(
    2,
  )
  const { flows } = need(importDesign('users (10% writes) -> api -> db; api -> queue -> mailer')).board.design
  expect(flows!.map(({ options, hops }) => [options.rate, hops.length])).toEqual([
    [90, 2],
    [10, 4],
  ])
})

test('free text is corrected where the frozen reader misreads it', () => {
  const { design } = need(importDesign('users -> api:80 -> cache (99,5% hit rate) -> db')).board
  expect(design.components.map(({ count }) => count)).toEqual([1, 1, 1, 1])
  expect(design.components[2]!.options.hitRate).toBe(0.995)
})

const kindOf = ({ board }: Imported, name: string) =>
  board.design.components.find((each) => each.name === name)?.kind

test('Redis saves a call only where it can be a cache, and a notice names that call', () => {
  const beside = read('Users --> Gateway --> Redis & api')
  expect(kindOf(beside, 'Redis')).toBe('store')
  expect(flowsOf(beside)).toEqual(['api = Gateway Redis api'])
  expect(kindOf(read('Users --> api --> db\napi -->|sessions| Redis'), 'Redis')).toBe('store')
  expect(read('Users --> api --> Redis & db').notices[0]!.text).toBe(
    'api reads Redis first, and db only on a miss.',
  )
})

test('a consumer that only reads a database does not write to it', () => {
  const { guesses } = read('Users --> api --> queue --> worker -->|read| db')
  expect(guesses.arrows.map(({ access }) => access)).toEqual(['write', 'write', 'write', 'read'])
})

test('merges are listed', () => {
  expect(read('Users --> api --> db --> replica').guesses.kinds.at(-1)).toMatchObject({
    id: 'replica',
    mergedInto: 'db',
  })
})

test('a broker that is drawn twice is one component, but two working queues are not', () => {
  expect(callsOf(read('Users --> api --> A[Kafka]\nB[Kafka] --> worker'))).toBe(
    'Users>api api>Kafka Kafka>worker',
  )
  expect(
    read('Users --> api --> A[queue] --> worker --> B[queue] --> mailer').board.design.components,
  ).toHaveLength(6)
})

test('shards that share a box of replicas do not call each other', () => {
  const { design } = read(
    'Users --> api --> A[(Shard 1)] & B[(Shard 2)] --> R[(Replicas)]\nUsers --> reports --> R',
  ).board
  expect(design.components.filter(({ kind }) => kind === 'store')).toMatchObject([
    { options: { shards: 2, replicas: 2 } },
  ])
})

test('every client takes every route of a shared gateway', () => {
  const { flows } = read('Users & S[Ticket scanner app] --> Gateway --> a & b').board.design
  expect(flows!.map(({ name }) => name)).toEqual([
    'a',
    'b',
    'a (Ticket scanner app)',
    'b (Ticket scanner app)',
  ])
})

test('a broker that everyone points at still gets its consumer', () => {
  expect(callsOf(read('Users --> Gateway --> orders & notifier --> Kafka'))).toContain(
    'orders>Kafka Kafka>notifier',
  )
})

test.each([
  ['Job<br>Queue', { kind: 'queue' }],
  ['Weather API', { product: 'provider' }],
  ['MySQL<br>and Redis', { product: 'mysql' }],
])('a backend’s dependency %s is recognized', (label, expected) => {
  expect(read(`Users --> api --> db & X["${label}"]`).board.design.components[3]).toMatchObject(expected)
})

test('a message does not circle through a gateway and its broker', () => {
  const { flows } = read('Users --> Gateway --> Kafka --> Gateway').board.design
  expect(flows![0]!.hops.map(({ to }) => to)).toEqual(['Gateway', 'Kafka', 'Gateway'])
})

test('a failure path is not taken by every request', () => {
  expect(
    callsOf(read('Users --> api --> queue --> worker --> db\nworker -->|retry later| queue')),
  ).not.toContain('worker>queue')
})

test('URL paths divide a balancer’s servers into pools', () => {
  const { flows } = read('Users --> lb -->|/shop| api1 & api2\nlb -->|/admin| api3 & api4').board.design
  expect(flows!.map(({ hops }) => hops.map(({ to }) => to).join(' '))).toEqual([
    'lb api1 api2',
    'lb api3 api4',
  ])
})

test('a merge that takes a replica out of its zone says so', () => {
  const { notices, board } = read('Users --> api --> db --> replica\nsubgraph eu-west-1b\napi\nreplica\nend')
  expect(notices.map(({ text }) => text).join()).toContain('“replica” is no longer in “eu-west-1b”')
  expect(board.canvas.groups[0]!.kind).toBe('zone')
})

test('a read can be tracked, and its consumer writes the record', () => {
  const { flows } = read('Users -->|GET| api -->|click event| queue --> worker -->|insert| db').board.design
  expect(flows).toHaveLength(1)
  expect(flows![0]!.options.writes).toBeUndefined()
  expect(flows![0]!.hops.at(-1)).toMatchObject({ to: 'db', operation: 'write' })
})

test('a notice names the arrow at which a loop is cut', () => {
  expect(read('Users --> api --> queue --> worker --> queue').notices[0]!.text).toContain(
    'Not taken on every visit: “worker” → “queue”',
  )
})

test.each([
  ['api --> X["Ranker<br>uses Postgres"] --> db', 'service', 'It points at “db”'],
  ['api --> X[(MinIO)]', 'object-store', '“MinIO” in the label; drawn as a cylinder'],
  ['subgraph Ours;api;end;api --> X[Zorblax]', 'provider', 'Outside its callers’ frame'],
  ['subgraph Ours;api --> X[Zorblax];end', 'service', 'Nothing says what it is'],
  ['subgraph External;X[Tax service];end;api --> X', 'provider', '“External” in the group’s name'],
  ['subgraph External;X[Database];end;api --> X', 'store', '“Database” in the label'],
])('the evidence in %s makes X a %s', (source, role, reason) => {
  expect(read(`Users --> api;${source}`).guesses.kinds.find(({ id }) => id === 'X')).toMatchObject({
    role,
    reason,
  })
})

test('a push reaches the users’ devices, and a response does not', () => {
  expect(callsOf(read('Users --> api --> queue --> worker --> Users; api --> Users'))).toBe(
    'Users>api api>queue queue>worker worker~Users-devices',
  )
})

test('a replica needs no arrow', () => {
  expect(read('Users --> api --> db; replica').board.design.components[2]!.options.replicas).toBe(1)
})

test('a read causes a write if only reads reach the writer', () => {
  const { flows } = read('Users -->|GET| api -->|insert| db').board.design
  expect(flows!.map(({ options, hops }) => [options.writes, hops[1]!.operation])).toEqual([
    [undefined, 'write'],
  ])
})

test.each([
  ['cdn', 0.7, 1],
  ['cdn (40% hit rate)', 0.4, 0.4],
  ['cdn (0% hit rate)', 0, 0],
])('the estimated loads behind “%s” match a run', (label, minHitRate, maxHitRate) => {
  const { board, loads } = read(`Users --> cdn["${label}"] --> gateway --> a & b; a --> db`)
  expect(loads![1]!.hitRate).toBeGreaterThanOrEqual(minHitRate)
  expect(loads![1]!.hitRate).toBeLessThanOrEqual(maxHitRate)
  const { scenario } = placeOf(OWN, { design: board.design })
  const world = createWorld(worldSpec(sim, scenario, '1', defaultSettings(sim), [], []))
  const countAt = (seconds: number) => {
    world.advanceTo(seconds * 1_000_000)
    return designsOf(sim)!
      .listComponents(scenario, world.truth)
      .map(({ requests }) => requests)
  }
  // The estimate is for a warm cache.
  const [before, after] = [countAt(30), countAt(50)]
  const errors = loads!.map(({ rate }, i) => Math.abs((after[i]! - before[i]!) / 20 - rate))
  expect(Math.max(...errors)).toBeLessThan(0.05 * loads![0]!.rate)
})

test('a flow with a push runs without errors', () => {
  const { design } = read('Users --> api --> db; api -->|push| Users').board
  const world = createWorld(
    worldSpec(sim, placeOf(OWN, { design }).scenario, '1', defaultSettings(sim), [], []),
  )
  world.advanceTo(2_000_000)
  const writes = measureOutcome(sim, world).outcome.flows![1]!
  expect(design.flows![1]!.hops.at(-1)!.to).toBe('Users-devices')
  expect(writes).toMatchObject({ failed: 0, dropped: 0 })
  expect(writes.confirmed).toBeGreaterThan(5)
})
