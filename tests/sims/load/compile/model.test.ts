// What an editor is told about a design: defaults, roles, warnings, databases and slices.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { nodesOfDesign } from '../../../../sims/load/compile/compile.ts'
import { resolveText } from '../../../../sims/load/compile/legacy/resolve.ts'
import { describeDesign } from '../../../../sims/load/compile/model.ts'
import type { Design } from '../../../../src/design/design.ts'
import { setConnectionOption, setOption } from '../../../../src/design/edit.ts'
import type { OptionField } from '../../../../src/design/model.ts'
import { anyLegacyDesign, need } from '../../../design/designs.ts'
import { serializeDesign } from '../../../design/printGrammar2.ts'
import { IS_NIGHTLY, tries } from '../../../effort.ts'
import { modelOf, nodesOf, run } from './running.ts'

const find = <T extends { name?: string; key?: string }>(list: readonly T[], name: string) =>
  list.find((each) => (each.name ?? each.key) === name)!
const warningsOf = (text: string) =>
  modelOf(text).notices.flatMap(({ severity, text: warning }) => (severity === 'warning' ? warning : []))

test('inferred kinds, added components, roles and defaults are all listed', () => {
  const { components, connections, problem } = modelOf('lb -> api x2 -> sessions:cache; api -> postgres')
  expect(problem).toBeNull()
  expect(components.map(({ name, kind, nodes }) => [name, kind, nodes])).toEqual([
    ['users', 'users', ['users']],
    ['lb', 'balancer', ['lb']],
    ['api', 'service', ['api1', 'api2']],
    ['sessions', 'cache', ['sessions']],
    ['postgres', 'store', ['postgres']],
  ])
  expect(connections.map(({ role }) => role)).toEqual(['call', 'call', 'lookup', 'miss'])
  expect(find(find(components, 'lb').options, 'healthCheckUs')).toMatchObject({
    title: 'Health check interval',
    unit: 'µs',
    value: 1e6,
    text: '1s',
    isDefault: true,
    isBasic: true,
  })
  expect(find(find(components, 'users').options, 'keys').value).toBe(100)
  expect(connections.map(({ options }) => find(options, 'timeoutUs').text)).toEqual([
    '1s',
    '1s',
    '50ms',
    '1s',
  ])
})

test('a default that is listed is the one that runs', () => {
  const text =
    'users -> cdn -> rate limiter -> lb -> api x2 -> redis; api -> db; api -> kafka -> worker -> sqs -> mailer'
  const { design, components, connections } = describeDesign(need(resolveText(text)))
  // These turn on a feature, or are defaults that differ between a component's calls.
  const isSkipped = ({ key, value, group }: OptionField) =>
    value === null ||
    ['capacity', 'shards'].includes(key) ||
    ['Autoscaling', 'Load balancing'].includes(group)
  const edits = [
    ...components.flatMap(({ name, options }) =>
      options
        .filter((option) => !isSkipped(option))
        .map(
          ({ key, value }) =>
            (d: Design) =>
              setOption(d, name, key, value),
        ),
    ),
    ...connections.flatMap(({ from, to, role, options }) =>
      role === 'lookup' || role === 'miss'
        ? options.map(
            ({ key, value }) =>
              (d: Design) =>
                setConnectionOption(d, from, to, key, value),
          )
        : [],
    ),
  ]
  const explicit = edits.reduce((edited, edit) => need(edit(edited)), design)
  const calls = (each: Design) => need(nodesOfDesign(each)).map(({ plan }) => ({ ...plan, takes: null }))
  expect(edits.length).toBeGreaterThan(140)
  expect(calls(explicit)).toEqual(calls(design))
})

