// Builds the account ("What happened") of a run. One builder serves a whole session and caches its findings, so each
// call only processes what is new.

import { MAX_RUN_TIME_US } from '../../../document/schema.ts'
import { firstWhere } from '../../../engine/firstWhere.ts'
import { createWorld } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'
import { createInterventionLookup, namesOf } from '../../run/words/narrate.ts'
import {
  type Action,
  countUserClients,
  groupActions,
  isClientCommand,
  isDegradation,
  isEndedBy,
  isPartition,
  isRepair,
} from './actions.ts'
import { describeAction } from './actionText.ts'
import { describeAftermath, describeLingering } from './aftermath.ts'
import { followBacklogs, listBuildups } from './backlogs.ts'
import { Blame } from './blame.ts'
import { addCauses } from './causes.ts'
import { describeCircumstances } from './circumstances.ts'
import { type Horizon, listEvents, type Ranked, selectLines } from './consequences.ts'
import { compareWithControl } from './controlRun.ts'
import { defaultWords } from './defaultWords.ts'
import { listEpisodes } from './episodes.ts'
import { describeFates, isFateToldBy } from './fates.ts'
import { VIOLATION } from './findings.ts'
import { HarmTally } from './harmLines.ts'
import { describeHeldUp } from './heldUp.ts'
import { findLatencyChange, type LatencyChange } from './latency.ts'
import { listLatencyRecovery } from './latencyRecovery.ts'
import { notBefore, setTense } from './lineTime.ts'
import { findLoadShift, type LoadShift } from './loadShift.ts'
import { addOtherHarms } from './otherHarms.ts'
import type { Account, ActionAccount, Consequence, ControlRun } from './picture.ts'
import { type PlacedHarm, placeHarms } from './placeHarms.ts'
import { describeQuiet } from './quietActions.ts'
import { listRecoveries } from './recovery.ts'
import { RECOVERY } from './recoveryText.ts'
import {
  describeIdleRule,
  describeRuleEffect,
  describeUnrepaired,
  mentionsRule,
  withRemarks,
} from './remarks.ts'
import { addLaterFaults, listRequestLines } from './requestLines.ts'
import type { System } from './requestWatch.ts'
import { RuleComparison, type RuleEffect } from './ruleEffect.ts'
import { StartPoints } from './startPoints.ts'
import {
  addEffect,
  findVerdict,
  isContradicted,
  isOutdated,
  qualifyVerdict,
  type Verdict,
} from './verdict.ts'

/** How far the account looks ahead of the playhead. Under heavy load, `MAX_ROWS_AHEAD` ends the lookahead sooner. */
const LOOKAHEAD_US = 3_000_000
const MAX_ROWS_AHEAD = 8_000
/** The search for a disabled rule's first step describes every event of two runs, which is slow. */
const MAX_COMPARED_ROWS = 10_000

export interface AccountedRun {
  readonly timeline: Pick<Timeline, 'spec' | 'marks' | 'trace'>
  /** The ids of the interventions that the user did not add. */
  readonly plannedIds: ReadonlySet<string>
  /**
   * Set if the caller itself reports the run's failure and the configuration that caused it. The "What happened"
   * account then omits both.
   */
  readonly isCounterexample?: boolean
}

interface Effects {
  readonly lines: readonly Consequence[]
  readonly control: ControlRun | null
}

export async function loadSystem(sim: Sim, spec: WorldSpec): Promise<System> {
  const words = (await sim.account?.()) ?? defaultWords(sim)
  const whyNot = await sim.whyNot()
  const sandbox = (await sim.sandbox?.()) ?? {}
  const { traffic, timeoutUs } = sim.outcome?.(createWorld(spec)) ?? {}
  return {
    sim,
    words,
    whyNot,
    sandbox,
    isSampled: traffic !== undefined,
    excusesWaits: timeoutUs !== undefined,
  }
}

export function lookAheadOf({ us }: Playhead): Playhead {
  return { row: Number.POSITIVE_INFINITY, us: us + LOOKAHEAD_US }
}

