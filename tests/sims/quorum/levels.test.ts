// Levels by operation, in Cassandra's words: what each is content with, and that a hint is nobody's copy but its owner's.

import { expect, test } from 'vitest'
import type { Level } from '../../../sims/quorum/protocol/messages.ts'
import type { Disk } from '../../../sims/quorum/protocol/state.ts'
import { sim } from '../../../sims/quorum/sim.ts'
import { documentFrom, runToPlayhead, specOf as specOfDocument } from '../../../src/cli/source.ts'
import type { Intervention } from '../../../src/engine/intervention.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { specOf } from '../running.ts'

const MS = 1000
/** Of these five nodes n1, n2 and n3 keep x. */
const SCENARIO = sim.scenarios.find(({ id }) => id === 'quorum/two-operations')!

function ran(add: readonly Intervention[], untilMs: number): World {
  const without = SCENARIO.interventions.map(({ id }) => id)
  const world = createWorld(specOf(sim, SCENARIO, '1', { without, add }))
  world.advanceTo(untilMs * MS)
  return world
}

function told(atMs: number, name: 'read' | 'write', level: Level, to: string): Intervention {
  const order = { name, key: 'x', ...(name === 'write' && { value: atMs }), level, to }
  return { id: `${name} ${atMs}`, atUs: atMs * MS, do: { kind: 'tell', node: 'c1', order } }
}

const dead = (...nodes: readonly string[]): Intervention[] =>
  nodes.map((node) => ({ id: `crash ${node}`, atUs: 50 * MS, do: { kind: 'crash', node } }))

const diskOf = (world: World, id: string): Disk => world.nodes.find((node) => node.id === id)!.disk
const outcomes = (world: World) => world.history.map(({ outcome }) => outcome)

test.each([
  ['any', 'ok'],
  ['one', 'fail'],
  ['quorum', 'fail'],
  ['all', 'fail'],
] as const)('a write at level %s while nobody can be reached who keeps the key: %s', (level, outcome) => {
  const world = ran([...dead('n1', 'n2', 'n3'), told(100, 'write', level, 'n4')], 1_000)
  expect(outcomes(world)).toEqual([outcome])
  const hints = ['n4', 'n5'].flatMap((id) => diskOf(world, id).hints.map(({ owner }) => owner))
  expect(hints.length > 0).toBe(outcome === 'ok')
})

test('a write at level one is done when one copy has it', () => {
  const world = ran([...dead('n2', 'n3'), told(100, 'write', 'one', 'n1')], 1_000)
  expect(outcomes(world)).toEqual(['ok'])
  expect(diskOf(world, 'n1').data.x?.[0]?.value).toBe(100)
})

test('a read at level one is answered by a copy, and not by one who stands in', () => {
  const reads = [told(100, 'read', 'one', 'n4'), told(700, 'read', 'any', 'n4')]
  expect(outcomes(ran([...dead('n1', 'n2', 'n3'), ...reads], 1_500))).toEqual(['fail', 'ok'])
})

test('at level any a node that reaches nobody at all answers, however many there are', () => {
  const all = ['n1', 'n2', 'n3', 'n4']
  const world = ran([...dead(...all), told(100, 'write', 'any', 'n5'), told(800, 'read', 'any', 'n5')], 1_500)
  expect(world.history.map(({ outcome, result }) => [outcome, result])).toEqual([
    ['ok', null],
    ['ok', 100],
  ])
})

test('a copy that is kept for another is not counted as one’s own: no later read finds less', async () => {
  const document = await documentFrom('tests/sims/quorum/testdata/read-goes-back.run.json')
  const world = createWorld(specOfDocument(document))
  runToPlayhead(world, document)
  expect(world.history.filter(({ f }) => f === 'read')).toHaveLength(3)
  expect(world.violations).toEqual([])
})
