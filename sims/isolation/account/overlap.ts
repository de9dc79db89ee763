// Explains how a fault brought about an anomaly: it kept a transaction open for long enough to overlap another.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  hasFault,
  isLossy,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import { replyOf } from '../outcome.ts'
import { statementOf } from '../protocol/client.ts'
import { formatStatement } from '../protocol/sql.ts'
import type { System } from '../system.ts'

type View = AccountView<System>

/** An undisturbed statement takes one round trip, and at most one fsync. */
const MAX_ORDINARY_TRIPS = 3
const ORDINARY_RACE =
  'This was an ordinary race: every fault had ended, and had only shifted when these transactions ran.'

/** The time that one statement took, or that its client took before sending it. */
interface Stage {
  readonly operation: Operation
  readonly xid: number
  readonly isIdle: boolean
  readonly fromUs: number
  readonly untilUs: number
}

/** Describes the longest stage of an anomaly's transactions during which a fault held them up. */
export function explainOverlap(anomaly: View['truth']['wrong'][number], view: View): string | null {
  const minUs = MAX_ORDINARY_TRIPS * view.settings.latencyMaxUs
  const all = anomaly.xids.flatMap((xid) => listStages(xid, anomaly.row, view))
  // Once one transaction has committed, a delay of the other no longer makes them overlap.
  const commitUs = Math.min(
    ...all.flatMap(({ operation, isIdle, untilUs }) => (operation.f === 'commit' && !isIdle ? untilUs : [])),
  )
  const overlapUs = ({ fromUs, untilUs }: Stage) => Math.min(untilUs, commitUs) - fromUs
  const stages = all.filter((stage) => durationUs(stage) > minUs).sort((a, b) => overlapUs(b) - overlapUs(a))
  for (const stage of stages) {
    const obstacle = findObstacle(stage, view)
    if (obstacle === null) continue
    const { operation, xid, isIdle } = stage
    const [name, time] = [formatStatement(statementOf(operation)), `${milliseconds(durationUs(stage))} ms`]
    const delay = isIdle ? `it sat idle for ${time} before its ${name}` : `its ${name} took ${time}`
    return `${operation.client}’s T${xid} stayed open for longer than usual: ${delay} ${obstacle}.`
  }
  return isAfterFaults(all, view) ? ORDINARY_RACE : null
}

function isAfterFaults(stages: readonly Stage[], view: View): boolean {
  const startUs = Math.min(...stages.map(({ fromUs }) => fromUs))
  const endUs = Math.max(...stages.map(({ untilUs }) => untilUs))
  return (
    faultsDuring(view, 0, startUs).faults.length > 0 && faultsDuring(view, startUs, endUs).faults.length === 0
  )
}

function durationUs({ fromUs, untilUs }: Stage): number {
  return untilUs - fromUs
}

/** A crash reuses IDs, so this takes the latest transaction with that ID. Until its first statement, it has read nothing. */
function listStages(xid: number, row: number, { history }: View): readonly Stage[] {
  const own = history.filter((each) => each.invokedRow <= row && replyOf(each)?.xid === xid)
  // The COMMIT that completes the anomaly is answered too late to have caused it.
  const statements = own
    .slice(own.findLastIndex(({ f }) => f === 'begin') + 1)
    .filter(({ completedRow }) => completedRow! <= row)
  return statements.flatMap((operation, i) => {
    const { invokedUs, completedUs } = operation
    return [
      {
        operation,
        xid,
        isIdle: true,
        fromUs: statements[i - 1]?.completedUs ?? invokedUs,
        untilUs: invokedUs,
      },
      { operation, xid, isIdle: false, fromUs: invokedUs, untilUs: completedUs! },
    ]
  })
}

function findObstacle(
  { operation: { client, f }, isIdle, fromUs, untilUs }: Stage,
  view: View,
): string | null {
  const past = faultsDuring(view, fromUs, untilUs)
  const { id } = nodesRunning(view.nodes, 'database')[0]!
  const involved: readonly NodeId[] = isIdle ? [client] : [client, id]
  const paused = involved.find((node) => hasFault(past, 'pause', node))
  if (paused) return `while ${paused} was paused`
  if (isIdle) return null
  if (!canTalk(past, client, id)) return `while messages between ${client} and ${id} were blocked`
  const isMostlyTransit = 2 * meanRoundTripUs(past, client, id) >= untilUs - fromUs
  if (isMostlyTransit) return `over the slow link to ${id}`
  if (f === 'commit' && hasFault(past, 'slowDisk', id))
    return `on ${id}’s slow disk, and writes become visible only after that fsync`
  const slow = involved.find((node) => hasFault(past, 'slow', node))
  if (slow) return `while ${slow} was slow`
  return isLossy({ ...past, settings: {} }, client, id) ? 'on a lossy network' : null
}
