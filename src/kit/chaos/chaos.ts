// Generates random faults as ordinary interventions, as a pure function of a seed. Each run draws its fault classes and
// their frequency, so some runs have only partitions and others only crashes. All faults are healed before the run
// ends, and the system must then make progress. Disks are never lost, because that would legitimately break any
// protocol that relies on durable storage.

import type { Distribution } from '../../engine/distribution.ts'
import { type Command, type Intervention, type Link, PERSISTENT } from '../../engine/intervention.ts'
import type { NodeId, Order, Settings } from '../../engine/process.ts'
import type { SettingValue } from '../system/worldSpec.ts'
import type { FaultPlan } from './faultPlan.ts'
import {
  bridge,
  cutInboundLinks,
  cutOutboundLinks,
  cutRegion,
  isolate,
  majoritiesRing,
  split,
} from './partitions.ts'
import { createRandomSource, drawOne, type RandomSource } from './random.ts'

export interface ChaosOptions {
  readonly seed: string
  readonly servers: readonly NodeId[]
  readonly everyone: readonly NodeId[]
  /** The region of each node, if the cluster has regions. */
  readonly located?: readonly { readonly id: NodeId; readonly region?: string }[]
  /** Faults begin after this time, so that the system can start up first. */
  readonly fromUs: number
  /** All faults are healed at this time. */
  readonly untilUs: number
  /** The name of a timer that a fault may force to fire on several servers at once, or null if there is none. */
  readonly timer: string | null
  /** Disruptive commands to send to random servers, such as one that forces an early timeout. */
  readonly chaosOrders: readonly Order[]
  /** Operator commands, such as setting changes or orders, to issue at random times. Defaults to none. */
  readonly chaosCommands?: readonly Command[]
  /** A scripted fault plan that replaces the random faults. */
  readonly plan?: FaultPlan | null
  /** Scripted operator steps that run in addition to the random faults. */
  readonly operations?: FaultPlan['steps'] | null
  /** The run's initial settings, which are passed to the plan. */
  readonly settings?: Settings
}

/** A fault class is a function that picks a random set of commands to apply at the same time. */
type FaultClass = (dice: RandomSource, options: ChaosOptions) => readonly Command[]

const CLASSES: Readonly<Record<string, FaultClass>> = {
  crash: (dice, { servers }) => [{ kind: 'crash', node: dice.pick(servers) }],
  /** A power failure that crashes a subset of the servers, or all of them. */
  blackout: (dice, { servers }) => {
    const dark = dice.unit() < 0.5 ? servers : drawNodeSubset(dice, servers)
    return dark.map((node) => ({ kind: 'crash', node }))
  },
  client: (dice, { servers, everyone }) => {
    const clients = everyone.filter((id) => !servers.includes(id))
    return clients.length === 0 ? [] : [{ kind: 'crash', node: dice.pick(clients) }]
  },
  pause: (dice, { servers }) => [{ kind: 'pause', node: dice.pick(servers) }],
  partition: (dice, options) => [{ kind: 'cut', ...dice.pick(SHAPES)(dice, options) }],
  link: (dice, { everyone }) => {
    if (everyone.length < 2) return []
    const link = drawRandomLink(dice, everyone)
    return [{ kind: 'cut', name: `${link[0]} to ${link[1]} cut`, links: [link] }]
  },
  latency: (dice) => [{ kind: 'latency', links: 'all', latency: drawRandomLatency(dice) }],
  loss: (dice) => [{ kind: 'loss', links: 'all', probability: 0.02 + 0.3 * dice.unit() }],
  duplicate: (dice) => [{ kind: 'duplicate', links: 'all', probability: 0.5 * dice.unit() }],
  reorder: (dice) => [
    { kind: 'reorder', links: 'all', probability: 0.5 * dice.unit(), extraUs: dice.integer(1_000, 200_000) },
  ],
  hold: (dice, { everyone }) =>
    everyone.length < 2 ? [] : [{ kind: 'hold', links: [drawRandomLink(dice, everyone)] }],
  slow: (dice, { servers }) => [
    { kind: 'slow', node: dice.pick(servers), serviceUs: dice.integer(500, 20_000) },
  ],
  slowDisk: (dice, { servers }) => [
    { kind: 'slowDisk', node: dice.pick(servers), syncUs: dice.integer(5_000, 200_000) },
  ],
  clock: (dice, { servers }) => [
    {
      kind: 'clock',
      node: dice.pick(servers),
      offsetUs: dice.integer(-500_000, 500_000),
      driftPpm: dice.integer(-50_000, 50_000),
    },
  ],
  provoke: (dice, { servers, chaosOrders }) =>
    chaosOrders.length === 0
      ? []
      : [{ kind: 'tell', node: dice.pick(servers), order: dice.pick(chaosOrders) }],
  align: (dice, { servers, timer }) =>
    timer === null ? [] : [{ kind: 'align', timer, nodes: servers, inUs: dice.integer(0, 50_000) }],
}

