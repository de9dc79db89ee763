// New designs get realistic capacities, and stored ones keep the small ones that they were written for.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { importDesign } from '../../../../sims/load/compile/import/importDesign.ts'
import { resolveText } from '../../../../sims/load/compile/legacy/read.ts'
import type { Design } from '../../../../src/design/design.ts'
import { setOption } from '../../../../src/design/edit.ts'
import { checkDesign } from '../../../../src/design/schema.ts'
import { printDesign } from '../../../../src/design/text/print.ts'
import { need } from '../../../design/designs.ts'
import { boardOf } from '../../../design/text/boards.ts'
import { run } from './running.ts'

const STATEMENTS = 'users: users; limiter: limiter; api: service; db: database; users -> limiter -> api -> db'
const FREE_TEXT = 'users -> limiter -> api -> db'

const parse = (version: number, statements: string) => boardOf(`design ${version}; ${statements}`).design
const imported = (text: string) => need(importDesign(text)).board.design
const withDb = (type: string, version = 5) => parse(version, `users: users; db: ${type}; users -> db`)
const planOf = (design: Design, name: string) =>
  need(compileDesign(design).nodes).find(({ plan }) => plan!.box === name)!.plan!

function sizeOf(design: Design, name = 'db'): unknown[] {
  const { workers, workUs } = planOf(design, name)
  return [workers, workUs]
}

const sizesOf = (design: Design) => [planOf(design, 'limiter').limit, sizeOf(design, 'api'), sizeOf(design)]

test.each([
  ['design text', () => parse(5, STATEMENTS)],
  ['JSON', () => need(checkDesign(parse(5, STATEMENTS)))],
  ['free text', () => imported(FREE_TEXT)],
  ['a diagram', () => imported('flowchart LR\nusers --> limiter[Rate limiter] --> api --> db[(db)]')],
])('a new design from %s has realistic capacities', (_, create) => {
  const design = create()
  const [limiter, api, db] = design.components.slice(1).map(({ name }) => name)
  expect([planOf(design, limiter!).limit, sizeOf(design, api), sizeOf(design, db)]).toEqual([
    10_000,
    [8, 4_000],
    [8, 400],
  ])
})

test.each([
  ['design 3 text', () => parse(3, STATEMENTS)],
  ['design 4 text', () => parse(4, STATEMENTS)],
  ['version 3 JSON', () => need(checkDesign({ ...parse(5, STATEMENTS), version: 3 }))],
  ['version 4 JSON', () => need(checkDesign({ ...parse(5, STATEMENTS), version: 4 }))],
  ['grammar 2 text', () => need(resolveText(FREE_TEXT))],
])('%s keeps its capacities, also when it is saved again', (_, open) => {
  const design = open()
  const copies = [design, need(checkDesign(design)), boardOf(printDesign(design)).design]
  for (const copy of copies) expect(sizesOf(copy)).toEqual([1_000, [4, 20_000], [8, 10_000]])
})

test.each([
  ['dynamodb', 1_000, 5_000],
  ['dynamodb [capacity=1000/s]', 1_000, 1_000_000],
  ['dynamodb [workers=default, service-time=default]', 8, 10_000],
  ['spanner [as=service]', 1_000, 20_000],
  ['s3 [capacity=100000/s]', 10_000, 100_000],
  ['gateway [capacity=1000/s]', 64, 64_000],
  ['service [capacity=100/s]', 4, 40_000],
  ['lambda [concurrency-limit=50]', 50, 20_000],
  ['elasticsearch', 8, 10_000],
])('in design 4 text, %s keeps %i workers and %i µs', (type, ...size) => {
  const design = withDb(type, 4)
  expect([sizeOf(design), sizeOf(boardOf(printDesign(design)).design)]).toEqual([size, size])
})

test.each([
  ['dynamodb', 5, 5_000],
  ['spanner', 10, 10_000],
  ['s3', 150, 150_000],
  ['provider', 100, 100_000],
  ['gateway', 1, 1_000],
])('%s with a capacity of 1,000/s has %i workers and keeps its %i µs', (product, ...size) => {
  const typed = withDb(`${product} [capacity=1000/s]`)
  const edited = [4_000, 1_000].reduce(
    (design, capacity) => need(setOption(design, 'db', 'capacity', capacity)),
    withDb(product),
  )
  expect(sizeOf(typed)).toEqual(size)
  expect(edited).toEqual(typed)
  expect(printDesign(typed)).toContain(`${product} [capacity=1000/s]`)
  expect(need(setOption(typed, 'db', 'capacity', null))).toEqual(withDb(product))
})

test('a capacity sizes an imported or a migrated product alike, and leaves the workers that the user chose', () => {
  const withCapacity = (design: Design) => need(setOption(design, 'db', 'capacity', 1_000))
  expect(sizeOf(imported('users -> api -> dynamodb (capacity 1000/s)'), 'dynamodb')).toEqual([5, 5_000])
  expect(sizeOf(withCapacity(withDb('dynamodb', 4)))).toEqual([5, 5_000])
  expect(sizeOf(withCapacity(withDb('dynamodb [workers=20]')))).toEqual([20, 20_000])
  expect(sizeOf(withDb('dynamodb [workers=20, capacity=1000/s]'))).toEqual([20, 20_000])
  const stated = imported('users -> api -> dynamodb (2000 workers, capacity 1000/s)')
  expect(sizeOf(stated, 'dynamodb')).toEqual([2_000, 2_000_000])
})

test('a default service sustains 1,600 req/s, and sheds a third of 3,000', () => {
  const [healthy, overloaded] = [1_600, 3_000].map((rate) => {
    const text = `design 5; users: users [rate=${rate}/s]; api: service; users -> api`
    const { inTime, failed } = run(text, 2).memoryOf('users')
    return failed / (inTime + failed)
  })
  expect(healthy).toBe(0)
  expect(overloaded).toBeCloseTo(1 / 3, 1)
})
