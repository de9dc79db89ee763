// Finds the cause of a timer event in a system under load. One timer serves many requests, so the event that set the
// timer may belong to a different request. The real cause is the previous event of the request that the timer event
// handles.

import type { Trace } from '../../../engine/trace.ts'

export interface RequestFields {
  /** For each note code, the index of the parameter that holds the request number. */
  readonly places: ReadonlyMap<string, number>
  /** The message field that holds the request number. */
  readonly message: string
}

/** The maximum number of earlier events to scan for a request's previous event. */
const MAX_SCANNED = 100_000

export function requestCause(trace: Trace, fields: RequestFields, row: number): number | null {
  const request = requestOf(trace, fields, row)
  if (request === null) return null
  const node = trace.node(row)
  const firstSent = trace.firstSentFrom(Math.max(0, row - MAX_SCANNED))
  // Find the latest message that this node sent or received for the request. Ignore messages between other nodes,
  // because they may be copies of the request that took another path.
  for (let id = trace.firstSentFrom(row) - 1; id >= firstSent; id--) {
    const isSender = trace.senderOf(id) === node
    if ((!isSender && trace.receiverOf(id) !== node) || trace.numberIn(id, fields.message) !== request)
      continue
    const endRow = trace.endRow(id)
    if (endRow >= 0 && endRow < row)
      return isSender ? latestDownstream(trace, fields, request, id, row) : endRow
    if (isSender) return trace.sentBy(id)
  }
  return null
}

/** Returns the last row before `row` in which one of the request's messages was delivered or lost. */
function latestDownstream(
  trace: Trace,
  fields: RequestFields,
  request: number,
  from: number,
  row: number,
): number {
  let latest = trace.endRow(from)
  for (let id = from + 1, end = trace.firstSentFrom(row); id < end; id++) {
    const endRow = trace.endRow(id)
    if (endRow > latest && endRow < row && trace.numberIn(id, fields.message) === request) latest = endRow
  }
  return latest
}

function requestOf(trace: Trace, { places, message }: RequestFields, row: number): number | null {
  for (const { code, params } of trace.notes(row))
    if (places.has(code)) return Number(params[places.get(code)!])
  const id = trace.firstSentFrom(row)
  const request = id < trace.messages && trace.sentBy(id) === row ? trace.numberIn(id, message) : Number.NaN
  return Number.isNaN(request) ? null : request
}