test.each([
  ['users (500/s) -> api', /^api needs 500 req\/s and can serve 200 req\/s/],
  [
    'users -> queue -> worker (100ms)',
    /^worker needs 100 req\/s and can serve 40 req\/s, so its backlog grows/,
  ],
  ['users -> kafka (2 partitions) -> worker x10 (50ms)', /can process 40 req\/s from 2 partitions/],
  ['users (2500/s) -> db (4 shards)', /^The hottest shard of db/],
  ['users (1M req/s) -> db (200 shards, 8 workers, 0.4ms)', /^The hottest shard of db .* only 100 keys/],
  ['users (1M req/s, 1B keys) -> db (200 shards, 8 workers, 0.4ms)', /^The hottest shard of db (?!.*keys)/],
  // The hottest key gets 1 / (ln(10^8) + 0.58) = 5.3% of the records, and its partition a thousandth of the rest.
  [
    'users (100k req/s, 100M keys, 100% writes) -> kafka (1000 partitions) -> worker x200 (8 workers, 4ms)',
    /^The hottest partition of kafka gets 5,[34]\d\d req\/s, but worker can process 250 req\/s (?!.*keys)/,
  ],
  ['users -> rate limiter (10/s) -> api', /rejects 90%/],
  ['users (5/s) -> api -[timeout 100ms]-> db (300ms)', /^api waits 100ms for db, which takes 300ms/],
  ['users -[timeout 500ms]-> api -[timeout 2s]-> db', /but api waits 2s for db. users gives up first/],
  ['users -> api (in eu) -[timeout 50ms]-> db (in us)', /takes 90ms/],
  ['users -> cdn (ttl 2s) -> api -> cache (ttl 30s) -> db', /^A value from cache keeps its age, so cdn/],
  ['users -> api -> queue', /^queue has no consumer/],
  ['users -> jobs -> worker -> jobs', /lead back into it/],
  ['users -> api -> cache', /^cache has no origin/],
  ['users (100% writes) -> cache -> db', /no reads reach it/],
  ['users (no keys) -> cache -> db', /have no keys/],
  ['users -> cache (ttl 2ms) -> db', /will hit at most/],
  ['users (30% writes) -> cache (95% hit rate) -> db', /will hit about 70% of reads, not 95%/],
  ['users -> lb -[10%]-> api', /^lb has no other target for the requests that skip api/],
  ['users -> lb -> a; lb -->|failover| b', /^The label “failover” on the arrow from lb to b is ignored/],
  ['users (20 rps, spikes to 90 rps at 60s) -> api', /^“spikes to 90 rps at 60s” is ignored/],
  ['users -> api x2\nkill 1 api at 30s', /^“kill 1 api at 30s” is ignored/],
  ['users -> api (Tomcat 200 threads)', /is read as “200 threads”/],
  [
    'users (9/s) -[timeout 200ms, 5 retries]-> api (100ms)',
    /^14% of calls from users to api exceed the timeout/,
  ],
  ['users -> login (bcrypt 25ms)', /is read as “25ms”/],
  ['users -> api (in eu) -> db (raft, 3 regions)', /^The regions of db are separate from eu/],
  ['users -> geo dns -> api', /^“geo” in the name geo-dns has no effect/],
  ['users -> api (long polling)', /“long polling” on api is ignored/],
  ['users -> api; billing-service -> db', /^Nothing calls billing-service/],
])('%s gets a warning', (text, warning) => {
  expect(warningsOf(text)).toEqual([expect.stringMatching(warning)])
})

test.each([
  'users (1000/s) -> lb -> api x8 -> redis; api -> db',
  'users (1000/s) -> cdn -> api x2 -> db',
  'users -> api -> kafka -> worker -> s3',
  'users (1000/s, no keys) -> kafka (32 partitions) -> worker x4 (8 workers, 10ms)',
])('%s gets no warning, and works', (text) => {
  expect(warningsOf(text)).toEqual([])
  const { wanted, failed } = run(text, 3).memoryOf('users')
  expect(failed / wanted).toBeLessThan(0.01)
})

test('a design that cannot run still has a model, with the problem and a fix', () => {
  const { components, problem } = modelOf('users -> api -> db -> api')
  expect(components).toHaveLength(3)
  expect(problem).toMatchObject({
    error: expect.stringMatching(/^Circular dependency: api calls db calls api/),
    fix: { connections: [{ to: 'api' }, { to: 'db' }] },
  })
})

