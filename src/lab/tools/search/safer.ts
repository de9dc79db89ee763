// Looks for a configuration that survives the same faults. A different setting can survive one fault schedule by luck,
// so a candidate is accepted only if a second search finds no guarantee violation and no related anomaly.

import type { RunDocument } from '../../../document/document.ts'
import { withTopology } from '../../../document/document.ts'
import { topologyPart } from '../../../document/line.ts'
import type { Settings } from '../../../engine/process.ts'
import { createRandomSource, type RandomSource } from '../../../kit/chaos/random.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { RunOutcome } from '../../../kit/outcome/outcome.ts'
import type { SettingSpec, Sim } from '../../../kit/system/sim.ts'
import { changedSettings } from '../batch/sweepJob.ts'
import { AimedRun } from './aimedRun.ts'
import { confirmFailure, locateFailure } from './attempt.ts'
import { drawRunSeed } from './draws.ts'
import { type FailingRun, fullHorizonOf, goalOf, type Meter, runToHorizon } from './replay.ts'
import type { DesignChange } from './saferDesigns.ts'
import { type Candidate, type Setup, withRulesRestored } from './schedule.ts'
import { settingsOf, withSeed } from './setups.ts'
import type { SearchSpace } from './space.ts'
import { drawFocusedTactic, measurePace } from './tactic.ts'
import { detectFailure, type Goal, SINGLE_POINT_OF_FAILURE } from './targets.ts'
import type { Failure, SettingChange } from './types.ts'

export interface SaferCandidate extends Candidate {
  readonly changes: Settings
  readonly designChange?: SettingChange
  readonly restoredRules: readonly string[]
  /** The ids of the guarantees that no longer apply. */
  readonly givesUp: readonly string[]
  readonly outcome: RunOutcome
}

/**
 * A follow-up failure search that verifies one supposedly safer configuration. It is plain data, so that any worker can
 * run its attempts.
 */
export interface Recheck extends Pick<SearchSpace, 'goal' | 'target'> {
  /** The 1-based number of the candidate. */
  readonly candidate: number
  readonly document: RunDocument
}

export interface NeededAttempt {
  readonly recheck: Recheck
  readonly attempt: number
}

interface SaferStep {
  readonly candidate: number
  /** The progress of the search that verifies this candidate, from 0 to 1. */
  readonly share: number
  /** The attempt whose result must be passed to the generator next, or null if the generator needs no result. */
  readonly needs: NeededAttempt | null
}

/** A search attempt's cost, and the failure that it found (`reached`), or null if it found none. */
type AttemptOutcome = Meter & { readonly reached: string | null }

export type SaferSteps<Result = SaferCandidate | null> = Generator<
  SaferStep,
  Result,
  AttemptOutcome | undefined
>

/**
 * A candidate configuration is simulated for this multiple of the failing run's duration, because the configuration may
 * only delay the failure.
 */
export const SAFER_TIME_FACTOR = 1.5
/**
 * The second search's event budget, as a multiple of the events that the first search used. The larger budget exposes
 * settings that only make the failure rarer.
 */
const RECHECK_FACTOR = 10
const MIN_RECHECK_EVENTS = 150_000
const MAX_RECHECK_EVENTS = 2_000_000
const MIN_RECHECK_ATTEMPTS = 20
/** The event budget shared by all candidates. Enough events for two full verification searches are added to it. */
const BASE_EVENTS = 500_000
/** The largest value tried for count settings such as quorum sizes. */
const MAX_COUNT = 5

/**
 * Returns the first safer configuration, or null, and yields between runs. It first tries restoring the rules, then
 * changing design options, and finally changing settings, starting with the changes that give up the fewest guarantees.
 * `foundAfterEvents` is the number of events it took to find the failure.
 */
export function* findSafer(
  space: SearchSpace,
  run: FailingRun,
  designs: readonly DesignChange[],
  foundAfterEvents: number,
): SaferSteps {
  // A user's code is fixed by editing it, not by a setting.
  if (space.sim.code) return null
  const meter = { runs: 0, events: 0 }
  const dice = createRandomSource(space.seed, 'safer')
  const events = Math.min(MAX_RECHECK_EVENTS, Math.max(MIN_RECHECK_EVENTS, RECHECK_FACTOR * foundAfterEvents))
  let number = 0
  for (const candidate of listCandidates(run, designs, meter)) {
    if (meter.events > BASE_EVENTS + 2 * events) break
    yield { candidate: ++number, share: 0, needs: null }
    const outcome = outcomeIfSafe(candidate, run, meter)
    if (outcome === null) continue
    const isRestored = candidate.restoredRules.length > 0
    // Skip the verification search if the original search covered the whole system, because its only purpose is to show
    // why a rule exists. It also allows unlimited faults, so no configuration would pass.
    if (isRestored && space.fixed === null) return { ...candidate, outcome }
    const goal = widenGoal(space.sim, run.failure, isRestored)
    const recheck = { candidate: number, document: candidate.document, target: run.failure.target, goal }
    const again = toRecheckSpace(space, candidate, recheck)
    if (!(yield* breaksAgain(again, recheck, run, events, dice, meter))) return { ...candidate, outcome }
  }
  return null
}

