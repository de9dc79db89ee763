// Names the faults that slow down fetches from a partition's leader.

import * as kit from '../../src/kit/index.ts'
import { controllerOf, findLedReplica } from './protocol/metadata.ts'
import type { Partition, System } from './system.ts'

type Network = Pick<kit.WorldView<System>, 'faults' | 'settings' | 'nodes'>

export interface Delay {
  readonly fault: string
  readonly us: number
  /** The slow node, or null for a slow link. */
  readonly node: kit.NodeId | null
  readonly present: string
  readonly past: string
}

/** Omits the delays that are within the normal latency, or that a larger one dwarfs. */
export function listDelays(
  view: Network,
  leader: kit.NodeId,
  fetchers: readonly kit.NodeId[],
): readonly Delay[] {
  const delays = view.faults.flatMap((fault) => measureDelay(view, fault, leader, fetchers) ?? [])
  return kit.dropMinorDelays(delays, ({ us }) => us).filter(({ us }) => us > 2 * view.settings.latencyMaxUs)
}

export function describeDelays(delays: readonly Delay[], tense: 'present' | 'past'): string {
  return kit.joinWithAnd([...new Set(delays.map((delay) => delay[tense]))])
}

/** Null unless a slow link or node keeps a broker from learning that it now leads the partition. */
export function explainLateLeader(view: Network, partition: Partition): string | null {
  const { id, disk } = controllerOf(view)
  const leader = disk.states[partition]?.leader
  if (!leader || findLedReplica(view, leader, partition) || !kit.canTalk(view, id, leader)) return null
  const delays = listDelays(view, id, [leader])
  return delays.length === 0
    ? null
    : `${leader} had not learned of its election yet, because ${describeDelays(delays, 'past')}`
}

function measureDelay(
  view: Network,
  fault: Network['faults'][number],
  leader: kit.NodeId,
  fetchers: readonly kit.NodeId[],
): Delay | null {
  const [{ id, command }, only] = [fault, { faults: [fault] }]
  const describe = (name: string, state: string) => ({
    fault: id,
    present: `${name} is ${state}`,
    past: `${name} was ${state}`,
  })
  const far = fetchers.find((each) => kit.hasLatencyBetween(only, leader, each))
  if (far && command.kind === 'latency') {
    const isOwn = command.links !== 'all' && command.links.every((link) => link.includes(far))
    const us = kit.meanRoundTripUs(only, leader, far)
    return { ...describe(isOwn ? far : leader, 'behind a slow link'), node: null, us }
  }
  if (!('node' in command) || ![leader, ...fetchers].includes(command.node)) return null
  const { node } = command
  if (command.kind === 'slow') return { ...describe(node, 'slow'), node, us: kit.estimateDelayUs(command)! }
  if (command.kind !== 'slowDisk' || kit.nodeNamed(view, node).process !== 'broker') return null
  return {
    fault: id,
    node,
    us: command.syncUs,
    present: `${node} has a slow disk`,
    past: `${node} had a slow disk`,
  }
}
