// SWIM as its users meet it: detection, recovery, discovery, explanations and invalid input. The detection formula and the
// message load are checked by the table `swim`, in tests/sims/tables.test.ts.

import { expect, test } from 'vitest'
import { createEntry, overrides } from '../../../sims/gossip/protocol/membership.ts'
import { sim } from '../../../sims/gossip/sim.ts'
import { findPlace, placeOf } from '../../../src/document/document.ts'
import { Trace } from '../../../src/engine/trace.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { split } from '../../../src/kit/chaos/partitions.ts'
import {
  crash,
  cut,
  heal,
  type Intervention,
  MS,
  restart,
  type Settings,
  tell,
} from '../../../src/kit/index.ts'
import { measureOutcome } from '../../../src/kit/outcome/measure.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { pictureView } from '../../../src/lab/run/frame/clusterOf.ts'
import { specOf } from '../running.ts'

const PERIOD_MS = 500
const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5']

function start(add: Intervention[], settings: Settings = {}, line = 'n*5 + c1', seed = 1): World {
  const { scenario } = placeOf(findPlace([sim], 'gossip/own')!, { line })
  const trace = new Trace(scenario.topology.map(({ id }) => id))
  return createWorld(specOf(sim, scenario, String(seed), { settings, add }), { trace })
}

function run(untilMs: number, ...setup: Parameters<typeof start>): World {
  const world = start(...setup)
  world.advanceTo(untilMs * MS)
  expect(world.violations).toEqual([])
  return world
}

const outcomeOf = (world: World) => measureOutcome(sim, world).outcome

/** One string per running member, with the first letter of each status. */
const beliefs = ({ nodes }: World) =>
  nodes.flatMap(({ memory }) =>
    memory?.members ? FIVE.map((id) => memory.members[id].status[0]).join('') : [],
  )

test('a higher incarnation wins, and within one incarnation the worse status does', () => {
  const order = [0, 1].flatMap((incarnation) =>
    (['alive', 'suspect', 'dead'] as const).map((status) => createEntry('n1', status, incarnation)),
  )
  for (const [i, a] of order.entries())
    for (const [j, b] of order.entries()) expect(overrides(a, b)).toBe(i > j)
})

test('a crashed member is removed, rejoins with a higher incarnation, and gets traffic again', () => {
  const faults = [crash('crash', 1_000, 'n3'), restart('restart', 10_000, 'n3')]
  expect(beliefs(run(9_000, faults))).toEqual(Array(4).fill('aadaa'))
  const world = run(20_000, faults)
  expect(beliefs(world)).toEqual(Array(5).fill('aaaaa'))
  expect(world.nodes[2]!.memory.members.n3.incarnation).toBe(1)
  expect(
    world.history
      .slice(-5)
      .map(({ result }) => result)
      .sort(),
  ).toEqual(FIVE)
  expect(outcomeOf(world)).toMatchObject({ failed: 0, details: { falsePositives: 0 } })
})

test('the sides of a partition declare each other dead, and merge when it heals', () => {
  const faults = [cut('cut', 1_000, split(['n1', 'n2'], FIVE)), heal('heal', 15_000)]
  const apart = run(14_000, faults)
  expect(beliefs(apart)).toEqual(['aaddd', 'aaddd', 'ddaaa', 'ddaaa', 'ddaaa'])
  expect(outcomeOf(apart).details.falsePositives).toBe(5)
  expect(beliefs(run(40_000, faults))).toEqual(Array(5).fill('aaaaa'))
})

test('misrouted requests equal the requests that the network dropped at the crashed instance', () => {
  const world = run(15_000, [crash('crash', 1_000, 'n3')], { clientRetries: 0, cacheTtlUs: 8_000 * MS })
  const sent = Array.from({ length: world.messages }, (_, id) => world.trace!.messageAt(id))
  const dropped = sent.filter(({ message, fate }) => message.type === 'Request' && fate === 'lost').length
  expect(dropped).toBeGreaterThan(1)
  expect(outcomeOf(world)).toMatchObject({ failed: dropped, details: { misroutedRequests: dropped } })
})

test('a client whose registry crashes moves to another one', () => {
  const { history } = run(10_000, [crash('crash', 1, 'n1')], { clientRetries: 0 })
  expect(history[0]!.outcome).toBe('unknown')
  expect(history.slice(-6, -1).map(({ outcome }) => outcome)).toEqual(Array(5).fill('ok'))
})

