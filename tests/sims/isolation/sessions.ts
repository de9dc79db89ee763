// A running database with three sessions that a test drives by hand.

import type { Store } from '../../../sims/isolation/protocol/store/mvcc.ts'
import { sim } from '../../../sims/isolation/sim.ts'
import type { Intervention } from '../../../src/engine/intervention.ts'
import type { Order, Settings } from '../../../src/engine/process.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { numberedNodes } from '../../../src/kit/story/interventions.ts'
import { specOf } from '../running.ts'

/** Long enough for a few round trips and an fsync. */
const TURN_US = 20_000

export interface Setup {
  readonly settings?: Settings
  readonly rules?: readonly string[]
  readonly add?: readonly Intervention[]
  readonly disk?: object
}

export function openSessions({ disk, ...change }: Setup = {}): World {
  const topology = [
    { id: 'db', process: 'database', ...(disk && { disk }) },
    ...numberedNodes('c', 3, 'client'),
  ]
  const scenario = { ...sim.scenarios[0]!, topology, interventions: [] }
  const world = createWorld(specOf(sim, scenario as (typeof sim.scenarios)[0], '1', change))
  world.advanceTo(0)
  return world
}

/** Gives an order to a session, counted from 0, and runs one turn. */
export function send(world: World, session: number, order: Order): void {
  const { code, state, ctx } = world.nodes[session + 1]!
  code.onOrder!(state, order, ctx)
  world.advanceTo(world.nowUs + TURN_US)
}

export function storeOf(world: World): Store {
  return world.nodes[0]!.memory.store
}
