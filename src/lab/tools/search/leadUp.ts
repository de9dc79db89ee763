// Finds the events that led up to a failure. The "What happened" summary reports only events that it can attribute to a
// recent action, so it misses the cause if the failure occurs long after the fault, or without any fault.

import type { FindingLog } from '../../explain/account/findings.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'
import type { Failure } from './types.ts'

const MAX_LINES = 2

/**
 * Lists the last notable events between the last action and the failure, skipping the kinds of event that the "What
 * happened" summary already covers.
 */
export function listLeadUp({ event }: Failure, { actions }: Account, log: FindingLog): AccountLine[] {
  const told = actions.flatMap(({ consequences }) => consequences)
  const actionRow = actions.findLast(({ row }) => row < event)?.row ?? -1
  return [...log.topics.values()]
    .flatMap(({ items }) => items.findLast(({ row }) => row < event) ?? [])
    .filter(({ tone, isCondition, row }) => tone === 'event' && !isCondition && row > actionRow)
    .filter(({ topic, group = topic }) => told.every((line) => line.topic !== group))
    .sort((a, b) => a.row - b.row)
    .slice(-MAX_LINES)
    .map(({ subject, text, row, atUs }) => ({ text: subject ? `${subject} ${text}` : text, row, atUs }))
}
