// Kafka in a design, judged by what users were told and what consumers processed.

import { expect, test } from 'vitest'
import { listClusters } from '../../../../../sims/load/model/kafka/status.ts'
import { requestKey } from '../../../../../sims/load/model/requests/receipts.ts'
import { sim } from '../../../../../sims/load/sim.ts'
import type { NodeView } from '../../../../../sims/load/system.ts'
import { setOption } from '../../../../../src/design/edit.ts'
import { between } from '../../../../../src/kit/chaos/partitions.ts'
import { createRandomSource } from '../../../../../src/kit/chaos/random.ts'
import { measureOutcome } from '../../../../../src/kit/outcome/measure.ts'
import { need } from '../../../../design/designs.ts'
import { tries } from '../../../../effort.ts'
import { crashAt, type Fault } from '../../compile/running.ts'
import { S } from '../../running.ts'
import { designOf, run as runDesign, stopAt } from '../requestFlows/running.ts'

const BROKERS = ['bus-1', 'bus-2', 'bus-3']
const NODES = [...BROKERS, 'bus-controller', 'users', 'worker1', 'worker2']

/** These runs are short, so their brokers fail over in half a second instead of Kafka's 9 s. */
const run = (text: string, seconds: number, faults: readonly Fault[], seed?: number) =>
  runDesign(need(setOption(designOf(text), 'bus', 'brokerSessionUs', null)), seconds, faults, seed)
const pipeline = (options = '', rate = 200) =>
  `bus: kafka ${options}; worker: service * 2 [service-time=1ms]; flow f from users [rate=${rate}/s, keys=50, writes=100%] { users -> bus -> worker }`
const seeds = (count: number) => Array.from({ length: tries(count) }, (_, i) => i + 1)
const restartAt = (second: number, node: string): Fault => [second, { kind: 'restart', node }]
const destroyAt = (second: number, node: string): Fault => [second, { kind: 'crash', node, loseDisk: true }]
const cutAt = (second: number, node: string, others = NODES): Fault => [
  second,
  {
    kind: 'cut',
    name: 'cut',
    links: between(
      [node],
      others.filter((id) => id !== node),
    ),
  },
]

/** Runs a design, and recounts its losses and its order without the ledger. */
function watch(design: string, seconds: number, faults: readonly Fault[], seed = 1) {
  const { world } = run(design, 0, faults, seed)
  const nodes = world.nodes as unknown as readonly NodeView[]
  const [acknowledged, started, latestByKey] = [
    new Set<string>(),
    new Set<string>(),
    new Map<number, number>(),
  ]
  let reordered = 0
  while (world.step(seconds * S))
    for (const { process, memory } of nodes) {
      for (const receipt of (process === 'users' && memory?.receipts.latest) || [])
        if (receipt.kind === 'succeeded') acknowledged.add(requestKey(receipt))
      for (const { at } of (process === 'worker' && memory?.consumers[0]?.lanes) || []) {
        if (at === null || started.has(requestKey(at))) continue
        started.add(requestKey(at))
        reordered += Number(at.n < (latestByKey.get(at.key!) ?? 0))
        latestByKey.set(at.key!, at.n)
      }
    }
  const { outcome } = measureOutcome(sim, world)
  expect(world.violations).toEqual([])
  expect(outcome.lostWrites, `seed ${seed}`).toBe([...acknowledged].filter((key) => !started.has(key)).length)
  return { ...outcome, reordered, states: listClusters(nodes)[0]!.states }
}

test('with acks=all, losing one broker loses, repeats, reorders and fails nothing', () => {
  for (const seed of seeds(45)) {
    const [second, node] = [0.5 + seed / 97, BROKERS[Math.floor(seed / 3) % 3]!]
    const fault = [...crashAt(second, node), destroyAt(second, node), cutAt(second, node)][seed % 3]!
    const result = watch(pipeline(), 3, [fault, stopAt(2)], seed)
    expect(result, `seed ${seed}`).toMatchObject({
      lostWrites: 0,
      duplicateWrites: 0,
      reordered: 0,
      failed: 0,
    })
    expect(result.succeeded).toBeGreaterThan(300)
    expect(result.states.flatMap(({ isr }) => isr)).not.toContain(node)
  }
})

test('with acks=all, a broker that restarts at once without its unsynced records loses nothing', () => {
  for (const seed of seeds(12)) {
    const [second, node] = [1 + seed / 97, BROKERS[seed % 3]!]
    const faults: Fault[] = [
      [0.5, { kind: 'lyingDisk', node }],
      ...crashAt(second, node),
      restartAt(second + 0.05, node),
      stopAt(2),
    ]
    const result = watch(pipeline(), 3, faults, seed)
    expect(result, `seed ${seed}`).toMatchObject({ lostWrites: 0, reordered: 0, failed: 0 })
    expect(result.states.map(({ leader }) => leader)).not.toContain(node)
  }
})

test('with acks=1, a crash usually loses acknowledged records', () => {
  const losses = seeds(45).map(
    (seed) =>
      watch(pipeline('[acks=1]', 400), 2, [...crashAt(0.5 + seed / 97, BROKERS[seed % 3]!), stopAt(1)], seed)
        .lostWrites,
  )
  expect(losses.filter(Boolean).length).toBeGreaterThan(losses.length / 2)
})

