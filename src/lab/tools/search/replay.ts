// Reruns a candidate (a setup plus a fault schedule) to check whether it fails, and how soon. Every simulated event
// counts against the search's budget.

import { isRunTooLarge } from '../../../engine/stateSize.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import { type Candidate, toDocument, toSpec } from './schedule.ts'
import { detectFailure, type Goal, needsOutcome } from './targets.ts'
import type { Failure } from './types.ts'

/** A candidate and the moment at which its failure is detected. */
export interface FailingRun extends Candidate {
  readonly failure: Failure
  readonly events: number
  readonly endUs: number
}

export interface FinishedRun {
  readonly candidate: Candidate
  readonly world: World
}

export interface Meter {
  runs: number
  events: number
}

export interface Horizon {
  readonly untilUs: number
  readonly maxEvents: number
}

/** Event limit for a single run. It also bounds how long one run can occupy a worker. */
export const MAX_RUN_EVENTS = 400_000

export function goalOf({ target, id }: Failure): Goal {
  return { targets: [target], ids: [id] }
}

/** Returns the time and event limits for a full-length run, as the page and `netsplit run` would simulate it. */
export function fullHorizonOf({ place, endUs }: Pick<FailingRun, 'place' | 'endUs'>): Horizon {
  return { untilUs: Math.max(place.scenario.durationUs, endUs), maxEvents: MAX_RUN_EVENTS }
}

/**
 * Runs a candidate until its first failure, or returns null if it does not fail. Measuring the outcome is as expensive
 * as simulating many events, so the outcome is measured at growing intervals. From row `exactFrom` on, the outcome is
 * measured after every event.
 */
export function runUntilFailure(
  candidate: Candidate,
  goal: Goal,
  { untilUs, maxEvents }: Horizon,
  meter: Meter,
  exactFrom = Number.POSITIVE_INFINITY,
): FailingRun | null {
  const world = createWorld(toSpec(candidate))
  let failure: Failure | null = null
  let nextCheck = needsOutcome(goal) ? 0 : Number.POSITIVE_INFINITY
  let violations = 0
  runMetered(
    world,
    meter,
    () => candidate,
    () => {
      while (failure === null && world.rows < maxEvents && world.step(untilUs)) {
        if (world.rows < nextCheck && world.violations.length === violations) continue
        violations = world.violations.length
        if (needsOutcome(goal)) nextCheck = Math.min(exactFrom, world.rows + 4 + (world.rows >> 3))
        failure = detectFailure(goal, candidate, world)
      }
      if (failure === null && world.rows < maxEvents) world.advanceTo(untilUs)
      failure ??= detectFailure(goal, candidate, world)
    },
  )
  return failure && { ...candidate, failure, events: world.rows, endUs: world.nowUs }
}

export function runToHorizon(candidate: Candidate, { untilUs, maxEvents }: Horizon, meter: Meter): World {
  const world = createWorld(toSpec(candidate))
  runMetered(
    world,
    meter,
    () => candidate,
    () => {
      while (world.rows < maxEvents && world.step(untilUs));
      if (world.rows < maxEvents) world.advanceTo(untilUs)
    },
  )
  return world
}

/** Thrown if the simulation itself throws, which is a bug in Netsplit. `document` reproduces the crash. */
export class RunCrashed extends Error {
  readonly document: ReturnType<typeof toDocument>

  constructor(candidate: Candidate, cause: unknown) {
    super(`A generated run threw: ${cause instanceof Error ? cause.stack : String(cause)}`, { cause })
    this.document = toDocument(candidate)
  }
}

/**
 * Calls `run`, and adds the number of simulated events to `meter`. Exceeding the memory limit ends the run without an
 * error.
 */
export function runMetered(world: World, meter: Meter, candidate: () => Candidate, run: () => void): void {
  try {
    run()
  } catch (error) {
    if (!isRunTooLarge(error)) throw new RunCrashed(candidate(), error)
  } finally {
    meter.runs++
    meter.events += world.rows
  }
}
