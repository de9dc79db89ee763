// Settings in the brackets of free text and in the labels of a diagram, which must mean the same.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../sims/load/compile/compile.ts'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { ALL_OPTIONS } from '../../../src/design/options/catalog.ts'
import { matchNamedOption } from '../../../src/design/options/named.ts'
import { printValue } from '../../../src/design/text/values.ts'
import { optionName } from '../../../src/design/text/vocabulary.ts'
import { need } from '../designs.ts'

const asText = (label: string) => `users -> web -> ${label}`
const asDiagram = (label: string) => `flowchart LR\nusers --> web --> X["${label}"]`

function read(text: string) {
  const { board, notices } = need(importDesign(text))
  const all = [...notices, ...compileDesign(board.design).notices]
  return {
    ...board.design,
    component: board.design.components[2]!,
    notices: all.map((notice) => notice.text).join('\n'),
    warnings: all.filter(({ severity }) => severity === 'warning'),
  }
}

test('every option is read by its name and by its title', () => {
  const misread = ALL_OPTIONS.filter(({ type }) => type !== 'region').flatMap((spec) => {
    const values = spec.choices.length > 0 ? spec.choices.map(({ value }) => value) : [Math.max(spec.min, 1)]
    return values.flatMap((value) =>
      [`${optionName(spec)}=`, `${spec.title.replace(/ \(.*/, '')} `]
        .map((name) => name + printValue(spec, value))
        .filter((phrase) => matchNamedOption(phrase, [spec])?.value !== value),
    )
  })
  expect(misread).toEqual([])
})

describe.each([
  ['free text', asText],
  ['a diagram', asDiagram],
])('in %s', (_, toInput) => {
  test.each([
    ['api x4 (deep health check)', { deepHealthCheck: true }],
    ['api (8 workers, deep-health-check)', { deepHealthCheck: true, workers: 8 }],
    ['api (managed, concurrency-limit=50)', { managed: true, concurrencyLimit: 50 }],
    ['Lambda (concurrency-limit=50)', { concurrencyLimit: 50 }],
    ['Lambda (reserved concurrency 50, 100ms)', { concurrencyLimit: 50, serviceUs: 100_000 }],
    [
      'postgres (2 replicas, failover time 5s, read-from=replicas)',
      { failoverUs: 5e6, readFrom: 'replicas' },
    ],
    ['Cassandra (6 nodes, RF=3, CL=ONE)', { nodes: 6, n: 3, r: 1, w: 1 }],
    ['Cassandra (RF=3, ONE)', { n: 3, r: 1, w: 1 }],
    ['Cassandra (RF=5, read ONE, write ALL)', { n: 5, r: 1, w: 5 }],
    ['ScyllaDB (RF=5, CL=LOCAL_QUORUM)', { r: 3, w: 3 }],
    ['RDS Postgres (multi-az)', { replication: 'sync', replicas: 1 }],
    ['DynamoDB (Multi-AZ)', { managed: true }],
    ['CockroachDB (9 nodes)', { shards: 3 }],
    ['CockroachDB (12 nodes)', { shards: 4 }],
    ['Cassandra (12 nodes, RF=3, ONE)', { shards: 4, n: 3, r: 1 }],
    ['MongoDB (9 nodes, RF=3)', { shards: 3, nodes: 3 }],
    ['CockroachDB x9 (RF=3)', { shards: 3, nodes: 3 }],
    ['CockroachDB (9 nodes, RF=5)', { shards: 2, nodes: 5 }],
  ])('%s', (label, options) => {
    const { component, notices } = read(toInput(label))
    expect(component.options).toMatchObject(options)
    expect(notices).not.toMatch(/copies of the data|caption|not applied/)
  })

  test('the notice gives the total if whole shards need more servers', () => {
    expect(read(toInput('CockroachDB (9 nodes, RF=5)')).notices).toContain('10 servers')
  })

  test('only a replication factor that Kafka does not have is reported', () => {
    expect(read(toInput('Kafka x3 (RF=3, acks=all, 12 partitions)')).notices).not.toContain('ignored')
    expect(read(toInput('Kafka x3 (RF=2)')).notices).toContain('ignored')
  })
})

test('free text keeps an option on a later mention, and beside a rewrite', () => {
  const later = read('users -> lb -> order service x2 -> db; order service (deep health check)')
  expect(later.component.options.deepHealthCheck).toBe(true)
  expect(read(asText('api:8080 (deep health check)')).component.options.deepHealthCheck).toBe(true)
})

test('a local level across regions is announced as global', () => {
  const { component, notices } = read(asText('Cassandra (5 nodes, 2 regions, LOCAL_ONE)'))
  expect([component.placement.length, component.options.r]).toEqual([2, 1])
  expect(notices).toContain('“LOCAL_ONE”')
})

test('“one” is still a count or a name elsewhere', () => {
  expect(read(asText('api (one)')).component).toMatchObject({ count: 1, options: {} })
  expect(read('users -> web -> (one, other)').components.map(({ name }) => name)).toContain('one')
})

test('an error beside a newer option points at its own phrase', () => {
  const text = asText('api (deep health check, 5 wrkers)')
  expect(importDesign(text)).toMatchObject({ ok: false, from: text.indexOf('5 wrkers'), to: text.length - 1 })
})

test('a notice names the captions that look like settings', () => {
  const { component, notices } = read(asDiagram('API (Go, port 8080, 8 workers)'))
  expect(component.options).toEqual({ workers: 8 })
  expect(notices).toContain(': “port 8080”.')
  expect(read(asDiagram('DynamoDB (1000 WCU)')).notices).toContain('“1000 WCU”')
})

test.each([
  ['Redis Cluster x6', { shards: 3, replicas: 1 }],
  ['Redis Cluster x3', { shards: 3, replication: 'none' }],
  ['Redis x6', { replicas: 5 }],
])('%s as a database', (label, options) => {
  expect(read(`flowchart LR\nusers --> web --> X[("${label}")]`).component.options).toMatchObject(options)
})

test.each(['Elasticsearch', 'RDS Postgres (multi-az)'])('the usual setup of %s gets no warning', (label) => {
  expect(read(asText(label)).warnings).toEqual([])
})
