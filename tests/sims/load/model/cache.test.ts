// What a cache answers itself, what it asks for, and what it keeps of it.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { CacheMemory } from '../../../../sims/load/model/caching/cache.ts'
import { drop, entryOf, noEntries, putEntry } from '../../../../sims/load/model/caching/entries.ts'
import { memoryOf, running, S } from '../running.ts'

const cacheOf = (world: ReturnType<typeof running>): CacheMemory => memoryOf(world, 'cache')
const dbAsked = (world: ReturnType<typeof running>): number => memoryOf(world, 'db').came

/** A value takes half a second to get, and everybody wants the same. */
const HOT =
  'users(200/s, 1 key, 2s timeout) -> cache(3s) -> db(always the same, 500ms, 400 workers, 2s timeout)'

describe('when a hot key expires', () => {
  /** Requests at the database from the first expiry until shortly before the second. */
  function fills(cache: string): number {
    const world = running(HOT.replace('3s', cache))
    world.advanceTo(2.5 * S)
    const before = dbAsked(world)
    world.advanceTo(5 * S)
    return dbAsked(world) - before
  }

  test('all who come until it is back ask the database', () => {
    expect(fills('3s')).toBeGreaterThan(80)
    expect(fills('3s')).toBeLessThan(120)
  })

  test('with one fill for all, one does', () => {
    expect(fills('3s, one fill for all')).toBe(1)
  })

  test('with early refresh it is never missing again, and hardly ever two ask', () => {
    const world = running(HOT.replace('3s', '10s, early refresh'))
    world.advanceTo(2 * S)
    const before = dbAsked(world)
    world.advanceTo(60 * S)
    // By the paper with 100 reads in the time a refresh takes: the first comes some 2.5 s before the end.
    expect(dbAsked(world) - before).toBeGreaterThanOrEqual(7)
    expect(dbAsked(world) - before).toBeLessThan(2 * 9)
    expect(cacheOf(world).missed?.why).toBe('absent')
  })
})

describe('writes', () => {
  const TEXT = 'users(200/s, 20 keys, 30% writes) -> cache(60s) -> db(20 workers, 5ms)'
  const textWith = (policy: string) => TEXT.replace('60s', `60s, ${policy}`)

  /** Keys that the cache has, with another version than the store. */
  function differing(world: ReturnType<typeof running>): readonly number[] {
    const { entries } = cacheOf(world)
    const { versions } = memoryOf(world, 'db')
    return Array.from({ length: 20 }, (_, i) => i + 1).filter((key) => {
      const entry = entryOf(entries, key)
      return entry !== null && entry.version !== (versions[`k${key}`] ?? 0)
    })
  }

  /** Nobody comes any more, and all is answered. */
  const quiet = [[20, { kind: 'plan', name: 'night', nodes: ['users'], plan: { rate: 0 } }]] as const

  test.each(['cache-aside', 'write-through', 'write-back'])(
    '%s: when all is quiet it has what the store has',
    (policy) => {
      const world = running(textWith(policy), { do: quiet })
      world.advanceTo(25 * S)
      expect(differing(world)).toEqual([])
      expect(cacheOf(world).hits).toBeGreaterThan(1000)
      expect(world.violations).toEqual([])
    },
  )

  test('cache-aside asks again after a write, write-through does not', () => {
    const [aside, through] = ['cache-aside', 'write-through'].map((policy) => {
      const world = running(textWith(policy))
      world.advanceTo(20 * S)
      return cacheOf(world).misses
    }) as [number, number]
    expect(aside).toBeGreaterThan(500)
    expect(through).toBeLessThan(60)
  })

  test('write-back saves many writes of a key as one, and loses them in a crash', () => {
    const world = running(textWith('write-back'), { do: [[19.9, { kind: 'crash', node: 'cache' }]] })
    world.advanceTo(19.8 * S)
    const written = memoryOf(world, 'db').writes
    expect(written).toBeGreaterThan(200)
    expect(written).toBeLessThan(500)
    expect(cacheOf(world).unsaved.length).toBeGreaterThan(0)
  })
})

test('what a store acknowledged survives its crash', () => {
  const world = running('users(500/s, 5 keys, 100% writes) -> db(20 workers, 1ms)', {
    do: [
      [2.0005, { kind: 'crash', node: 'db' }],
      [2.5, { kind: 'restart', node: 'db' }],
    ],
  })
  world.advanceTo(2 * S)
  const { inTime } = memoryOf(world, 'users')
  world.advanceTo(2.4 * S)
  const disk: Record<string, number> = world.nodes.find(({ id }) => id === 'db')!.disk
  const kept = Object.values(disk).reduce((sum, version) => sum + version, 0)
  expect(kept).toBeGreaterThanOrEqual(inTime)
  world.advanceTo(2.5 * S)
  expect(memoryOf(world, 'db').versions).toEqual(disk)
})

test('the order of use is that of a plain list', async () => {
  const keys = fc.array(fc.tuple(fc.integer({ min: 1, max: 12 }), fc.boolean()), { maxLength: 200 })
  await fc.assert(
    fc.property(keys, fc.integer({ min: 1, max: 8 }), (uses, size) => {
      const entries = noEntries()
      let naive: number[] = []
      for (const [key, isDropped] of uses) {
        if (isDropped) drop(entries, key)
        else putEntry(entries, key, { version: key, asOfUs: 0, tookUs: 0, isUnsaved: false }, size)
        naive = [...(isDropped ? [] : [key]), ...naive.filter((one) => one !== key)].slice(0, size)
        const held = Array.from({ length: 12 }, (_, i) => i + 1).filter(
          (one) => entryOf(entries, one) !== null,
        )
        expect(held).toEqual([...naive].sort((a, b) => a - b))
      }
    }),
  )
})
