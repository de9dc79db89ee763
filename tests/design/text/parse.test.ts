// What design text means, and what its errors say.

import { describe, expect, test } from 'vitest'
import { KINDS } from '../../../src/design/kinds.ts'
import { connectionOptions, optionsOfKind } from '../../../src/design/options/catalog.ts'
import { PRODUCTS } from '../../../src/design/products/catalog.ts'
import { isDesignText } from '../../../src/design/text/detect.ts'
import { analyze, parseBoard } from '../../../src/design/text/parse.ts'
import { choiceName, IDENTIFIER, optionName } from '../../../src/design/text/vocabulary.ts'
import { boardOf, SHOP } from './boards.ts'

const START = 'design 5\nu: users; api: service; a: service; b: service; db: database\n'
const inFlow = (body: string) => `flow f from u { ${body} }`
const designOf = (text: string) => boardOf(START + text).design

test('a shop with two flows', () => {
  const { design, canvas } = boardOf(SHOP)
  expect(design.components).toMatchObject([
    { name: 'shoppers', kind: 'users' },
    { name: 'api', kind: 'service', count: 4, options: { workers: 8 } },
    {
      name: 'db',
      kind: 'store',
      product: 'postgres',
      count: 3,
      options: { replication: 'sync', waitsForStandby: true },
    },
    { name: 'events', kind: 'log', product: 'kafka' },
    { name: 'indexer', kind: 'service' },
  ])
  expect(design.connections).toEqual([
    { from: 'shoppers', to: 'api', step: 0, options: {} },
    { from: 'api', to: 'db', step: 0, options: { timeoutUs: 200_000 } },
    { from: 'db', to: 'events', step: 0, isAsync: true, options: {} },
    { from: 'events', to: 'indexer', step: 0, options: {} },
  ])
  expect(design.flows).toMatchObject([
    {
      name: 'browse',
      from: 'shoppers',
      options: { rate: 500 },
      hops: [{ to: 'api' }, { to: 'db', operation: 'read' }],
    },
    {
      name: 'buy',
      hops: [{ to: 'api' }, { to: 'db', operation: 'write' }, { to: 'events' }, { to: 'indexer' }],
    },
  ])
  expect(canvas).toEqual({
    positions: { api: { x: 240, y: 80 } },
    notes: [{ text: 'Stock is keyed by SKU', at: { x: 400, y: 20 } }],
    groups: [],
  })
  const { flows } = boardOf(SHOP.replace('.write', '.increment [by=-1, min=0]')).design
  expect(flows![1]!.hops[1]).toMatchObject({ operation: 'increment', options: { by: -1, min: 0 } })
})

test.each([
  ['a byte order mark and CRLF', `\ufeff${SHOP.replaceAll('\n', '\r\n')}`],
  ['comments', `// Shop\n${SHOP.replaceAll('\n', ' # a "comment [\n')}`],
  ['no spaces around arrows', SHOP.replace(/ ([-~]>) /g, '$1')],
  ['options on their own lines', SHOP.replaceAll('[', '[\n\t').replaceAll(']', ',\n]')],
])('the meaning is the same with %s', (_, text) => {
  expect(isDesignText(text)).toBe(true)
  expect(boardOf(text)).toEqual(boardOf(SHOP))
})

test.each(['users -> api', 'design 3 services', 'flowchart LR\n a --> b', ''])(
  '%j is not design text',
  (text) => {
    expect(isDesignText(text)).toBe(false)
  },
)

test.each([
  'design',
  'flow',
  'from',
  'note',
  'group',
  'in',
  'size',
  'slice',
  'distance',
  'Pru\u0308fung',
  '订单',
])('%s can be a name', (name) => {
  const { flows } = designOf(
    `${name}: users in ${name}\n${name} -> a\nflow ${name} from ${name} { ${name} -> a }`,
  )
  expect(flows![0]!.hops).toEqual([{ from: name.normalize(), to: 'a' }])
})