test('any drawing has a model', async () => {
  await fc.assert(
    fc.property(anyLegacyDesign, (design) => {
      expect(modelOf(serializeDesign(design)).components.length).toBeGreaterThanOrEqual(
        design.components.length,
      )
    }),
    { numRuns: tries(400) },
  )
})

const PRIMARY = {
  protocol: 'primary-replica',
  mode: 'async',
  replicas: 2,
  lagUs: 50_000,
  readFrom: 'primary',
  failover: 'automatic',
  managerRegion: null,
}

test.each([
  ['db (4 shards)', { shards: 4, replication: { protocol: 'none' } }],
  ['db (primary + 2 replicas, async)', { shards: 1, replication: PRIMARY }],
  [
    'db (replicas=1, semi-sync, manual failover)',
    { replication: { ...PRIMARY, mode: 'semi-sync', replicas: 1, lagUs: 0, failover: 'manual' } },
  ],
  ['db (sync, 4 shards, idempotency keys)', { shards: 4, replication: { mode: 'sync' } }],
  ['db (2 read replicas, lag 200ms)', { replication: { ...PRIMARY, lagUs: 200_000, readFrom: 'replicas' } }],
  ['db (raft, 5 nodes)', { replication: { protocol: 'raft', nodes: 5 } }],
  ['db (raft, leader + 4 followers)', { replication: { protocol: 'raft', nodes: 5 } }],
  ['db (quorum)', { replication: { protocol: 'quorum', nodes: 3, n: 3, r: 2, w: 2 } }],
  ['db (N=5 R=1 W=5)', { replication: { protocol: 'quorum', nodes: 5, n: 5, r: 1, w: 5 } }],
  ['db -[semi-sync]-> replica', { replication: { mode: 'semi-sync', replicas: 1 } }],
  [
    'db (replica in eu, primary in us, failover manager in asia)',
    { regions: ['us', 'eu'], replication: { replicas: 1, managerRegion: 'asia' } },
  ],
  ['db; us[db] eu[2 replicas]', { regions: ['us', 'eu', 'eu'], replication: PRIMARY }],
  ['db (raft, 3 in us, 2 in eu)', { regions: ['us', 'us', 'us', 'eu', 'eu'], replication: { nodes: 5 } }],
])('users -> %s', (text, database) => {
  const { components, problem } = modelOf(`users -> ${text}`)
  expect(find(components, 'db').database).toMatchObject(database)
  expect(problem).toBeNull()
})

const LARGE =
  'users (100k rps, 1M keys) -> lb (rate limit 200k rps) -> api x800 -> redis x100 (1000 entries) -> db (200 shards)'

test('a slice divides traffic, servers, keys and shared limits, and nothing else', () => {
  const { slice, components } = modelOf(`${LARGE}\nslice 1:100`)
  expect(slice).toEqual({ factor: 100, label: '1:100 slice: simulating 1,000 of 100,000 req/s' })
  expect(find(components, 'api')).toMatchObject({ count: 800, nodes: { length: 8 } })
  expect(nodesOf(`${LARGE}\nslice 1:100`)).toEqual(
    nodesOf(
      'users (1000 rps, 10k keys) -> lb (rate limit 2k rps) -> api x8 -> redis (1000 entries) -> db (2 shards)',
    ),
  )
})

test('a slice that cannot divide a component is refused, and the fix only removes it', () => {
  const { design, problem } = modelOf('users (100k/s) -> api x800 -> db; slice 1:100')
  expect(problem).toMatchObject({ component: 'db', fix: { ...design, slice: 1 } })
  expect(describeDesign(problem!.fix!).problem).toBeNull()
})

test('a slice of a stateless tier has the mean latency of the full run within 10%', () => {
  const text = IS_NIGHTLY
    ? 'users (10k rps) -> lb -> api x30 (8 workers, 16ms)'
    : 'users (3k rps) -> lb -> api x10 (8 workers, 16ms)'
  const meanUs = (line: string, seconds: number) => {
    const { waitedUs, inTime } = run(line, seconds).memoryOf('users')
    return waitedUs / inTime
  }
  expect(Math.abs(meanUs(`${text}; slice 1:10`, 20) / meanUs(text, 2) - 1)).toBeLessThan(0.1)
})
