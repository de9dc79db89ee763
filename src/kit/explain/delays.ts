// Estimates how much a fault delays an exchange, so that a slight one is not named in place of the real cause.

import type { Command } from '../../engine/intervention.ts'
import type { NodeId } from '../../engine/process.ts'
import { type Faults, hasFault, meanUs } from './delivery.ts'

/** About how many events an exchange waits for at a slow node, including those queued ahead of it. */
const EVENTS_PER_EXCHANGE = 4
/** A delay this many times smaller than another is not worth naming. */
const MINOR_DELAY_RATIO = 3

/** The rough delay of a message and its reply, if the fault lies on their path. Null if the fault is no slowdown. */
export function estimateDelayUs(command: Command): number | null {
  if (command.kind === 'slow') return EVENTS_PER_EXCHANGE * command.serviceUs
  if (command.kind === 'slowDisk') return command.syncUs
  if (command.kind === 'reorder') return command.extraUs
  return command.kind === 'latency' ? 2 * meanUs(command.latency) : null
}

/** Omits the delays that a larger one dwarfs. Items without a delay stay. */
export function dropMinorDelays<T>(items: readonly T[], delayOf: (item: T) => number | null): readonly T[] {
  const minUs = Math.max(0, ...items.map((item) => delayOf(item) ?? 0)) / MINOR_DELAY_RATIO
  return items.filter((item) => (delayOf(item) ?? minUs) >= minUs)
}

/** The time per event that a fault sets on a node, or 0. */
export function slowServiceUs(view: Faults, id: NodeId): number {
  return listCommandsOn(view, id).findLast((command) => command.kind === 'slow')?.serviceUs ?? 0
}

/** The time per fsync that a fault sets on a node, or 0. A disk that ignores fsync is never slow. */
export function slowFsyncUs(view: Faults, id: NodeId): number {
  if (hasFault(view, 'lyingDisk', id)) return 0
  return listCommandsOn(view, id).findLast((command) => command.kind === 'slowDisk')?.syncUs ?? 0
}

function listCommandsOn({ faults }: Faults, id: NodeId): readonly Command[] {
  return faults.flatMap(({ command }) => ('node' in command && command.node === id ? command : []))
}
