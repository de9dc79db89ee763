// An account tells only what it can blame on a recent action. That leaves out the cause of a failure that comes long
// after its fault, or takes no fault at all.

import type { FindingLog } from '../../explain/account/findings.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'
import type { Failure } from './types.ts'

const MAX_LINES = 2

/** The last notable events between the last action and the failure, on topics that the account leaves out. */
export function listLeadUp({ event }: Failure, { actions }: Account, log: FindingLog): AccountLine[] {
  const told = actions.flatMap(({ consequences }) => consequences)
  const actionRow = actions.findLast(({ row }) => row < event)?.row ?? -1
  return [...log.topics.values()]
    .flatMap(({ items }) => items.findLast(({ row }) => row < event) ?? [])
    .filter(({ tone, isCondition, row }) => tone === 'event' && !isCondition && row > actionRow)
    .filter(({ topic }) => told.every((line) => line.topic !== topic))
    .sort((a, b) => a.row - b.row)
    .slice(-MAX_LINES)
    .map(({ subject, text, row, atUs }) => ({ text: subject ? `${subject} ${text}` : text, row, atUs }))
}
