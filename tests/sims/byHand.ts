// What somebody sees who reads a run with a pencil: who asked for what when, what was said in between, and what stood on the
// disks at the end. Numbers of a system are tested against what comes out of it.

import type { Operation } from '../../src/engine/observer.ts'
import { Trace, type TraceNote } from '../../src/engine/trace.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import { metricText } from '../../src/kit/metrics/metric.ts'
import type { Change } from '../../src/kit/story/scenario.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { milliseconds } from '../../src/kit/system/words.ts'
import { pictureView } from '../../src/lab/run/frame/clusterOf.ts'
import { specOf } from './running.ts'

export interface SaidNote extends TraceNote {
  readonly atUs: number
}

export interface Page {
  readonly world: World
  readonly trace: Trace
  readonly history: readonly Operation[]
  readonly notes: readonly SaidNote[]
  readonly nowUs: number
}

/** A scenario up to a moment. */
export function pageOf(sim: Sim, name: string, nowUs: number, change: Change = {}): Page {
  const scenario = sim.scenarios.find(({ id }) => id === `${sim.id}/${name}`)!
  const trace = new Trace(scenario.topology.map(({ id }) => id))
  const world = createWorld(specOf(sim, scenario, scenario.seed, change), { trace })
  world.advanceTo(nowUs)
  const notes = Array.from({ length: trace.rows }, (_, row) =>
    trace.notes(row).map((note) => ({ ...note, atUs: trace.atUs(row) })),
  ).flat()
  return { world, trace, history: world.history, notes, nowUs }
}

/** The system's own numbers at that moment. */
export function numbersOn(sim: Sim, { world }: Page): Readonly<Record<string, string>> {
  const metrics = sim.metrics?.(pictureView(world, null)) ?? []
  return Object.fromEntries(metrics.map((metric) => [metric.title, metricText(metric)]))
}

export function said({ notes }: Page, ...codes: readonly string[]): readonly SaidNote[] {
  return notes.filter(({ code }) => codes.includes(code))
}

export const ms = (us: number): string => `${milliseconds(us)} ms`

/** How long answers took, shortest first. */
export function tookUs(history: readonly Operation[]): readonly number[] {
  return history
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ invokedUs, completedUs }) => completedUs! - invokedUs)
    .sort((a, b) => a - b)
}

/** From each of the first to the first of the second that `isIts` pairs it with; what has no end lasts until now. */
export function stretches(
  page: Page,
  from: readonly SaidNote[],
  until: readonly SaidNote[],
  isIts: (from: SaidNote, until: SaidNote) => boolean,
): readonly { readonly from: SaidNote; readonly us: number; readonly isOver: boolean }[] {
  return from.map((begin) => {
    const end = until.find((each) => each.atUs >= begin.atUs && isIts(begin, each))
    return { from: begin, us: (end?.atUs ?? page.nowUs) - begin.atUs, isOver: end !== undefined }
  })
}
