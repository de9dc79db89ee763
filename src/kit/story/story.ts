// Builds the read-only `Story` view of a finished run: notes by code, the rows of interventions, and the final state.
// Steps, predictions and claims query it.

import { clone } from '../../engine/clone.ts'
import type { Trace } from '../../engine/trace.ts'
import { createWorld, type World } from '../../engine/world.ts'
import type { WorldSpec } from '../../engine/worldSpec.ts'
import { asProcess } from '../system/nodes.ts'
import { nameFields } from '../system/notes.ts'
import type { Row, Story, StoryNote } from './scenario.ts'

type Where = ((note: StoryNote) => boolean) | undefined

/**
 * Builds the `Story` for the first `rows` rows of `trace`. `world` must be the state at the end of those rows, at time
 * `endUs`.
 */
export function storyOf(
  world: World,
  trace: Trace,
  endUs: number,
  worldAt: (row: Row) => World = createReplayer(world.spec),
  rows = trace.rows,
): Story {
  const { fieldNames } = world.spec
  let known: Index | null = null
  const index = () => {
    known ??= indexOf(trace, rows)
    return known
  }
  const noteAt = (entry: Entry): StoryNote => {
    const { node, code, params } = trace.noteAtIndex(entry.note)
    const fields = nameFields(fieldNames?.notes[code], params)
    return { row: entry.row, atUs: trace.atUs(entry.row), node, code, params, fields }
  }
  const matching = (code: string, where: Where): StoryNote[] => {
    const notes = (index().notes.get(code) ?? []).map(noteAt)
    return where === undefined ? notes : notes.filter(where)
  }
  const leftOut = disabledRulesOf(world)
  let all: readonly StoryNote[] | null = null
  return {
    nodes: world.nodes,
    settings: world.settings,
    follows: (rule) => !leftOut.has(rule),
    history: world.history,
    truth: world.truth,
    violations: world.violations.map((violation) => ({
      ...violation,
      fields: nameFields(fieldNames?.guarantees[violation.invariant], violation.params),
    })),
    get notes() {
      all ??= allEntries(trace, rows).map(noteAt)
      return all
    },
    endUs,
    first(code, where, fromUs = 0) {
      for (const entry of index().notes.get(code) ?? []) {
        if (trace.atUs(entry.row) < fromUs) continue
        const note = noteAt(entry)
        if (where === undefined || where(note)) return note
      }
      return null
    },
    last: (code, where) => matching(code, where).at(-1) ?? null,
    count: (code, where) =>
      where === undefined ? (index().notes.get(code)?.length ?? 0) : matching(code, where).length,
    intervention: (id) => index().interventions.get(id) ?? null,
    at: (us) => Math.min(trace.rowAt(us), rows - 1),
    node: (id, row, expected) => {
      const node = worldAt(row).nodes.find((one) => one.id === id)
      if (node === undefined) throw new Error(`assertion failed: the story has no node ${id}`)
      const { process, up, paused, plan, disk, memory } = asProcess(node, expected ?? node.process)
      return { id, process, up, paused, plan, disk: clone(disk), memory: clone(memory) }
    },
  }
}

/** Returns a `worldAt` function for callers without checkpoints. It replays the run up to the requested row. */
function createReplayer(spec: WorldSpec): (row: Row) => World {
  let world: World | null = null
  return (row) => {
    if (world === null || world.rows > row + 1) world = createWorld(spec)
    while (world.rows <= row && world.step());
    return world
  }
}

/** Returns the rules that were disabled at the start or at any point during the run. */
function disabledRulesOf({ spec, interventions, nextIntervention }: World): ReadonlySet<string> {
  const onTheWay = interventions
    .slice(0, nextIntervention)
    .flatMap(({ do: command }) => (command.kind === 'rule' && command.broken ? [command.rule] : []))
  return new Set([...spec.broken, ...onTheWay])
}

interface Entry {
  readonly row: Row
  readonly note: number
}

interface Index {
  readonly notes: ReadonlyMap<string, readonly Entry[]>
  readonly interventions: ReadonlyMap<string, Row>
}

function indexOf(trace: Trace, rows: number): Index {
  const notes = new Map<string, Entry[]>()
  const interventions = new Map<string, Row>()
  for (let row = 0; row < rows; row++) {
    if (trace.kind(row) === 'intervention' && !interventions.has(trace.label(row)))
      interventions.set(trace.label(row), row)
    for (let note = trace.notesFrom(row); note < trace.notesFrom(row + 1); note++) {
      const code = trace.noteCodeAt(note)
      const entries = notes.get(code)
      if (entries === undefined) notes.set(code, [{ row, note }])
      else entries.push({ row, note })
    }
  }
  return { notes, interventions }
}

function allEntries(trace: Trace, rows: number): Entry[] {
  const entries: Entry[] = []
  for (let row = 0; row < rows; row++)
    for (let note = trace.notesFrom(row); note < trace.notesFrom(row + 1); note++) entries.push({ row, note })
  return entries
}
