// Attributes each finding of the actual run to the action that caused the finding. The analysis is incremental: it
// resumes where it stopped, and after an edit of the run it discards only the results that the edit can affect.

import type { World } from '../../../engine/world.ts'
import { firstChangeUs } from '../../run/timeline/timeline.ts'
import { type Action, isClientCommand, isRepair, isSlight, lastsPast } from './actions.ts'
import { isAuditDue, SUSPECT_WINDOW_US } from './auditSchedule.ts'
import { isAtInitialRate, measureBaseRate, wasHarmfulBefore } from './baseline.ts'
import { preferCited } from './citedFaults.ts'
import { findCauseOfBacklog, findContinuedCause, findOngoingFailureCause } from './continuedCause.ts'
import { happensByChance } from './faultSets.ts'
import { type Finding, FindingLog, requestHarmOf, Series, TICK_US } from './findings.ts'
import { Oracle, type Question, TOLERANCE_US } from './oracle.ts'
import { findFaultBehind } from './repairCause.ts'
import { Replay, SECOND_US, secondBefore } from './replay.ts'
import {
  findOutageCause,
  findRequestCause,
  hasBlocked,
  isAfterRecovery,
  isStatedReason,
  isUnhindered,
} from './requestCause.ts'
import type { System } from './requestWatch.ts'
import { MAX_RERUN_US, type Subject } from './reruns.ts'
import { findCloserAction, findNeededFault, isInevitable, recursWithout } from './sameHarm.ts'
import { findFirstStep } from './steps.ts'
import { dropMitigations, findSuspects, findSuspectsAt, listPastSuspects } from './suspects.ts'
import {
  canInheritSeries,
  continuesSeries,
  findBacklogCause,
  findBurstStartUs,
  findUnderlyingLoss,
  isBackgroundNoise,
  isInBaseline,
  isRare,
} from './underLoad.ts'

/**
 * The keys in `Blame.effects` for failures that occur without any fault, and for failures whose cause was not found.
 */
export const NO_FAULT = ' no fault'
export const UNTRACED = ' untraced'

export class Blame {
  readonly log = new FindingLog()
  readonly oracle: Oracle
  /** The findings that each action caused, by action id and then by topic. */
  readonly effects = new Map<string, Map<string, Series>>()
  readonly system: System
  private subject: Subject
  suspects: readonly Action[] = []
  private replay: Replay | null = null
  private replayFromUs = 0
  private judgedUs = -1
  /** Maps each topic to the causes of its findings so far, as one action id (or null) per finding. */
  private readonly causes = new Map<string, (string | null)[]>()
  /** Cached base rates, by action and topic. A base rate depends only on events before the action. */
  private readonly baseRates = new Map<string, number>()

  constructor(system: System, subject: Subject) {
    this.system = system
    this.subject = subject
    this.oracle = new Oracle(system)
    this.setSubject(subject)
  }

  get spec(): Subject['spec'] {
    return this.subject.spec
  }

  /**
   * Switches to a run with the same initial state but possibly different interventions. Returns the time after which
   * the attribution of findings may have changed.
   */
  setSubject(subject: Subject): number {
    const { spec } = this.subject
    const changeUs =
      spec === subject.spec ? null : firstChangeUs(spec.interventions, subject.spec.interventions)
    // Reruns keep the client requests, and continue for up to `TOLERANCE_US` after each finding. Changing an
    // intervention therefore also invalidates the results from up to `TOLERANCE_US` before it.
    const staleUs = changeUs === null ? Number.POSITIVE_INFINITY : changeUs - TOLERANCE_US - 1
    const before = this.subject.actions
    this.subject = subject
    this.suspects = subject.actions.filter(({ isRequest }) => !isRequest)
    if (changeUs !== null) this.rewind(before, changeUs, staleUs)
    this.oracle.setSubject(subject)
    return staleUs
  }

