// The payment provider: an external company with its own ledger on its own disk. It charges and refunds cards under
// idempotency keys chosen by the caller, so requests with the same key result in a single charge. The provider knows
// nothing about orders and does not take part in any commit protocol. Any of its replies may be lost, leaving the
// caller unsure of the result.

import type { NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Ctx, Process } from '../../system.ts'
import type { Capture, Charge, ChargeStatus, Lookup, ProviderReply, Refund } from './providerMessages.ts'

export interface ProviderRecord {
  readonly key: string
  readonly card: string
  readonly amount: number
  readonly standing: ChargeStatus
}

export interface ProviderDisk {
  readonly log: readonly ProviderRecord[]
}

interface Card {
  paid: number
  /** Authorized but not captured yet. */
  held: number
}

export interface ProviderMemory {
  /** The latest ledger entry for each idempotency key. */
  charges: Record<string, ProviderRecord>
  /** Maps each card to the totals of its ledger entries. */
  cards: Record<string, Card>
  /** For the observer: the idempotency key of the charge that changed in the latest event, or empty if none did. */
  touched: string
}

type State = NodeState<ProviderDisk, ProviderMemory>
type ProviderCtx = Ctx<ProviderDisk>

export const provider: Process<ProviderDisk, ProviderMemory> = {
  name: 'provider',

  format: () => ({ log: [] }),

  boot(disk, ctx) {
    const memory: ProviderMemory = { charges: {}, cards: {}, touched: '' }
    for (const record of disk.log) applyLedgerEntry(memory, record)
    if (disk.log.length > 0) ctx.note('readsBooks', disk.log.length)
    return memory
  },

  onMessage(state, from, message, ctx) {
    state.memory.touched = ''
    if (message.type === 'Charge') onCharge(state, from, message, ctx)
    else if (message.type === 'Capture') onCapture(state, from, message, ctx)
    else if (message.type === 'Refund') onRefund(state, from, message, ctx)
    else if (message.type === 'Lookup') onLookup(state, from, message, ctx)
  },

  onTimer() {},
}

function onCharge(state: State, from: NodeId, { key, card, amount, isHold }: Charge, ctx: ProviderCtx): void {
  const known = state.memory.charges[key]
  if (known !== undefined) {
    ctx.note('keyKnown', from, key, known.standing)
    return sendStatus(from, key, 'charge', known.standing, ctx)
  }
  const { declines } = ctx.settings
  const isDeclined = declines > 0 && ctx.random('declines') < declines
  const standing = isDeclined ? 'declined' : isHold === true ? 'onHold' : 'captured'
  ctx.note(NOTE_OF[standing], key, amount, card)
  appendLedgerEntry(state, { key, card, amount, standing }, ctx)
  sendStatus(from, key, 'charge', standing, ctx)
}

const NOTE_OF = { declined: 'declines', onHold: 'keepsReady', captured: 'takes' } as const

/** Captures a charge. Has no effect unless the charge is on hold. */
function onCapture(state: State, from: NodeId, { key }: Capture, ctx: ProviderCtx): void {
  const known = state.memory.charges[key]
  if (known?.standing === 'onHold') {
    ctx.note('takes', key, known.amount, known.card)
    appendLedgerEntry(state, { ...known, standing: 'captured' }, ctx)
  } else ctx.note('keyKnown', from, key, known?.standing ?? 'none')
  sendStatus(from, key, 'capture', state.memory.charges[key]?.standing ?? 'none', ctx)
}

/** Refunds a captured charge, voids a hold, or cancels a charge that has not arrived yet. */
function onRefund(state: State, from: NodeId, { key }: Refund, ctx: ProviderCtx): void {
  const known = state.memory.charges[key]
  if (known?.standing === 'captured') {
    ctx.note('givesBack', key, known.amount, known.card)
    appendLedgerEntry(state, { ...known, standing: 'refunded' }, ctx)
  } else if (known?.standing === 'onHold') {
    ctx.note('letsGo', key, known.amount, known.card)
    appendLedgerEntry(state, { ...known, standing: 'voided' }, ctx)
  } else if (known === undefined) {
    ctx.note('cancelsAhead', key)
    appendLedgerEntry(state, { key, card: '', amount: 0, standing: 'cancelled' }, ctx)
  } else ctx.note('keyKnown', from, key, known.standing)
  sendStatus(from, key, 'refund', state.memory.charges[key]!.standing, ctx)
}

function onLookup({ memory }: State, from: NodeId, { key }: Lookup, ctx: ProviderCtx): void {
  const standing = memory.charges[key]?.standing ?? 'none'
  ctx.note('looksUp', from, key, standing)
  sendStatus(from, key, 'lookup', standing, ctx)
}

/** Appends a ledger entry. Messages sent afterwards are held until the entry is on disk. */
function appendLedgerEntry({ memory }: State, record: ProviderRecord, ctx: ProviderCtx): void {
  applyLedgerEntry(memory, record)
  memory.touched = record.key
  ctx.append('log', record)
  ctx.sync()
}

function sendStatus(
  to: NodeId,
  key: string,
  asked: ProviderReply['asked'],
  standing: ProviderReply['standing'],
  ctx: ProviderCtx,
): void {
  ctx.send(to, { type: 'Told', key, asked, standing })
}

/** Applies a ledger entry to the card totals. It does not deduplicate: callers must check for a repeated key. */
function applyLedgerEntry({ charges, cards }: ProviderMemory, record: ProviderRecord): void {
  const { key, card, amount, standing } = record
  cards[card] ??= { paid: 0, held: 0 }
  const wasHeld = charges[key]?.standing === 'onHold'
  charges[key] = record
  if (standing === 'onHold') cards[card].held += amount
  else if (wasHeld) cards[card].held -= amount
  if (standing === 'captured') cards[card].paid += amount
  if (standing === 'refunded') cards[card].paid -= amount
}

/** The amount on hold on a card: authorized but not captured. */
export function heldOn({ cards }: ProviderMemory, card: string): number {
  return cards[card]?.held ?? 0
}

/** The net amount charged to a card. */
export function takenFrom({ cards }: ProviderMemory, card: string): number {
  return cards[card]?.paid ?? 0
}
