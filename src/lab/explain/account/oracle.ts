// Finds the action that caused a finding by rerunning without that action. Actions are removed one by one, latest
// first, until the finding no longer occurs. If the finding needs several actions together, the last of those actions
// is blamed (for example, the crash that leaves the cluster without a majority). If any one action would be enough, the
// earliest action is blamed. No action is blamed for something that would have happened anyway.

import { type Action, isEndedBy, isRandomFault, isRepair } from './actions.ts'
import { type FindingLog, isSameRequest, type Request } from './findings.ts'
import { SECOND_US } from './replay.ts'
import type { System } from './requestWatch.ts'
import { Reruns, type Subject } from './reruns.ts'

/** Any change shifts latencies, so the same event may occur this much earlier or later in a rerun. */
export const TOLERANCE_US = 3 * SECOND_US
/**
 * Salts for two extra reruns with different random numbers, used if the system was already unhealthy before the action.
 */
const SALTS = ['first', 'second']

export interface Question {
  readonly topic: string
  readonly seenUs: number
  readonly logsEveryNote?: boolean
  /** Actions before this time are too old to remove from a rerun. Their faults are healed at this time instead. */
  readonly startUs: number
  /**
   * True if a request failed or was delayed while the system could not make progress. The cause is then the action that
   * blocked the system.
   */
  readonly isStuck: boolean
  /** If set, the rerun checks whether this specific request is still affected, instead of comparing rates. */
  readonly harmed?: Request | undefined
  /** Returns how often the finding occurred in the actual run from `fromUs` until `seenUs`. */
  readonly countSince: (fromUs: number) => number
  /** Returns the background rate of the finding before the action, per µs. */
  readonly baseRate: (action: Action) => number
  /** Returns true if clients were already seeing failures before the action. */
  readonly wasHarmful: (action: Action) => boolean
}

export class Oracle {
  readonly reruns: Reruns
  readonly aheadUs: number
  /** Salts for the reruns that look for a rare harm in a run without faults. */
  readonly rareSalts: readonly string[]
  private readonly salts: readonly string[]
  private actions: readonly Action[] = []

  constructor(system: System) {
    this.reruns = new Reruns(system)
    // Systems that sample their requests run under heavy load. Their reruns are costly, and one short rerun has enough
    // requests to estimate a rate.
    this.aheadUs = system.isSampled ? SECOND_US : TOLERANCE_US
    this.salts = system.isSampled ? [] : SALTS
    this.rareSalts = system.isSampled ? [] : [...SALTS, 'third', 'fourth', 'fifth', 'sixth']
  }

  setSubject(subject: Subject): void {
    this.actions = subject.actions
    this.reruns.setSubject(subject)
  }

  /**
   * Returns the action that caused the finding, or null. `suspects` must be in time order. A rerun without a suspect
   * also omits later actions, except client requests and repairs of earlier faults.
   */
  findCause(question: Question, suspects: readonly Action[]): Action | null {
    let excused: readonly Action[] = []
    let isChancy = false
    for (const suspect of [...suspects].reverse()) {
      if (excused.includes(suspect)) continue
      if (!isRepair(suspect) && this.isBlocking(question, suspect, excused)) return suspect
      if (this.happensWithout(question, suspect, excused)) continue
      // A repair is not the cause if the finding still occurs in a rerun without both the repair and the fault that it
      // ended. For harm that preceded the fault, this also holds if the fault is older than the suspects.
      const isTested = (fault: Action) => suspects.includes(fault) || question.baseRate(fault) > 0
      const repaired = isRepair(suspect)
        ? this.actions.filter((each) => isEndedBy(each, suspect) && isTested(each))
        : []
      if (repaired.length > 0 && this.happensWithout(question, suspect, [...excused, ...repaired])) {
        excused = [...excused, ...repaired]
        continue
      }
      if (question.harmed !== undefined) return suspect
      isChancy ||= this.faultsBefore(suspect).length > 0 || question.wasHarmful(suspect)
      if (!isChancy || !this.happensByChance(question, suspect, excused)) return suspect
    }
    return null
  }

  /**
   * Returns the findings of a rerun without `suspect` and without later actions, except client requests and repairs of
   * earlier faults.
   */
  logWithout(suspect: Action, untilUs: number): FindingLog {
    return this.reruns.run({ suspect, excused: [], startUs: 0, salt: null }, untilUs)
  }

