// Measures SWIM's detection time and message load at several cluster sizes, by running the actual protocol code.

import * as kit from '../../../src/kit/index.ts'
import { member } from '../protocol/member.ts'
import { settings } from '../settings.ts'
import type { MemberMemory } from '../system.ts'

const PERIOD_US = 200 * kit.MS
const LOSS = 0.05
const HELPERS = 3
/**
 * These settings effectively disable full syncs and the suspicion timeout, so no member is declared dead and the
 * cluster size stays constant.
 */
const SETTINGS = {
  probing: 'random',
  periodUs: PERIOD_US,
  indirectProbes: HELPERS,
  suspicionUs: 1e12,
  syncEveryUs: 1e12,
}

export const swim: kit.Table = {
  id: 'swim',
  title: 'SWIM: how long the first detection takes, and how many messages a member sends',
  source:
    'Das, Gupta and Motivala 2002, §3.1, with random probing and synchronized periods: 1/(1-(1-1/(n-1))^(n-1)) periods. ' +
    'Messages per member per period, with k helpers and delivery probability q: 1 + q + (1-q²)·k·(1+q+q²+q³)',
  *rows(effort) {
    const isFull = effort === 'full'
    for (const size of isFull ? [3, 4, 8, 16, 32, 64] : [3, 4, 8, 16])
      yield detectionRow(size, isFull ? 4_000 : 1_000)
    for (const loss of [0, LOSS])
      for (const size of isFull ? [8, 16, 32, 64, 128] : [8, 64])
        yield loadRow(size, loss, isFull ? 50_000 : 10_000)
  },
}

function createCluster(
  size: number,
  seed: number,
  loss: number,
  interventions: readonly kit.Intervention[],
): kit.World {
  const defaults = Object.fromEntries(settings.map((spec) => [spec.key, spec.default]))
  return kit.createWorld({
    seed: String(seed),
    nodes: kit.numberedNodes('n', size, 'member').map(({ id }) => ({ id, process: member })),
    settings: { ...defaults, ...SETTINGS, lossProbability: loss },
    broken: [],
    network: kit.uniformNetwork,
    disk: () => ({ sync: { kind: 'constant', us: 1 } }),
    observer: null,
    interventions,
  })
}

/**
 * The number of protocol periods until n1 is first suspected, assuming that it crashes just as all members start a
 * period.
 */
function periodsUntilSuspected(size: number, seed: number): number {
  const nodes = kit.numberedNodes('n', size, 'member').map(({ id }) => id)
  const align: kit.Intervention = {
    id: 'align',
    atUs: kit.MS,
    do: { kind: 'align', timer: 'period', nodes, inUs: 0 },
  }
  const world = createCluster(size, seed, 0, [align, kit.crash('crash', 1, 'n1')])
  const isSuspected = () =>
    world.nodes.some(({ memory }) => (memory as MemberMemory | null)?.members.n1?.status === 'suspect')
  while (!isSuspected()) world.step()
  return (world.nowUs - kit.MS) / PERIOD_US
}

function detectionRow(size: number, trials: number): kit.TableRow {
  let total = 0
  for (let seed = 1; seed <= trials; seed++) total += periodsUntilSuspected(size, seed)
  const published = 1 / (1 - kit.power(1 - 1 / (size - 1), size - 1))
  return {
    label: `${size} members, periods until first detection`,
    measured: total / trials,
    published,
    allowed: 0.05 * published,
    unit: '',
  }
}

function loadRow(size: number, loss: number, probes: number): kit.TableRow {
  const periods = Math.ceil(probes / size)
  const world = createCluster(size, 1, loss, [])
  world.advanceTo(periods * PERIOD_US)
  const sent = world.nodes.reduce((sum, { memory }) => sum + (memory as MemberMemory).sentCount, 0)
  const q = 1 - loss
  const published = 1 + q + (1 - q * q) * HELPERS * (1 + q + q * q + q * q * q)
  return {
    label: `${size} members, ${kit.percent(loss)}% loss, messages per member per period`,
    measured: sent / size / periods,
    published,
    allowed: 0.05 * published,
    unit: '',
  }
}
