// Under load one timer serves many requests, so the event that set it belongs to some other request. The cause of a
// timer event is the previous event of the request that it is about.

import type { Trace } from '../../../engine/trace.ts'

export interface RequestFields {
  /** By note code: where among its parameters the request's number stands. */
  readonly places: ReadonlyMap<string, number>
  /** The field of a message that holds the number. */
  readonly message: string
}

/** A request's previous event is looked for among this many. */
const MAX_SCANNED = 100_000

export function requestCause(trace: Trace, fields: RequestFields, row: number): number | null {
  const request = requestOf(trace, fields, row)
  if (request === null) return null
  const node = trace.node(row)
  const firstSent = trace.firstSentFrom(Math.max(0, row - MAX_SCANNED))
  // The latest message about it that this node sent or received. Others may be copies that went another way.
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

/** Where the request had got to by `row`: the last arrival or loss of a message about it. */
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
