// The ledger stays truthful on random designs with flows.

import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { picture } from '../../../../../sims/load/view/picture.ts'
import {
  type Component,
  type Connection,
  type Design,
  EMPTY_DESIGN,
  type Flow,
  type Hop,
  normalize,
  type Options,
} from '../../../../../src/design/design.ts'
import { isCacheKind, isQueueKind, type Kind } from '../../../../../src/design/kinds.ts'
import {
  chooseVisit,
  endOf,
  findLatestVisit,
  fromStops,
  startOf,
  stopOf,
} from '../../../../../src/design/visits.ts'
import { pictureView } from '../../../../../src/lab/run/frame/clusterOf.ts'
import { tries } from '../../../../effort.ts'
import { crashAt, type Fault } from '../../compile/running.ts'
import { run, stopAt } from './running.ts'

const FAST = { workers: 64, serviceUs: 1_000 }
const PARTS: readonly (readonly [Kind, Options])[] = [
  ['service', FAST],
  ['service', FAST],
  ['service', FAST],
  ['service', FAST],
  ['balancer', {}],
  ['cache', {}],
  ['cache', { writePolicy: 'through' }],
  ['cache', { writePolicy: 'back' }],
  ['queue', {}],
  ['log', {}],
  ['store', FAST],
  ['store', { ...FAST, idempotencyKeys: true }],
  ['store', { ...FAST, replication: 'raft' }],
  ['store', { ...FAST, replication: 'semi-sync', idempotencyKeys: true }],
]

function randomDesign(seed: number): Design {
  const random = seedrandom(String(seed))
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)]!
  const users: Component = { name: 'users', kind: 'users', count: 1, placement: [], options: {} }
  const parts = [...'abcdef'].map((name): Component => {
    const [kind, options] = pick(PARTS)
    return {
      name,
      kind,
      count: kind === 'store' || kind === 'cache' ? pick([1, 2]) : 1,
      placement: [],
      options,
    }
  })
  const connections = new Map<string, Connection>()
  const hopBetween = (from: Component, to: Component): Hop => {
    const ends = { from: from.name, to: to.name }
    const isAsync = from.kind === 'store' || (!isQueueKind(from.kind) && random() < 0.15)
    // A long path behind a cache can take more than the 50 ms that a lookup gets by default.
    const timeout = to.kind === 'cache' && { timeoutUs: 200_000 }
    const options = isQueueKind(from.kind) ? {} : { retries: pick([0, 1]), ...timeout }
    connections.set(from.name + to.name, { ...ends, step: 0, options, ...(isAsync && { isAsync }) })
    const operation = (to.kind === 'store' || to.kind === 'cache') && pick(['read', 'write', null] as const)
    return { ...ends, ...(operation && { operation }), ...(random() < 0.2 && { isParallel: true }) }
  }
  const flows = ['x', 'y', 'z'].map((name): Flow => {
    const reached = [users]
    const hops = Array.from({ length: 7 }).flatMap(() => {
      const from = pick(reached.slice(-3))
      const earlier = reached.slice(0, reached.indexOf(from) + 1)
      const to = pick(
        parts.filter(
          (each) => !earlier.includes(each) && (!isQueueKind(from.kind) || each.kind === 'service'),
        ),
      )
      if (to === undefined) return []
      if (!reached.includes(to)) reached.push(to)
      return hopBetween(from, to)
    })
    // Every other design goes on from its last stop, and may return to any component.
    for (let i = 0; i < 4 * (seed % 2) && hops.length > 0; i++) {
      const from = parts.find((each) => each.name === hops.at(-1)!.to)!
      const to = pick(
        parts.filter((each) => each !== from && (!isQueueKind(from.kind) || each.kind === 'service')),
      )
      if (to === undefined) break
      const start = stopOf(from.name, findLatestVisit(hops, from.name))
      hops.push(
        fromStops({
          ...hopBetween(from, to),
          from: start,
          to: stopOf(to.name, chooseVisit(hops, start, to.name)),
        }),
      )
    }
    return { name, from: 'users', hops, options: { rate: 8, keys: pick([0, 4, 50]), writes: pick([0, 0.5]) } }
  })
  return normalize({
    ...EMPTY_DESIGN,
    components: [users, ...parts],
    connections: [...connections.values()],
    flows,
  })
}

function expectTotalsToMatch({ outcome }: ReturnType<typeof run>): void {
  const sum = (field: 'requests' | 'confirmed' | 'failed' | 'pending' | 'dropped') =>
    outcome.flows!.reduce((total, flow) => total + flow[field], 0)
  expect(outcome).toMatchObject({
    requests: sum('requests'),
    succeeded: sum('confirmed'),
    failed: sum('failed'),
    pending: sum('pending'),
  })
  expect(outcome.details.droppedCalls ?? 0).toBe(sum('dropped'))
}

const SEEDS = Array.from({ length: tries(240) }, (_, i) => i).filter(
  (seed) => compileDesign(randomDesign(seed)).nodes.ok,
)

test('nearly all random designs can run', () => {
  expect(SEEDS.length).toBeGreaterThan(0.9 * tries(240))
})

/** A load balancer fails a request that it cannot pass on. */
function endsAtBalancer({ components, flows }: Design): boolean {
  const isBalancer = (name: string) =>
    components.some((each) => each.name === name && each.kind === 'balancer')
  return flows!.some(({ hops }) =>
    hops.some((hop) => isBalancer(hop.to) && !hops.some((next) => startOf(next) === endOf(hop))),
  )
}

test.each(SEEDS.filter((seed) => !endsAtBalancer(randomDesign(seed))))(
  'design %i harms nobody without a fault',
  (seed) => {
    const design = randomDesign(seed)
    const result = run(design, 6, [stopAt(2)], seed)
    const { failed, pending, lostWrites, duplicateWrites, staleReads } = result.outcome
    expectTotalsToMatch(result)
    expect([failed, pending, lostWrites ?? 0, duplicateWrites ?? 0]).toEqual([0, 0, 0, 0])
    // A flow may write around a cache, which makes its reads stale for real.
    if (!design.components.some(({ kind }) => isCacheKind(kind))) expect(staleReads ?? 0).toBe(0)
    expect(result.world.violations).toEqual([])
  },
)

test.each(SEEDS)('design %i accounts for every request through a crash', (seed) => {
  const design = randomDesign(seed)
  const { nodes } = run(design, 0).world
  const { id, plan } = nodes[seed % nodes.length]!
  const faults: Fault[] = [...crashAt(1, id), [2.5, { kind: 'restart', node: id }]]
  const result = run(design, 4, faults, seed)
  expectTotalsToMatch(result)
  if (plan.policy !== 'back') expect(result.outcome.lostWrites ?? 0).toBe(0)
  expect(result.world.violations).toEqual([])
  expect(picture(pictureView(result.world, null)).flow.flows).toHaveLength(3)
})
