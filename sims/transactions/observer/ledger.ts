// What each client asked for, every change to the participants' logs, and when each kind of harm first happened.

import type { EventRef, NodeId } from '../../../src/kit/index.ts'
import type { ClientMemory } from '../client.ts'
import type { Wish } from '../requests.ts'
import type { TransactionSettings } from '../settings.ts'
import { type LogRecord, settingsOf } from '../state.ts'
import type { NodeView, WorldView } from '../system.ts'
import { oversold, type Truth } from './truth.ts'

export interface Requested extends Pick<TransactionSettings, 'protocol' | 'seat'> {
  readonly request: string
  readonly wish: Wish
}

export interface LogChange extends EventRef {
  readonly site: NodeId
  /** The length of the log after it. */
  readonly length: number
  /** The record appended; null if a crash shortened the log. */
  readonly record: LogRecord | null
}

export interface Ledger {
  /** By operation id. */
  readonly requests: Requested[]
  readonly changes: LogChange[]
  readonly lengths: Record<NodeId, number>
  /** By participant: the oldest transaction whose work its latest crash erased. */
  readonly lostWork: Record<NodeId, { readonly tx: string; readonly atUs: number }>
  readonly first: Record<'parted' | 'doubleCharge' | 'oversold', EventRef | null>
}

export function emptyLedger(): Ledger {
  return {
    requests: [],
    changes: [],
    lengths: {},
    lostWork: {},
    first: { parted: null, doubleCharge: null, oversold: null },
  }
}

export function updateLedger(truth: Truth, world: WorldView, node: NodeView): void {
  const { ledger } = truth
  const { row, nowUs: atUs } = world
  if (node.process === 'participant') recordChanges(ledger, world, node)
  else if (node.process === 'client' && node.memory !== null) recordRequest(ledger, world, node.memory)
  if (truth.parted > 0) ledger.first.parted ??= { row, atUs }
  if (truth.doubleCharges > 0) ledger.first.doubleCharge ??= { row, atUs }
  if (oversold(truth) > 0) ledger.first.oversold ??= { row, atUs }
}

function recordRequest(
  { requests }: Ledger,
  world: WorldView,
  { wish, request, operation }: ClientMemory,
): void {
  const { protocol, seat } = settingsOf(world)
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
