// Estimates how much each fault delays a request, so that a slight one is not named in place of the real cause.

import type { AccountView } from '../../src/kit/index.ts'

type Fault = Pick<AccountView['faults'][number], 'command'>

/** About how many events a request waits for at a slow node, including those queued ahead of it. */
const EVENTS_PER_REQUEST = 4

/** The delay of one exchange with a replica. Infinite if the fault has no known bound. */
export function estimateDelayUs({ command }: Fault): number {
  if (command.kind === 'slow') return EVENTS_PER_REQUEST * command.serviceUs
  if (command.kind === 'slowDisk') return command.syncUs
  if (command.kind === 'reorder') return command.extraUs
  return command.kind === 'latency' && command.latency.kind === 'constant'
    ? 2 * command.latency.us
    : Number.POSITIVE_INFINITY
}
