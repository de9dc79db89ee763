// Rearms a trigger for a rerun. Without an earlier action, the trigger's event happens at another moment, and a fault
// that kept its time would miss it.

import { createWorld } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { currentTiming } from '../../run/document/checks.ts'
import { fireTrigger, parseTriggerId } from '../../run/document/trigger.ts'
import type { Action } from './actions.ts'
import { NoteCollector } from './noteCollector.ts'
import type { ReplayPlan } from './replay.ts'
import type { System } from './requestWatch.ts'

/** A trigger that fired much later would do its harm after the rerun has ended. */
const MAX_DELAY_US = 2_000_000

/** Moves a triggered action to where its trigger fires, or drops it if that is too late. Other actions stay put. */
export function rearmTrigger(
  { sim, sandbox }: System,
  { spec, start }: Pick<ReplayPlan, 'spec' | 'start'>,
  { id, atUs, untilUs }: Action,
): WorldSpec {
  const armed = parseTriggerId(id)
  const trigger = sandbox.triggers?.find((each) => each.id === armed?.trigger)
  if (armed === null || trigger === undefined) return spec
  const others = spec.interventions.filter((each) => each.id !== id)
  const nodes = spec.nodes.map((node) => ({ id: node.id, process: node.process.name }))
  const notes = new NoteCollector(nodes.map((node) => node.id))
  const world = createWorld({ ...spec, interventions: others }, { trace: notes })
  if (start !== null) world.restore(start)
  notes.isWanted = () => world.nowUs > armed.armedUs
  while (world.step(Math.min(atUs + MAX_DELAY_US, untilUs - 1))) {
    const command = fireTrigger(trigger, sim, nodes, {
      row: world.row,
      atUs: world.nowUs,
      notes: notes.collected,
    })
    if (command !== null)
      return { ...spec, interventions: [...others, { id, ...currentTiming(world), do: command }] }
  }
  return { ...spec, interventions: others }
}
