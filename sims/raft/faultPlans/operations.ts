// Fault plan with operator actions: adding, removing and replacing servers and transferring leadership, regardless of
// the current leader and membership. Some actions coincide with a crash or with high one-way latency.

import { oneWay } from '../../../src/kit/chaos/partitions.ts'
import type { Order, RandomSource, Step } from '../../../src/kit/index.ts'
import type { Target } from '../system.ts'
import { roundTripUs } from './leaders.ts'

export function operations(dice: RandomSource, target: Target): readonly Step[] {
  const { servers, clients, fromUs, untilUs } = target
  if (clients.length === 0 || servers.length < 2) return []
  const names = dice.pick([
    ['transfer'],
    ['add', 'remove'],
    ['change'],
    ['add', 'learner', 'promote', 'remove', 'replace', 'change', 'transfer'],
  ])
  return Array.from({ length: dice.pick([0, 3, 12, 40]) }, () => {
    const atUs = dice.integer(fromUs, untilUs)
    const order = orderOf(dice.pick(names), dice, target)
    const told: Step = { atUs, do: { kind: 'tell', node: dice.pick(clients), order } }
    return [
      told,
      ...drawConcurrentFaults(atUs, dice, target).filter((step) => step.atUs + step.forUs! < untilUs),
    ]
  }).flat()
}

function orderOf(name: string, dice: RandomSource, { servers }: Target): Order {
  const some = (share: number) => servers.filter(() => dice.unit() < share)
  if (name === 'change') return { name, voters: some(0.6), learners: some(0.2) }
  const server = dice.pick(servers)
  return name === 'replace'
    ? { name, server, by: dice.pick(servers.filter((id) => id !== server)) }
    : { name, server }
}

function drawConcurrentFaults(atUs: number, dice: RandomSource, target: Target): readonly Step[] {
  const node = dice.pick(target.servers)
  const others = target.servers.filter((id) => id !== node)
  const when = { atUs: atUs + dice.integer(0, 3 * roundTripUs(target)), forUs: dice.integer(2_000, 600_000) }
  const latency = { kind: 'constant', us: dice.integer(20_000, 200_000) } as const
  return dice.pick<readonly Step[]>([
    [],
    [],
    [{ ...when, do: { kind: 'crash', node } }],
    [{ ...when, do: { kind: 'latency', links: oneWay(others, [node]), latency } }],
  ])
}