test('without idempotence, a failover repeats and reorders records', () => {
  const faults: Fault[] = [
    [0.8, { kind: 'cut', name: 'replies', links: [['bus-1', 'users']] }],
    ...crashAt(1, 'bus-1'),
    stopAt(2),
  ]
  const result = watch(pipeline('[idempotence=off]', 800), 3, faults)
  expect(Math.min(result.duplicateWrites!, result.reordered)).toBeGreaterThan(0)
  expect(watch(pipeline('', 800), 3, faults)).toMatchObject({ duplicateWrites: 0, reordered: 0 })
})

test('writes are refused below min.insync.replicas', () => {
  const faults = [...crashAt(1, 'bus-1', 'bus-2'), restartAt(3, 'bus-1'), stopAt(4)]
  expect(watch(pipeline(), 5, faults).failed).toBeGreaterThan(300)
  expect(watch(pipeline('[min-insync-replicas=1]'), 5, faults).failed).toBe(0)
})

test('an unclean election loses committed records, and consumers continue from the truncated log', () => {
  const faults: Fault[] = [
    ...crashAt(0.5, 'bus-2'),
    cutAt(2, 'bus-1', ['worker1']),
    ...crashAt(2.5, 'bus-1'),
    restartAt(2.6, 'bus-2'),
    stopAt(4),
  ]
  expect(
    watch(pipeline('* 2 [min-insync-replicas=1, unclean-election]'), 6, faults).lostWrites,
  ).toBeGreaterThan(10)
  const clean = watch(pipeline('* 2 [min-insync-replicas=1]'), 7, [...faults, [5, { kind: 'heal' }]])
  expect([clean.lostWrites, clean.failed > 200]).toEqual([0, true])
})

test('destroying the only broker loses its backlog', () => {
  expect(
    watch(pipeline('* 1'), 3, [cutAt(0.5, 'bus-1', ['worker1']), destroyAt(1, 'bus-1')]).lostWrites,
  ).toBeGreaterThan(10)
})

test('a controller outage disturbs neither producers nor consumers', () => {
  const faults = [...crashAt(1, 'bus-controller'), restartAt(2, 'bus-controller'), stopAt(6)]
  expect(watch(pipeline('', 50), 7, faults)).toMatchObject({ failed: 0, duplicateWrites: 0 })
})

test.each(['acks=all', 'acks=1'])('with %s, the ledger agrees with a recount under random faults', (acks) => {
  for (const seed of seeds(40)) {
    const dice = createRandomSource(String(seed), 'faults')
    const faults = [0, 1.5, 3].flatMap((start): Fault[] => [
      ...[0, 1].map(() => {
        const [second, node] = [start + dice.unit(), dice.pick(NODES.filter((id) => id !== 'users'))]
        return dice.pick<Fault>([
          ...crashAt(second, node),
          cutAt(second, node),
          cutAt(second, node, [dice.pick(NODES)]),
          [second, { kind: 'pause', node }],
          [second, { kind: 'loss', links: 'all', probability: 0.2 }],
        ])
      }),
      [start + 1.4, { kind: 'heal' }],
    ])
    const result = watch(
      pipeline(`[${acks}, partitions=4, session-timeout=1s]`, 60),
      11,
      [...faults.sort((a, b) => a[0] - b[0]), stopAt(5)],
      seed,
    )
    expect(result.states.every(({ isr }) => isr.length === 3)).toBe(true)
    if (acks === 'acks=all') expect(result, `seed ${seed}`).toMatchObject({ lostWrites: 0, reordered: 0 })
  }
})

test('each consumer group gets its own flows, also with fan-out and more brokers than replicas', () => {
  const { flow, requests } = run(
    `bus: kafka * 5; a: service * 3 [service-time=1ms]; b: service [service-time=1ms]
    flow both from users [rate=30/s] { users -> bus -> a; bus -> b }
    flow one from users [rate=50/s] { users -> bus -> b }`,
    5,
    [
      [0.5, { kind: 'tell', node: 'users', order: { name: 'ask', jobs: 601 } }],
      ...crashAt(1, 'bus-2'),
      stopAt(2),
    ],
  )
  expect(requests('a')).toBe(600 + flow('both').requests)
  expect(requests('b')).toBe(requests('a') + flow('one').requests)
})

test('change data capture reaches every partition across a failover', () => {
  const { outcome, requests } = run(
    'db: store; bus: kafka; worker: service; flow f from users { users -> db.write ~> bus -> worker }',
    5,
    [...crashAt(1, 'bus-1'), stopAt(3)],
  )
  expect(outcome).toMatchObject({
    succeeded: requests('worker'),
    failed: 0,
    lostWrites: 0,
    duplicateWrites: 0,
  })
})

test.each([
  'lb: balancer; other: queue; bus: kafka; users -> lb -> bus -> worker; lb -> other -> worker',
  'bus: kafka in eu, us, asia; users -> bus -> worker',
  'bus: kafka; relay: service; flow f from users { users -> bus -> relay -> bus -> worker }',
])('%s delivers every record across a failover', (text) => {
  const { outcome, requests } = run(`worker: service; ${text}`, 5, [...crashAt(1, 'bus-1'), stopAt(2)])
  expect(outcome).toMatchObject({ succeeded: requests('worker'), failed: 0 })
})

test.each([
  [100, 3],
  [1000, 1.5],
])('at %i req/s, brokers take under %f times the events of a managed log', (rate, factor) => {
  const [brokers, managed] = ['', '[managed]'].map(
    (options) => run(pipeline(options, rate), 5).world.rows / (5 * rate),
  )
  expect(brokers! / managed!).toBeLessThan(factor)
})