  /**
   * Replays until `us`, and then continues toward `aheadUs` with a budget of `maxRows` further events. Returns the time
   * reached.
   */
  advanceTo(us: number, aheadUs = us, maxRows = 0): number {
    const { spec, starts } = this.subject
    const fromUs = this.replayFromUs
    this.replay ??= new Replay(
      this.system,
      {
        spec,
        start: starts.find(fromUs),
        fromUs,
        isAuditDue: (at) => isAuditDue(this.subject.actions, at),
        explainsWaits: true,
      },
      this.log,
    )
    const { replay } = this
    const keepRecent = (world: World, at: number) => at > us - SUSPECT_WINDOW_US && starts.keep(world, at)
    replay.advanceTo(us, keepRecent)
    const enoughRows = this.rowAt(us) + maxRows
    let untilUs = us
    while (untilUs < aheadUs && this.rowAt(untilUs) < enoughRows) {
      untilUs = Math.min(aheadUs, untilUs + SECOND_US)
      replay.advanceTo(untilUs, keepRecent)
    }
    // Advance all topics (kinds of finding) together, one tick at a time, because they share the same reruns.
    while (this.judgedUs < untilUs) {
      this.judgedUs = Math.min(untilUs, this.judgedUs + TICK_US)
      for (const [topic, series] of this.log.topics) this.judge(topic, series, this.judgedUs)
    }
    return untilUs
  }

  /**
   * Returns the action that caused finding number `index` of `topic`. Null if the finding has no cause or has not been
   * analyzed yet.
   */
  causeOf(topic: string, index: number): Action | null {
    const id = this.causes.get(topic)?.[index]
    return this.suspects.find((action) => action.id === id) ?? null
  }

  /** Finds the action that caused an event that is not tracked as a `Finding`, such as an arbitrary note. */
  findCause(
    about: Pick<Question, 'topic' | 'seenUs' | 'logsEveryNote' | 'countSince'>,
    row: number,
  ): Action | null {
    const { recent, older, startUs } = findSuspectsAt(this, row, about.seenUs)
    const question = { ...about, startUs, isStuck: false, baseRate: () => 0, wasHarmful: () => false }
    return this.oracle.findCause(question, [...older, ...recent])
  }

  private rowAt(us: number): number {
    return this.log.tickAt(us)?.row ?? 0
  }

  private rewind(before: readonly Action[], changeUs: number, staleUs: number): void {
    // Step back to a time at which both the old run and the new run are due for a periodic audit, and resume the replay
    // there.
    let fromUs = Math.min(secondBefore(changeUs), Math.max(0, this.replay?.untilUs ?? this.replayFromUs))
    while (!isAuditDue(before, fromUs) || !isAuditDue(this.subject.actions, fromUs)) fromUs -= SECOND_US
    this.replay = null
    this.replayFromUs = fromUs
    const keptUs = fromUs === 0 ? -1 : fromUs
    this.log.dropAfter(keptUs)
    this.subject.starts.dropAfter(keptUs)
    this.baseRates.clear()
    const judgedUs = Math.max(-1, Math.min(keptUs, staleUs, this.judgedUs))
    this.judgedUs = judgedUs
    for (const [topic, causes] of this.causes) causes.splice(this.log.topics.get(topic)!.lengthAt(judgedUs))
    for (const topics of this.effects.values())
      for (const series of topics.values()) series.dropAfter(judgedUs)
  }

  private judge(topic: string, series: Series, untilUs: number): void {
    if (!this.causes.has(topic)) this.causes.set(topic, [])
    const causes = this.causes.get(topic)!
    for (const length = series.lengthAt(untilUs); causes.length < length;) {
      const finding = series.items[causes.length]!
      const isUsual = isInBaseline(this.oracle, this.log, this.suspects, finding)
      const own = isUsual
        ? null
        : (this.blame(finding, series, causes.length) ??
          this.causeOfOutage(finding) ??
          findCauseOfBacklog(this, finding))
      const cause = own && (this.causeOfAnomaly(finding, own) ?? this.causeOfFirstStep(finding, own) ?? own)
      causes.push(cause?.id ?? null)
      if (cause !== null && isAfterRecovery(this.log, cause, finding))
        this.effectsOf(cause.id, topic).add({ ...finding, isAfterRecovery: true })
      else if (cause !== null) this.effectsOf(cause.id, topic).add(finding)
      else if (finding.tone === 'harm')
        this.effectsOf(!isUsual && this.isUntraced(finding) ? UNTRACED : NO_FAULT, topic).add(finding)
    }
  }

  private causeOfOutage(finding: Finding): Action | null {
    const cause = findOutageCause(this, this.suspects, finding)
    return cause && recursWithout(this.oracle.reruns, cause, finding) ? null : cause
  }

