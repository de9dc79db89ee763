// The ledger's record of requests with an action: what users asked, what was done, and what they were told.

import type { ActionId } from '../../../../src/design/actions.ts'
import { boxPlan } from '../../../../src/design/plan.ts'
import type { EventRef, NodeId } from '../../../../src/kit/index.ts'
import type { DataEvent, DataMemory } from '../../model/actions/events.ts'
import { isDatabase } from '../../model/roles.ts'
import { listFlows } from '../../model/users/flows.ts'
import type { NodeView, WorldView } from '../../system.ts'

export type Recorded = DataEvent &
  EventRef & {
    readonly node: NodeId
    readonly box: string
    readonly holder: 'provider' | 'database' | 'memory'
    readonly hasIdempotencyKeys: boolean
  }

export type Accessed = Extract<Recorded, { kind: 'accessed' }>

export interface History {
  /** Full pages are frozen, so that checkpoints share them. */
  readonly pages: (readonly Recorded[])[]
  latest: Recorded[]
  /** Indexed by node. */
  readonly seen: number[]
  /** For each intervention so far, the first row that was observed after it. */
  readonly interventionRows: number[]
}

export interface Request {
  readonly id: number
  readonly action: ActionId
  readonly subject: number
  readonly sent: Extract<Recorded, { kind: 'sent' }>
  readonly events: Recorded[]
  /** The successful response. */
  answered?: Recorded
  /** When the user first learned the result, from the response or from a push. */
  told?: Recorded
}

const EVENTS_PER_PAGE = 256
const BYTES_PER_EVENT = 400

/** Null if no flow has an action. */
export function emptyHistory(nodes: readonly NodeView[]): History | null {
  return listFlows(nodes).some(({ action }) => action)
    ? { pages: [], latest: [], seen: nodes.map(() => 0), interventionRows: [] }
    : null
}

export function updateHistory(
  history: History,
  { nodes, row, nowUs, nextIntervention = 0 }: WorldView,
  index: number,
): void {
  while (history.interventionRows.length < nextIntervention) history.interventionRows.push(row)
  const node = nodes[index]!
  const { total = 0, latest = [] } = (node.memory as DataMemory | null)?.data?.receipts ?? {}
  const unseen = total - history.seen[index]!
  history.seen[index] = total
  if (unseen <= 0) return
  const { box, effect, dedupe } = boxPlan(node)
  const holder = effect === 'charge' ? 'provider' : isDatabase(node) ? 'database' : 'memory'
  const hasIdempotencyKeys = dedupe === 'requests'
  for (const event of latest.slice(-unseen))
    history.latest.push(
      Object.freeze({ row, atUs: nowUs, node: node.id, box, holder, hasIdempotencyKeys, ...event }),
    )
  if (history.latest.length < EVENTS_PER_PAGE) return
  history.pages.push(Object.freeze(history.latest))
  history.latest = []
}

export function estimateHistoryBytes(history: History | null): number {
  return (history?.pages.length ?? 0) * EVENTS_PER_PAGE * BYTES_PER_EVENT
}

/** Groups the events by request, in the order in which the requests were sent. */
export function listRequests(events: readonly Recorded[]): Request[] {
  const requests = new Map<number, Request>()
  for (const event of events) {
    const { request: id, action, subject, verdict } = event.data
    if (event.kind === 'sent') requests.set(id, { id, action, subject, sent: event, events: [] })
    const request = requests.get(id)!
    request.events.push(event)
    if (event.kind === 'answered') request.answered = event
    // A response that declines is final, even if a push would have followed.
    const channel =
      request.sent.awaitsPush && !(event.kind === 'answered' && verdict === 'declined')
        ? 'pushed'
        : 'answered'
    if (event.kind === channel) request.told ??= event
  }
  return [...requests.values()]
}

export const isDeclined = ({ told }: Request): boolean => told?.data.verdict === 'declined'
export const isConfirmed = (request: Request): boolean => request.told !== undefined && !isDeclined(request)

export function readsOf({ events }: Request): Accessed[] {
  return events.filter(
    (event): event is Accessed => event.kind === 'accessed' && event.access.operation === 'read',
  )
}

/** The request's writes that took effect. A store that repeats its reply to a retry has written only once. */
export function writesOf({ events }: Request): Accessed[] {
  const writes = new Map<string, Accessed>()
  for (const event of events) {
    if (event.kind !== 'accessed' || event.access.operation === 'read' || event.isRefused || !event.result)
      continue
    const write = `${event.box} ${event.key} ${event.result.revision}`
    if (!writes.has(write)) writes.set(write, event)
  }
  return [...writes.values()]
}
