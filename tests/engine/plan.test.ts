// A node's own options: changed for good, or by a fault until it is healed, and kept in checkpoints.

import { expect, test } from 'vitest'
import type { Intervention } from '../../src/engine/intervention.ts'
import type { Process } from '../../src/engine/process.ts'
import { createWorld } from '../../src/engine/world.ts'
import type { WorldSpec } from '../../src/engine/worldSpec.ts'

interface Memory {
  told: unknown[]
}

const planned: Process<object, Memory> = {
  name: 'planned',
  format: () => ({}),
  boot: (_disk, ctx) => ({ told: [ctx.plan] }),
  onMessage() {},
  onTimer() {},
  onPlan: ({ memory }, ctx) => void memory.told.push(ctx.plan),
}

function specWith(interventions: readonly Intervention[]): WorldSpec {
  return {
    seed: '1',
    nodes: ['a', 'b'].map((id) => ({
      id,
      process: planned,
      plan: { size: 1, call: { tries: 2, to: [id] } },
    })),
    settings: {},
    broken: [],
    network: () => ({ latency: { kind: 'constant', us: 1 }, loss: 0, duplicate: 0 }),
    disk: () => ({ sync: { kind: 'constant', us: 1 } }),
    observer: null,
    interventions,
  }
}

const CHANGES: readonly Intervention[] = [
  { id: 'slow', atUs: 10, do: { kind: 'degrade', name: 'slow', node: 'a', plan: { size: 9, slower: 5 } } },
  { id: 'tries', atUs: 20, do: { kind: 'plan', name: '', nodes: ['a', 'b'], plan: { call: { tries: 3 } } } },
  { id: 'crash', atUs: 30, do: { kind: 'crash', node: 'b' } },
  { id: 'well', atUs: 40, do: { kind: 'heal' } },
]

const plansOf = (world: ReturnType<typeof createWorld>) => world.nodes.map(({ plan }) => plan)

test('a fault lies over the options until it is healed, a change stays', () => {
  const world = createWorld(specWith(CHANGES))
  world.advanceTo(10)
  expect(plansOf(world)[0]).toEqual({ size: 9, slower: 5, call: { tries: 2, to: ['a'] } })
  world.advanceTo(20)
  expect(plansOf(world)[0]).toEqual({ size: 9, slower: 5, call: { tries: 3, to: ['a'] } })
  world.advanceTo(40)
  expect(plansOf(world)).toEqual([
    { size: 1, call: { tries: 3, to: ['a'] } },
    { size: 1, call: { tries: 3, to: ['b'] } },
  ])
  // One that is down has nobody to tell; it starts with what holds then.
  expect(world.nodes[0]!.memory.told).toHaveLength(4)
  expect(world.nodes[1]!.memory.told).toEqual([{ size: 1, call: { tries: 3, to: ['b'] } }])
})

test('a checkpoint brings the options back', () => {
  const world = createWorld(specWith(CHANGES))
  world.advanceTo(20)
  const [saved, plans] = [world.snapshot(), plansOf(world)]
  world.advanceTo(50)
  const other = createWorld(specWith(CHANGES))
  other.restore(saved)
  expect(plansOf(other)).toEqual(plans)
  other.advanceTo(50)
  expect(plansOf(other)).toEqual(plansOf(world))
  expect(other.fingerprint()).toBe(world.fingerprint())
})

function healedWith(process: typeof planned): WorldSpec {
  const faults = specWith([
    CHANGES[0]!,
    { id: 'loss', atUs: 20, do: { kind: 'loss', links: 'all', probability: 1 } },
    { id: 'heal', atUs: 40, do: { kind: 'heal' } },
  ])
  return { ...faults, nodes: faults.nodes.map((node) => ({ ...node, process })) }
}

test('what a node sends as all is healed fares the same after a checkpoint', () => {
  const process: typeof planned = { ...planned, onPlan: (_, ctx) => ctx.send('b', { type: 'Adapted' }) }
  const spec = healedWith(process)
  const [straight, restored] = [createWorld(spec), createWorld(spec)]
  straight.advanceTo(30)
  restored.restore(straight.snapshot())
  for (const world of [straight, restored]) world.advanceTo(50)
  expect([restored.messages, restored.fingerprint()]).toEqual([2, straight.fingerprint()])
})

test('a link that is first used as all is healed knows nothing of the faults', () => {
  const process: typeof planned = {
    ...planned,
    onPlan: (_, ctx) => void (ctx.now() === 40 && ctx.send('b', { type: 'Adapted' })),
  }
  const world = createWorld(healedWith(process))
  world.advanceTo(40)
  expect(world.inFlight()).toMatchObject([{ doom: null }])
})

test('a node adapts on resuming to a plan that changed during its pause, also from a checkpoint', () => {
  const spec = specWith([
    { id: 'pause', atUs: 5, do: { kind: 'pause', node: 'a' } },
    CHANGES[0]!,
    { id: 'resume', atUs: 30, do: { kind: 'resume', node: 'a' } },
  ])
  const [first, restored] = [createWorld(spec), createWorld(spec)]
  first.advanceTo(20)
  restored.restore(first.snapshot())
  expect(restored.nodes[0]!.memory.told).toHaveLength(1)
  restored.advanceTo(30)
  expect(restored.nodes[0]!.memory.told).toMatchObject([{ size: 1 }, { size: 9 }])
})
