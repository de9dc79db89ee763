// Extracts one node's own history from a run. The result is the only input of a local view. Other nodes' data is read
// only to identify which rows, messages and operations belong to this node.

import { firstWhere } from '../../../engine/firstWhere.ts'
import type { Trace } from '../../../engine/trace.ts'
import type { World } from '../../../engine/world.ts'
import type {
  LocalHistory,
  LocalNote,
  ReceivedMessage,
  SentMessage,
} from '../../../kit/pictures/localView.ts'
import { pictureNode } from '../../run/frame/clusterOf.ts'
import type { NodeRowIndex } from './nodeRowIndex.ts'

/** A node's history is truncated to its most recent entries if it exceeds these limits. */
const MAX_ROWS = 3_000
const MAX_SENT = 300
const MAX_OPERATIONS = 300

/** The bounds of a local view: the playhead row, and when the node last started. */
export interface ViewBounds {
  readonly row: number
  readonly startedRow: number
  readonly startedUs: number
}

export function extractNodeHistory(
  world: World,
  trace: Trace,
  own: NodeRowIndex,
  { row, startedRow, startedUs }: ViewBounds,
): LocalHistory {
  const { node } = own
  const id = trace.nodeIds[node]!
  const isUp = world.nodes[node]!.up
  const from = isUp ? firstFrom(own.rows, startedRow) : own.rows.length
  const until = firstFrom(own.rows, row + 1)
  const rows = own.rows.slice(Math.max(from, until - MAX_ROWS), until)
  const heardIn = (each: number): ReceivedMessage => {
    const { from: sender, message } = trace.messageAt(trace.message(each))
    return { from: sender, message, atUs: trace.atUs(each) }
  }
  return {
    nowUs: world.nowUs,
    self: pictureNode(world, world.nodes[node]!),
    nodes: world.nodes.map((each) => ({ id: each.id, process: each.process })),
    settings: world.settings,
    broken: world.broken,
    startedUs,
    lastHeard: own.heardFrom.map((all) => {
      const last = isUp ? all[firstFrom(all, row + 1) - 1] : undefined
      return last === undefined || last < startedRow ? null : heardIn(last)
    }),
    heard: rows.filter((each) => trace.kind(each) === 'deliver').map(heardIn),
    sent: isUp ? sentUpTo(trace, own, startedRow, row) : [],
    noted: rows.flatMap((each) => notesAtRow(trace, id, each)),
    operations: world.history
      .filter(({ client }) => client === id)
      .slice(-MAX_OPERATIONS)
      .map((operation, i) => ({ ...operation, id: i, invokedRow: -1, completedRow: null })),
  }
}

function sentUpTo(
  trace: Trace,
  { sent }: NodeRowIndex,
  startedRow: number,
  row: number,
): readonly SentMessage[] {
  const last = sent.findLastIndex((id) => trace.sentRow(id) <= row)
  const ids = sent.slice(Math.max(0, last + 1 - MAX_SENT), last + 1)
  return ids
    .filter((id) => trace.sentRow(id) >= startedRow)
    .map((id) => {
      const { to, message, sentUs } = trace.messageAt(id)
      return { to, message, atUs: sentUs }
    })
}

function notesAtRow(trace: Trace, id: string, row: number): readonly LocalNote[] {
  const atUs = trace.atUs(row)
  const own = trace.notes(row).filter(({ node }) => node === id)
  return own.map(({ code, params }) => ({ code, params, atUs }))
}

/** Returns the index of the first entry that is at or after `row`. */
function firstFrom(rows: readonly number[], row: number): number {
  return firstWhere(rows.length, (index) => rows[index]! >= row)
}
