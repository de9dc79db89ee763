// Common ways to draw a system give the traffic that their authors meant. Each pattern has variations and near misses.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { sim } from '../../../sims/load/sim.ts'
import { designsOf } from '../../../src/design/support.ts'
import { findImportable } from '../../../src/design/text/importable.ts'
import { placeOf } from '../../../src/document/document.ts'
import { createWorld } from '../../../src/engine/world.ts'
import { measureOutcome } from '../../../src/kit/outcome/measure.ts'
import { defaultSettings, worldSpec } from '../../../src/kit/system/worldSpec.ts'
import { OWN } from '../../sims/load/compile/running.ts'
import { need } from '../designs.ts'
import { arrow, box, excalidraw } from './samples.ts'

const RUN_US = 1_500_000

/** Takes the name of a file in testdata, Mermaid statements, or the text of another format. */
function sourceOf(input: string): string {
  if (/^[\w-]+\.\w+$/.test(input)) return readFileSync(new URL(`testdata/${input}`, import.meta.url), 'utf8')
  return /^(?:[<{`~#]|C4)/.test(input) ? input : `graph LR\n${input}`
}

const read = (input: string) => need(importDesign(sourceOf(input)))
const designOf = (input: string) => read(input).board.design
const listCalls = (input: string) =>
  designOf(input).connections.map(({ from, to, isAsync }) => `${from}${isAsync ? '~' : '>'}${to}`)
const roleOf = (input: string, id: string) => read(input).guesses.kinds.find((each) => each.id === id)!.role

function run(input: string) {
  const { scenario } = placeOf(OWN, { design: designOf(input) })
  const world = createWorld(worldSpec(sim, scenario, '1', defaultSettings(sim), [], []))
  world.advanceTo(RUN_US)
  const totals = designsOf(sim)!.listComponents(scenario, world.truth)
  const requestsAt = (name: string) => totals.find((total) => total.name === name)!.requests
  /** The calls that `name` gets for each request that `entry` handles, to the nearest half. */
  const countCalls = (name: string, entry: string) =>
    Math.round((2 * requestsAt(name)) / requestsAt(entry)) / 2
  return { countCalls, outcome: measureOutcome(sim, world).outcome }
}

describe('a delivery', () => {
  test.each([
    ['push-loop.mmd', 'Mobile-App', 'Score-Service'],
    ['Kafka --> G[Gateway] -->|push| Users; Users --> G --> chat --> Kafka', 'Users', 'chat'],
    ['Users <--> Gateway --> chat --> Kafka --> Gateway', 'Users', 'chat'],
    ['Users --> Gateway --> chat --> queue --> worker --> Gateway -->|push| Users', 'Users', 'chat'],
    ['Users <--> S[WebSocket server] -->|save| db; S --> Kafka --> S', 'Users', 'Kafka'],
    [
      'Users --> G[API gateway] --> chat --> Kafka --> W[Socket gateway] -->|push| Users; W --> chat; Users --> W',
      'Users',
      'chat',
    ],
  ])('goes on to the devices: %s', (input, users, service) => {
    const { countCalls } = run(input)
    expect([countCalls(service, users), countCalls(`${users}-devices`, users)]).toEqual([1, 1])
  })

  test('is the only thing that a subscribed gateway pushes', () => {
    const { flows } = designOf('Users <--> Gateway --> api --> db; Sensors --> Kafka --> Gateway')
    const pushing = flows!.filter(({ hops }) => hops.some(({ to }) => to === 'Users-devices'))
    expect(pushing.map(({ from }) => from)).toEqual(['Sensors'])
  })

  test('is not stored again by the server that published it', () => {
    const { flows } = designOf('Users <--> S[WebSocket server] --> db & Kafka; Kafka --> S')
    expect(flows!.at(-1)!.hops.map(({ to }) => to)).toEqual([
      'WebSocket-server',
      'db',
      'Kafka',
      'WebSocket-server',
      'Users-devices',
    ])
  })

  test.each([
    ['Users --> Gateway --> orders --> Stripe -->|webhook| Gateway -->|push| Users', 'orders', 2],
    ['Users --> orders --> db & Kafka; Kafka --> billing --> queue --> orders -->|push| Users', 'db', 2],
    ['Users --> api --> Kafka --> Gateway --> billing; Gateway -->|push| Users', 'billing', 1],
  ])('differs from a message that needs handling: %s', (input, name, visits) => {
    expect(
      designOf(input)
        .flows!.at(-1)!
        .hops.filter(({ to }) => to === name),
    ).toHaveLength(visits)
  })
})

describe('numbered brokers', () => {
  const listLogs = (input: string) =>
    designOf(input).components.flatMap(({ kind, count }) => (kind === 'log' ? count : []))

  test.each([
    ['broker-boxes.mmd', [3]],
    ['Users --> a & b; a --> A[Kafka node A]; b --> B[Kafka node B]; A <--> B; B --> worker', [2]],
    [
      'subgraph Kafka cluster;A[Broker 1];B[Broker 2];C[Broker 3];D[Broker 4];end;Users --> api --> A; D --> worker',
      [4],
    ],
    [
      'Users --> api --> A[Kafka broker 1] & B[Kafka broker 2] --> mirror --> C[Kafka broker 1] & D[Kafka broker 2] --> worker',
      [2, 2],
    ],
    ['Users --> api --> A[Kafka cluster 1] & B[Kafka cluster 2] --> worker', [3, 3]],
  ])('form one cluster: %s', (input, sizes) => {
    expect(listLogs(input)).toEqual(sizes)
  })

  test.each(['Kafka broker', 'Broker', 'RabbitMQ node'])('deliver each message once: %s', (name) => {
    const { countCalls } = run(`Users --> api --> A[${name} 1] & B[${name} 2] & C[${name} 3] --> worker`)
    expect(countCalls('worker', 'Users')).toBe(1)
  })
})

describe('a write behind a CDN', () => {
  test.each([
    'upload-stale.mmd',
    'Viewers --> CloudFront --> origin -->|read| B[Media bucket]; Creators -->|PUT| B',
    'Creators --> api --> queue --> transcoder --> S3; Viewers --> CDN --> S3',
  ])('uploads a new object: %s', (input) => {
    expect(run(input).outcome).toMatchObject({ staleReads: 0, lostWrites: 0, failed: 0 })
  })

  test.each([
    'Admins -->|update| api -->|overwrite| S3; Viewers --> CDN --> S3',
    'Admins -->|save| api --> db; Viewers --> CDN --> db',
  ])('can still leave a stale copy: %s', (input) => {
    expect(run(input).outcome.staleReads).toBeGreaterThan(0)
  })
})

test.each([
  ['dotted-database.mmd', 'Profile-Service>PostgreSQL'],
  ['Users --> api --> Kafka & S3; api -.-> MongoDB', 'api>MongoDB'],
  ['Users --> api --> queue --> worker -.-> S3', 'worker>S3'],
  ['Users --> api -.-> warehouse; api --> db', 'api~warehouse'],
  ['Users --> api -.-> S3; api --> db', 'api~S3'],
  ['Users --> api -.->|async| db', 'api~db'],
])('a service waits for its only database, although the arrow is dotted: %s', (input, call) => {
  expect(listCalls(input)).toContain(call)
})

describe('a service that points at two queues', () => {
  test('gets the messages of both', () => {
    const { countCalls } = run('second-queue.mmd')
    expect(
      ['sales-queue', 'refunds-queue', 'Totals-Tracker'].map((name) => countCalls(name, 'Customers')),
    ).toEqual([1, 1, 2])
  })

  test.each([
    [
      'api --> A & B; worker1 --> A; worker1 --> B; worker2 --> A; worker2 --> B',
      'A>worker1 A>worker2 B>worker1 B>worker2',
    ],
    ['api --> A & B; tally -->|consume| A; tally --> B', 'A>tally B>tally'],
    ['api --> A; worker --> A; worker --> B; listener --> B', 'A>worker B>listener worker>B'],
    ['api --> A & B; worker --> A; worker --> B; B --> mailer', 'A>worker B>mailer worker>B'],
    ['api --> A & B; tally --> A; tally -->|publish| B', 'A>tally tally>B'],
  ])('is read alike in any order of %s', (statements, expected) => {
    for (const order of [statements.split(';'), statements.split(';').reverse()]) {
      const calls = listCalls(`Users --> api; A[A queue]; B[B queue]; ${order.join(';')}`)
      const own = calls.filter((call) => !call.includes('api')).map((call) => call.replace('-queue', ''))
      expect(own.sort().join(' ')).toBe(expected)
    }
  })
})

describe('an arrow that ends on another line', () => {
  const labeled = (text: string, x: number, y: number) => box(text, x, y, { label: { text } })
  const loose = (x: number, y: number, dx: number, dy: number, more = {}) => ({
    type: 'arrow',
    x,
    y,
    points: [
      [0, 0],
      [dx, dy],
    ],
    ...more,
  })
  const sketch = (...lines: object[]) =>
    excalidraw(
      ...[labeled('Users', 0, 0), labeled('api', 300, 0), labeled('tax', 900, 0), labeled('stock', 600, 400)],
      ...[arrow('Users', 'api'), arrow('api', 'tax', loose(400, 30, 500, 0)), ...lines],
    )
  const drawn = sourceOf('branch-line.drawio')

  test.each([
    ['at a waypoint’s leg', drawn],
    [
      'at an automatic elbow',
      drawn.replace(/<Array.*<\/Array>/, '').replace('id="e2"', '$& style="edgeStyle=orthogonalEdgeStyle"'),
    ],
    ['attached to it', drawn.replace('id="e3"', '$& source="e2"')],
  ])('starts at that line’s source in draw.io: %s', (_, input) => {
    expect(listCalls(input)).toEqual([
      'Customers>API-Gateway',
      'API-Gateway>Review-Service',
      'API-Gateway>Recipe-Service',
    ])
  })

  test.each([
    ['a branch', [loose(650, 33, 0, 365)], 'api>stock'],
    [
      'a branch that is drawn backward',
      [loose(650, 398, 0, -365, { startArrowhead: 'arrow', endArrowhead: null })],
      'api>stock',
    ],
    [
      'a branch of a branch',
      [loose(650, 200, 0, 198), loose(500, 30, 300, 340, { type: 'line' })],
      'api>stock',
    ],
    ['a merge', [loose(650, 398, 0, -365)], 'stock>tax'],
    ['an arrow that starts far from the line', [loose(650, 90, 0, 305)], undefined],
    ['a stroke along the line', [loose(600, 32, 60, 0)], undefined],
  ])('in Excalidraw: %s', (_, lines, call) => {
    const calls = listCalls(sketch(...lines)).filter((each) => !/^(?:Users|Other)|api>tax/.test(each))
    expect(calls).toEqual(call ? [call] : [])
  })
})

describe('a service registry', () => {
  test('lets the gateway divide the requests among the services behind it', () => {
    const { countCalls } = run('discovery.mmd')
    expect([countCalls('Room-Service', 'Customers'), countCalls('Guest-Service', 'Customers')]).toEqual([
      0.5, 0.5,
    ])
  })

  test.each([
    [
      'rooms & rates -.->|register| Eureka; Users --> Gateway -->|lookup| Eureka',
      'Gateway>rates Gateway>rooms',
    ],
    ['Users --> api --> Consul --> rooms --> db', 'api>rooms rooms>db'],
    [
      'Users --> Gateway --> rooms --> rates; Gateway & rooms & rates --> Eureka',
      'Gateway>rooms rooms>rates',
    ],
    ['Users --> Gateway --> rooms; Gateway --> C[Config server] --> rates', 'Gateway>rooms'],
  ])('connects only services that nothing else calls: %s', (input, calls) => {
    expect(
      listCalls(input)
        .filter((call) => !call.startsWith('Users'))
        .sort()
        .join(' '),
    ).toBe(calls)
  })
})

test.each([
  ['named-log.mmd', 'log'],
  ['worker --> db; L[trade_log] --> worker; Users --> api --> L', 'log'],
  ['Users --> api -->|append| L[OrderLog]; matcher -->|subscribes| L', 'log'],
  ['Users --> api --> L[Catalog] --> pricing', 'service'],
  ['Users --> api --> L[Log service] --> pricing', 'service'],
  ['Users --> api --> L[Audit log] --> db', 'service'],
  ['Users --> api --> L[(Audit log)]', 'store'],
])('a box that is named a log is one if it has a consumer: %s', (input, role) => {
  expect(roleOf(input, 'L')).toBe(role)
})

test.each([
  ['icon-user.drawio', 'users'],
  [sourceOf('icon-user.drawio').replace('Cook user (React App)', 'Kitchen screen'), 'users'],
  ['Gateway <--> u["Drivers<br>Flutter"]; Gateway --> trips', 'users'],
  ['Gateway <--> u[Vue app]; Gateway --> trips', 'users'],
  ['Users <--> lb <--> u[Vue app]; lb --> api', 'service'],
  ['Gateway <--> u[User service]; Gateway --> trips', 'service'],
])('a frontend beside a gateway stands for its users (%#)', (input, role) => {
  expect(roleOf(input, 'u')).toBe(role)
})

describe('design text in a code fence', () => {
  const TEXT = 'design 4\nu: users\napi: service\nflow look from u {\n  u -> api\n}\n'

  test('is read', () => {
    expect(listCalls('fenced-design.md')).toEqual(['u>api'])
  })

  test.each([
    `# Plan\n\nusers -> db is too simple.\n\n\`\`\`sh\nnpm start\n\`\`\`\n\n\`\`\`\n${TEXT}\`\`\`\nDone.`,
    `~~~text\n${TEXT}~~~`.replaceAll('\n', '\r\n'),
    `\`\`\`design\n${TEXT}`,
  ])('is read as it is without one (%#)', (input) => {
    expect(read(input).board).toEqual(need(importDesign(TEXT)).board)
    expect(findImportable(input)).not.toBeNull()
  })

  test('keeps the position of an error', () => {
    const text = `# Plan\n\`\`\`\n${TEXT.replace('service', 'servise')}\`\`\``
    expect(importDesign(text)).toMatchObject({ ok: false, from: text.indexOf('servise') })
  })

  test('can be chosen among several', () => {
    const text = [TEXT, TEXT.replaceAll('api', 'web')].map((each) => `\`\`\`\n${each}\`\`\``).join('\n')
    expect(need(importDesign(text, '2')).board.design.components[1]!.name).toBe('web')
  })
})

