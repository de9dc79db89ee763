// A trigger injects an ordinary intervention, whose id records the trigger and the time at which it was armed.

import type { Command } from '../../../kit/engineTypes.ts'
import type { Trigger } from '../../../kit/sandbox/sandbox.ts'
import type { ScenarioNode } from '../../../kit/story/scenario.ts'
import { nameFields } from '../../../kit/system/notes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { Timeline } from '../timeline/timeline.ts'

export function createTriggerId(trigger: string, armedUs: number): string {
  return `${trigger}@${armedUs}`
}

export function parseTriggerId(id: string): { readonly trigger: string; readonly armedUs: number } | null {
  const [, trigger, armed] = /^(\w+)@(\d+)$/.exec(id) ?? []
  return trigger === undefined ? null : { trigger, armedUs: Number(armed) }
}

/** Returns the command that a trigger injects after the event at this row, or null if it does not fire. */
export function fireTrigger(
  trigger: Trigger,
  sim: Sim,
  nodes: readonly ScenarioNode[],
  timeline: Timeline,
  row: number,
): Command | null {
  const { trace } = timeline
  const notes = trace.notes(row)
  if (notes.length === 0 && trace.kind(row) === 'timer')
    return trigger.fireOnTimer?.(trace.label(row), trace.nodeIds[trace.node(row)]!) ?? null
  for (const { code, params, node } of notes) {
    const fields = nameFields(sim.words.fields?.[code], params)
    const note = { row, atUs: trace.atUs(row), node, code, params, fields }
    const command = trigger.fire(note, nodes, () => timeline.at(row))
    if (command !== null) return command
  }
  return null
}