  private judgeNow(finding: Finding): Action | null {
    const series = this.log.topics.get(finding.topic)!
    this.judge(finding.topic, series, finding.seenUs)
    return this.causeOf(finding.topic, series.items.lastIndexOf(finding))
  }

  /** An event that is itself a harm, such as a wrongful declaration of death, has the cause of that harm. */
  private causeOfAnomaly(event: Finding, own: Action): Action | null {
    if (!event.note || event.fault !== undefined || own.untilUs === own.atUs || event.atUs === own.atUs)
      return null
    const [harm] = this.log.listAnomaliesAt(event)
    return harm === undefined ? null : preferCited(this.suspects, this.judgeNow(harm), harm)
  }

  private causeOfFirstStep(step: Finding, own: Action): Action | null {
    const first = step.fault === undefined ? findFirstStep(this.log, this.suspects, step) : undefined
    if (first === undefined) return null
    const cause = this.judgeNow(first)
    // An incident that a fault began may be able to finish only because of a later repair.
    if (cause && isRepair(own) && cause.atUs < own.atUs) return null
    // A slight fault, or a scenario's own timer, may only have decided when the incident began.
    return cause && !isSlight(cause) && !cause.isPlanned ? cause : null
  }

  /** Harm that has been occurring without any fault does not become doubtful when the actions get too old to test. */
  private isUntraced(finding: Finding): boolean {
    const { topic, seenUs } = finding
    const ordinary = this.effects.get(NO_FAULT)?.get(topic)
    // An outage can interrupt the stale reads of a healthy system, and a rare harm has long pauses anyway.
    const isResumed =
      isRare(this.log, finding) ||
      (topic.startsWith('staleReads') && this.suspects.every((each) => !lastsPast(each, seenUs)))
    const isOngoing = ordinary?.countBetween(isResumed ? 0 : seenUs - TOLERANCE_US, seenUs)
    return (
      !isOngoing &&
      !isAtInitialRate(this.log, this.suspects, finding) &&
      listPastSuspects(this, finding) === null
    )
  }

  private blame(finding: Finding, series: Series, index: number): Action | null {
    const { topic, seenUs, row, sentUs } = finding
    if (sentUs !== undefined)
      return this.subject.actions.findLast((each) => isClientCommand(each) && each.atUs <= sentUs) ?? null
    if (finding.fault !== undefined)
      return (
        this.suspects.find(({ interventions }) => interventions.some(({ id }) => id === finding.fault)) ??
        null
      )
    const isEvent = finding.tone === 'event' && !finding.isCondition
    const own = isEvent && this.suspects.find(({ id }) => this.log.occurrences.get(id)?.row === row)
    if (own) return own
    const latestRepair = finding.isRecovery && findSuspects(this, finding).recent.findLast(isRepair)
    if (latestRepair) return latestRepair
    // A rerun without an action has no check at the action's time, so a condition that goes on keeps its cause.
    const isBetweenTicks = finding.isCondition && seenUs % TICK_US !== 0
    if (isBetweenTicks && seenUs - (series.items[index - 1]?.seenUs ?? -TICK_US) < TICK_US)
      return this.causeOf(topic, index - 1)
    const isOngoing = this.system.isSampled && continuesSeries(finding, series.items[index - 1])
    const ongoing = isOngoing ? this.causeOf(topic, index - 1) : null
    if (finding.size !== undefined) return this.blameBacklog(finding, series.items[index - 1], ongoing)
    if (ongoing !== null && lastsPast(ongoing, seenUs)) return ongoing
    const { recent, older, startUs } = dropMitigations(this, finding, findSuspects(this, finding))
    const burstUs = this.system.isSampled ? findBurstStartUs(finding, series) : 0
    const question: Question = {
      topic,
      seenUs,
      startUs,
      harmed: [...older, ...recent].some(({ isOnClient }) => isOnClient) ? undefined : finding.harmed,
      // Under load, a failure has its own mechanism, which need not be what blocks another part of the system.
      isStuck:
        requestHarmOf(finding) !== null &&
        !(this.system.isSampled && finding.mechanism) &&
        Boolean(this.log.tickAt(seenUs)?.stuck.length),
      countSince: (fromUs) =>
        series.total(index + 1) -
        series.total(Math.min(index, series.lengthAt(Math.max(fromUs, burstUs) - 1))),
      baseRate: (action) => this.baseRate(finding, series, action),
      wasHarmful: (action) => wasHarmfulBefore(this.log, action),
    }
    const cause =
      this.oracle.findCause(question, recent) ??
      (question.harmed ? null : findContinuedCause(this, finding, index, startUs)) ??
      this.oracle.findCause(question, older) ??
      this.findPastCause(finding, question) ??
      findOngoingFailureCause(this, finding, startUs)
    // A counted series that began without a cause would otherwise be counted from its middle.
    if (isOngoing && (ongoing || finding.tally) && cause && !canInheritSeries(cause, seenUs)) return ongoing
    if (
      cause === null ||
      (this.system.isSampled && isBackgroundNoise(this.oracle, this.suspects, cause, finding, question))
    )
      return null
    const fault = isRepair(cause) ? (findFaultBehind(this, this.suspects, cause, finding) ?? cause) : cause
    const suspects = [...older, ...recent]
    if (this.system.isSampled) return findUnderlyingLoss(this.oracle, suspects, fault, finding) ?? fault
    if (finding.tone !== 'harm' && !isEvent) return fault
    if (finding.isOrdinary && isInevitable(this.oracle.reruns, suspects, finding)) return null
    const owner = findCloserAction(this.oracle.reruns, suspects, fault, finding)
    // A cycle that began after a repair stays in one place.
    const previous = series.items[index - 1]?.subject === finding.subject && this.causeOf(topic, index - 1)
    if (owner !== undefined)
      return isEvent && previous && isRepair(previous) && previous.atUs > owner.atUs ? previous : owner
    const refined = requestHarmOf(finding) === null ? fault : this.refine(fault, suspects, finding)
    return refined && findNeededFault(this.oracle.reruns, suspects, refined, finding)
  }