const SHAPES = [
  (dice: RandomSource, { servers, everyone }: ChaosOptions) => isolate(dice.pick(servers), everyone),
  (dice: RandomSource, { servers }: ChaosOptions) => split(drawNodeSubset(dice, servers), servers),
  (dice: RandomSource, { servers }: ChaosOptions) => cutInboundLinks(dice.pick(servers), servers),
  (dice: RandomSource, { servers }: ChaosOptions) => cutOutboundLinks(dice.pick(servers), servers),
  (dice: RandomSource, { servers }: ChaosOptions) => bridge(dice.pick(servers), servers),
  (_: RandomSource, { servers }: ChaosOptions) => majoritiesRing(servers),
]

/** Generates the interventions of one chaos run, in time order. */
export function chaos(options: ChaosOptions): readonly Intervention[] {
  const planned = stepsOf(options.plan?.steps, 'planned', options)
  const list = [
    ...(planned.length > 0
      ? planned
      : [...drawFaults(options), ...stepsOf(options.operations, 'operator', options)]),
    ...drawCommands(options),
    ...drawRegionFaults(options),
  ]
  list.push({ id: 'chaos-over', atUs: options.untilUs, do: { kind: 'heal' } })
  return list.sort((a, b) => a.atUs - b.atUs)
}

function drawFaults(options: ChaosOptions): Intervention[] {
  const dice = createRandomSource(options.seed, 'chaos')
  const used = drawClasses(dice)
  const meanPauseUs = dice.pick([20_000, 100_000, 500_000])
  // Some runs have only short faults, because a quick restart during an election exposes different bugs than a long
  // outage does.
  const longestUs = dice.pick([40_000, 300_000, 2_000_000])
  const list: Intervention[] = []
  let atUs = options.fromUs
  for (;;) {
    atUs += dice.integer(0, 2 * meanPauseUs)
    if (atUs >= options.untilUs) break
    const healUs = atUs + dice.integer(2_000, longestUs)
    for (const command of CLASSES[dice.pick(used)]!(dice, options)) {
      const id = `chaos-${list.length}`
      list.push({ id, atUs, do: command })
      if (PERSISTENT.has(command.kind) && healUs < options.untilUs) list.push(healOf(id, healUs))
    }
  }
  return list
}

function healOf(id: string, atUs: number): Intervention {
  return { id: `${id}-heal`, atUs, do: { kind: 'heal', fault: id } }
}

/** Picks a fault plan for one third of the seeds. Returns null for the other seeds, or if there are no plans. */
export function drawPlan(seed: string, plans: readonly FaultPlan[]): FaultPlan | null {
  const dice = createRandomSource(seed, 'fault plan')
  return plans.length > 0 && dice.unit() < 1 / 3 ? dice.pick(plans) : null
}

