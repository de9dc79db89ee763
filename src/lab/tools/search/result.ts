// Builds the result of a finished search: documents, links and text.

import type { RunDocument } from '../../../document/document.ts'
import { writeLink } from '../../../document/links/link.ts'
import type { Settings } from '../../../engine/process.ts'
import { createWorld } from '../../../engine/world.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { settingText } from '../../../kit/system/settingText.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { AccountBuilder, loadSystem, lookAheadOf } from '../../explain/account/account.ts'
import { type FindingLog, isSafetyHarm } from '../../explain/account/findings.ts'
import { type Account, type AccountLine, withoutFuture } from '../../explain/account/picture.ts'
import { RuleComparison, type RuleEffect } from '../../explain/account/ruleEffect.ts'
import { nameChanges } from '../../explain/account/settingNames.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { Timeline } from '../../run/timeline/timeline.ts'
import { applyLabels } from '../../run/words/labels.ts'
import { describeEffort } from './effort.ts'
import { listFailureEvidence } from './evidence.ts'
import { listLeadUp } from './leadUp.ts'
import type { FailingRun, Meter } from './replay.ts'
import { SAFER_TIME_FACTOR, type SaferCandidate } from './safer.ts'
import { type Candidate, toDocument, toSpec } from './schedule.ts'
import { createFailureScript, createSaferScript } from './scripts.ts'
import { settingsOf } from './setups.ts'
import type { SearchSpace } from './space.ts'
import type { FailureFound, SaferRun, SettingChange } from './types.ts'
import { writeWalkthrough } from './walkthrough.ts'

export async function reportFailure(
  space: SearchSpace,
  found: FailingRun,
  tried: Meter,
): Promise<FailureFound> {
  const run = rewindToHarm(found)
  const document = withPlayhead(run, run.endUs, run.events)
  const { account, log, timeline } = await explainRun(run, { us: run.endUs, row: run.events - 1 })
  const leadUp = listLeadUp(run.failure, account, log, listFailureEvidence(run, timeline, log))
  const ruleEffect = findRuleEffect(run)
  const mechanism = findMechanism(run, log) ?? explainOutage(run, account)
  return {
    found: true,
    link: await writeLink(document, [space.sim]),
    walkthrough: await writeWalkthrough(
      run,
      document,
      account,
      { ...createFailureScript(run), ruleEffect, mechanism },
      leadUp,
    ),
    interventions: run.moves.length,
    events: run.events,
    failure: run.failure,
    settings: space.fixed === null ? describeSettings(space.sim, document.settings) : [],
    note: hasAddedWorkload(space, run) ? 'The workload was off, so the search turned it on.' : null,
    mechanism: mechanism ?? null,
    account,
    leadUp,
    ruleEffect,
    safer: null,
    tried: describeEffort(space, tried),
    document,
  }
}

/** An anomaly counts only once every fault has ended, when the cluster may look healthy again. */
function rewindToHarm(run: FailingRun): FailingRun {
  const { target, id, event } = run.failure
  if (target !== 'anomaly' || event >= run.events) return run
  const world = createWorld(toSpec(run))
  while (world.rows < event && world.step(run.endUs));
  const { harms } = measureOutcome(run.place.sim, world).outcome
  const isComplete = harms.some(({ kind, text }) => kind === id && text === run.failure.text)
  return isComplete ? { ...run, events: world.rows, endUs: world.nowUs } : run
}

function findMechanism({ place, failure }: FailingRun, { topics }: FindingLog): string | undefined {
  const harm = [...topics.values()]
    .flatMap(({ items }) => items)
    .find((each) => each.row === failure.event - 1 && each.mechanism && isSafetyHarm(each))
  return harm && applyLabels(place, { text: harm.mechanism! }).text
}

/** Why the first request of an outage failed or, if none did, why the first was late. */
function explainOutage({ failure }: FailingRun, { actions }: Account): string | undefined {
  if (failure.target !== 'outage') return undefined
  const harms = actions
    .flatMap(({ consequences }) => consequences)
    .filter(({ count, mechanism }) => count && mechanism)
  return (harms.find(({ topic }) => topic === 'errors') ?? harms[0])?.mechanism?.split('\n')[0]
}

function hasAddedWorkload({ trafficEveryUs }: SearchSpace, { place, document }: Candidate): boolean {
  return trafficEveryUs !== null && settingsOf(place, document.settings).workloadEveryUs !== 0
}

/**
 * Returns the candidate's document with its playhead at `untilUs` or after `maxEvents` events, whichever comes first.
 */
