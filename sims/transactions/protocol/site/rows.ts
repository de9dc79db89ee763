// Row operations shared by transaction participants and saga steps: required locks, constraint checks, applying writes
// and releasing locks.

import type { Op } from '../messages.ts'
import type { Effect, Row, SiteCtx, State } from '../state.ts'
import { release } from './locks.ts'

export function keysOf(ops: readonly Op[]): readonly string[] {
  if (ops.length === 1) return [ops[0]!.key]
  const keys: string[] = []
  for (const { key } of ops) if (!keys.includes(key)) keys.push(key)
  return keys
}

export function modeOf(ops: readonly Op[], key: string): 'shared' | 'exclusive' {
  return ops.some((op) => op.key === key && op.kind !== 'read') ? 'exclusive' : 'shared'
}

/**
 * The new row values after applying these operations. If `sign` is -1, returns the values after compensating the
 * operations instead.
 */
export function effectsOf(
  state: State,
  ops: readonly Op[],
  tx: string,
  sign: 1 | -1,
  isMarked = true,
): readonly Effect[] {
  const effects: Effect[] = []
  for (const op of ops) {
    if (op.kind === 'read') continue
    const { key, kind, add } = op
    const place = effects.findIndex((effect) => effect.key === key)
    const before = place < 0 ? state.memory.rows[key] : effects[place]
    let value = before?.value ?? 0
    let holder = before?.holder ?? ''
    if (kind === 'add' || (kind === 'set' && sign < 0)) value += sign * add
    else if (kind === 'set') value = (op.base ?? value) + add
    if (kind === 'hold') holder = sign > 0 && isMarked ? tx : ''
    if (kind === 'set') holder = ''
    effects[place < 0 ? effects.length : place] = effectOn(key, value, holder)
  }
  return effects
}

function effectOn(key: string, value: number, holder: string): Effect {
  return holder === '' ? { key, value } : { key, value, holder }
}

export function rowOf({ value, holder }: Effect, by: string): Row {
  return Object.freeze(holder === undefined ? { value, by } : { value, by, holder })
}

/**
 * Returns the first row that the operations write and on which another saga holds a semantic lock, or null if there is
 * no such row.
 */
export function firstReservedRow({ memory }: State, ops: readonly Op[], tx: string): string | null {
  const isHeld = ({ key, kind }: Op) => kind !== 'read' && (memory.rows[key]?.holder ?? tx) !== tx
  return ops.find(isHeld)?.key ?? null
}

export function firstRowBelowMinimum(ops: readonly Op[], effects: readonly Effect[]): string | null {
  const isOver = ({ key, value }: Effect) =>
    ops.some((op) => op.key === key && mayFallShort(op) && op.least !== null && value < op.least)
  return effects.find(isOver)?.key ?? null
}

/** Whether the operation is checked against the row's minimum value. Only debits and reservations are checked. */
function mayFallShort({ kind, add }: Op): boolean {
  return kind === 'hold' || (kind === 'add' && add < 0)
}

export function valueIn({ memory }: State, key: string): number {
  return memory.rows[key]?.value ?? 0
}

export function apply({ memory }: State, tx: string, effects: readonly Effect[]): void {
  for (const effect of effects) memory.rows[effect.key] = rowOf(effect, tx)
}

/** Releases the transaction's locks. Waiters that are granted a lock as a result resume at the end of this event. */
export function releaseLocks(
  { memory }: State,
  tx: string,
  ops: readonly Op[],
  ctx: SiteCtx,
  only?: 'shared',
): void {
  memory.ready.push(...release(memory.locks, tx, keysOf(ops), ctx.now(), only))
}
