// Detects a program that keeps state outside its fields, such as in a closure. Checkpoints miss that state, and all
// nodes and runs share it, so neither a failure nor a pass would mean anything.

import { type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { Fingerprint } from '../../../engine/fingerprint.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { CodeProblem } from '../../../kit/code/program.ts'
import { S } from '../../../kit/util/time.ts'
import { chaosFor } from '../batch/trial.ts'
import { listNodes } from './cluster.ts'

const PROBE = { healUs: 2.5 * S, untilUs: 4 * S, maxEvents: 1_200 }
const RESTORES = 4

/**
 * Compares a straight run with one that moves to a fresh interpreter several times. The run ends at the document's
 * playhead. Without a playhead it gets random faults, so that recovery code runs too.
 */
export function findHiddenState(place: Place, document: RunDocument): CodeProblem | null {
  const { sim, scenario } = place
  const { program, withSource } = sim.code!
  const { at, seed } = document
  const faults = at ? undefined : chaosFor(sim, scenario.topology, {}, null, seed, PROBE.healUs)
  const createFresh = (trace: Trace | null = null) =>
    createWorld(specOfRun({ scenario, sim: withSource(program.source) }, document, faults), { trace })

  function findDivergingMethod(summarize: (world: World) => string): string | null {
    const trace = new Trace(listNodes(place).everyone)
    const straight = createFresh(trace)
    const expected: string[] = []
    while (straight.row < (at?.row ?? PROBE.maxEvents) && straight.step(at?.us ?? PROBE.untilUs))
      expected.push(summarize(straight))
    const row = findDivergingRow(createFresh, summarize, expected)
    return row < 0 ? null : findMethod(trace, row)
  }

  const sender = findDivergingMethod((world) => `${world.fingerprint()} ${world.violations.length}`)
  if (sender === null) return null
  // The state may reach a field long before it reaches a message. Comparing fields is slow, so it is done only now.
  const method = findDivergingMethod(hashState) ?? sender
  return {
    message: `${method} behaves differently after a checkpoint is restored, so it uses state outside the node’s fields, such as a variable in a closure. Move that state into a field.`,
    line: program.methods[method] ?? 0,
  }
}

function hashState(world: World): string {
  const print = new Fingerprint()
  print.text(JSON.stringify(world.nodes.map(({ state }) => state)))
  return `${world.fingerprint()} ${print}`
}

function findDivergingRow(
  createFresh: () => World,
  summarize: (world: World) => string,
  expected: readonly string[],
): number {
  const interval = Math.ceil(expected.length / (RESTORES + 1))
  let world = createFresh()
  return expected.findIndex((summary, row) => {
    if (row > 0 && row % interval === 0) {
      const snapshot = world.snapshot()
      world = createFresh()
      world.restore(snapshot)
    }
    return !world.step() || summarize(world) !== summary
  })
}

/** A message that waited for the disk leaves in a later event than its handler, so this follows the causes. */
function findMethod(trace: Trace, row: number): string {
  if (row < 0) return 'start'
  const note = trace.notes(row).find(({ code }) => code === 'handles')
  return note ? String(note.params[0]) : findMethod(trace, trace.cause(row))
}