test.each([
  ['u -> api -> a; u -> api -> b', 'u>api api>a api>b'],
  ['u -> api -> db.read; u -> api -> db.write', 'u>api api>db.read api>db.write'],
  ['api -> db.write; api -> db ~> a', 'api>db.write db>a'],
  ['u -> a -> api -> db; u -> b -> api -> db', 'u>a a>api api>db u>b b>api'],
  ['api -> (a + b) -> db', 'api>a +api>b a>db b>db'],
  ['api -> (a + b); api -> b -> db', 'api>a +api>b b>db'],
  ['api -> a -> db; api -> b [parallel]', 'api>a a>db +api>b'],
  ['api -> db.read; api -> db.read [again]', 'api>db.read api>db.read'],
])('the steps of %s', (body, steps) => {
  const { hops } = designOf(inFlow(body)).flows![0]!
  expect(
    hops
      .map(
        ({ from, to, isParallel, operation }) =>
          `${isParallel ? '+' : ''}${from}>${to}${operation ? `.${operation}` : ''}`,
      )
      .join(' '),
  ).toBe(steps)
})

test('values use standard words and units', () => {
  const { components, connections } = designOf(
    'x: service [errors=7%, routing=round-robin, queue-order=fifo, rate-limit=1.5k/min, threads=unlimited]\nx -> (a + b) [timeout=1.1s, jitter]',
  )
  expect(components.at(-1)!.options).toEqual({
    errors: 0.07,
    routing: 'turns',
    queueOrder: 'oldest',
    rateLimit: 25,
    threads: 0,
  })
  expect(connections).toEqual(
    ['a', 'b'].map((to) => ({ from: 'x', to, step: 0, options: { timeoutUs: 1_100_000, jitter: true } })),
  )
})

test('every option, choice and product has a name of its own', () => {
  for (const specs of KINDS.flatMap(({ kind }) => [optionsOfKind(kind), connectionOptions(kind)])) {
    const choices = specs.map((spec) => spec.choices.map((choice) => choiceName(spec, choice)))
    for (const names of [['as', 'again', 'parallel', ...specs.map(optionName)], ...choices])
      expect(
        [...new Set(names)].filter(
          (name) => (IDENTIFIER.test(name) || /^\d$/.test(name)) && name !== 'default',
        ),
      ).toEqual(names)
  }
  for (const { id } of PRODUCTS) expect(designOf(`x: ${id}`).components.at(-1)).toMatchObject({ product: id })
})

