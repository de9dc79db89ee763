// Runs a scenario for tests, with a change, and tells its story.

import type { Snapshot } from '../../src/engine/snapshot.ts'
import { Trace } from '../../src/engine/trace.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import type { WorldSpec } from '../../src/engine/worldSpec.ts'
import type { Change, Row, Scenario, Story } from '../../src/kit/story/scenario.ts'
import { storyOf } from '../../src/kit/story/story.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { startSettings, worldSpec } from '../../src/kit/system/worldSpec.ts'

const CHECKPOINT_EVERY = 2_000

export function specOf(sim: Sim, scenario: Scenario, seed: string, change: Change = {}): WorldSpec {
  const left = scenario.interventions.filter(({ id }) => !(change.without ?? []).includes(id))
  const settings = startSettings(sim, scenario, change.settings ?? {})
  const broken = [...scenario.rules, ...(change.rules ?? [])]
  return worldSpec(sim, scenario, seed, settings, broken, [...left, ...(change.add ?? [])])
}

export function told(
  sim: Sim,
  scenario: Scenario,
  seed: string,
  change?: Change,
): { world: World; trace: Trace; story: Story } {
  const trace = new Trace(scenario.topology.map(({ id }) => id))
  const world = createWorld(specOf(sim, scenario, seed, change), { trace })
  const checkpoints: Snapshot[] = []
  while (world.step(scenario.durationUs))
    if (world.rows % CHECKPOINT_EVERY === 0) checkpoints.push(world.snapshot())
  world.advanceTo(scenario.durationUs)
  return {
    world,
    trace,
    story: storyOf(world, trace, scenario.durationUs, replayingFrom(checkpoints, world.spec)),
  }
}

/** Stories look back and forth: from the start each time, telling a long run would take longer than running it. */
function replayingFrom(checkpoints: readonly Snapshot[], spec: WorldSpec): (row: Row) => World {
  let world: World | null = null
  return (row) => {
    if (world === null || world.row > row) world = createWorld(spec)
    const nearest = checkpoints.findLast((checkpoint) => checkpoint.row <= row)
    if (nearest !== undefined && nearest.row > world.row) world.restore(nearest)
    while (world.row < row && world.step());
    return world
  }
}
