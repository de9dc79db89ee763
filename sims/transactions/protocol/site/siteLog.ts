// Helpers for all of a site's handlers: appending and forcing log records, sending messages, and setting deadlines. A
// message from a site to itself skips the network, but still waits for pending disk syncs.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { TransactionMessage } from '../messages.ts'
import type { LogRecord, SiteCtx, State } from '../state.ts'
import { addDeadline, type Watched } from './deadlines.ts'

/**
 * Appends a log record. A forced record starts a disk sync, and messages sent afterwards are held until that sync
 * finishes.
 */
export function log(state: State, record: LogRecord, ctx: SiteCtx): void {
  ctx.append('log', record)
  state.memory.writes++
  touch(state, record.tx)
  ctx.note('logs', record.kind, record.tx, record.isForced ? 'forced' : 'lazy')
  if (record.isForced) force(state, ctx)
}

/**
 * Requests a sync of all writes so far. One sync runs at a time, and at most one more is queued. The queued sync covers
 * everything written before it starts.
 */
function force({ memory }: State, ctx: SiteCtx): void {
  if (memory.asked === memory.writes) return
  memory.asked = memory.writes
  memory.pending = Math.min(memory.pending + 1, 2)
  ctx.sync()
}

export function onForced({ memory }: State): void {
  memory.syncs++
  memory.pending = Math.max(0, memory.pending - 1)
}

/** Sends a message, or queues it locally if it is addressed to this site. */
export function post(state: State, to: NodeId, message: TransactionMessage, ctx: SiteCtx): void {
  const { memory } = state
  if (to !== ctx.id) return ctx.send(to, message)
  memory.own.push({ message, after: memory.syncs + memory.pending })
}

/**
 * Dequeues the next local message if all writes made before that message was sent are on disk. Otherwise returns null.
 */
export function nextLocalMessage({ memory }: State): TransactionMessage | null {
  const next = memory.own[0]
  if (next === undefined || next.after > memory.syncs) return null
  memory.own.shift()
  return next.message
}

/**
 * Registers a deadline and returns its time. The caller stores that time as the item's `dueUs`, which supersedes the
 * item's previous deadline.
 */
export function setDeadline(state: State, of: Watched, id: string, dueUs: number, ctx: SiteCtx): number {
  addDeadline(state.memory, { atUs: dueUs, of, id })
  wakeAt(state, dueUs, ctx)
  return dueUs
}

/** Sets the site's single timer to `dueUs`, unless it is already set to fire by then. */
export function wakeAt({ memory }: State, dueUs: number, ctx: SiteCtx): void {
  if (memory.tickUs >= 0 && dueUs >= memory.tickUs) return
  memory.tickUs = dueUs
  ctx.setTimer('tick', dueUs - ctx.now())
}

export function touch({ memory }: State, tx: string): void {
  // Use an array literal for the first transaction. An event usually touches only one transaction, and a push onto an
  // empty array would allocate room for many.
  if (memory.touched.length === 0) memory.touched = [tx]
  else if (!memory.touched.includes(tx)) memory.touched.push(tx)
}
