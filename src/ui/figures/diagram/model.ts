// A run prepared for drawing: filtered, and indexed for per-frame lookups. It is rebuilt when the run or the filter
// changes, never on pan or zoom.

import { group } from 'd3-array'
import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import { INTERVENTION } from '../../../lab/run/diagram/part.ts'
import type { Landmark } from '../../../lab/run/frame.ts'
import { classify, type Filter, shownMessages } from './filter.ts'
import { InFlightIndex } from './inFlightIndex.ts'
import { type Slots, slotsOf } from './slots.ts'
import { Tallies } from './tallies.ts'

export interface ModelOptions extends Filter {
  /** Whether consecutive local events share a column. */
  readonly isCollapsed: boolean
}

export interface Model {
  readonly columns: RunColumns
  readonly options: ModelOptions
  readonly landmarksOf: ReadonlyMap<Landmark['kind'], readonly Landmark[]>
  /** The ids of the messages that pass the filter. */
  readonly shown: Int32Array
  readonly classes: Uint8Array
  readonly slots: Slots
  readonly crossing: InFlightIndex
  readonly tallies: Tallies
  /** The rows of interventions by the user or the scenario. */
  readonly interventionRows: Int32Array
  /** For each lane, the indexes of its segments (periods in one state), in order. */
  readonly stretchesOf: readonly Int32Array[]
  /** For each lane, the ids of its operations in order. */
  readonly operationsOf: readonly Int32Array[]
}

/** Builds the model. Landmarks beyond the known rows are dropped. */
export function modelOf(columns: RunColumns, landmarks: readonly Landmark[], options: ModelOptions): Model {
  const known = landmarks.filter(({ row }) => row < columns.rowCount)
  const shown = shownMessages(columns, options)
  const classes = classify(
    columns,
    options,
    shown,
    Int32Array.from(known, ({ row }) => row),
  )
  const { stretches } = columns.circumstances
  return {
    columns,
    options,
    landmarksOf: group(known, ({ kind }) => kind),
    shown,
    classes,
    slots: slotsOf(classes, options.isCollapsed),
    crossing: new InFlightIndex(columns, shown),
    tallies: new Tallies(columns, shown),
    interventionRows: interventionRowsOf(columns),
    stretchesOf: byLane(columns, stretches.lane, stretches.lane.length),
    operationsOf: byLane(columns, columns.operations.lane, columns.operationCount),
  }
}

function interventionRowsOf({ rows, rowCount }: RunColumns): Int32Array {
  const interventionRows: number[] = []
  for (let row = 0; row < rowCount; row++) if (rows.kind[row] === INTERVENTION) interventionRows.push(row)
  return Int32Array.from(interventionRows)
}

function byLane({ nodes }: RunColumns, lanes: Uint8Array, count: number): readonly Int32Array[] {
  const places: number[][] = nodes.map(() => [])
  for (let i = 0; i < count; i++) places[lanes[i]!]!.push(i)
  return places.map((list) => Int32Array.from(list))
}
