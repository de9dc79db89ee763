// Records each client request, every change to the participants' logs, and the first occurrence of a split outcome, a
// double charge and an oversold item.

import type { EventRef, NodeId } from '../../../src/kit/index.ts'
import type { ClientMemory } from '../protocol/client.ts'
import type { TerminationState } from '../protocol/messages.ts'
import type { TransactionRequest } from '../protocol/requests.ts'
import { isSite, type LogRecord } from '../protocol/state.ts'
import type { TransactionSettings } from '../settings.ts'
import type { NodeView, WorldView } from '../system.ts'
import { type Setbacks, watchSetbacks } from './setbacks.ts'
import { oversold, type Truth } from './truth.ts'

interface Requested extends Pick<TransactionSettings, 'protocol' | 'seat'> {
  readonly request: string
  readonly wish: TransactionRequest
}

export interface LogChange extends EventRef {
  readonly site: NodeId
  /** The length of the log after the change. */
  readonly length: number
  /** The record appended; null if a crash shortened the log. */
  readonly record: LogRecord | null
}

/** A 3PC participant's attempt to finish a transaction without its coordinator. */
export interface Takeover {
  readonly tx: string
  readonly coordinator: NodeId
  readonly atUs: number
  /**
   * The first participant known to have received the pre-commit. This may be the same participant that is taking over.
   */
  readonly preCommitAt: NodeId | undefined
  /** The states that the peers reported. */
  readonly standings: Readonly<Record<NodeId, TerminationState>>
}

export interface Ledger {
  /** The client requests, indexed by operation id. */
  readonly requests: Requested[]
  readonly changes: LogChange[]
  readonly lengths: Record<NodeId, number>
  /** Maps each participant to the oldest transaction whose work was lost in that participant's latest crash. */
  readonly lostWork: Record<NodeId, { readonly tx: string; readonly atUs: number }>
  /** Each participant's latest attempt to finish a 3PC transaction without its coordinator. */
  readonly takeovers: Record<NodeId, Takeover>
  readonly setbacks: Setbacks
  readonly first: Record<'parted' | 'doubleCharge' | 'oversold', EventRef | null>
}

export function emptyLedger(): Ledger {
  return {
    requests: [],
    changes: [],
    lengths: {},
    lostWork: {},
    takeovers: {},
    setbacks: { waits: {}, ticksUs: {}, latest: [], outages: {} },
    first: { parted: null, doubleCharge: null, oversold: null },
  }
}

export function updateLedger(truth: Truth, world: WorldView, node: NodeView): void {
  const { ledger } = truth
  const { row, nowUs: atUs } = world
  if (node.process === 'participant') recordChanges(ledger, world, node)
  else if (node.process === 'client' && node.memory !== null) recordRequest(ledger, world, node.memory)
  if (node.process === 'participant' && world.settings.protocol === 'threePhase')
    recordTakeover(ledger, atUs, node)
  if (isSite(node)) watchSetbacks(ledger.setbacks, node, world)
  if (truth.parted > 0) ledger.first.parted ??= { row, atUs }
  if (truth.doubleCharges > 0) ledger.first.doubleCharge ??= { row, atUs }
  if (oversold(truth) > 0) ledger.first.oversold ??= { row, atUs }
}

function recordRequest(
  { requests }: Ledger,
  world: WorldView,
  { wish, request, operation }: ClientMemory,
): void {
  const { protocol, seat } = world.settings
  if (wish !== null) requests[operation] ??= Object.freeze({ request, wish: { ...wish }, protocol, seat })
}

function recordChanges(
  { changes, lengths }: Ledger,
  { row, nowUs: atUs }: WorldView,
  { id: site, disk }: NodeView<'participant'>,
): void {
  const { log } = disk
  const seen = lengths[site] ?? 0
  if (log.length < seen) changes.push(Object.freeze({ row, atUs, site, length: log.length, record: null }))
  for (let at = seen; at < log.length; at++)
    changes.push(Object.freeze({ row, atUs, site, length: at + 1, record: log[at]! }))
  lengths[site] = log.length
}

function recordTakeover({ takeovers }: Ledger, nowUs: number, { id, memory }: NodeView<'participant'>): void {
  const task = Object.values(memory?.tasks ?? {}).find(({ standings }) => standings !== null)
  if (task === undefined) return
  const { tx, coordinator, isPre } = task
  const standings = { ...task.standings }
  const earlier = takeovers[id]?.tx === tx ? takeovers[id] : undefined
  const preCommitAt =
    earlier?.preCommitAt ?? (isPre ? id : Object.keys(standings).find((peer) => standings[peer] === 'pre'))
  takeovers[id] = Object.freeze({ tx, coordinator, atUs: earlier?.atUs ?? nowUs, preCommitAt, standings })
}
