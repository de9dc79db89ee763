// Caches never answer with what they should know to be old, and the observer sees it when they do.

import { expect, test } from 'vitest'
import { memoryOf, running, S } from '../running.ts'

/** Answers overtake each other on such a network. */
const UNEVEN = { latencyMaxUs: 10_000 }
const BUSY = 'users(300/s, 20 keys, 30% writes) -> cache(2s) -> db(20 workers, 5ms)'
const broken = (world: ReturnType<typeof running>) => world.violations.map(({ invariant }) => invariant)

test('with many writes and a short TTL nothing old is answered', () => {
  const world = running(BUSY, { settings: UNEVEN })
  world.advanceTo(20 * S)
  expect(memoryOf(world, 'cache').hits).toBeGreaterThan(500)
  expect(broken(world)).toEqual([])
})

test('a late answer brings an old value back if versions are not compared', () => {
  const world = running(BUSY, { settings: UNEVEN, broken: ['fillsBlindly'] })
  world.advanceTo(20 * S)
  expect(broken(world)).toEqual(['fresh'])
})

test('writes behind the back of a cache stay unseen for its TTL, and not longer', () => {
  const world = running(
    'readers(200/s, 5 keys) -> edge:cache(1s) -> cache(1s) -> db(20 workers, 5ms); writers(20/s, 5 keys, 100% writes) -> db',
  )
  world.advanceTo(20 * S)
  expect(memoryOf(world, 'edge').hits).toBeGreaterThan(2000)
  expect(broken(world)).toEqual([])
})

test('a cache that keeps values for longer than its TTL is seen', () => {
  const world = running('readers(200/s, 5 keys) -> cache(1s) -> db; writers(20/s, 5 keys, 100% writes) -> db')
  world.advanceTo(5 * S)
  const { entries } = memoryOf(world, 'cache')
  entries.list = entries.list.map((entry: object | null) => entry && { ...entry, asOfUs: 1_000 * S })
  world.advanceTo(10 * S)
  expect(broken(world)).toEqual(['fresh'])
})