function stepsOf(draw: ChaosOptions['operations'], name: string, options: ChaosOptions): Intervention[] {
  if (!draw) return []
  const { seed, servers, everyone, settings = {}, fromUs, untilUs } = options
  const clients = everyone.filter((id) => !servers.includes(id))
  const steps = draw(createRandomSource(seed, `${name} faults`), {
    servers,
    clients,
    settings,
    fromUs,
    untilUs,
  })
  return steps.flatMap(({ atUs, do: command, forUs }, i) => {
    const id = `${name}-${i}`
    const step = { id, atUs, do: command }
    return forUs === undefined ? [step] : [step, healOf(id, atUs + forUs)]
  })
}

/** Draws up to six operator commands. They use their own random stream, so they do not change the other faults. */
function drawCommands({ seed, fromUs, untilUs, chaosCommands = [] }: ChaosOptions): readonly Intervention[] {
  if (chaosCommands.length === 0) return []
  const dice = createRandomSource(seed, 'upheavals')
  return Array.from({ length: dice.pick([0, 1, 3, 6]) }, (_, i) => ({
    id: `upheaval-${i}`,
    atUs: dice.integer(fromUs, untilUs),
    do: dice.pick(chaosCommands),
  }))
}

/** Draws up to three partitions or outages of a whole region, from a separate random stream. */
function drawRegionFaults({ seed, fromUs, untilUs, located = [] }: ChaosOptions): readonly Intervention[] {
  const regions = [...new Set(located.flatMap(({ region }) => region ?? []))]
  if (regions.length < 2) return []
  const dice = createRandomSource(seed, 'regions')
  return Array.from({ length: dice.integer(0, 3) }, () => dice.pick(regions)).flatMap((region, i) => {
    const atUs = dice.integer(fromUs, untilUs)
    const healUs = dice.integer(atUs, untilUs)
    const commands: readonly Command[] =
      dice.unit() < 0.5
        ? [{ kind: 'cut', ...cutRegion(region, located) }]
        : located.filter((node) => node.region === region).map(({ id }) => ({ kind: 'crash', node: id }))
    return commands.flatMap((command, j) => [
      { id: `region-${i}-${j}`, atUs, do: command },
      healOf(`region-${i}-${j}`, healUs),
    ])
  })
}

/**
 * Picks the fault classes for a run. Most runs get only a few classes, so that faults of those classes overlap often.
 * Some runs get many.
 */
function drawClasses(dice: RandomSource): readonly string[] {
  const left = Object.keys(CLASSES)
  const drawn = Array.from(
    { length: dice.pick([1, 2, 3, 3, 6]) },
    () => left.splice(dice.integer(0, left.length - 1), 1)[0]!,
  )
  // Always include crashes or partitions, because most other faults are too mild on their own.
  return [...drawn, dice.pick(['crash', 'partition'])]
}

/** Picks the settings of one chaos run at random from the candidate values that the system lists. */
export function drawSettings(
  seed: string,
  offered: Readonly<Record<string, readonly SettingValue[]>>,
): Settings {
  return Object.fromEntries(
    Object.entries(offered).map(([key, values]) => [key, drawOne(seed, `swarm ${key}`, values)!]),
  )
}

function drawRandomLink(dice: RandomSource, nodes: readonly NodeId[]): Link {
  const from = dice.pick(nodes)
  return [from, dice.pick(nodes.filter((id) => id !== from))]
}

/** A random non-empty subset of at most half of the nodes. */
function drawNodeSubset(dice: RandomSource, nodes: readonly NodeId[]): readonly NodeId[] {
  const count = dice.integer(1, Math.floor(nodes.length / 2))
  const first = dice.integer(0, nodes.length - 1)
  return Array.from({ length: count }, (_, i) => nodes[(first + i) % nodes.length]!)
}

function drawRandomLatency(dice: RandomSource): Distribution {
  const us = dice.integer(200, 150_000)
  if (dice.unit() < 0.5) return { kind: 'exponential', minUs: Math.floor(us / 4), meanUs: us }
  return { kind: 'bimodal', fastUs: Math.floor(us / 10), slowUs: 2 * us, slowShare: 0.1 }
}
