// Free text and Mermaid on the command line run as they were meant, even where grammar 2 misreads them.

import { expect, test } from 'vitest'
import { lineLink } from '../design/frozen.ts'
import { netsplit } from './netsplit.ts'

const run = (text: string, until = '300ms') => runCommand(['load', '--cluster', text], until)
const runStored = (text: string, until = '300ms') => runCommand([lineLink('load/own', text)], until)

async function runCommand(args: string[], until: string) {
  const { status, out, err } = await netsplit(['run', ...args, '--until', until, '--json'])
  expect(status, err).toBe(0)
  const json = JSON.parse(out)
  const components: { name: string; requests: number }[] = json.components
  return {
    ...json,
    said: err + JSON.stringify(json.notices),
    requests: Object.fromEntries(components.map(({ name, requests }) => [name, requests])),
  }
}

const chart = (body: string) => `flowchart LR\n${body}`
const PLAIN = 'U[Users] --> A[api] --> D[(db)]'

test.each([
  ['users -> api -> cache (99,5% hit rate) -> db', 'users -> api -> cache (99.5% hit rate) -> db'],
  ['users -> api:80 -> db', 'users -> api -> db'],
  [chart('U[Users] --> A[“api x4 (16 workers)”]'), chart('U[Users] --> A["api x4 (16 workers)"]')],
  ['users -> Pru\u0308fung -> db', 'users -> Prüfung -> db'],
  [`Here is my design:\n\n\`\`\`mermaid\n${chart(PLAIN)}\n\`\`\``, chart(PLAIN)],
  ['users -> api -> mysql sharded by tenant_id (8 shards)', 'users -> api -> mysql (8 shards)'],
  ['users -> api -> kafka x3 -> worker', 'users -> api -> kafka -> worker'],
  ['users -> mongodb (replica set)', 'users -> mongodb (raft)'],
  ['users -> aurora (2 replicas)', 'users -> aurora (sync, 2 replicas)'],
  ['users -> postgres (sync)', 'users -> postgres (semi-sync)'],
])('%j runs as %j', async (text, meant) => {
  const [corrected, plain] = [await run(text), await run(meant)]
  expect(corrected.fingerprint).toBe(plain.fingerprint)
})

test.each([
  ['sqs -> worker (4 workers, 20ms)', 'note: SQS'],
  ['lb (health check every 1s) -> api x4 (4 workers, 20ms)', 'warning: '],
])('the correction of %s is announced, and keeps the fingerprint of a healthy run', async (text, notice) => {
  const corrected = await run(`users -> ${text}`, '1s')
  expect(corrected.said).toContain(notice)
  expect(corrected.fingerprint).toBe((await runStored(`users -> ${text}`, '1s')).fingerprint)
})

test.each([
  ...['--o', '--x', 'o--o', 'e1@-->'].map((arrow) => [
    chart(PLAIN.replace('] --> D', `] ${arrow} D`)),
    'Users api db',
  ]),
  [chart(PLAIN.replace('] --> D', '] -.- D')), 'Users api'],
  [chart('U[Users] --o A[api] --> D[(db)]'), 'Users api db'],
  [chart(`${PLAIN}\nU ~~~ D`), 'Users api db'],
  [`%%{init: {\n"theme": "dark"\n}}%%\n${chart(PLAIN)}`, 'Users api db'],
  [chart(`accDescr {\nA shop\n}\n${PLAIN}`), 'Users api db'],
  [`flowchart-elk LR\n${PLAIN}`, 'Users api db'],
  [chart('U[Users] --> A[Cart &amp; checkout]'), 'Users Cart-checkout'],
  [chart('U[Users] --> click-tracker\nclick-tracker --> D[(db)]'), 'Users click-tracker db'],
  [chart('U[Users] --> A[api] --> D[("PostgreSQL<br/>12 tables")]'), 'Users api PostgreSQL\\S*'],
  [
    chart('u@{ shape: circle, label: "Users" } --> a[api] --> d@{ shape: cyl, label: "Orders" }'),
    'Users api Orders',
  ],
  [chart('A[Shoppers] --> B["Edge servers (login, rate limiting)"]'), 'Shoppers Edge\\S*'],
  [
    chart('A[Clients] --> L[LB]\nL --> N1[Node 1: Europe]\nL --> N2[Node 2: Asia]'),
    'Clients LB Node-1\\S* Node-2\\S*',
  ],
  [chart(`${PLAIN}\nA -->|hash the code| A`), 'Users api db'],
])('%j sends requests through %s', async (text, names) => {
  const { requests } = await run(text!, '1s')
  expect(Object.keys(requests).join(' ')).toMatch(new RegExp(`^${names}$`, 'i'))
  expect(Object.values(requests)).not.toContain(0)
})

test('a zone inside a region is near it', async () => {
  const text = chart('subgraph Region West\nL[LB]\nsubgraph AZ-1\nA[api]\nend\nD[(db)]\nend\nL --> A --> D')
  expect((await run(text, '1s')).outcome.p50Ms).toBeLessThan(50)
  expect((await runStored(text, '1s')).outcome.p50Ms).toBeGreaterThan(150)
})

test('users do not wait for Debezium, which gets only the writes', async () => {
  const { outcome, requests } = await run(
    'users -> api -> postgres -> debezium (500ms, 100 workers) -> kafka -> indexer',
    '2s',
  )
  expect(outcome.p50Ms).toBeLessThan(50)
  expect(requests.debezium).toBeGreaterThan(0)
  expect(requests.debezium).toBeLessThan(requests.postgres / 4)
})

test('“no retry budget” makes three retries four calls', async () => {
  const { requests } = await run('users -> api -[3 retries, no retry budget]-> inventory (100% errors)', '2s')
  expect(requests.inventory / requests.api).toBeGreaterThan(3.8)
})

test.each([
  ['users -> api -[3 retries]-> inventory', 'retry budget of 10%'],
  ['client -> API gateway -> profile service, cart service', 'calls each of profile-service, cart-service'],
  ['users (10% writes) -> api -> queue -> mailer', 'publishes reads to queue'],
  [chart(`${PLAIN}\nA --> M[Metrics Collector]`), 'waits for Metrics-Collector'],
])('stored %j runs with a note', async (text, note) => {
  expect((await runStored(text)).said).toContain(note)
})

test.each(['users -> s3 (3 bananas)', 'users (20M/s) -> s3', 'sequenceDiagram\nA->>B: hi'])(
  '%j is still refused',
  async (text) => {
    expect((await netsplit(['run', 'load', '--cluster', text])).status).toBe(2)
  },
)

test('a drill does not destroy DynamoDB', async () => {
  const text = 'users -> lb -> api x3 -> redis; api -> dynamodb'
  const { out } = await netsplit(['grade', 'load/url-shortener', '--cluster', text, '--json'])
  expect(JSON.parse(out).requirements).toContainEqual(
    expect.objectContaining({
      id: 'primary',
      status: 'passed',
      explanation: expect.stringContaining('managed'),
    }),
  )
}, 60_000)