export function toRecheckSpace(
  space: SearchSpace,
  fixed: Setup,
  { goal, target }: Recheck,
): SearchSpace & { readonly fixed: Setup } {
  return { ...space, fixed, rules: [], target, goal, fallback: null }
}

function* listCandidates(
  run: FailingRun,
  designs: readonly DesignChange[],
  meter: Meter,
): Generator<Omit<SaferCandidate, 'outcome'>> {
  const { place, document, moves } = run
  const same = { place, document, moves, changes: {}, restoredRules: [], givesUp: [] }
  if (document.broken.length > 0) yield { ...same, ...withRulesRestored(run), restoredRules: document.broken }
  for (const { place: changed, change } of designs) {
    const edited = withTopology(document, topologyPart(place, changed.scenario))
    yield { ...same, place: changed, document: edited, designChange: change }
  }
  const settings = settingsOf(place, document.settings)
  const toCandidate = ({ changes, givesUp }: RankedChange) => {
    const changed = { ...document, settings: changedSettings(place, { ...settings, ...changes }) }
    return { ...same, document: changed, changes, givesUp }
  }
  const fingerprintOf = (change: RankedChange) =>
    runToHorizon(toCandidate(change), fullHorizonOf(run), meter).fingerprint()
  const dependency = place.sim.invariants.find(({ id }) => id === run.failure.id)?.dependsOn
  for (const { key, default: value } of place.sim.settings)
    if (key === dependency && settings[key] !== value)
      yield toCandidate({ changes: { [key]: value }, gains: [], givesUp: [] })
  for (const change of rankChanges(place.sim, settings)) {
    // A guarantee violation means that the faults exceeded what the protocol tolerates. Skip settings that add no
    // guarantee, because they would only shift the timing.
    if (run.failure.target === 'guarantee' && change.gains.length === 0) continue
    // If a change alters two settings, but changing just one of them gives the same run, try that smaller change first.
    // Searching for failures cannot show whether both are needed: R = 2 alone is unsafe, but the search often misses
    // its failures.
    const whole = change.parts && fingerprintOf(change)
    const half = change.parts?.find((part) => fingerprintOf(part) === whole)
    if (half !== undefined) yield toCandidate(half)
    yield toCandidate(change)
  }
}

/**
 * Widens the goal to any guarantee violation and any anomaly of the same kind as the original failure. A setting can
 * waive a guarantee, in which case the failure shows up only as a client-visible anomaly.
 */
function widenGoal({ invariants, tradeOffs = [] }: Sim, { target, id }: Failure, isRestored: boolean): Goal {
  if (target === 'guarantee')
    return { targets: isRestored ? [target] : [target, 'lostWrite', 'duplicate', 'staleRead'], ids: null }
  // The safer setting need only fix this outage, not every other single point of failure.
  const ids = target === 'outage' ? [id, 'outage', ...invariants.map((each) => each.id)] : null
  return { targets: ['guarantee', target], ids, excluded: tradeOffs.filter((each) => each !== id) }
}

/**
 * Runs the candidate and returns its outcome. Returns null if the failure persists or a guarantee is violated instead.
 */
function outcomeIfSafe(candidate: Candidate, run: FailingRun, meter: Meter): RunOutcome | null {
  const goal = goalOf(run.failure)
  const { untilUs, maxEvents } = fullHorizonOf(run)
  const world = runToHorizon(
    candidate,
    { untilUs: Math.max(untilUs, SAFER_TIME_FACTOR * run.endUs), maxEvents },
    meter,
  )
  const anyOutage = { ...goal, ids: goal.ids && [...goal.ids, 'outage', SINGLE_POINT_OF_FAILURE] }
  if (world.violations.length > 0 || detectFailure(anyOutage, candidate, world) !== null) return null
  return measureOutcome(candidate.place.sim, world).outcome
}