describe('errors', () => {
  // The error's span is between « and ». The third column is part of the suggested text.
  test.each<[string, string, string?]>([
    ['api -> db [timeout=«200»]', '“200” needs a unit', 'timeout=200ms'],
    ['api -> db [timeout=«2sec»]', '“2sec” is not valid', 'timeout=2s]'],
    ['api -> db [timeout=«200 ms»]', 'without a space', 'timeout=200ms'],
    ['api -> db [«retrys»=3]', 'Unknown option “retrys”. Did you mean “retries”?', 'retries=3'],
    ['api -> db [«3 retries»]', 'name=value', 'retries=3'],
    ['api -> db [«retries: 3»]', 'name=value', 'retries=3'],
    ['api -> db [«retries=3 timeout=1s»]', 'commas', '3, timeout'],
    ['api -> db [«retries»]', 'needs a value', 'retries=2'],
    ['api -> db [retries=«-1»]', 'out of range', 'retries=0'],
    ['api -> db [retries=1, «retries=2»]', 'set twice', 'retries=1'],
    ['api -> db [retries=1]; api -> db [«retries=2»]', 'conflicts'],
    ['api -> db «[»retries=1\napi -> a', 'never closed', 'retries=1]\n'],
    ['api «-->» db', 'An arrow is written ->', 'api -> db'],
    ['api -> («a, b»)', 'parallel', '(a + b)'],
    ['api -> db; api «~>» db [jitter]', 'same arrow', 'api -> db [jitter]'],
    ['api -> db; «api -> db»', 'already declared'],
    ['api -> «db.read»', 'inside a flow'],
    ['api -> «cache»', '“cache” is not declared', 'cache: cache'],
    ['«apii» -> db', 'Did you mean “api”?', '\napi -> db'],
    ['api -> «api»', 'cannot call itself'],
    ['api -> «u»', 'only sends requests'],
    ['«api ->»', 'incomplete'],
    ['«API»: cache', 'declared twice', 'API-2'],
    ['«__proto__»: cache', 'reserved'],
    ['x: «postgress»', 'Did you mean “postgres”?', 'x: postgres'],
    ['x: postgres «* 3»', 'ambiguous', '[replication=async, replicas=2]'],
    ['x: database «* 5» [replication=raft]', 'ambiguous', 'nodes=5'],
    ['x: sqs «* 3»', 'no effect'],
    ['x: kafka «* 3 shards»', 'partitions instead of shards'],
    ['x: kafka «* 3» [brokers=5]', 'set twice'],
    ['x: rabbitmq «* 3»', '3 independent queues'],
    ['x: database [«replicas=2»]', 'needs replication=', 'replication=async, replicas=2'],
    ['x: cassandra «[w=4]»', 'Invalid quorum'],
    ['x: cache [«hit-rate=99,5%»]', 'decimal point', '99.5%'],
    ['x: cache [hit-rate=«0.9»]', 'needs a unit', '90%'],
    ['x: users [«rate=1,000»/s]', 'without commas', '1000/s'],
    ['«flow Buy now from» u {}', 'in quotes', '"Buy now"'],
    ['x: «load balancer»', 'hyphen', 'load-balancer'],
    ['x: service «x3»', 'A count starts with *', '* 3'],
    ['x: service [«x3»]', 'service * 3'],
    ['x: service [«servers=2»]', 'service * 2'],
    ['x: service [«timeout»=1s]', 'Set it on a connection'],
    ['x: balancer [routing=«leastconn»]', 'least-connections', 'least-connections'],
    ['x: service «in eu, us»', 'server count of 2'],
    ['x: service «“Orders”»', 'straight', '"Orders"'],
    ['note «"Hello»', 'no closing quote', '"Hello"'],
    ['note «"C:\\data"»', 'invalid escape', 'C:\\\\data'],
    ['distance «eu» us 40ms', 'No component is in “eu”'],
    ['flow f from «api» {}', 'sends no requests', 'from u'],
    ['flow f from u {}; flow «f» from u {}', 'two flows', '"f 2"'],
    ['flow f from u «{»\n  u -> api\nnote "x"', 'never closed', 'api\n}'],
    [inFlow('u -> api -> db; u -> api -> «db»'), 'already has the step', 'db [again]'],
    [inFlow('api -> db; api -> «db.write» ~> a'), 'already has the step'],
    [inFlow('api -> a; api -> («a» + b)'), 'already has the step'],
    [inFlow('api -> db.write [«async», ttl=1s]'), '“api ~> db”', 'api ~> db.write [ttl=1s]'],
    ['api -> a [«async=true»]', 'its own arrow', 'api ~> a'],
    ['api -> (a [«async»] + b)', '“api ~> a”'],
    [inFlow('u -> api «[retries=1]»'), 'all flows share', '\nu -> api [retries=1]\n'],
  ])('%s', (marked, message, fixed) => {
    const text = START + marked
    expect(parseBoard(text.replace(/[«»]/g, ''))).toMatchObject({
      error: expect.stringContaining(message),
      from: text.indexOf('«'),
      to: text.indexOf('»') - 1,
      ...(fixed && { suggestion: expect.stringContaining(fixed) }),
    })
  })

  test('the header is required', () => {
    expect(parseBoard(SHOP.replace('design 5\n', ''))).toMatchObject({ suggestion: SHOP })
    expect(parseBoard('design 6')).toMatchObject({ error: expect.stringContaining('not supported') })
  })

  test('each statement reports its own problem', () => {
    expect(analyze(`${START}api -> nope\nx: cache [ttl=5]\nx -> db`).problems).toHaveLength(2)
  })
})
