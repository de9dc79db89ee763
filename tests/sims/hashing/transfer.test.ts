// Keys that move: which, how many at a time, how long it takes, and what happens to them when messages or nodes are lost.

import { describe, expect, test } from 'vitest'
import { allKeys } from '../../../sims/hashing/protocol/keys.ts'
import { ownersOf } from '../../../sims/hashing/protocol/layout.ts'
import {
  crash,
  cut,
  diskOf,
  MS,
  memoryOf,
  misplaced,
  type Run,
  read,
  restart,
  runOf,
  tell,
  viewOf,
  write,
} from './running.ts'

const join = tell('n6', 'join')
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5']

test('a newcomer takes what the new view gives it, a few at a time, and nobody else takes anything', () => {
  const run = runOf({ chunkKeys: 2 }, [[100, join]])
  run.until(1_000)
  expect(misplaced(run)).toEqual([])
  const { story } = run
  expect(story().count('asksAgain')).toBe(0)
  const taken = Object.keys(diskOf(run, 'n6').data).length
  expect(taken).toBeGreaterThan(2)
  expect(memoryOf(run, 'n6')).toMatchObject({ takenKeys: taken, takenBytes: taken * 10_000 })
  for (const id of NODES) expect(memoryOf(run, id).takenKeys).toBe(0)
  const chunks = story()
    .notes.filter(({ code }) => code === 'sendsKeys')
    .map(({ params }) => Number(params[0]))
  expect(Math.max(...chunks)).toBe(2)
  expect(chunks.reduce((sum, count) => sum + count, 0)).toBe(taken)
})

test('nobody deletes anything before the move is over', () => {
  const run = runOf({ bytesPerSecond: 200_000 }, [[100, join]])
  const before = Object.fromEntries(NODES.map((id) => [id, Object.keys(diskOf(run, id).data)]))
  run.until(150)
  while (viewOf(run).was !== null) {
    expect(run.world.step(10_000 * MS)).toBe(true)
    if (viewOf(run).was === null) break
    for (const id of NODES) for (const key of before[id]!) expect(diskOf(run, id).data).toHaveProperty([key])
  }
  run.until(5_000)
  expect(misplaced(run)).toEqual([])
})

test('a key costs each side its bytes over the bandwidth', () => {
  const length = (bytesPerSecond: number) => {
    const run = runOf({ bytesPerSecond, chunkKeys: 100 }, [[100, join]])
    run.until(20_000)
    const story = run.story()
    return story.first('settles', undefined, 100 * MS)!.atUs - story.first('announces')!.atUs
  }
  // Every source sends its share; n6 takes all of them, one after the other.
  const run = runOf({}, [[100, join]])
  run.until(1_000)
  const bytes = memoryOf(run, 'n6').takenBytes
  const slow = length(50_000)
  expect(slow).toBeGreaterThan((bytes * 1_000_000) / 50_000)
  expect(slow).toBeGreaterThan(5 * length(500_000))
})

test('what is written while its key moves is where the key is afterwards', () => {
  const keys = allKeys(40).slice(0, 40)
  const writes = keys.map((key, i) => [130 + 10 * i, write(key, 100 + i)] as const)
  const run = runOf({ bytesPerSecond: 300_000 }, [[100, join], ...writes])
  run.until(20_000)
  expect(misplaced(run)).toEqual([])
  expect(run.world.history.map(({ outcome }) => outcome)).toEqual(keys.map(() => 'ok'))
  keys.forEach((key, i) => {
    for (const id of ownersOf(viewOf(run).now, key))
      expect(diskOf(run, id).data[key]).toMatchObject({ value: 100 + i })
  })
  expect(run.world.violations).toEqual([])
})