  /** A backlog that goes on passes only to a later action, and only while it grows. */
  private blameBacklog(
    finding: Finding,
    previous: Finding | undefined,
    ongoing: Action | null,
  ): Action | null {
    if (ongoing !== null && finding.size! <= previous!.size!) return ongoing
    const later = findSuspects(this, finding).recent.filter(
      (each) => !isRepair(each) && each.atUs > (ongoing?.atUs ?? -1),
    )
    return findBacklogCause(this.oracle, later, finding) ?? ongoing
  }

  /** Checks the cause that the rates suggest against reruns of this particular request. */
  private refine(blamed: Action, suspects: readonly Action[], finding: Finding): Action | null {
    if (
      suspects.length === 1 &&
      !hasBlocked(blamed, finding) &&
      recursWithout(this.oracle.reruns, blamed, finding)
    )
      return null
    const cause = findRequestCause(this.log, this.oracle.reruns, suspects, blamed, finding)
    // A fault shifts the timing of everything after it, which can bring about an ordinary conflict or deadlock.
    const mayBeOrdinary =
      cause !== null &&
      !isStatedReason(cause, finding) &&
      (isAfterRecovery(this.log, cause, finding) || isUnhindered(this.log, suspects, finding))
    return mayBeOrdinary && finding.seenUs <= MAX_RERUN_US && happensByChance(this, this.suspects, [finding])
      ? null
      : cause
  }

  /**
   * Looks for the cause of a failure among the actions too old to be regular suspects, such as a healed fault that left
   * damage behind.
   */
  private findPastCause(finding: Finding, question: Question): Action | null {
    const past = finding.tone === 'harm' || finding.isDelayed ? listPastSuspects(this, finding) : null
    return past && this.oracle.findCause({ ...question, startUs: 0 }, past)
  }

  private baseRate(finding: Finding, series: Series, action: Action): number {
    const key = `${action.id} ${finding.topic}`
    if (!this.baseRates.has(key))
      this.baseRates.set(key, measureBaseRate(this.effects, this.suspects, finding, series, action))
    return this.baseRates.get(key)!
  }

  private effectsOf(id: string, topic: string): Series {
    if (!this.effects.has(id)) this.effects.set(id, new Map())
    const topics = this.effects.get(id)!
    if (!topics.has(topic)) topics.set(topic, new Series())
    return topics.get(topic)!
  }
}
