// Entry point of the checkers: checks a history against a named consistency model.

import { fail } from '../engine/assert.ts'
import { causalChecker, sessionGuaranteeChecker } from './causalCheckers.ts'
import type { CheckContext, Checker } from './checkContext.ts'
import { convergence } from './convergence.ts'
import type { History } from './history.ts'
import { isolation } from './isolation/isolation.ts'
import { isIsolationLevel } from './isolation/levels.ts'
import { problemWithSteps } from './isolation/steps.ts'
import { lostWrites } from './lostWrites.ts'
import { type Model, problemWith } from './models/model.ts'
import { MODELS, type ModelName } from './models/models.ts'
import { linearizable, sequential } from './orderCheckers.ts'
import { staleness } from './staleness.ts'
import type { Value } from './values.ts'
import type { Verdict } from './verdict.ts'

const CHECKERS = {
  linearizable,
  sequential,
  causal: causalChecker('causal', 'notCausal'),
  'causal-convergence': causalChecker('causal-convergence', 'notConvergent'),
  'causal-memory': causalChecker('causal-memory', 'notCausalMemory'),
  'read-your-writes': sessionGuaranteeChecker('read-your-writes', 'missesOwnWrite'),
  'monotonic-reads': sessionGuaranteeChecker('monotonic-reads', 'goesBack'),
  'monotonic-writes': sessionGuaranteeChecker('monotonic-writes', 'writesOutOfOrder'),
  'writes-follow-reads': sessionGuaranteeChecker('writes-follow-reads', 'lacksWhatWasRead'),
  convergence,
  'lost-writes': lostWrites,
  staleness,
  'read-uncommitted': isolation('read-uncommitted'),
  'read-committed': isolation('read-committed'),
  'snapshot-isolation': isolation('snapshot-isolation'),
  serializable: isolation('serializable'),
  'strict-serializable': isolation('strict-serializable'),
} as const satisfies Readonly<Record<string, Checker>>

export type Consistency = keyof typeof CHECKERS
export const CONSISTENCIES = Object.keys(CHECKERS) as readonly Consistency[]

const REAL_TIME: readonly Consistency[] = [
  'linearizable',
  'strict-serializable',
  'convergence',
  'lost-writes',
  'staleness',
]

/**
 * Whether the model requires real-time order: an operation that completed before another started must precede it, even
 * across processes.
 */
export function usesRealTime(consistency: Consistency): boolean {
  return REAL_TIME.includes(consistency)
}

export function usesProcessOrder(consistency: Consistency): boolean {
  return !usesRealTime(consistency) && !isIsolationLevel(consistency)
}

export interface JudgeOptions extends Partial<Omit<CheckContext, 'model' | 'consistency' | 'initialOf'>> {
  /** The name of a built-in model in `MODELS`, or a custom model. */
  readonly model: ModelName | Model
  readonly consistency: Consistency
  /** The initial value of every key. Defaults to the model's initial value. */
  readonly initial?: Value
  /** Per-key overrides of `initial`. */
  readonly initialByKey?: ReadonlyMap<string, Value>
}

/** Default step budget, after which the verdict is `undecided`. This many steps take a few seconds at most. */
const DEFAULT_STEPS = 5_000_000

/**
 * Checks a history. The verdict is deterministic across machines. Throws if the model does not support an operation;
 * use `firstProblem` to detect such an operation beforehand.
 */
export function judge(history: History, options: JudgeOptions): Verdict {
  const { consistency, initialByKey } = options
  const model = typeof options.model === 'string' ? MODELS[options.model] : options.model
  const problem = firstProblem(history, model, consistency)
  if (problem !== null) fail(`operation ${problem.id}: ${problem.sentence}`)
  const { initial = model.initial } = options
  const defaults = {
    initialOf: (key: string) => initialByKey?.get(key) ?? initial,
    steps: DEFAULT_STEPS,
    order: [],
    healedUs: 0,
    withinUs: 0,
    staleVersions: null,
    staleUs: null,
  }
  return CHECKERS[consistency](history, { ...defaults, ...options, model })
}

/** The first operation that cannot be checked, with an error message, or null if there is none. */
export function firstProblem(
  history: History,
  model: Model,
  consistency: Consistency = 'linearizable',
): { id: number; sentence: string } | null {
  for (const operation of history) {
    const sentence = isIsolationLevel(consistency)
      ? problemWithSteps(operation)
      : problemWith(model, operation)
    if (sentence !== null) return { id: operation.id, sentence }
  }
  return null
}
