// The outcome of a run: on scripted cases, and against a recount of chaos runs that does not use the observer.

import { describe, expect, test } from 'vitest'
import type { Write } from '../../../sims/multileader/protocol/writes.ts'
import { sim } from '../../../sims/multileader/sim.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { pictureView } from '../../../src/lab/run/frame/clusterOf.ts'
import { tries } from '../../effort.ts'
import {
  CHAOS_END_US,
  chaosSpec,
  HEAL,
  logOf,
  outcomeOf,
  RESOLUTIONS,
  regionsOf,
  run,
  SPLIT,
  type Step,
  tell,
  valuesOf,
} from './running.ts'

const duringSplit = (a: Command, b: Command): Step[] => [
  [100, SPLIT],
  [110, a],
  [150, b],
  [300, HEAL],
]
const WIPE: Command = { kind: 'crash', node: 'n1', loseDisk: true }
const broken = ({ violations }: World) => violations.map(({ invariant }) => invariant)

test.each([
  ['wallClock', 2, 1, 0],
  ['lamport', 2, 1, 0],
  ['siblings', [1, 2], 0, 1],
  ['crdt', [1, 2], 0, 1],
])('%s: concurrent writes to a register end as %j', (resolution, value, lostWrites, conflictingReads) => {
  const world = run({ resolution }, [
    ...duringSplit(tell('c1', 'write', 1), tell('c2', 'write', 2)),
    [200, tell('c1', 'read')],
    [900, tell('c1', 'read')],
  ])
  expect(valuesOf(world, 'x')).toEqual([value, value])
  expect(outcomeOf(world)).toMatchObject({ lostWrites, conflictingReads, staleReads: 1 })
})

test.each([
  ['wallClock', ['jam', 'tea'], 1, 1],
  ['siblings', ['jam', 'tea'], 0, 1],
  ['crdt', ['jam'], 0, 0],
])('%s: a removal and a concurrent add end as %j', (resolution, cart, lostWrites, resurrectedItems) => {
  const world = run({ resolution }, [
    [10, tell('c1', 'add', 'tea')],
    ...duringSplit(tell('c1', 'remove', 'tea'), tell('c2', 'add', 'jam')),
  ])
  expect(valuesOf(world, 'cart')).toEqual([cart, cart])
  expect(outcomeOf(world)).toMatchObject({ lostWrites, details: { resurrectedItems } })
})

test('an item that is added again concurrently stays, and is not counted as resurrected', () => {
  const world = run({ resolution: 'crdt' }, [
    [10, tell('c1', 'add', 'tea')],
    ...duringSplit(tell('c1', 'remove', 'tea'), tell('c2', 'add', 'tea')),
  ])
  expect([valuesOf(world, 'cart'), outcomeOf(world).harms]).toEqual([[['tea'], ['tea']], []])
})

describe('two withdrawals that exceed the balance', () => {
  const steps = duringSplit(tell('c1', 'withdraw', 60), tell('c2', 'withdraw', 70))

  test.each([
    ['wallClock', 30],
    ['siblings', [40, 30]],
    ['crdt', -30],
  ])('%s: count as an overdraft, while the regions show %j', (resolution, balance) => {
    const world = run({ resolution }, steps)
    expect([valuesOf(world, 'balance'), outcomeOf(world).details.overdrafts, broken(world)]).toEqual([
      [balance, balance],
      1,
      [],
    ])
  })

  test('the home region declines the second, once the retry reaches it', () => {
    const world = run({ resolution: 'crdt', withdrawals: 'home' }, steps)
    expect(valuesOf(world, 'balance')).toEqual([40, 40])
    expect(outcomeOf(world)).toMatchObject({ declined: 1, errorRate: 0, details: { overdrafts: 0 } })
  })

  test('a home region that loses its disk breaks the guarantee', () => {
    const world = run({ resolution: 'crdt', withdrawals: 'home' }, [
      [10, tell('c1', 'withdraw', 60)],
      [100, WIPE],
      [110, HEAL],
      [120, tell('c1', 'withdraw', 60)],
    ])
    expect(broken(world)).toEqual(['noOverdraft'])
  })
})

test('a late copy of a declined withdrawal is not executed', () => {
  const copy: Command = { kind: 'duplicate', links: [['c1', 'n1']], probability: 1 }
  const slow: Command = { kind: 'latency', links: [['c1', 'n1']], latency: { kind: 'constant', us: 200_000 } }
  const world = run({ resolution: 'crdt' }, [
    [1, copy],
    [1, slow],
    [10, tell('c1', 'withdraw', 150)],
    [230, tell('c2', 'deposit', 100)],
  ])
  expect([world.history[0]!.outcome, valuesOf(world, 'balance')]).toEqual(['fail', [200, 200]])
})

test.each(RESOLUTIONS)(
  '%s: a region that loses its disk loses only unreplicated writes, and rejoins',
  (resolution) => {
    const world = run({ resolution }, [
      [10, tell('c1', 'write', 1, 'y')],
      [100, SPLIT],
      [110, tell('c1', 'write', 2, 'z')],
      [200, WIPE],
      [300, HEAL],
      [310, tell('c1', 'write', 3)],
    ])
    expect(['x', 'y', 'z'].map((key) => valuesOf(world, key))).toEqual([
      [3, 3],
      [1, 1],
      [undefined, undefined],
    ])
    expect(outcomeOf(world).harms).toMatchObject([
      { kind: 'lostWrites', count: 1, explanation: 'No disk holds a copy any longer.' },
    ])
    expect(broken(world)).toEqual([])
  },
)

