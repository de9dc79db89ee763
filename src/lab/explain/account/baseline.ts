// Measures what was normal in a run before an action.

import { type Action, isRandomFault } from './actions.ts'
import { type Finding, type FindingLog, requestHarmOf, type Series } from './findings.ts'
import { isWithinExpected, TOLERANCE_US } from './oracle.ts'
import { SECOND_US } from './replay.ts'

/** The length of the period before an action that serves as the baseline for normal behavior. */
const BASELINE_US = 30 * SECOND_US
/** Request failures during this startup period are excluded from the baseline. Wrong replies are not excluded. */
const STARTUP_US = 1_500_000
/**
 * Findings caused by random faults, such as message loss, are included in the baseline rate only if there are at least
 * this many of them.
 */
const MIN_RANDOM_EVENTS = 3

export function wasHarmfulBefore(log: FindingLog, { atUs }: Action): boolean {
  const fromUs = Math.max(STARTUP_US, atUs - BASELINE_US)
  return fromUs < atUs && log.countAll(({ tone }) => tone === 'harm', fromUs, atUs - 1) > 0
}

/** Findings of this topic per microsecond that no action caused, or that a random fault or a slow server goes on causing. */
export function measureBaseRate(
  effects: ReadonlyMap<string, ReadonlyMap<string, Series>>,
  suspects: readonly Action[],
  { topic, tone, counted }: Finding,
  series: Series,
  { atUs }: Action,
): number {
  const isWrongAnswer = counted !== undefined && requestHarmOf({ topic }) === null
  const fromUs = Math.max(isWrongAnswer ? 0 : STARTUP_US, atUs - BASELINE_US)
  const countOf = (id: string) =>
    effects
      .get(id)
      ?.get(topic)
      ?.countBetween(fromUs, atUs - 1) ?? 0
  const isOngoing = (action: Action) =>
    action.untilUs > atUs && (isRandomFault(action) || (isWrongAnswer && isSlowServer(action)))
  if (fromUs >= atUs) return 0
  const blamed = sum(suspects.map(({ id }) => countOf(id)))
  const anyway = tone === 'harm' ? series.countBetween(fromUs, atUs - 1) - blamed : 0
  const random = sum(suspects.filter(isOngoing).map(({ id }) => countOf(id)))
  return (anyway + (random >= MIN_RANDOM_EVENTS ? random : 0)) / Math.max(atUs - fromUs, TOLERANCE_US)
}

function isSlowServer({ interventions }: Action): boolean {
  return interventions.some(({ do: each }) => each.kind === 'degrade' && each.plan.slower !== undefined)
}

function sum(values: readonly number[]): number {
  return values.reduce((a, b) => a + b, 0)
}

/** True if this harm was already occurring before the first action, and has been no more frequent since. */
export function isAtInitialRate(
  log: FindingLog,
  [first]: readonly Action[],
  { topic, seenUs }: Finding,
): boolean {
  const initial = first ? log.countBetween(topic, 0, first.atUs - 1) : 0
  return initial > 0 && isWithinExpected(log.countBetween(topic, 0, seenUs), (initial * seenUs) / first!.atUs)
}
