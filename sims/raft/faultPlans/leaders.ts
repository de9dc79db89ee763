// What fault plans against leaders have in common: the servers lead in turn, each leader meets the faults of the plan, and
// meanwhile one client writes and others read.

import type { Dice, NodeId, Order, ScenarioNode, Step } from '../../../src/kit/index.ts'
import type { Target } from '../system.ts'

/** A quick network, and few requests besides those of the plan: each makes a leader ask its followers. */
export const QUIET = {
  latencyMinUs: 100,
  latencyMaxUs: 1_000,
  diskSyncUs: 200,
  electionMaxUs: 200_000,
  workloadEveryUs: 1_000_000,
}

/** The plans force elections. A spare starts none, and where there are spares, voters stay with a leader that they hear. */
export function hasNoSpares(topology: readonly ScenarioNode[]): boolean {
  return topology.every(({ plan }) => plan?.founders === undefined)
}

/** Above all that clients write by themselves, so that every value is written once. */
const FIRST_VALUE = 1_000_000_000

export interface Leadership {
  readonly leader: NodeId
  readonly others: readonly NodeId[]
  /** It can be expected to lead from then on. */
  readonly fromUs: number
  /** For a client to write; the next one is free as well. */
  readonly value: number
}

/** As many leaders, one after the other, as meet all their faults in time. */
export function forEachLeader(
  dice: Dice,
  target: Target,
  faultsOf: (leadership: Leadership) => readonly Step[],
): readonly Step[] {
  const { servers, clients, untilUs } = target
  if (servers.length < 3 || clients.length < 2) return []
  const { electionMinUs, heartbeatUs } = target.settings
  const steps: Step[] = []
  for (let atUs = target.fromUs, value = FIRST_VALUE; ; value += 2) {
    const first = dice.integer(0, servers.length - 1)
    const [leader, ...others] = [...servers.slice(first), ...servers.slice(0, first)]
    const fromUs = atUs + electionMinUs + heartbeatUs + 2 * roundTripUs(target)
    const faults = faultsOf({ leader: leader!, others, fromUs, value })
    const endUs = Math.max(...faults.map((step) => step.atUs + (step.forUs ?? 0)))
    if (endUs >= untilUs) return steps
    steps.push(...elect(leader!, servers, atUs), ...faults)
    atUs = endUs
  }
}

/** All start anew, and this one stands for election before the others time out. */
function elect(node: NodeId, servers: readonly NodeId[], atUs: number): readonly Step[] {
  const restarts = servers.map((id): Step => ({ atUs, do: { kind: 'crash', node: id }, forUs: 1_000 }))
  return [...restarts, timeout(atUs + 2_000, node)]
}

export function timeout(atUs: number, node: NodeId): Step {
  return tell(atUs, node, { name: 'timeout' })
}

export function write(atUs: number, client: NodeId, value: number, to: NodeId): Step {
  return tell(atUs, client, { name: 'write', key: 'x', value, to })
}

export function read(atUs: number, client: NodeId, to: NodeId): Step {
  return tell(atUs, client, { name: 'read', key: 'x', to })
}

function tell(atUs: number, node: NodeId, order: Order): Step {
  return { atUs, do: { kind: 'tell', node, order } }
}

/** A message there and back, with a disk sync at each end. */
export function roundTripUs(target: Target): number {
  const { latencyMaxUs, diskSyncUs } = target.settings
  return 2 * (latencyMaxUs + diskSyncUs)
}
