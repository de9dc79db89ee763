// Display names for rows, changes and failures.

import type { Op } from '../protocol/messages.ts'
import { ITEM, isAccount } from '../protocol/requests.ts'

const OWNERS = ['Alice', 'Bob', 'Carol', 'Dave', 'Erin', 'Frank', 'Grace', 'Heidi', 'Ivan']

/**
 * The display name of a row. Accounts are shown under their owners' names. Their keys (a1, a2 and so on) cannot change,
 * because released runs refer to them.
 */
export function rowName(key: string): string {
  return isAccount(key) ? (OWNERS[Number(key.slice(1)) - 1] ?? key) : key
}

export function isInventory(key: string): boolean {
  return key === ITEM || key === 'slot'
}

/** Formats a change to a balance or a stock count, such as "−$10" or "+1". */
export function deltaText(key: string, delta: number): string {
  return `${delta < 0 ? '\u2212' : '+'}${isInventory(key) ? '' : '$'}${Math.abs(delta)}`
}

/** Formats an operation, such as "Alice −$10" or "read Bob". If `sign` is −1, formats its compensation. */
export function opText({ key, kind, add }: Op, sign: 1 | -1 = 1): string {
  if (kind === 'read') return `read ${rowName(key)}`
  if (kind === 'hold') return `${sign > 0 ? 'reserve' : 'release'} ${rowName(key)}`
  return `${rowName(key)} ${deltaText(key, sign * add)}`
}

const FAILURES: Readonly<Record<string, string>> = {
  tooFew: 'insufficient balance',
  lockTimeout: 'lock timeout',
  deadlock: 'deadlock',
  tooSlow: 'timeout',
  noVote: 'missing vote',
  noStep: 'step timed out',
  declined: 'card declined',
  unheard: 'charge unknown',
  changed: 'row changed',
  locked: 'row locked',
  held: 'row reserved',
  unknownHere: 'work was lost',
  restarted: 'restarted',
}

/**
 * Describes a failure. `isStock` is true if the row holds inventory and false if it holds money. Message captions omit
 * `isStock`, because a message does not carry that information.
 */
export function failureText(why: string, isStock?: boolean): string {
  if (why === 'tooFew' && isStock !== undefined) return isStock ? 'out of stock' : 'insufficient funds'
  return FAILURES[why] ?? 'refused'
}