export class AccountBuilder {
  readonly system: System
  readonly blame: Blame
  private readonly starts = new StartPoints()
  private run: AccountedRun
  private spec: WorldSpec
  actions: readonly Action[]
  // Caches, keyed by action id.
  private readonly texts = new Map<string, string>()
  private readonly verdicts = new Map<string, Verdict>()
  readonly latencies = new Map<string, LatencyChange>()
  private readonly loadShifts = new Map<string, LoadShift>()
  /** The time of the line that reports each slowdown. */
  readonly slowdownsUs = new Map<string, number>()
  private ruleComparison: RuleComparison | null = null

  constructor(system: System, run: AccountedRun) {
    this.system = system
    this.run = run
    this.spec = run.timeline.spec
    this.actions = groupActions(system.sim, system.words, this.spec, run.plannedIds)
    this.blame = new Blame(system, { spec: this.spec, starts: this.starts, actions: this.actions })
    this.starts.checkpoints = run.timeline.marks
  }

  /** Switches the builder to the given run, which must have the same initial state as the previous run. */
  follow(run: AccountedRun): void {
    const { spec, marks } = run.timeline
    if (spec !== this.spec || run.plannedIds.size !== this.run.plannedIds.size) {
      this.actions = groupActions(this.system.sim, this.system.words, spec, run.plannedIds)
      this.texts.clear()
      this.ruleComparison = null
    }
    this.run = run
    this.spec = spec
    this.starts.checkpoints = marks
    const staleUs = this.blame.setSubject({ spec, starts: this.starts, actions: this.actions })
    for (const cache of [this.verdicts, this.latencies, this.loadShifts])
      for (const [id, { knownUs }] of cache) if (knownUs > staleUs) cache.delete(id)
  }

  /** Builds the "What happened" account at the playhead, including lines for future events up to `limit`. */
  build(playhead: Playhead, limit: Playhead): Account {
    const lastUs = this.blame.advanceTo(playhead.us, Math.min(limit.us, MAX_RUN_TIME_US), MAX_ROWS_AHEAD)
    const lastRow = limit.row
    const horizon = { playheadRow: playhead.row, playheadUs: playhead.us, lastRow, lastUs }
    const isVisible = ({ row, atUs }: Pick<Consequence, 'row' | 'atUs'>) => row <= lastRow && atUs <= lastUs
    const { items: ticks } = this.blame.log.ticks
    const now = ticks[firstWhere(ticks.length, (i) => ticks[i]!.row > playhead.row) - 1]
    const inTense = (line: Consequence) => setTense(this.blame, line, playhead, now)
    const requestLines = listRequestLines(this.actions, this.blame, this.system, playhead.row)
    const harms = placeHarms(this.blame, this.actions, new HarmTally(this.blame.log, horizon))
    const listEffects = this.prepareEffects(harms, [...requestLines.values()].flat(), playhead, horizon)
    const actions = this.actions.flatMap((action): ActionAccount[] => {
      const { id, isPlanned, interventions, ends } = action
      const occurrence = this.blame.log.occurrences.get(interventions.at(-1)!.id)
      if (action.isSetup || occurrence === undefined || !isVisible(occurrence)) return []
      const { row, atUs } = occurrence
      const replies = requestLines.get(id)
      const { lines, control } = replies
        ? {
            lines: this.run.isCounterexample ? replies : addLaterFaults(replies, action, this),
            control: null,
          }
        : listEffects(action)
      const consequences = lines.filter(isVisible).map((line) => inTense(notBefore(line, occurrence)))
      const ids = interventions.map((each) => each.id)
      const { kind } = interventions[0]!.do
      const entry = { id, ids, ends, kind, isPlanned, text: this.describe(action), row, atUs, consequences }
      return [control === null ? entry : { ...entry, control }]
    })
    if (this.run.isCounterexample) return { actions }
    const faults = actions.filter(({ id }) => !requestLines.has(id))
    const unrepaired = describeUnrepaired(
      this.blame,
      faults.findLast(({ row }) => row <= playhead.row),
      now,
    )
    const effect = this.findRuleEffect(lastUs)
    const changes = this.ruleComparison?.hasDivergedBy(lastUs) ? describeRuleEffect(this.blame, effect) : []
    const remarks = [...unrepaired.map(inTense), ...changes].filter(isVisible)
    const explain = (lines: readonly Consequence[]) =>
      addOtherHarms(this, withRemarks(actions, faults, lines), harms)
    const account = explain(remarks)
    if (this.spec.broken.length === 0 || faults.length === 0 || mentionsRule(account)) return account
    return explain([
      ...remarks,
      ...describeIdleRule(this.blame, effect, faults.at(-1)!, horizon).filter(isVisible),
    ])
  }

