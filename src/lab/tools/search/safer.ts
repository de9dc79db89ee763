// Looks for a configuration in which the same faults do no harm. Another setting can dodge one schedule by luck, so a
// candidate counts only if a second search of it finds no broken guarantee and no related harm.

import type { Settings } from '../../../engine/process.ts'
import { type Dice, diceFrom } from '../../../kit/chaos/random.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { RunOutcome } from '../../../kit/outcome/outcome.ts'
import type { SettingSpec, Sim } from '../../../kit/system/sim.ts'
import { changedSettings } from '../batch/sweepJob.ts'
import { AimedRun } from './aimedRun.ts'
import { confirmFailure, locateFailure, measurePace, runAttempt } from './attempt.ts'
import { drawRunSeed } from './draws.ts'
import { type FailingRun, goalOf, type Meter, runToHorizon, wholeRun } from './replay.ts'
import type { DesignChange } from './saferDesigns.ts'
import { type Candidate, withRulesRestored } from './schedule.ts'
import { settingsOf, withSeed } from './setups.ts'
import type { SearchSpace } from './space.ts'
import { drawFocusedTactic } from './tactic.ts'
import { detectFailure, type Goal, SINGLE_POINT } from './targets.ts'
import type { Failure, SettingChange } from './types.ts'

export interface SaferCandidate extends Candidate {
  readonly changes: Settings
  readonly designChange?: SettingChange
  readonly restoredRules: readonly string[]
  /** The ids of the guarantees that no longer apply. */
  readonly givesUp: readonly string[]
  readonly outcome: RunOutcome
}

/** The failure may come a little later than before, so a candidate runs this much longer. */
export const SAFER_TIME_FACTOR = 1.5
/** A setting that only makes the failure rarer must not pass, so the second search gets a multiple of the first. */
const RECHECK_FACTOR = 10
const MIN_RECHECK_EVENTS = 150_000
const MAX_RECHECK_EVENTS = 2_000_000
const MIN_RECHECK_ATTEMPTS = 20
/** For all candidates together, on top of two full second searches. */
const BASE_EVENTS = 500_000
/** Counts such as quorum sizes are tried up to here. */
const MAX_COUNT = 5

/**
 * Yields between runs. Restoring the rules comes first, then the options of a design, then the settings that give up the
 * least. `foundAfterEvents` is what it cost to find the failure.
 */
export function* findSafer(
  space: SearchSpace,
  run: FailingRun,
  designs: readonly DesignChange[],
  foundAfterEvents: number,
): Generator<void, SaferCandidate | null> {
  const meter = { runs: 0, events: 0 }
  const dice = diceFrom(space.seed, 'safer')
  const events = Math.min(MAX_RECHECK_EVENTS, Math.max(MIN_RECHECK_EVENTS, RECHECK_FACTOR * foundAfterEvents))
  for (const candidate of listCandidates(run, designs, meter)) {
    if (meter.events > BASE_EVENTS + 2 * events) break
    const outcome = runSafely(candidate, run, meter)
    yield
    if (outcome === null) continue
    const isRestored = candidate.restoredRules.length > 0
    // A search of a whole system asks what a rule is for. Its faults are unlimited, so no configuration survives them.
    if (isRestored && space.fixed === null) return { ...candidate, outcome }
    const goal = widenGoal(space.sim, run.failure, isRestored)
    const { target } = run.failure
    const recheck = { ...space, fixed: candidate, rules: [], target, goal, fallback: null }
    if (!(yield* breaksAgain(recheck, run, events, dice, meter))) return { ...candidate, outcome }
  }
  return null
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
    const edited = { ...document, v: 5, line: changed.scenario.line!, grammar: 2 } as const
    yield { ...same, place: changed, document: edited, designChange: change }
  }
  const settings = settingsOf(place, document.settings)
  const toCandidate = ({ changes, givesUp }: RankedChange) => {
    const changed = { ...document, settings: changedSettings(place, { ...settings, ...changes }) }
    return { ...same, document: changed, changes, givesUp }
  }
  const fingerprintOf = (change: RankedChange) =>
    runToHorizon(toCandidate(change), wholeRun(run), meter).fingerprint()
  for (const change of rankChanges(place.sim, settings)) {
    // The faults exceeded what the protocol tolerates. Without a further guarantee, a setting only shifts the timing.
    if (run.failure.target === 'guarantee' && change.gains.length === 0) continue
    // Half of a pair is dropped if the run is the same without it. A search could not decide that: R = 2 alone is
    // unsafe, but often survives one.
    const whole = change.parts && fingerprintOf(change)
    const half = change.parts?.find((part) => fingerprintOf(part) === whole)
    if (half !== undefined) yield toCandidate(half)
    yield toCandidate(change)
  }
}

/** Any broken guarantee, and any harm of the same sort. A setting can waive a guarantee, which leaves only its harm. */
function widenGoal({ invariants }: Sim, { target, id }: Failure, isRestored: boolean): Goal {
  if (target === 'guarantee')
    return { targets: isRestored ? [target] : [target, 'lostWrite', 'duplicate', 'staleRead'], ids: null }
  // A fix for one outage need not remove every single point of failure.
  const ids = target === 'outage' ? [id, 'outage', ...invariants.map((each) => each.id)] : null
  return { targets: ['guarantee', target], ids }
}

/** Null if the failure is still there, or a guarantee breaks instead. */
function runSafely(candidate: Candidate, run: FailingRun, meter: Meter): RunOutcome | null {
  const goal = goalOf(run.failure)
  const { untilUs, maxEvents } = wholeRun(run)
  const world = runToHorizon(
    candidate,
    { untilUs: Math.max(untilUs, SAFER_TIME_FACTOR * run.endUs), maxEvents },
    meter,
  )
  const anyOutage = { ...goal, ids: goal.ids && [...goal.ids, 'outage', SINGLE_POINT] }
  if (world.violations.length > 0 || detectFailure(anyOutage, candidate, world) !== null) return null
  return measureOutcome(candidate.place.sim, world).outcome
}

/** Alternates runs aimed at the same failure with ordinary attempts, since another protocol has other key events. */
function* breaksAgain(
  space: SearchSpace & { readonly fixed: Candidate },
  original: FailingRun,
  events: number,
  dice: Dice,
  meter: Meter,
): Generator<void, boolean> {
  const { goal, fixed } = space
  const untilEvents = meter.events + events
  for (let attempt = 0; attempt < MIN_RECHECK_ATTEMPTS || meter.events < untilEvents; attempt++, yield) {
    if (runAttempt(space, attempt, meter) !== null) return true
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
  /** The halves of a change of two settings. */
  readonly parts?: readonly RankedChange[]
  readonly changes: Settings
  readonly gains: readonly string[]
  readonly givesUp: readonly string[]
}

/**
 * Every other choice and switch, and any change of one or two settings under which a further guarantee applies. Among
 * equals the one closest to the system's defaults is first, which is R = W = 2 and not W = 3.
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
  const useful = singles.filter(({ spec, gains }) => isDiscrete(spec) || gains.length > 0)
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
  // One copy satisfies any quorum rule, but is no safer.
  const counts = Array.from({ length: MAX_COUNT }, (_, i) => i + 1).filter(
    (n) => n >= spec.default && n <= spec.max,
  )
  return [...new Set([spec.default, ...counts])]
}
