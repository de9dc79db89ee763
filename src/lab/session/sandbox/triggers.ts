// Event-triggered faults. Each trigger is converted to an ordinary intervention. The intervention's id records the
// trigger and the time it was armed, so that a replay with other settings can find the same event again.

import { interventionsOf, type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import type { Sandbox, Trigger } from '../../../kit/sandbox/sandbox.ts'
import { currentTiming } from '../../run/document/checks.ts'
import { createTriggerId, fireTrigger, parseTriggerId } from '../../run/document/trigger.ts'
import { Timeline } from '../../run/timeline/timeline.ts'

export const MAX_WAIT_US = 20_000_000
const SCAN_STEP_US = 500_000

/**
 * Finds the first event after `armedUs` that fires the trigger, and returns the resulting intervention. Extends the
 * timeline as needed. Returns null if the trigger has not fired by `untilUs`.
 */
export function resolveTrigger(
  trigger: Trigger,
  { sim, scenario }: Place,
  timeline: Timeline,
  armedUs: number,
  untilUs = armedUs + MAX_WAIT_US,
): Intervention | null {
  const { trace } = timeline
  timeline.extendTo(armedUs)
  for (let row = trace.rowAt(armedUs) + 1; ; row++) {
    while (row >= timeline.rows && timeline.endUs < untilUs && !timeline.isFull)
      timeline.extendTo(timeline.endUs + SCAN_STEP_US)
    if (row >= timeline.rows || trace.atUs(row) > untilUs) return null
    const event = { row, atUs: trace.atUs(row), notes: trace.notes(row) }
    const command = fireTrigger(trigger, sim, scenario.topology, event)
    if (command !== null)
      return { id: createTriggerId(trigger.id, armedUs), ...currentTiming(timeline.at(row)), do: command }
  }
}

/**
 * Recomputes the time of every trigger that fires after `fromUs`. A trigger keeps its old time if its event does not
 * occur before the next intervention.
 */
export function retimeTriggers(
  sandbox: Sandbox,
  place: Place,
  document: RunDocument,
  fromUs = -1,
): RunDocument {
  return document.added
    .filter(({ atUs }) => atUs > fromUs)
    .reduce((run, { id }) => retime(sandbox, place, run, id), document)
}

function retime({ triggers }: Sandbox, place: Place, document: RunDocument, id: string): RunDocument {
  const armed = parseTriggerId(id)
  const trigger = triggers?.find((each) => each.id === armed?.trigger)
  const all = interventionsOf(document, place.scenario)
  const index = all.findIndex((each) => each.id === id)
  if (trigger === undefined || index < 0) return document
  const timeline = new Timeline(specOfRun(place, document, all.slice(0, index)))
  const untilUs = Math.min(
    armed!.armedUs + MAX_WAIT_US,
    (all[index + 1]?.atUs ?? Number.POSITIVE_INFINITY) - 1,
  )
  const aimed = resolveTrigger(trigger, place, timeline, armed!.armedUs, untilUs)
  return { ...document, added: document.added.map((each) => (each.id === id ? (aimed ?? each) : each)) }
}
