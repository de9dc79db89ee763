// Event-triggered faults. Each trigger is converted to an ordinary intervention. The intervention's id records the
// trigger and the time it was armed, so that a replay with other settings can find the same event again.

import { least } from 'd3-array'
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
 * timeline as needed. Returns null if the trigger has not fired within `MAX_WAIT_US`.
 */
export function resolveTrigger(
  trigger: Trigger,
  { sim, scenario }: Place,
  timeline: Timeline,
  armedUs: number,
): Intervention | null {
  const { trace } = timeline
  const untilUs = armedUs + MAX_WAIT_US
  timeline.extendTo(armedUs)
  for (let row = trace.rowAt(armedUs) + 1; ; row++) {
    while (row >= timeline.rows && timeline.endUs < untilUs && !timeline.isFull)
      timeline.extendTo(timeline.endUs + SCAN_STEP_US)
    if (row >= timeline.rows || trace.atUs(row) > untilUs) return null
    const command = fireTrigger(trigger, sim, scenario.topology, timeline, row)
    if (command !== null)
      return { id: createTriggerId(trigger.id, armedUs), ...currentTiming(timeline.at(row)), do: command }
  }
}

interface Armed {
  readonly trigger: Trigger
  readonly armedUs: number
  /** What the trigger did in the run that the document comes from. */
  readonly previous: Intervention
}

/** Makes every trigger that fires after `fromUs` find its event again, in the order in which they then fire. */
export function retimeTriggers(
  sandbox: Sandbox,
  place: Place,
  document: RunDocument,
  fromUs = -1,
): RunDocument {
  let waiting = listArmed(sandbox, place, document).filter(({ previous }) => previous.atUs > fromUs)
  let run = document
  while (waiting.length > 0) {
    const { armed, fired } = findFirstToFire(place, run, waiting)
    const { id } = armed.previous
    run = fired
      ? { ...run, added: run.added.map((each) => (each.id === id ? fired : each)) }
      : { ...run, disabled: [...run.disabled, id] }
    waiting = waiting.filter((each) => each !== armed)
  }
  return run
}

function listArmed({ triggers = [] }: Sandbox, { scenario }: Place, document: RunDocument): Armed[] {
  const all = interventionsOf(document, scenario).flatMap((previous) => {
    const parsed = parseTriggerId(previous.id)
    const trigger = triggers.find(({ id }) => id === parsed?.trigger)
    return trigger ? { trigger, armedUs: parsed!.armedUs, previous } : []
  })
  return all.sort((a, b) => a.armedUs - b.armedUs)
}

interface Firing {
  readonly armed: Armed
  readonly fired: Intervention | null
}

function findFirstToFire(place: Place, document: RunDocument, waiting: readonly Armed[]): Firing {
  const timeUs = ({ fired }: Firing) => fired?.atUs ?? Number.POSITIVE_INFINITY
  const firings: Firing[] = []
  for (const armed of waiting) {
    if (firings.some((each) => timeUs(each) <= armed.armedUs)) break
    const others = interventionsOf(document, place.scenario).filter(
      ({ id }) => id === armed.previous.id || waiting.every(({ previous }) => previous.id !== id),
    )
    firings.push({ armed, fired: refire(place, document, armed, others) })
  }
  return least(firings, timeUs)!
}

/**
 * Null if a later action prevents the event. If this run has no such event in the first place, the fault keeps its
 * time, so that a setting cannot look safer for having escaped it. Later actions have no say in that, or they would
 * change the past.
 */
function refire(
  place: Place,
  document: RunDocument,
  { trigger, armedUs, previous }: Armed,
  interventions: readonly Intervention[],
): Intervention | null {
  const index = interventions.findIndex(({ id }) => id === previous.id)
  const [earlier, later] = [interventions.slice(0, index), interventions.slice(index + 1)]
  // The whole run's spec has its sample factor, which a later change of the load may have raised.
  const spec = specOfRun(place, document, [...earlier, ...later])
  const timeline = new Timeline({ ...spec, interventions: earlier })
  const undisturbed = resolveTrigger(trigger, place, timeline, armedUs)
  if (undisturbed === null) return previous
  if (later.every(({ atUs }) => atUs > undisturbed.atUs)) return undisturbed
  return resolveTrigger(trigger, place, timeline.fork(spec), armedUs)
}
