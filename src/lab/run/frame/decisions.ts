// Finds each node's recent decisions and their reasons. The text comes from the protocol's own notes in the trace, so
// the stage shows only the reasons that the node actually had.

import type { World } from '../../../engine/world.ts'
import type { Decision, NodePicture } from '../../../kit/pictures/picture.ts'
import { type NarrationContext, renderNote } from '../words/narrate.ts'

const DECISION_US = 2_500_000
const MAX_PER_NODE = 2
/** These limits keep the cost of a frame constant in a busy run. */
const MAX_SCANNED_ROWS = 3_000
const MAX_SCANNED_OPERATIONS = 50

/** Attaches to each node the most important decisions that it made after `sinceRow`, oldest first. */
export function withDecisions(
  nodes: readonly NodePicture[],
  narrated: NarrationContext,
  world: Pick<World, 'rows' | 'nowUs' | 'history'>,
  sinceRow: number,
): NodePicture[] {
  const { sim, trace } = narrated
  const found = sim.decisions.length === 0 ? [] : findLatest(narrated, world, sinceRow)
  const recent = world.history.slice(-MAX_SCANNED_OPERATIONS)
  return nodes.map((node, i) => {
    // Hide the failures and retries that came before a client's latest successful request, because the user would
    // mistake them for part of that request.
    const recoveredUs =
      recent.findLast(({ client, outcome }) => client === node.id && outcome === 'ok')?.invokedUs ?? -1
    const own = found.filter((each) => each.node === i && each.atUs > recoveredUs)
    const kept = own.sort((a, b) => a.rank - b.rank).slice(0, MAX_PER_NODE - (node.reason ? 1 : 0))
    const decisions = kept
      .sort((a, b) => a.note - b.note)
      .map(({ note, rank, atUs }) => ({
        text: withNames(renderNote(sim, trace.noteAtIndex(note)), nodes),
        rank,
        atUs,
      }))
    return decisions.length === 0 ? node : { ...node, decisions }
  })
}

/** A note in the trace that records a node's decision. `node` and `note` are indices into the trace. */
interface Found extends Omit<Decision, 'text'> {
  readonly node: number
  readonly note: number
}

/** Returns the latest decision of each kind on each node. Decisions from before the node's last crash are excluded. */
function findLatest(
  { sim, trace, interventionOf }: NarrationContext,
  { rows, nowUs }: Pick<World, 'rows' | 'nowUs'>,
  sinceRow: number,
): Found[] {
  const found: Found[] = []
  const crashed = new Set<number>()
  // Exclude time 0, because a node's first boot is routine but records the same note as a crash recovery.
  const fromUs = Math.max(0, nowUs - DECISION_US)
  const lastRow = Math.max(sinceRow, trace.rowAt(fromUs), rows - MAX_SCANNED_ROWS)
  for (let row = rows - 1; row > lastRow; row--) {
    const done = trace.kind(row) === 'intervention' ? interventionOf(trace.label(row)) : null
    if (done?.intervention.do.kind === 'crash') crashed.add(trace.node(row))
    for (let note = trace.notesFrom(row + 1) - 1; note >= trace.notesFrom(row); note--) {
      const [rank, node] = [rankOf({ sim, trace }, note), trace.noteNodeAt(note)]
      if (rank < 0 || crashed.has(node) || found.some((each) => each.node === node && each.rank === rank))
        continue
      found.push({ node, note, rank, atUs: trace.atUs(row) })
    }
  }
  return found
}

/** Returns the note's index in the system's `decisions`, or -1 if it is not a decision. */
function rankOf({ sim, trace }: Pick<NarrationContext, 'sim' | 'trace'>, note: number): number {
  const code = trace.noteCodeAt(note)
  return sim.decisions.findIndex(
    (kind) =>
      kind.startsWith(code) &&
      (kind === code || trace.noteAtIndex(note).params.some((param) => kind === `${code}:${param}`)),
  )
}

/**
 * Replaces node ids with their labels. An id that is part of a longer name, such as the transaction c1.2, is left
 * unchanged.
 */
function withNames(text: string, nodes: readonly NodePicture[]): string {
  return text.replace(/\w+(?:[.-]\w+)*/g, (word) => nodes.find(({ id }) => id === word)?.label ?? word)
}