  private findRuleEffect(lastUs: number): RuleEffect | null {
    const { system, spec } = this
    if (spec.broken.length === 0 || system.isSampled) return null
    this.ruleComparison ??= new RuleComparison(system.sim, spec)
    return this.ruleComparison.findUntil({ row: MAX_COMPARED_ROWS, us: lastUs })
  }

  /** Returns a function that lists all lines of an action that is not a request. */
  private prepareEffects(
    harms: ReadonlyMap<string, readonly PlacedHarm[]>,
    replies: readonly Consequence[],
    playhead: Playhead,
    horizon: Horizon,
  ): (action: Action) => Effects {
    const findingsOf = ({ id }: Action) => harms.get(id)?.flatMap(({ visible }) => visible) ?? []
    const episodes = this.actions.flatMap((action) => listEpisodes(action, findingsOf(action), playhead))
    const recoveries = listRecoveries(this.blame, this.actions, episodes, playhead, horizon)
    // A write that takes effect only after a repair is listed under that repair.
    const fates = this.actions.flatMap((cause) =>
      describeFates(this.blame.log, findingsOf(cause), horizon).map((fate) => {
        const isBetween = (each: Action) =>
          isRepair(each) &&
          ((isEndedBy(cause, each) &&
            (fate.isAnswered ? recoveries.get(each.id)!.length > 0 : fate.line.row > fate.endRow)) ||
            fate.endRow < (this.blame.log.occurrences.get(each.id)?.row ?? -1)) &&
          (fate.isAnswered ? each.atUs < fate.line.atUs : each.atUs <= fate.line.atUs)
        const decider = this.actions.find(
          (each) =>
            each.untilUs > each.atUs && this.blame.log.occurrences.get(each.id)?.row === fate.line.row,
        )
        return { ...fate, owner: decider || (!fate.hadNoEffect && this.actions.findLast(isBetween)) || cause }
      }),
    )
    const buildups = listBuildups(this.blame, horizon)
    return (action) => {
      const followUps = [...recoveries.get(action.id)!, ...fates.filter(({ owner }) => owner === action)]
      const all = this.listEffects(action, this.listHarms(action, harms.get(action.id)), followUps, horizon)
      const lines = followBacklogs(this.blame, action, all, buildups).filter(
        (line) => !isFateToldBy(replies, line),
      )
      return this.run.isCounterexample
        ? { lines, control: null }
        : this.addContext(action, lines, harms, horizon)
    }
  }

  /** Adds how an action relates to the other actions and their harms. */
  private addContext(
    action: Action,
    own: readonly Consequence[],
    harms: ReadonlyMap<string, readonly PlacedHarm[]>,
    horizon: Horizon,
  ): Effects {
    const isRecoveryTold = isRepair(action) && own.some(({ topic }) => topic === RECOVERY)
    const control = isRecoveryTold ? null : compareWithControl(this, action, harms, horizon.playheadUs)
    const aftermath = [
      ...describeAftermath(this, action, harms, horizon.playheadUs),
      ...listLatencyRecovery(this.blame, this, action, own, horizon.lastUs),
    ]
    const quiet = describeQuiet(this, action, [...own, ...aftermath], harms, horizon, control)
    const isHarmful = control?.totals.some(({ count, without }) => count > without)
    const harmUs =
      quiet.find(({ topic, row }) => topic === 'part' && row <= horizon.playheadRow)?.atUs ??
      (isHarmful ? horizon.playheadUs : null)
    const kept =
      harmUs === null ? own : own.flatMap((line) => qualifyVerdict(line, harmUs, this.actions) ?? [])
    const lines = [
      ...describeCircumstances(this, action, own, this.run.timeline.trace),
      ...describeLingering(this, action, harms),
      ...[...kept, ...quiet].map((line) => addEffect(this.blame.log, action, line, horizon)),
      ...aftermath,
      ...[this.judge(this.loadShifts, findLoadShift, action, horizon.lastUs)?.line ?? []].flat(),
    ]
    return { lines: lines.sort((a, b) => a.row - b.row), control }
  }