  private isBlocking(
    { isStuck, seenUs, startUs, logsEveryNote }: Question,
    suspect: Action,
    excused: readonly Action[],
  ): boolean {
    if (!isStuck) return false
    const variant = { suspect, excused, startUs, salt: null, logsEveryNote }
    const untilUs = seenUs + this.aheadUs
    const ticks = this.reruns
      .run(variant, untilUs)
      .ticks.between(Math.max(suspect.atUs, seenUs - SECOND_US), untilUs)
    return ticks.every(({ stuck }) => stuck.length === 0)
  }

  private happensWithout(question: Question, suspect: Action, excused: readonly Action[]): boolean {
    const { topic, seenUs, startUs, logsEveryNote, harmed } = question
    if (harmed !== undefined) {
      const untilUs = seenUs + this.aheadUs
      const { topics } = this.reruns.run({ suspect, excused, startUs, salt: null, logsEveryNote }, untilUs)
      const harms = topics.get(topic)?.between(harmed.invokedUs, untilUs) ?? []
      return harms.some((each) => isSameRequest(each.harmed, harmed))
    }
    const recentUs = Math.max(suspect.atUs, seenUs - TOLERANCE_US)
    const actual = question.countSince(recentUs)
    return (
      isWithinExpected(actual, question.baseRate(suspect) * TOLERANCE_US) ||
      isWithinExpected(actual, this.count(question, suspect, excused, null, recentUs, seenUs + SECOND_US)) ||
      this.isExpected(question, suspect, excused, null)
    )
  }

  /**
   * Repeats the rerun with other random numbers. An unhealthy system is sensitive to timing, so a single rerun may have
   * avoided the finding by luck.
   */
  private happensByChance(question: Question, suspect: Action, excused: readonly Action[]): boolean {
    return this.salts.some((salt) => this.isExpected(question, suspect, excused, salt))
  }

  /** True if the finding's recent count in the actual run is statistically consistent with its rate in the rerun. */
  private isExpected(
    question: Question,
    suspect: Action,
    excused: readonly Action[],
    salt: string | null,
  ): boolean {
    const { seenUs } = question
    const recentUs = Math.max(suspect.atUs, seenUs - TOLERANCE_US)
    // If no fault precedes the suspect, or a preceding fault is random, findings can occur at any time, so count them
    // from the suspect onwards. Otherwise the preceding faults act at specific times, so count from `recentUs`.
    const faults = this.faultsBefore(suspect)
    const isRandom = faults.length === 0 || faults.some(isRandomFault)
    const fromUs = isRandom ? Math.max(suspect.atUs, question.startUs) : recentUs
    const untilUs = seenUs + this.aheadUs
    const count = this.count(question, suspect, excused, salt, fromUs, untilUs)
    return isWithinExpected(
      question.countSince(recentUs),
      scale(count, (seenUs - recentUs) / (untilUs - fromUs)),
    )
  }

  private faultsBefore(suspect: Action): readonly Action[] {
    return this.actions
      .slice(0, this.actions.indexOf(suspect))
      .filter(({ untilUs }) => untilUs > suspect.atUs)
  }

  private count(
    { topic, seenUs, startUs, logsEveryNote }: Question,
    suspect: Action,
    excused: readonly Action[],
    salt: string | null,
    fromUs: number,
    untilUs: number,
  ): number {
    const variant = { suspect, excused, startUs, salt, logsEveryNote }
    const log = this.reruns.run(variant, untilUs)
    const count = log.countBetween(topic, fromUs, untilUs)
    const repair = this.actions.find((each) => isRepair(each) && seenUs < each.atUs && each.atUs < untilUs)
    if (repair === undefined || log.countBetween(topic, repair.atUs, untilUs) === 0) return count
    // A later repair can cause such a finding by itself, as a heal causes an election. That does not clear the suspect.
    const unrepaired = this.reruns.run({ ...variant, omitRepairsFromUs: repair.atUs }, untilUs)
    return Math.min(count, unrepaired.countBetween(topic, fromUs, untilUs))
  }
}

/**
 * Scales a count to a shorter period, which is the fraction `share` of the original period. A nonzero count never
 * scales to less than 1.
 */
function scale(count: number, share: number): number {
  return count === 0 ? 0 : Math.max(1, count * share)
}

/** True if `actual` is at most three standard deviations above `expected`, assuming Poisson arrivals. */
export function isWithinExpected(actual: number, expected: number): boolean {
  return expected > 0 && actual <= expected + 3 * Math.sqrt(expected) + 0.5
}
