// Random runs with chaos, wiped disks and rule switches, laid out event by event for a recount.

import { expect } from 'vitest'
import type { Intervention } from '../../src/engine/intervention.ts'
import type { Scalar } from '../../src/engine/json.ts'
import type { Settings } from '../../src/engine/process.ts'
import { Trace } from '../../src/engine/trace.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import type { WorldSpec } from '../../src/engine/worldSpec.ts'
import { createRandomSource } from '../../src/kit/chaos/random.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import type { RunOutcome } from '../../src/kit/outcome/outcome.ts'
import type { Scenario } from '../../src/kit/story/scenario.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { trialSpec } from '../../src/lab/tools/batch/trial.ts'
import { tries } from '../effort.ts'

// biome-ignore lint/suspicious/noExplicitAny: the trace does not know the fields of a system's messages
export type Fields = Readonly<Record<string, any>>

export interface Step {
  readonly row: number
  readonly atUs: number
  readonly node: string
  readonly cause: number
  /** The message delivered, with the row that sent it as `sentRow`. */
  readonly received: Fields | null
  readonly sent: Fields[]
  readonly isCrash: boolean
  readonly isWipe: boolean
  /** The parameters of the node's own notes with that code. */
  notes(code: string): readonly (readonly Scalar[])[]
}

export interface Recorded {
  readonly world: World
  readonly steps: readonly Step[]
}

export interface Variant {
  readonly settings?: Settings
  readonly broken?: readonly string[]
  readonly topology?: Scenario['topology']
  /** Processes of which one node crashes, or loses its disk, on top of the chaos. */
  readonly crashes?: readonly string[]
  readonly wipes?: readonly string[]
}

export function randomSpec(
  sim: Sim,
  seed: number,
  variant: Variant,
  endUs: number,
  isChaotic = true,
): WorldSpec {
  const { settings = {}, broken = [], topology, crashes = [], wipes = [] } = variant
  const scenario = {
    ...sim.scenarios[0]!,
    ...(topology && { topology, interventions: [], rules: [], settings: {} }),
  }
  const spec = trialSpec(sim, scenario, String(seed), topology !== undefined, {
    settings,
    broken,
    isChaotic,
    endUs,
  })
  const dice = createRandomSource(String(seed), 'extra crashes')
  const extra = [...crashes, ...wipes].flatMap((name, i): Intervention[] => {
    const node = dice.pick(spec.nodes.filter(({ process }) => process.name === name)).id
    const atUs = dice.integer(endUs / 10, endUs * 0.8)
    return [
      { id: `down${i}`, atUs, do: { kind: 'crash', node, ...(i >= crashes.length && { loseDisk: true }) } },
      { id: `up${i}`, atUs: atUs + 100_000, do: { kind: 'restart', node } },
    ]
  })
  return { ...spec, interventions: [...spec.interventions, ...extra] }
}

export function record(spec: WorldSpec, endUs: number): Recorded {
  const trace = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace })
  world.advanceTo(endUs)
  const messages = Array.from({ length: trace.messages }, (_, id) => ({
    ...trace.messageAt(id).message,
    sentRow: trace.sentBy(id),
  }))
  const steps = Array.from({ length: trace.rows }, (_, row): Step => {
    const kind = trace.kind(row)
    const command =
      kind === 'intervention' ? spec.interventions.find(({ id }) => id === trace.label(row))?.do : undefined
    const notes = trace.notes(row).filter(({ node }) => node !== '')
    return {
      row,
      atUs: trace.atUs(row),
      node: trace.nodeIds[trace.node(row)]!,
      cause: trace.cause(row),
      received: kind === 'deliver' ? messages[trace.message(row)]! : null,
      sent: [],
      isCrash: command?.kind === 'crash',
      isWipe: command?.kind === 'crash' && command.loseDisk === true,
      notes: (code) => notes.filter((note) => note.code === code).map(({ params }) => params),
    }
  })
  for (const message of messages) steps[message.sentRow]!.sent.push(message)
  return { world, steps }
}

/** Checks 200 runs, taking the variants in turn. Returns the kinds of harm that occurred. */
export function checkRandomRuns(
  sim: Sim,
  variants: readonly Variant[],
  endUs: number,
  check: (run: Recorded, outcome: RunOutcome, label: string) => void,
): readonly string[] {
  const kinds = new Set<string>()
  for (let seed = 0; seed < tries(200); seed++) {
    const run = record(randomSpec(sim, seed, variants[seed % variants.length]!, endUs), endUs)
    const { outcome } = measureOutcome(sim, run.world)
    check(run, outcome, `seed ${seed}, variant ${seed % variants.length}`)
    for (const { kind, event, atMs } of outcome.harms) {
      expect(run.steps[event - 1]!.atUs / 1000, `${kind} of seed ${seed}`).toBe(atMs)
      kinds.add(kind)
    }
  }
  return [...kinds]
}

export function healthyOutcome(sim: Sim, seed: number, variant: Variant, endUs: number): RunOutcome {
  const world = createWorld(randomSpec(sim, seed, variant, endUs, false))
  world.advanceTo(endUs)
  return measureOutcome(sim, world).outcome
}

export function storyOutcome(sim: Sim, name: string): RunOutcome {
  const scenario = sim.scenarios.find(({ id }) => id === `${sim.id}/${name}`)!
  const { seed, durationUs: endUs } = scenario
  const world = createWorld(
    trialSpec(sim, scenario, seed, true, { settings: {}, broken: [], isChaotic: false, endUs }),
  )
  world.advanceTo(endUs)
  return measureOutcome(sim, world).outcome
}

export function countNotes(steps: readonly Step[], ...codes: readonly string[]): number {
  return steps.flatMap(({ notes }) => codes.flatMap(notes)).length
}

export function stepsOf({ world, steps }: Recorded, process: string): readonly Step[] {
  return steps.filter(({ node }) => world.group(process).includes(node))
}