test('without gossip, round robin still tells every member within 2n-1 periods', () => {
  const settings = { retransmitFactor: 0, suspicionUs: 0, syncEveryUs: 60_000 * MS }
  for (let seed = 1; seed <= 20; seed++)
    expect(beliefs(run(1_000 + 9 * PERIOD_MS, [crash('crash', 1_000, 'n3')], settings, 'n*5', seed))).toEqual(
      Array(4).fill('aadaa'),
    )
})

test('news takes a few more periods in a cluster five times as large, not five times as many', () => {
  const meanPeriods = (size: number) => {
    const delays = Array.from({ length: 10 }, (_, seed) => {
      const settings = { suspicionUs: 0, syncEveryUs: 60_000 * MS }
      const { details } = outcomeOf(run(12_000, [crash('crash', 1_000, 'n1')], settings, `n*${size}`, seed))
      return (details.disseminationMs! - details.detectionMs!) / PERIOD_MS
    })
    expect(Math.min(...delays)).toBeGreaterThan(0)
    return delays.reduce((sum, delay) => sum + delay) / delays.length
  }
  expect(meanPeriods(30) - meanPeriods(6)).toBeLessThan(Math.log2(30 / 6))
})

test('shortening the timers in mid-run raises no false liveness alarm', () => {
  const set = (key: string, value: number): Intervention => ({
    id: key,
    atUs: 1_000 * MS,
    do: { kind: 'set', key, value },
  })
  const world = run(90_000, [crash('crash', 500, 'n3'), set('periodUs', 100 * MS), set('suspicionUs', 0)], {
    periodUs: 60_000 * MS,
  })
  expect(beliefs(world)).toEqual(Array(4).fill('aadaa'))
})

test('“why not” follows a crash from unnoticed to known', async () => {
  const whyNot = await sim.whyNot()
  const world = start([crash('crash', 1, 'n3')])
  const said = new Set<string>()
  while (world.step(6_000 * MS))
    for (const { answer } of whyNot(pictureView(world, null)))
      said.add(answer.say.replace(/\b(n[^3o]|\d) /g, '_ '))
  expect([...said]).toEqual(
    expect.arrayContaining([
      'No running member has a failed probe of n3 yet',
      '_ has pinged n3, and waits for an ack until its period ends',
      '_ suspects n3, and is giving it time to refute',
      'The news has reached _ of _ members so far',
      'c1 picked n3 from its list, but n3 has crashed',
    ]),
  )
})

test('a lookup refreshes the cache before it expires', () => {
  const orders = [tell('a', 10, 'c1', { name: 'lookup' }), tell('b', 8_000, 'c1', { name: 'lookup' })]
  const { history } = run(9_000, [...orders, crash('crash', 1_000, 'n3')], {
    workloadEveryUs: 0,
    cacheTtlUs: 60_000 * MS,
  })
  expect(history.map((each) => sim.operation(each).answer)).toEqual(['5 instances', '4 instances'])
})

test.each<[object, string]>([
  [
    { kind: 'tell', node: 'n1', order: { name: 'probe', target: 'n9' } },
    'The target of probe is "n9": it must be another member (n2, n3)',
  ],
  [{ kind: 'tell', node: 'n1', order: { name: 'probe', target: 'n1' } }, 'must be another member'],
  [{ kind: 'tell', node: 'n1', order: { name: 'probe', target: 'c1' } }, 'must be another member'],
  [{ kind: 'tell', node: 'n1', order: { name: 'probe' } }, 'The target of probe is missing'],
  [
    { kind: 'tell', node: 'c1', order: { name: 'write', value: 1 } },
    'Unknown order for c1: "write"; try request, lookup',
  ],
  [
    { kind: 'tell', node: 'c1', order: { name: 'request', to: 'n2' } },
    'Request has no field "to"; remove it',
  ],
  [
    { kind: 'set', key: 'probing', value: 'ring' },
    'Probing is ring: it must be one of roundRobin, random, all',
  ],
  [{ kind: 'set', key: 'periodUs', value: 0 }, 'periodUs is 0: it must be between 10,000 and'],
])('%o is rejected, and the run is unchanged', async (command, error) => {
  const lab = createLocalLab([sim])
  const before = await lab.open('gossip/stale-registry')
  const after = await lab.inject(command as never)
  expect(after.trouble?.sentence).toContain(error)
  expect(after.run).toEqual(before.run)
})
