// Turns run-until conditions into per-event predicates. Conditions on an event kind, such as a commit, read the trace.
// Conditions on a field read node state, so the search replays the run event by event.

import { clone } from '../../../engine/clone.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { fieldOf } from '../../explain/why/why.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'
import { satisfiesComparison } from './field.ts'
import type { FieldUntil, MarkUntil, Until } from './until.ts'

/** The run being searched, and the context that conditions need. */
export interface UntilContext {
  readonly sim: Sim
  readonly timeline: Timeline
  /**
   * Returns the first row that differs from the comparison run: null if the runs match, undefined if there is no
   * comparison.
   */
  readonly partingRow: () => number | null | undefined
  /** The row of the story's unanswered question, where the search must stop. Null if there is none. */
  readonly questionRow: number | null
}

export interface Condition {
  /** Reads the initial state, before the first event is tested. */
  readonly begin: (world: World) => void
  /**
   * True if the event at `row` matches. `world` is the state just after that event. Must be called for consecutive
   * rows.
   */
  readonly isAt: (row: number, world: World) => boolean
  /** If false, `isAt` does not read the world, so the caller need not advance the world to `row`. */
  readonly needsWorld: boolean
}

export function conditionOf(sought: UntilContext, until: Until): Condition {
  if (until.kind === 'field') return fieldCondition(sought, until)
  return rowCondition(markTest(sought, until.kind))
}

export function rowCondition(isAt: (row: number) => boolean): Condition {
  return { isAt, begin: () => {}, needsWorld: false }
}

function markTest({ sim, timeline, partingRow }: UntilContext, kind: MarkUntil): (row: number) => boolean {
  const { trace } = timeline
  switch (kind) {
    case 'leader change':
      return (row) => trace.notes(row).some(({ code, params }) => isLeaderNote(sim, code, params))
    case 'violation': {
      const rows = new Set(timeline.end.violations.map((violation) => violation.row))
      return (row) => rows.has(row)
    }
    case 'divergence': {
      const parting = partingRow()
      return (row) => row === parting
    }
    default:
      return (row) => {
        const end = trace.notesFrom(row + 1)
        for (let i = trace.notesFrom(row); i < end; i++)
          if (sim.landmarks[trace.noteCodeAt(i)] === kind) return true
        return false
      }
  }
}

/** True if the note records a node becoming leader, that is, an election landmark with the lane style 'leads'. */
export function isLeaderNote(sim: Sim, code: string, params: Parameters<Sim['lane']>[1]): boolean {
  return sim.landmarks[code] === 'election' && sim.lane(code, params)?.style === 'leads'
}

/**
 * Matches the event at which a field changes, or at which a comparison on the field, such as `role = leader`, turns
 * from false to true.
 */
function fieldCondition({ sim, timeline: { trace } }: UntilContext, until: FieldUntil): Condition {
  const index = trace.nodeIds.indexOf(until.node)
  const field = fieldOf(sim, until.path)
  const read = (world: World) => {
    const part = field(world.nodes[index]!)
    return until.sign === 'changes' ? clone(part) : satisfiesComparison(until, part)
  }
  let was: unknown
  return {
    needsWorld: true,
    begin: (world) => {
      was = read(world)
    },
    isAt: (row, world) => {
      // A node's state can be changed only by that node's own events or by an intervention.
      if (trace.node(row) !== index && trace.kind(row) !== 'intervention') return false
      const is = read(world)
      if (isSameJson(is, was)) return false
      was = is
      return until.sign === 'changes' || is === true
    },
  }
}

export interface Match {
  readonly row: number
  /** Index of the condition that matched. */
  readonly which: number
}

/** Returns the first or last match in the rows from `first` to `last` inclusive, or null. */
export function findMatchInRows(
  timeline: Timeline,
  conditions: readonly Condition[],
  first: number,
  last: number,
  wanted: 'first' | 'last',
): Match | null {
  const isPlayed = conditions.some(({ needsWorld }) => needsWorld)
  const world = isPlayed ? worldBefore(timeline, first) : timeline.end
  for (const { begin } of conditions) begin(world)
  let found: Match | null = null
  for (let row = first; row <= last; row++) {
    if (isPlayed) world.step()
    // Evaluate every condition, because each field condition tracks the previous value of its field.
    const which = conditions.map(({ isAt }) => isAt(row, world)).indexOf(true)
    if (which < 0) continue
    found = { row, which }
    if (wanted === 'first') return found
  }
  return found
}

/** Creates a separate world, positioned just before the event in `row`. */
function worldBefore({ spec, marks }: Timeline, row: number): World {
  const world = createWorld({ ...spec, observer: null })
  world.restore(marks.findLast(({ rows }) => rows <= row)!.snapshot)
  while (world.rows < row) world.step()
  return world
}