test('a retry is applied twice if the region lost its disk in between', () => {
  const mute: Command = { kind: 'cut', name: 'mute', links: [['n1', 'c1']] }
  const world = run({ resolution: 'crdt' }, [
    [1, mute],
    [10, tell('c1', 'deposit', 5)],
    [100, WIPE],
    [110, HEAL],
  ])
  expect([valuesOf(world, 'balance'), outcomeOf(world).duplicateWrites]).toEqual([[110, 110], 1])
})

test('a change of strategy replays the log, and recovers a discarded write', () => {
  const steps = duringSplit(tell('c1', 'deposit', 1), tell('c2', 'deposit', 2))
  expect(outcomeOf(run({}, steps)).lostWrites).toBe(1)
  const world = run({}, [...steps, [1_000, { kind: 'set', key: 'resolution', value: 'crdt' }]])
  expect([valuesOf(world, 'balance'), outcomeOf(world).lostWrites, broken(world)]).toEqual([
    [103, 103],
    0,
    [],
  ])
})

test.each<[number, Step[], string]>([
  [15, [], 'The request is on its way to n2'],
  [25, [], 'Replication is asynchronous'],
  [50, [[1, SPLIT]], 'n1 is cut off from n2'],
  [50, [[1, { kind: 'crash', node: 'n2' }]], 'n2 has crashed'],
  [
    50,
    [
      [1, SPLIT],
      [40, HEAL],
    ],
    'Anti-entropy will fetch them; the next round is in 150 ms',
  ],
])('"why not" after %i ms (case %#)', async (ms, steps, say) => {
  const world = run({}, [...steps, [10, tell('c2', 'write', 1)]], ms)
  expect((await sim.whyNot())(pictureView(world, null)).at(-1)!.answer.say).toContain(say)
})

const precedes = (a: Write, b: Write) => a !== b && (b.vector[a.actor] ?? 0) >= a.seq

/** Acknowledged writes that the final value is not made from, and that no acknowledged write replaced or undid. */
function recountLost(world: World): number[] {
  const { resolution } = world.settings
  const log = logOf(world)
  const time = (write: Write) => (resolution === 'lamport' ? write.lamport : write.wallUs)
  const visible = (writes: readonly Write[]) =>
    resolution === 'siblings' || resolution === 'crdt'
      ? writes.filter((write) => !writes.some((other) => precedes(write, other)))
      : writes
          .toSorted((a, b) => time(a) - time(b) || a.actor.localeCompare(b.actor) || a.seq - b.seq)
          .slice(-1)
  const basis = (write: Write) => visible(log.filter((other) => precedes(other, write)))
  const acked = log.filter(({ id }) => world.history[id]!.outcome === 'ok')
  const kept = new Set([...visible(log), ...acked.filter(({ op }) => op === 'write').flatMap(basis)])
  for (const write of kept) for (const parent of basis(write)) kept.add(parent)
  const parents = new Map(log.map((write) => [write, basis(write)]))
  for (const write of acked.filter(({ key }) => key === 'cart')) {
    const ancestors = new Set([write])
    for (const each of ancestors) for (const parent of parents.get(each)!) ancestors.add(parent)
    for (const each of ancestors) if (each.arg === write.arg && each.op !== write.op) kept.add(each)
  }
  return acked.filter((write) => !kept.has(write)).map(({ id }) => id)
}

/** Runs chaos with fixed settings, and then lets replication finish. */
function runToQuiet(seed: number, settings: Readonly<Record<string, string | number>>): World {
  const spec = chaosSpec(seed, { workloadEveryUs: 150_000, ...settings })
  const stop = {
    id: 'stop',
    atUs: CHAOS_END_US,
    do: { kind: 'set', key: 'workloadEveryUs', value: 0 },
  } as const
  const world = createWorld({
    ...spec,
    interventions: [...spec.interventions.filter((each) => each.do.kind !== 'set'), stop],
  })
  world.advanceTo(CHAOS_END_US + 4_000_000)
  return world
}

test.each([
  ['wallClock', 'register'],
  ['wallClock', 'cart'],
  ['lamport', 'balance'],
  ['siblings', 'register'],
])('%s, %s: after chaos the regions agree, and lost writes match a recount', (resolution, workload) => {
  let total = 0
  for (let seed = 1; seed <= tries(40); seed++) {
    const world = runToQuiet(seed, { resolution, workload })
    const values = valuesOf(world, workload === 'register' ? 'x' : workload)
    expect(values, `seed ${seed}`).toEqual(regionsOf(world).map(() => values[0]))
    const marked = Object.entries(sim.wrong(world.truth, [])).filter(([, { word }]) => word === 'lost')
    const lost = recountLost(world).sort((a, b) => a - b)
    expect(
      marked.map(([id]) => Number(id)),
      `seed ${seed}`,
    ).toEqual(lost)
    expect(outcomeOf(world).lostWrites, `seed ${seed}`).toBe(lost.length)
    total += lost.length
  }
  expect(total > 0).toBe(resolution !== 'siblings')
})

test('when every crash also loses the disk, the regions still converge', () => {
  for (let seed = 1; seed <= tries(120); seed++) {
    const spec = chaosSpec(seed, { withdrawals: 'local' })
    const interventions = spec.interventions
      .filter((each) => each.do.kind !== 'set' || each.do.key !== 'withdrawals')
      .map((each) => (each.do.kind === 'crash' ? { ...each, do: { ...each.do, loseDisk: true } } : each))
    const world = createWorld({ ...spec, interventions })
    world.advanceTo(CHAOS_END_US + 2_000_000)
    expect(broken(world), `seed ${seed}`).toEqual([])
  }
})