/**
 * Searches the changed configuration and returns true if it also fails. The search alternates ordinary attempts with
 * runs aimed at the failure in `original`, because a different protocol has different critical events.
 */
function* breaksAgain(
  space: SearchSpace & { readonly fixed: Setup },
  recheck: Recheck,
  original: FailingRun,
  events: number,
  dice: RandomSource,
  meter: Meter,
): SaferSteps<boolean> {
  const { goal, fixed } = space
  const untilEvents = meter.events + events
  for (let attempt = 0; attempt < MIN_RECHECK_ATTEMPTS || meter.events < untilEvents; attempt++) {
    const share = Math.min(attempt / MIN_RECHECK_ATTEMPTS, 1 - (untilEvents - meter.events) / events)
    const result = (yield { candidate: recheck.candidate, share, needs: { recheck, attempt } })!
    meter.runs += result.runs
    meter.events += result.events
    if (result.reached !== null) return true
    const run = new AimedRun(withSeed(fixed, drawRunSeed(dice)), space.limits, dice)
    run.play(
      drawFocusedTactic(space, dice, measurePace(goal, run), original),
      goal,
      3 * original.events + 300,
      meter,
    )
    const found = locateFailure(run, goal, meter)
    if (found !== null && confirmFailure(space, found, meter) !== null) return true
  }
  return false
}

interface RankedChange {
  /** For a change that alters two settings, the same change split into two single-setting changes. */
  readonly parts?: readonly RankedChange[]
  readonly changes: Settings
  readonly gains: readonly string[]
  readonly givesUp: readonly string[]
}

/**
 * Ranks the setting changes to try: all alternative values of each choice or switch, the default of any other setting, plus any change to one or two
 * settings that adds a guarantee. Ties go to the change closest to the system's defaults, so R = W = 2 ranks before W =
 * 3.
 */
function rankChanges(sim: Sim, settings: Settings): RankedChange[] {
  const appliesUnder = (changes: Settings) =>
    sim.invariants
      .filter(({ unless }) => (unless?.({ ...settings, ...changes }) ?? null) === null)
      .map(({ id }) => id)
  const before = appliesUnder({})
  const rate = (changes: Settings): RankedChange => {
    const after = appliesUnder(changes)
    return {
      changes,
      gains: after.filter((id) => !before.includes(id)),
      givesUp: before.filter((id) => !after.includes(id)),
    }
  }
  const specs = sim.settings.filter(({ key }) => !key.startsWith('workload'))
  const singles = specs.flatMap((spec) =>
    listValues(spec)
      .filter((value) => value !== settings[spec.key])
      .map((value) => ({ spec, ...rate({ [spec.key]: value }) })),
  )
  const pairs = singles.flatMap((a, i) =>
    singles
      .slice(i + 1)
      .filter((b) => b.spec !== a.spec)
      .map((b) => ({ parts: [a, b], ...rate({ ...a.changes, ...b.changes }) }))
      .filter(({ parts, gains }) => gains.some((id) => parts.every((part) => !part.gains.includes(id)))),
  )
  const distance = ({ changes }: RankedChange) =>
    specs.filter(({ key, default: value }) => (changes[key] ?? settings[key]) !== value).length
  const isDiscrete = ({ type }: SettingSpec) => type === 'choice' || type === 'switch'
  const isRestored = ({ key, default: value }: SettingSpec, changes: Settings) => changes[key] === value
  const useful = singles.filter(
    ({ spec, gains, changes }) => isDiscrete(spec) || gains.length > 0 || isRestored(spec, changes),
  )
  return [...useful, ...pairs].sort(
    (a, b) =>
      Number(a.gains.length === 0) - Number(b.gains.length === 0) ||
      a.givesUp.length - b.givesUp.length ||
      distance(a) - distance(b) ||
      Object.keys(a.changes).length - Object.keys(b.changes).length,
  )
}

function listValues(spec: SettingSpec): Settings[string][] {
  if (spec.type === 'switch') return [true, false]
  if (spec.type === 'choice') return spec.choices.map(({ value }) => value)
  if (spec.type !== 'count') return [spec.default]
  // Skip counts below the default. For example, a single replica trivially satisfies any quorum rule, but is no safer.
  const counts = Array.from({ length: MAX_COUNT }, (_, i) => i + 1).filter(
    (n) => n >= spec.default && n <= spec.max,
  )
  return [...new Set([spec.default, ...counts])]
}