describe('when something is lost', () => {
  test('messages: it asks again, and takes nothing twice', () => {
    const links = NODES.flatMap(
      (id) =>
        [
          [id, 'n6'],
          ['n6', id],
        ] as const,
    )
    const run = runOf({ bytesPerSecond: 300_000, chunkKeys: 2 }, [
      [100, join],
      [180, cut(...links)],
      [900, { kind: 'heal' }],
    ])
    run.until(880)
    expect(viewOf(run).was).not.toBeNull()
    run.until(20_000)
    expect(run.story().count('asksAgain')).toBeGreaterThan(0)
    expect(misplaced(run)).toEqual([])
    expect(memoryOf(run, 'n6').takenKeys).toBe(Object.keys(diskOf(run, 'n6').data).length)
  })

  test('the newcomer’s power: it goes on from what is on its disk', () => {
    const run = runOf({ bytesPerSecond: 100_000, chunkKeys: 1 }, [
      [100, join],
      [600, crash('n6')],
      [1_000, restart('n6')],
    ])
    run.until(990)
    const kept = Object.keys(diskOf(run, 'n6').data).length
    expect(kept).toBeGreaterThan(0)
    expect(viewOf(run).was).not.toBeNull()
    run.until(30_000)
    expect(misplaced(run)).toEqual([])
    expect(memoryOf(run, 'n6').takenKeys).toBe(Object.keys(diskOf(run, 'n6').data).length - kept)
  })

  test('a source, of which nobody has a copy: the move waits for it', () => {
    const run = runOf({}, [
      [100, join],
      [105, crash('n1')],
      [3_000, restart('n1')],
    ])
    run.until(2_990)
    expect(viewOf(run).was).not.toBeNull()
    run.until(10_000)
    expect(misplaced(run)).toEqual([])
  })

  test.each([
    ['read repair', (key: string) => read(key)],
    ['writes', (key: string) => write(key, 1)],
  ])('batches whose keys then arrive through %s: the move still ends', (_, request) => {
    const requests = allKeys(40).map((key, i) => [6_000 + 30 * i, request(key)] as const)
    const run = runOf({ bytesPerSecond: 300_000, chunkKeys: 1 }, [
      [100, join],
      [160, cut(...NODES.map((id) => [id, 'n6'] as const))],
      [5_990, { kind: 'heal' }],
      ...requests,
    ])
    run.until(30_000)
    expect(run.story().first('tookKeys', undefined, 5_990 * MS)).toBeNull()
    expect(misplaced(run)).toEqual([])
  })

  test('a source whose keys others have as well: the move does not wait', () => {
    const run = runOf({ copies: 3 }, [
      [100, join],
      [105, crash('n1')],
      [120, tell('dir', 'remove', { node: 'n1' })],
    ])
    run.until(5_000)
    expect(viewOf(run).was).toBeNull()
    expect(misplaced(run).filter((key) => !(key in diskOf(run, 'n1').data))).toEqual([])
  })

  test.each(NODES)('%s, after it has listed its keys: the other replicas send them', (source) => {
    const run = runOf({ copies: 3, chunkKeys: 2 }, [[100, join]])
    run.until(100)
    while (!memoryOf(run, 'n6').pull?.sources[source]?.items) run.world.step(10_000 * MS)
    run.world.reschedule([
      ...run.world.interventions,
      { id: 'crash', atUs: run.world.nowUs + 1, do: crash(source) },
    ])
    run.until(8_000)
    expect(memoryOf(run, 'n6').pull?.isReady ?? true).toBe(true)
  })
})

test('a node that leaves has nothing left when it is out, and the others have all of it', () => {
  const run = runOf({}, [[100, tell('n2', 'leave')]])
  run.until(2_000)
  expect(viewOf(run).now.members.map(({ id }) => id)).toEqual(['n1', 'n3', 'n4', 'n5'])
  expect(misplaced(run)).toEqual([])
  expect(Object.keys(diskOf(run, 'n2').data)).toEqual([])
})

test('as many nodes stay as a key has copies', () => {
  const run = runOf(
    { copies: 3 },
    NODES.map((id, i) => [100 + 400 * i, tell(id, 'leave')] as const),
  )
  run.until(6_000)
  expect(viewOf(run).now.members).toHaveLength(3)
  expect(run.story().count('keepsIn')).toBeGreaterThan(0)
  expect(misplaced(run)).toEqual([])
})

describe('a wiped replica', () => {
  const wipe = [
    [20, { kind: 'crash', node: 'n1', loseDisk: true }],
    [30, restart('n1')],
  ] as const
  const listLost = (run: Run) =>
    allKeys(40).filter((key) => !ownersOf(viewOf(run).now, key).some((id) => key in diskOf(run, id).data))

  test.each([
    ['joins', join],
    ['leaves', tell('n2', 'leave')],
  ])('does not stand in for a slower source when a node %s', (_, change) => {
    const links = ['n1', 'n3', 'n4', 'n5', 'n6'].map((id) => ['n2', id] as const)
    const run = runOf({ copies: 2, scheme: 'modulo' }, [
      ...wipe,
      [190, cut(...links)],
      [200, change],
      [400, { kind: 'heal' }],
    ])
    run.until(10_000)
    expect(viewOf(run).was).toBeNull()
    expect(listLost(run)).toEqual([])
  })

  test('does not block the removal of a dead node', () => {
    const run = runOf({ copies: 3 }, [
      ...wipe,
      [190, crash('n2')],
      [200, tell('dir', 'remove', { node: 'n2' })],
    ])
    run.until(10_000)
    expect(viewOf(run).was).toBeNull()
    expect(listLost(run)).toEqual([])
  })
})

test.each([
  ['a source is wiped after it has listed its keys', 'n1'],
  ['the directory is wiped, and its first requests for the map are lost', 'dir'],
])('the move ends although %s', (_, node) => {
  const others = [...NODES, 'n6'].filter((id) => id !== node)
  const run = runOf({ scheme: 'modulo', bytesPerSecond: 100_000, chunkKeys: 1 }, [
    [100, join],
    [180, { kind: 'crash', node, loseDisk: true }],
    [200, cut(...others.map((id) => [node, id] as const))],
    [300, restart(node)],
    [400, { kind: 'heal' }],
  ])
  run.until(30_000)
  expect(viewOf(run)).toMatchObject({ epoch: 3, was: null })
})
