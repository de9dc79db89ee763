// Computes the fraction of its path that a lost or in-flight message has traveled.

import type { RunColumns } from '../../../lab/run/diagram/columns.ts'

/** Returns where a message was lost: 0 at the sender, 1 at the receiver. */
export function lostShare({ rows, messages }: RunColumns, id: number): number {
  return shareAt(messages.wayUs[id]!, rows.atUs[messages.endRow[id]!]! - rows.atUs[messages.sentRow[id]!]!)
}

/** Returns the fraction of its path that an in-flight message has traveled by the end of the known run. */
export function inFlightShare({ rows, messages, knownUs }: RunColumns, id: number): number {
  return shareAt(messages.wayUs[id]!, knownUs - rows.atUs[messages.sentRow[id]!]!)
}

function shareAt(wayUs: number, goneUs: number): number {
  return wayUs > 0 ? Math.min(1, goneUs / wayUs) : 1
}
