// Why something is as it is: the event that is asked about, found from an event, a message or a field of a node, and
// its chain of causes as lines of the feed.

import { statusOf } from '../../run/frame/clusterOf.ts'
import type { FeedLine } from '../../run/frame.ts'
import { type CausalRun, effectOf, listEvidence } from '../../run/timeline/causes.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'
import { type Narrated, narrate } from '../../run/words/narrate.ts'
import { type Field, lastChange } from './lastChange.ts'

/** What can be asked about. A path without names is the node as a whole. */
export type Asked =
  | { readonly row: number }
  | { readonly message: number }
  | { readonly node: string; readonly path: readonly (string | number)[] }

export interface Chain {
  /** From the event that is asked about back to its root. */
  readonly lines: readonly FeedLine[]
  /** Row of the first event that the one asked about brought about. */
  readonly effect: number | null
}

const NOTHING: Chain = { lines: [], effect: null }

/** The chain behind what is asked, as it was at the playhead. */
export function whyOf(
  narrated: Narrated,
  causal: CausalRun,
  timeline: Timeline,
  asked: Asked,
  now: number,
  explain: (row: number) => readonly number[],
): Chain {
  const row = rowOf(timeline, asked, now)
  if (row === null) return NOTHING
  const evidence = listEvidence(causal, row)
  const rows = evidence.length === 0 ? explain(row) : mergeEvidence(causal, explain(row), evidence)
  return {
    lines: rows.map((each) => ({
      ...narrate(narrated, each),
      ...(evidence.includes(each) && { isEvidence: true }),
    })),
    effect: effectOf(causal, row),
  }
}

/** Evidence replaces the chain, except for the event that is asked about and any fault that is to blame. Latest first. */
function mergeEvidence(
  { trace, commandOf }: CausalRun,
  chain: readonly number[],
  evidence: readonly number[],
): number[] {
  const faults = chain.filter(
    (row) => trace.kind(row) === 'intervention' && commandOf(trace.label(row))?.kind !== 'tell',
  )
  return [...new Set([chain[0]!, ...evidence, ...faults])].sort((a, b) => b - a)
}

/** The last event up to the playhead that decided what is asked about; null if there was none yet. */
function rowOf(timeline: Timeline, asked: Asked, now: number): number | null {
  if ('row' in asked) return asked.row >= 0 && asked.row < timeline.rows ? asked.row : null
  if ('message' in asked) return rowOfMessage(timeline, asked.message, now)
  return rowOfField(timeline, asked.node, asked.path, now)
}

/** What became of it; while it is on its way, what sent it. */
function rowOfMessage({ trace }: Timeline, id: number, now: number): number | null {
  if (id < 0 || id >= trace.messages) return null
  const endRow = trace.endRow(id)
  return endRow >= 0 && endRow <= now ? endRow : trace.sentBy(id)
}

function rowOfField(
  timeline: Timeline,
  id: string,
  path: readonly (string | number)[],
  now: number,
): number | null {
  const { trace } = timeline
  const index = trace.nodeIds.indexOf(id)
  if (index < 0 || now < 0) return null
  const isOfNode = (row: number) => trace.node(row) === index && trace.kind(row) !== 'lost'
  const found = path.length === 0 ? lastRow(now, isOfNode) : lastChange(timeline, now, index, fieldOf(path))
  // What never changed has been so from the start.
  return found ?? firstRow(now, isOfNode)
}

/** What a node has under a path: of its state, its status, or, of a timer, the event that set it. */
export function fieldOf([first, ...rest]: readonly (string | number)[]): Field {
  return (node) => {
    if (first === 'status') return statusOf(node)
    if (first === 'timers') return node.timers.find(({ name }) => name === rest[0])?.cause ?? null
    let value: unknown = first === 'memory' ? node.memory : node.disk
    for (const key of rest) value = (value as Record<string | number, unknown> | null | undefined)?.[key]
    return value ?? null
  }
}

function lastRow(now: number, isMeant: (row: number) => boolean): number | null {
  for (let row = now; row >= 0; row--) if (isMeant(row)) return row
  return null
}

function firstRow(now: number, isMeant: (row: number) => boolean): number | null {
  for (let row = 0; row <= now; row++) if (isMeant(row)) return row
  return null
}
