// Finds the events that led up to a failure. The "What happened" summary reports only events that it can attribute to a
// recent action, so it misses the cause if the failure occurs long after the fault, or without any fault.

import type { Finding, FindingLog } from '../../explain/account/findings.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'
import type { Failure } from './types.ts'

const MAX_LINES = 4
/** A conflict has two sides, such as two leaders or two leases. */
const MAX_PER_TOPIC = 2
/** An event that occurs more often, such as a timeout under load, is no step of the story. */
const MAX_RARE = 8
const RECENT_US = 1_000_000

/**
 * Lists the last notable events before the failure that the "What happened" summary lacks: the recent ones, and the
 * latest of each other kind since the last action. The failure's own `evidence` is always included.
 */
export function listLeadUp(
  failure: Failure,
  account: Account,
  log: FindingLog,
  evidence: readonly AccountLine[],
): AccountLine[] {
  const notable = listNotable(failure, account, log)
  const others = notable.filter((line) => evidence.every(({ row }) => row !== line.row))
  return [...evidence, ...others].sort((a, b) => a.row - b.row)
}

function listNotable({ event, atMs }: Failure, { actions }: Account, log: FindingLog): AccountLine[] {
  const told = actions.flatMap(({ consequences }) => consequences)
  const actionRow = actions.findLast(({ row }) => row < event)?.row ?? -1
  const isRecent = (each: Finding) =>
    atMs * 1000 - each.atUs <= RECENT_US &&
    told.every(({ row, until }) => row !== each.row && until?.row !== each.row)
  const isNewKind = ({ row, topic, group = topic }: Finding) =>
    row > actionRow && told.every((line) => line.topic !== group)
  return [...log.topics.values()]
    .flatMap(({ items }) =>
      items
        .filter(({ row }) => row < event)
        .slice(-MAX_PER_TOPIC)
        .filter(
          (each, i, all) =>
            (items.length <= MAX_RARE && isRecent(each)) || (i === all.length - 1 && isNewKind(each)),
        ),
    )
    .filter(({ tone, isCondition }) => tone === 'event' && !isCondition)
    .map(({ subject, text, row, atUs }) => ({ text: subject ? `${subject} ${text}` : text, row, atUs }))
    .sort((a, b) => a.row - b.row)
    .filter(({ text }, i, all) => [...told, ...all.slice(0, i)].every((line) => line.text !== text))
    .slice(-MAX_LINES)
}