  private listHarms(action: Action, harms: readonly PlacedHarm[] = []): readonly Consequence[] {
    if (this.run.isCounterexample)
      return harms.map(({ line }) => line).filter(({ topic }) => topic !== VIOLATION)
    return harms.map((harm) => addCauses(this, action, harm))
  }

  private listEffects(
    action: Action,
    harms: readonly Consequence[],
    followUps: readonly Ranked[],
    horizon: Horizon,
  ): readonly Consequence[] {
    const events = listEvents(
      this.blame.log,
      this.blame.effects.get(action.id) ?? new Map(),
      horizon,
      this.nextAfter(action)?.atUs ?? Number.POSITIVE_INFINITY,
    )
    const isHarmless = harms.length === 0
    const verdict = isHarmless ? this.judge(this.verdicts, findVerdict, action, horizon.lastUs) : null
    // After an outage, the rerun without the repair has too few answers to compare.
    const isComparable =
      (this.system.isSampled && !isRepair(action)) ||
      (isDegradation(action)
        ? harms.every(({ topic }) => topic !== 'errors' && topic !== 'slow')
        : isHarmless && followUps.length === 0)
    const change = isComparable ? this.judge(this.latencies, findLatencyChange, action, horizon.lastUs) : null
    const heldUp = change?.isSlowdown ? null : describeHeldUp(this.blame, action, horizon)
    if (change && (change.isSlowdown || heldUp))
      this.slowdownsUs.set(action.id, change.line?.atUs ?? change.knownUs)
    else this.slowdownsUs.delete(action.id)
    const isSuperseded =
      verdict === null ||
      (verdict.line.tone === 'stuck' && events.some(({ line }) => line.tone === 'stuck')) ||
      ((verdict.isEarly || isClientCommand(action)) && events.length > 0) ||
      (verdict.line.tone === 'safe' &&
        (followUps.length > 0 || isOutdated(this.blame.log, verdict, this.nextAfter(action), horizon)))
    const closing = [isSuperseded ? [] : verdict.line, change?.line ?? []]
      .flat()
      .map((line) => ({ line, rank: 2 }))
    const ranked = [...events, ...followUps, ...closing, ...(heldUp ? [{ line: heldUp, rank: 5 }] : [])]
    if (!isContradicted(this.blame.log, action, this.nextAfter(action), horizon))
      return selectLines(harms, ranked)
    const unassured = ranked.flatMap(({ line, rank }): Ranked[] => {
      if (line.tone !== 'safe') return [{ line, rank }]
      return line.topic === RECOVERY ? [{ line: { ...line, tone: 'event' }, rank }] : []
    })
    return selectLines(harms, unassured)
  }

  private nextAfter(action: Action): Action | undefined {
    return this.actions.slice(this.actions.indexOf(action) + 1).find(({ isRequest }) => !isRequest)
  }

  /** Returns a conclusion about an action, from the cache if it has one. Null if it is too early for the conclusion. */
  private judge<Result extends { readonly knownUs: number }>(
    cache: Map<string, Result>,
    find: (blame: Blame, action: Action, next: Action | undefined, lastUs: number) => Result | null,
    action: Action,
    lastUs: number,
  ): Result | null {
    const result = cache.get(action.id) ?? find(this.blame, action, this.nextAfter(action), lastUs)
    if (result !== null) cache.set(action.id, result)
    return result !== null && result.knownUs <= lastUs ? result : null
  }

  readonly describe = (action: Action): string => {
    if (!this.texts.has(action.id)) {
      const { sim, words } = this.system
      const names = namesOf({ sim, interventionOf: createInterventionLookup(this.spec.interventions, []) })
      const { roles, down } = this.blame.log.occurrences.get(action.id)!
      this.texts.set(
        action.id,
        describeAction(action, {
          words,
          names,
          isRequest: action.isRequest,
          isOtherCutActive: this.actions.some(
            (each) => isPartition(each) && each.atUs < action.atUs && action.atUs < each.untilUs,
          ),
          hasOtherClient: countUserClients(this.actions) > 1,
          nodes: this.spec.nodes,
          servers: sim.servers,
          roles,
          down,
        }),
      )
    }
    return this.texts.get(action.id)!
  }
}