test.each([
  'long-label.mmd',
  'Users --> A["Menu Service<br>Go, port 8080"] --> C["Redis cache<br>port 6379"] & D["MySQL<br>port 3306"]',
  '```\ndesign 4\nu: users\na: service "Menu Service\\nGo, port 8080"\nq: queue "Jobs\\nport 5672"\nu -> a -> q\n```',
])('notices name a component by its first line, and its card keeps the rest (%#)', (input) => {
  const { board, notices } = read(input)
  const model = designsOf(sim)!.describe(board.design)
  const texts = [...notices, ...model.notices].map(({ text }) => text)
  expect(texts.join()).toMatch(/Menu Service|Jobs/)
  expect(texts.filter((text) => /\n|port \d/.test(text))).toEqual([])
  expect(model.components[1]!.label).toContain('port 8080')
})

test.each(['Users 50 rps', 'Users: 50 req/s', 'Users 50/s', 'Users (50 rps)'])(
  '“%s” send 50 req/s',
  (label) => {
    expect(designOf(`U["${label}"] --> API --> DB`).flows!.map(({ options }) => options.rate)).toEqual([50])
  },
)

test('another number in a name sets no option', () => {
  expect(designOf('Users --> A["Tier 2 workers"]').components[1]!.options).toEqual({})
})
