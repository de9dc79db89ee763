// The two forms that keep a long run small give back exactly what went in.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { load, save } from '../../src/engine/saved.ts'
import { Scalars, StringTable } from '../../src/engine/scalars.ts'

test('scalars of every kind and size come back, also across pages, and can be skipped', async () => {
  const edges = [
    0,
    31,
    32,
    -1,
    2 ** 29,
    2 ** 30 - 1,
    2 ** 30,
    -(2 ** 30),
    2 ** 32,
    0.5,
    null,
    true,
    false,
    [null, null],
  ]
  const any = fc.oneof(fc.constantFrom<unknown>(...edges), fc.integer(), fc.maxSafeInteger(), fc.string())
  const values = await fc.sample(any, { numRuns: 20_000 })
  const scalars = new Scalars(new StringTable())
  for (const value of values) scalars.push(value)
  expect(values.map(() => scalars.read())).toEqual(values)
  expect(scalars.seek(0, values.length).cursor).toBe(scalars.length)
})

const entries = (count: number) =>
  Array.from({ length: count }, (_, n): { n: number } => Object.freeze({ n }))

test('a saved list is as it was, whatever happens to the list and to its copies', () => {
  const log = entries(600)
  const edits = [
    () => log.push(...entries(100)),
    () => log.splice(130, 1, Object.freeze({ n: -1 })),
    () => log.splice(5, 1, { n: -2 }),
    () => log[5]!.n--,
    () => log.splice(300),
    () => log.splice(0, 128),
  ]
  const copies = edits.map((edit) => {
    edit()
    return [save({ log }), structuredClone({ log })]
  })
  for (const [saved, was] of copies) {
    for (const item of (load(saved) as { log: object[] }).log.splice(0)) Reflect.set(item, 'n', 0)
    expect(load(saved)).toEqual(was)
    expect(load(JSON.parse(JSON.stringify(saved)))).toEqual(was)
  }
})

test('two copies of a list that has grown share its beginning', () => {
  const log = entries(600)
  const firstChunk = (list: unknown[]) => Object.values(save(list) as object)[0][0]
  expect(firstChunk([...log, ...entries(5)])).toBe(firstChunk(log))
})
