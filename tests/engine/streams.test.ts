// Named streams of chance: what a name draws depends on the seed and the name alone.

import * as fc from 'fast-check'
import alea from 'seedrandom/lib/alea.js'
import { expect, test } from 'vitest'
import { LATEST_DICE } from '../../src/engine/dice.ts'
import { createStreams, type Streams } from '../../src/engine/random.ts'

const NAMES = ['latency n1→n2', 'latency n2→n1', 'election n1', 'election n11']
const order = fc.array(fc.constantFrom(...NAMES), { maxLength: 60 })

function drawn(streams: Streams, name: string, count: number): number[] {
  return Array.from({ length: count }, () => streams.draw(name))
}

test('each stream draws the same, whatever the others draw between', async () => {
  await fc.assert(
    fc.property(fc.string(), order, (seed, names) => {
      const mixed = createStreams(seed)
      const got: Record<string, number[]> = {}
      for (const name of names) got[name] = [...(got[name] ?? []), mixed.draw(name)]
      for (const [name, values] of Object.entries(got)) {
        expect(drawn(createStreams(seed), name, values.length)).toEqual(values)
      }
    }),
  )
})

test('another name or another seed is another stream', () => {
  const first = NAMES.map((name) => drawn(createStreams('1'), name, 3).join())
  const second = NAMES.map((name) => drawn(createStreams('2'), name, 3).join())
  expect(new Set([...first, ...second]).size).toBe(2 * NAMES.length)
})

test('draws lie in [0, 1)', () => {
  for (const u of drawn(createStreams('1'), 'any', 10_000)) {
    expect(u).toBeGreaterThanOrEqual(0)
    expect(u).toBeLessThan(1)
  }
})

test('saved mid-way, as JSON, and restored, every stream goes on where it was', async () => {
  await fc.assert(
    fc.property(order, order, (before, after) => {
      const straight = createStreams('7')
      for (const name of before) straight.draw(name)
      const restored = createStreams('7', LATEST_DICE, JSON.parse(JSON.stringify(straight.save())))
      expect(after.map((name) => restored.draw(name))).toEqual(after.map((name) => straight.draw(name)))
    }),
  )
})

test('a stream that is not opened after a restore is carried on as it was', () => {
  const first = createStreams('7')
  drawn(first, 'early', 5)
  const expected = drawn(createStreams('7', LATEST_DICE, first.save()), 'early', 3)
  const second = createStreams('7', LATEST_DICE, first.save())
  drawn(second, 'other', 9)
  const third = createStreams('7', LATEST_DICE, second.save())
  expect(drawn(third, 'early', 3)).toEqual(expected)
  expect(
    third
      .save()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['early', 'other'])
})

test('what the first dice draw is what seedrandom draws, also through a save', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.constantFrom(...NAMES), fc.nat(300), (seed, name, count) => {
      const own = alea(`${seed}|${name}`, { state: true })
      const streams = createStreams(seed, 1)
      expect(drawn(streams, name, count)).toEqual(Array.from({ length: count }, () => own()))
      expect(streams.save()[0] ?? own.state()).toMatchObject(own.state())
    }),
  )
})

test('from where it begins, a stream goes on as seedrandom does', () => {
  const streams = createStreams('7')
  streams.open('election n1')
  const own = alea('', { state: streams.save()[0]! })
  expect(drawn(streams, 'election n1', 1_000)).toEqual(Array.from({ length: 1_000 }, () => own()))
})

test('the first numbers of both dice are what they have always been', () => {
  const first = [0.9620549348182976, 0.24434785288758576, 0.6473197934683412]
  const second = [0.43689218000508845, 0.4002797568682581, 0.1252304813824594]
  expect(drawn(createStreams('7', 1), 'election n1', 3)).toEqual(first)
  expect(drawn(createStreams('7', 2), 'election n1', 3)).toEqual(second)
})

test('a table that has grown keeps what stood in it', () => {
  const streams = createStreams('7')
  const first = drawn(streams, 'first', 3)
  for (let i = 0; i < 1_000; i++) streams.draw(`other ${i}`)
  expect([...first, ...drawn(streams, 'first', 3)]).toEqual(drawn(createStreams('7'), 'first', 6))
})

test('a stream that has rested catches up with the one ahead, also after a restore', () => {
  const all = drawn(createStreams('7'), 'loss', 9)
  const loss = (streams: Streams, more: number) => {
    drawn(streams, 'latency', more)
    return streams.inStepWith(streams.place('latency'), streams.place('loss'))
  }
  const first = createStreams('7')
  expect([loss(first, 3), loss(first, 1)]).toEqual([all[2], all[3]])
  drawn(first, 'latency', 2)
  expect(loss(createStreams('7', LATEST_DICE, first.save()), 3)).toBe(all[8])
})
