// A trigger injects an ordinary intervention, whose id records the trigger and the time at which it was armed.

import type { TraceNote } from '../../../engine/trace.ts'
import type { Command } from '../../../kit/engineTypes.ts'
import type { EventRef } from '../../../kit/outcome/findings.ts'
import type { Trigger } from '../../../kit/sandbox/sandbox.ts'
import type { ScenarioNode } from '../../../kit/story/scenario.ts'
import { nameFields } from '../../../kit/system/notes.ts'
import type { Sim } from '../../../kit/system/sim.ts'

export function createTriggerId(trigger: string, armedUs: number): string {
  return `${trigger}@${armedUs}`
}

export function parseTriggerId(id: string): { readonly trigger: string; readonly armedUs: number } | null {
  const [, trigger, armed] = /^(\w+)@(\d+)$/.exec(id) ?? []
  return trigger === undefined ? null : { trigger, armedUs: Number(armed) }
}

/** Returns the command that a trigger injects after an event with these notes, or null if it does not fire. */
export function fireTrigger(
  trigger: Trigger,
  sim: Sim,
  nodes: readonly ScenarioNode[],
  { notes, ...event }: EventRef & { readonly notes: readonly TraceNote[] },
): Command | null {
  for (const { code, params, node } of notes) {
    const fields = nameFields(sim.words.fields?.[code], params)
    const command = trigger.fire({ ...event, node, code, params, fields }, nodes)
    if (command !== null) return command
  }
  return null
}
