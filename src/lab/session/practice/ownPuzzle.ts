// Puzzles that users set: a sandbox up to some moment, one of the system's harms or guarantees, and a fault budget.

import { least } from 'd3-array'
import { type RunDocument, specOfRun, withoutPlayhead } from '../../../document/document.ts'
import { OWN_PUZZLE } from '../../../document/links/stockLink.ts'
import type { PuzzleRef } from '../../../document/puzzle.ts'
import { Fingerprint } from '../../../engine/fingerprint.ts'
import type { Operation } from '../../../engine/observer.ts'
import type { World } from '../../../engine/world.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { DATA_HARMS } from '../../../kit/outcome/outcome.ts'
import { groupByStatus, isDeclinedLocally } from '../../../kit/outcome/requests.ts'
import { type GoalPart, violationGoal } from '../../../kit/story/practice.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { Result } from '../../../kit/util/result.ts'
import { withoutLater } from '../../run/document/recipes.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { Timeline } from '../../run/timeline/timeline.ts'
import type { OwnPuzzle, PuzzleGoal } from './picture.ts'
import type { Puzzle, Run } from './puzzle.ts'

/** A goal that is met this soon without any move is no puzzle. */
const IDLE_US = 5_000_000
const CODE_LENGTH = 6

/** Harms that depend on elapsed time are missing, because one move in manual mode can skip seconds. */
const HARM_TASKS: Readonly<Record<(typeof DATA_HARMS)[number], string>> = {
  lostWrites: 'Lose an acknowledged write.',
  duplicateWrites: 'Get a write applied twice.',
  staleReads: 'Make a client read stale data.',
  conflictingReads: 'Make a client read conflicting values.',
}

/** No system rules this out, so it is the default goal where the settings give up no guarantee. */
const FAILED_REQUEST: PuzzleGoal = { id: 'failedRequest', task: 'Make a request fail or time out.' }

function listEveryGoal({ invariants }: Sim): PuzzleGoal[] {
  return [
    FAILED_REQUEST,
    ...DATA_HARMS.map((id) => ({ id, task: HARM_TASKS[id] })),
    ...invariants.map(({ id, title }) => ({ id: `violate:${id}`, task: `Violate “${title}”.` })),
  ]
}

/** The goals that the system measures and that the run has not met yet, those that are known to be reachable first. */
export function listGoals(sim: Sim, world: World): PuzzleGoal[] {
  const { outcome } = measureOutcome(sim, world)
  const closed = [
    ...DATA_HARMS.filter((id) => outcome[id] !== 0),
    ...world.violations.map(({ invariant }) => `violate:${invariant}`),
  ]
  const exposed = listExposedGoals(sim, world)
  return listEveryGoal(sim)
    .filter(({ id }) => !closed.includes(id))
    .sort((a, b) => Number(exposed.includes(b.id)) - Number(exposed.includes(a.id)))
}

/** What a disabled rule breaks, and the harms that a guarantee would prevent if the settings had not given it up. */
function listExposedGoals({ rules, invariants }: Sim, { broken, settings }: World): string[] {
  return [
    ...rules.filter(({ id }) => broken[id]).map(({ breaks }) => `violate:${breaks}`),
    ...invariants.flatMap(({ unless, prevents = [] }) => (unless?.(settings) ? prevents : [])),
  ]
}

function findFailure({ isAnswer }: Sim, { history }: World, fromUs: number): Operation | undefined {
  const { failed } = groupByStatus(history, isAnswer)
  return least(
    failed.filter((each) => each.completedUs! > fromUs && !isDeclinedLocally(each)),
    ({ completedRow }) => completedRow,
  )
}

export function createOwnPuzzle(
  { place, document, timeline }: Run,
  { row, us }: Playhead,
  { goal, faults }: OwnPuzzle,
): Result<RunDocument> {
  const { puzzle: _, ...start } = withoutPlayhead(withoutLater(document, timeline.at(row, us)))
  const idle = new Timeline(specOfRun(place, start))
  idle.extendTo(us + IDLE_US)
  const isFailing = goal === FAILED_REQUEST.id && findFailure(place.sim, idle.end, us) !== undefined
  if (isFailing || !listGoals(place.sim, idle.end).some(({ id }) => id === goal))
    return { ok: false, error: 'That happens without any move. Choose another goal, or undo a fault.' }
  const own = { goal, faults, fromUs: us, start: hashOf(start) }
  return {
    ok: true,
    value: { ...start, puzzle: { id: OWN_PUZZLE, given: start.added.length, own }, at: { us, row } },
  }
}

export function readOwnPuzzle(
  { place: { sim, scenario }, document, timeline }: Run,
  ref: PuzzleRef,
): Puzzle | null {
  const own = ref.own!
  const goal = listEveryGoal(sim).find(({ id }) => id === own.goal)
  if (goal === undefined) return null
  const start = withoutPlayhead({ ...document, added: document.added.slice(0, ref.given ?? 0), puzzle: ref })
  const practice = {
    id: OWN_PUZZLE,
    scenario: scenario.id,
    task: goal.task,
    allowed: { faults: own.faults },
    fromMs: own.fromUs / 1000,
    goal: [toGoalPart(sim, own, timeline)],
    hints: [],
  }
  return { practice, start, isIntact: hashOf(start) === own.start }
}

function toGoalPart(sim: Sim, { goal, fromUs }: NonNullable<PuzzleRef['own']>, { end }: Timeline): GoalPart {
  const missing = 'The goal is not met yet.'
  const guarantee = sim.invariants.find(({ id }) => goal === `violate:${id}`)
  if (guarantee) return violationGoal(sim.invariants, guarantee.id, missing)
  const findFailedRequest = () => {
    const failure = findFailure(sim, end, fromUs)
    return failure ? { row: failure.completedRow!, params: [failure.client] } : null
  }
  if (goal === FAILED_REQUEST.id) return { missing, at: findFailedRequest, say: 'A request of {0} failed.' }
  const at = () => {
    const harm = measureOutcome(sim, end).outcome.harms.find(({ kind }) => kind === goal)
    return harm ? { row: harm.event - 1, params: [harm.text] } : null
  }
  return { missing, at, say: '{0}.' }
}

export function codeOf(own: NonNullable<PuzzleRef['own']>): string {
  return hash(own).slice(0, CODE_LENGTH)
}

function hashOf(document: RunDocument): string {
  const {
    seed,
    dice,
    settings,
    broken,
    planned,
    added,
    disabled,
    line = null,
    design = null,
    code = null,
  } = document
  return hash({ seed, dice, settings, broken, planned, added, disabled, line, design, code })
}

function hash(value: object): string {
  const print = new Fingerprint()
  print.canonical(value)
  return print.toString()
}
