// A flow can return to a component, makes different hops there, and ends.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { Estimates, totalOf } from '../../../../../sims/load/compile/demand.ts'
import { importDesign } from '../../../../../sims/load/compile/import/importDesign.ts'
import { resolveText } from '../../../../../sims/load/compile/legacy/resolve.ts'
import { EMPTY_CANVAS } from '../../../../../src/design/canvas.ts'
import { type Design, findComponent } from '../../../../../src/design/design.ts'
import { appendHop, moveHop, removeHop } from '../../../../../src/design/flowEdits.ts'
import { checkDesign } from '../../../../../src/design/schema.ts'
import { parseBoard } from '../../../../../src/design/text/parse.ts'
import { printBoard } from '../../../../../src/design/text/print.ts'
import { endOf, startOf } from '../../../../../src/design/visits.ts'
import { need } from '../../../../design/designs.ts'
import { crashAt } from '../../compile/running.ts'
import { designOf, run, stopAt, warningsOf } from './running.ts'

const textOf = (steps: string, parts = 'bus: log; db: store') =>
  `api: service * 2; a: service; b: service; lb: balancer; ${parts}
  flow f from users [rate=20/s, writes=100%] { users -> ${steps} }`
const stepsOf = ({ flows }: Design) =>
  flows!
    .at(-1)!
    .hops.map((hop) => `${startOf(hop)}>${endOf(hop)}`)
    .slice(1)
    .join(' ')

const OUTBOX = 'api -> db ~> bus -> a -> db'
const SAGA = 'api -> bus -> a -> bus -> b -> bus -> api -> db'

test.each([
  ['an outbox', textOf(OUTBOX), { a: 1, db: 2 }],
  ['an outbox used twice', textOf(`${OUTBOX} ~> bus -> b`), { a: 1, b: 1, db: 2 }],
  [
    'a Raft outbox',
    textOf(`${OUTBOX} ~> bus -> b`, 'bus: queue; db: store [replication=raft, idempotency-keys]'),
    { a: 1, b: 1 },
  ],
  ['its own topic', textOf('api -> bus -> api -> db; api -> a [from-visit=1]'), { api: 2, a: 1, db: 1 }],
  ['a saga on a log', textOf(SAGA), { api: 2, a: 1, b: 1, db: 1 }],
  ['a saga on a queue', textOf(SAGA, 'bus: queue; db: store'), { api: 2, a: 1, b: 1, db: 1 }],
  ['two publishers', textOf('api -> bus -> (a + b) -> bus -> api -> db'), { api: 3, db: 2 }],
  ['a webhook', textOf('lb -> api -> a ~> lb -> (b + api) -> db'), { lb: 2, a: 1, db: 1 }],
])('%s runs each step once, as estimated, and survives saving', (_, text, expected) => {
  const design = designOf(text)
  const { flow, requests, outcome } = run(design, 4, [stopAt(2)])
  const estimates = new Estimates(compileDesign(design).wired)
  expect(flow('f').confirmed).toBeGreaterThan(25)
  for (const [name, visits] of Object.entries(expected)) {
    expect(requests(name), name).toBe(visits * flow('f').confirmed)
    expect(totalOf(estimates.demandOf(findComponent(design, name)!)), name).toBeCloseTo(visits * 20)
  }
  expect(outcome).toMatchObject({ failed: 0, lostWrites: 0, duplicateWrites: 0 })
  expect(warningsOf(text).filter((each) => !/^Nothing calls/.test(each))).toEqual([])
  expect(need(parseBoard(printBoard({ design, canvas: EMPTY_CANVAS }))).design).toEqual(design)
  expect(need(checkDesign(JSON.parse(JSON.stringify(design))))).toEqual(design)
})

test('a redelivery to a later visit is a duplicate, unless the database has idempotency keys', () => {
  const outcomeWith = (options: string) =>
    run(textOf(OUTBOX, `bus: log; db: store ${options}`), 8, [
      ...crashAt(1, 'a'),
      [1.5, { kind: 'restart', node: 'a' }],
      stopAt(2),
    ]).outcome
  expect(outcomeWith('').duplicateWrites).toBeGreaterThan(5)
  expect(outcomeWith('[idempotency-keys]')).toMatchObject({ lostWrites: 0, duplicateWrites: 0 })
})

test('a circular wait warns, and an endless flow or an invalid visit is refused', () => {
  expect(warningsOf(textOf('api -> a -> api')).join()).toContain('api waits for a call that returns to api')
  expect(compileDesign(designOf(textOf('api -> bus -> api [visit=1]'))).nodes).toMatchObject({
    error: expect.stringContaining('never ends'),
  })
  for (const option of ['visit', 'visit=0', 'from-visit=1.5'])
    expect(() => designOf(textOf(`api [${option}]`))).toThrow('whole number')
})

test('edits keep each step with its visit', () => {
  let design = designOf(textOf('api -> bus', 'bus: log; db: store; bus -> api -> db; api -> a'))
  design = need(appendHop(need(appendHop(design, 'f', 'bus', 'api')), 'f', 'api', 'db'))
  design = need(appendHop(design, 'f', 'api', 'a', 1))
  expect(stepsOf(design)).toBe('api>bus bus>api#2 api#2>db api>a')
  expect(stepsOf(need(moveHop(design, 'f', 4, -1)))).toBe('api>a api>bus bus>api#2 api#2>db')
  expect(stepsOf(need(removeHop(design, 'f', 2)))).toBe('api>bus api>a')
})

test.each([
  ['api --> db -->|CDC| Kafka --> worker --> db', 'api>db db>Kafka Kafka>worker worker>db#2'],
  ['api --> db; api --> Kafka --> api', 'api>db api>Kafka Kafka>api#2 api#2>db'],
  [
    'api --> Kafka --> api & a & b; a & b --> Kafka',
    'api>Kafka Kafka>a a>Kafka#2 Kafka#2>b b>Kafka#3 Kafka#3>api#2',
  ],
  ['api --> Stripe -->|webhook| api', 'api>Stripe Stripe>api#2'],
])('the importer proposes a flow around the cycle in %s', (source, steps) => {
  expect(stepsOf(need(importDesign(`graph LR\nUsers --> ${source}`)).board.design)).toBe(steps)
})

test('a new log starts with its consumers assigned, and a converted one does not', () => {
  const consumed = (design: string | Design) => run(design, 0.2).requests('worker')
  expect(consumed('bus: kafka; worker: service * 3; users -> bus -> worker')).toBeGreaterThan(5)
  expect(consumed('bus: kafka [starts-assigned=off]; worker: service; users -> bus -> worker')).toBe(0)
  expect(consumed(need(resolveText('users -> kafka -> worker')))).toBe(0)
})
