// What can be practised on the run of a story: a task that the run itself decides. A goal is asked of the run and never
// compared with a solution, so any way that leads there counts.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { InvariantSpec } from '../system/sim.ts'
import { MS } from '../util/time.ts'
import type { Change, Row, Story, ToldMoment } from './scenario.ts'

/** What a goal asks of the run. Most goals ask for one thing only. */
export interface GoalPart<S extends SystemTypes = AnySystem> {
  /** Said until it is so: "No acknowledged write is lost yet." */
  readonly missing: string
  /** When it is so; null in a run that does not come to it. */
  readonly at: (story: Story<S>) => ToldMoment | Row | null
  /** What made it so. `{node}`, `{0}` come from the moment, as in the sentences of a story. */
  readonly say: string
}

/** How much may be done. Requests, and repairs of what is broken, are always free; what is not named here is not allowed. */
export interface Allowance {
  readonly faults?: number
  /** Links that may be cut, one way or both; then nothing else may be broken. */
  readonly links?: number
  /** Settings that may be changed, at the start or on the way. */
  readonly settings?: number
  /** Options of nodes that may be changed on the way. */
  readonly options?: number
  readonly rules?: number
}

export interface Practice<S extends SystemTypes = AnySystem> {
  /** Unique in its system. */
  readonly id: string
  /** The story that prepares it. */
  readonly scenario: string
  /** One sentence that tells exactly what counts. */
  readonly task: string
  readonly allowed: Allowance
  /** How the run differs from the story's: what the learner is to do is left out of it. */
  readonly start?: Change<S>
  /** Where it opens: shortly before something can be done. */
  readonly fromMs: number
  readonly goal: readonly GoalPart<S>[]
  /** Shown one at a time. The first says where to look, the last nearly what to do. */
  readonly hints: readonly string[]
}

/** The run breaks a promise of the system; told in the words of that promise. */
export function broken<G extends InvariantSpec<never>>(
  promises: readonly G[],
  id: G['id'],
  missing: string,
): GoalPart {
  const promise = promises.find((one) => one.id === id)
  if (promise === undefined) throw new Error(`assertion failed: ${id} is promised`)
  return {
    missing,
    at: (story) => story.violations.find(({ invariant }) => invariant === id) ?? null,
    say: `${promise.broken}.`,
  }
}

/** It is so of the run up to then, and stays so: what a whole stretch of time has to show. */
export function until<S extends SystemTypes = AnySystem>(
  ms: number,
  missing: string,
  say: string,
  holds: (story: Story<S>) => boolean,
): GoalPart<S> {
  const at = (story: Story<S>) => (story.endUs >= ms * MS && holds(story) ? story.at(ms * MS) : null)
  return { missing, at, say }
}
