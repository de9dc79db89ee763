// Reports where the load went after an action, by comparing the system's gauges with those of a rerun without it.

import type { GaugePeriod } from '../../../kit/account/words.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Action, isRepair, isSlight } from './actions.ts'
import type { Blame } from './blame.ts'
import { placeOfCheck } from './consequences.ts'
import type { FindingLog } from './findings.ts'
import { floorToSecond } from './latency.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'

/** By then, health checks and failovers have usually moved the traffic. */
const SETTLED_US = 5 * SECOND_US
const WINDOW_US = 2 * SECOND_US

export interface LoadShift {
  readonly line: Consequence | null
  readonly knownUs: number
}

/** Null if it is too early to tell. `next` is the next action that is not a request. */
export function findLoadShift(
  blame: Blame,
  action: Action,
  next: Action | undefined,
  lastUs: number,
): LoadShift | null {
  const shift = measureShift(blame, action, action.atUs, next, lastUs)
  // An earlier fault can mask the shift until it is repaired.
  const isMasked = shift?.line === null && shift.knownUs === next?.atUs && isRepair(next)
  if (!isMasked || action.untilUs <= next.atUs) return shift
  const later = blame.suspects.find(({ atUs }) => atUs > next.atUs)
  return measureShift(blame, action, next.atUs, later, lastUs)
}

function measureShift(
  { system, spec, log, oracle }: Blame,
  action: Action,
  startUs: number,
  next: Action | undefined,
  lastUs: number,
): LoadShift | null {
  const knownUs = Math.min(startUs + SETTLED_US, next?.atUs ?? Number.POSITIVE_INFINITY)
  if (!system.words.loadShift || isRepair(action) || isSlight(action) || knownUs > lastUs) return null
  // The gauges at the time of the next action would include it, and a crash resets them.
  const untilUs = floorToSecond(knownUs - Number(knownUs === next?.atUs))
  const firstUs = floorToSecond(startUs + SECOND_US - 1)
  // Until the fault is detected, the load has not moved, so the first second is left out if there is another.
  const fromUs = Math.max(untilUs - WINDOW_US, firstUs + SECOND_US < untilUs ? firstUs + SECOND_US : firstUs)
  if (fromUs >= untilUs) return { line: null, knownUs }
  const [actual, control] = [log, oracle.logWithout(action, untilUs)].map((each) =>
    readPeriod(each, fromUs, untilUs),
  )
  if (!actual || !control) return { line: null, knownUs }
  const nodes = log.tickAt(untilUs)!.gauges!.nodes.map((node, i) => ({ ...spec.nodes[i], ...node }))
  const [first, ...others] = system.words.loadShift({
    nodes,
    seconds: (untilUs - fromUs) / SECOND_US,
    actual,
    control,
  })
  if (first === undefined) return { line: null, knownUs }
  const method = `Measured from ${milliseconds(fromUs)} to ${milliseconds(untilUs)} ms, against a rerun without this action.`
  const mechanism = [...others.map((each) => `${each}.`), method].join(' ')
  const line: Consequence = {
    text: first,
    mechanism,
    tone: 'event',
    topic: 'loadShift',
    ...placeOfCheck(log.tickAt(untilUs)!),
  }
  return { line, knownUs }
}

function readPeriod({ ticks }: FindingLog, fromUs: number, untilUs: number): GaugePeriod | undefined {
  const [before, after] = [fromUs, untilUs].map((us) => ticks.between(us, us).at(-1)?.gauges?.values)
  return before && after && { before, after }
}
