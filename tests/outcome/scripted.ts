// Runs a system's own cluster with a list of timed commands.

import { SIMS } from '../../src/app/registry.ts'
import { type ChangeOptions, loadRunDocument, specOf } from '../../src/cli/source.ts'
import type { Command } from '../../src/engine/intervention.ts'
import { createWorld } from '../../src/engine/world.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'

export type Step = readonly [atMs: number, command: Command]

export async function runScripted(
  id: string,
  steps: readonly Step[],
  options: ChangeOptions = {},
  endMs = 10_000,
) {
  const sim = SIMS.find((each) => each.id === id)!
  const interventions = steps.map(([atMs, command], i) => ({ id: `i${i}`, atUs: atMs * 1000, do: command }))
  const world = createWorld({ ...specOf(await loadRunDocument(`${id}/own`, options)), interventions })
  world.advanceTo(endMs * 1000)
  return { sim, world, outcome: measureOutcome(sim, world).outcome }
}