export function withPlayhead(
  candidate: Candidate,
  untilUs: number,
  maxEvents = Number.POSITIVE_INFINITY,
): RunDocument {
  const world = createWorld(toSpec(candidate))
  while (world.rows < maxEvents && world.step(untilUs));
  return { ...toDocument(candidate), at: { us: untilUs, row: world.row }, fingerprint: world.fingerprint() }
}

/** Returns the "What happened" summary that the page would show with its playhead at this position. */
export async function narrateRun(candidate: Candidate, playhead: Playhead): Promise<Account> {
  return (await explainRun(candidate, playhead)).account
}

async function explainRun(candidate: Candidate, playhead: Playhead) {
  const spec = toSpec(candidate)
  const timeline = new Timeline(spec)
  timeline.extendTo(playhead.us)
  const builder = new AccountBuilder(await loadSystem(candidate.place.sim, spec), {
    timeline,
    plannedIds: new Set(),
    isCounterexample: true,
  })
  const account = withoutFuture(builder.build(playhead, lookAheadOf(playhead)), playhead.row)
  return { account: applyLabels(candidate.place, account), log: builder.blame.log, timeline }
}

export async function reportSafer(safer: SaferCandidate, run: FailingRun): Promise<SaferRun> {
  const { endUs } = run
  const { place, restoredRules, outcome } = safer
  const { sim } = place
  const settings = safer.designChange ? [safer.designChange] : describeSettings(sim, safer.changes)
  const document = withPlayhead(safer, endUs)
  const rules = restoredRules.length === 1 ? 'the rule restored' : 'the rules restored'
  const title = `With ${settings.length === 0 ? rules : await nameSaferSettings(safer)}`
  const givesUp = sim.invariants.filter(({ id }) => safer.givesUp.includes(id)).map(({ title }) => title)
  // A safer configuration often has higher latency, so let its walkthrough cover more simulated time.
  const told = withPlayhead(safer, Math.floor(SAFER_TIME_FACTOR * endUs))
  const account = await narrateRun(safer, { us: told.at!.us, row: told.at!.row! })
  const script = createSaferScript(run, title, givesUp, await describeGain(safer, run))
  return {
    title,
    settings,
    restoredRules,
    givesUp,
    link: await writeLink(document, [sim]),
    walkthrough: await writeWalkthrough(safer, told, account, {
      ...script,
      ruleEffect: findRestoredEffect(safer, run),
    }),
    outcome,
    document,
  }
}

/** The sandbox's statement of what the safer settings guarantee. Empty if the failing settings have the same one. */
async function describeGain(safer: SaferCandidate, run: FailingRun): Promise<string> {
  const { guarantee } = (await loadSystem(safer.place.sim, toSpec(safer))).sandbox
  if (typeof guarantee !== 'function') return ''
  const [gained, before] = [safer, run].map((each) =>
    guarantee(toSpec(each).settings, each.place.scenario.topology),
  )
  return gained === before ? '' : gained!
}

/** The two runs are the same until the rule first acts. */
function findRestoredEffect({ restoredRules }: SaferCandidate, run: FailingRun): AccountLine | null {
  const effect = restoredRules.length > 0 ? compareRules(run) : null
  return effect?.instead
    ? { row: effect.row, atUs: effect.atUs, text: `The rule acts here: ${effect.instead}` }
    : null
}

function compareRules(run: FailingRun): RuleEffect | null {
  if (run.document.broken.length === 0) return null
  return new RuleComparison(run.place.sim, toSpec(run)).findUntil({ row: run.events - 1, us: run.endUs })
}

async function nameSaferSettings(safer: SaferCandidate): Promise<string> {
  if (safer.designChange) return safer.designChange.text
  const spec = toSpec(safer)
  return nameChanges(await loadSystem(safer.place.sim, spec), spec, safer.changes)
}

function describeSettings(sim: Sim, settings: Settings): SettingChange[] {
  return sim.settings
    .filter(({ key }) => key in settings)
    .map((spec) => {
      const { key, title } = spec
      const value = settings[key]!
      const shown = spec.type === 'choice' ? `“${settingText(spec, value)}”` : settingText(spec, value)
      return { key, title, value, text: `“${title}” set to ${shown}` }
    })
}

function findRuleEffect(run: FailingRun): AccountLine | null {
  const effect = compareRules(run)
  if (effect === null) return null
  const { text, instead, row, atUs } = effect
  const told = instead
    ? `${text}. With the rule enabled: ${instead}`
    : `${nameRules(run)} first changes the run here: ${text}`
  return { text: told, row, atUs }
}

function nameRules({ place, document: { broken } }: FailingRun): string {
  const rule = broken.length === 1 ? place.sim.rules.find(({ id }) => id === broken[0]) : undefined
  return rule ? `The bug “${rule.title}”` : 'A disabled rule'
}
