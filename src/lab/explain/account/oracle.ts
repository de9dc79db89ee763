// Finds the action that caused something, by rerunning without it. The actions are taken back one by one, latest first,
// until the thing no longer happens. So of joint causes the last is blamed (the crash that loses the majority), of
// redundant ones the first, and none for what happens anyway.

import { type Action, isEndedBy, isRandomFault, isRepair } from './actions.ts'
import { type FindingLog, isSameRequest, type Request } from './findings.ts'
import { SECOND_US } from './replay.ts'
import type { System } from './requestWatch.ts'
import { type Detail, Reruns, type Subject } from './reruns.ts'

/** Any change shifts latencies, so the same thing may happen this much earlier or later in the rerun. */
export const TOLERANCE_US = 3 * SECOND_US
/** Two more reruns with other random numbers, where the system was in trouble before the action. */
const SALTS = ['first', 'second']

export interface Question {
  readonly topic: string
  readonly seenUs: number
  readonly detail: Detail
  /** Actions before this moment are too old to be taken back. Their faults are healed here instead. */
  readonly startUs: number
  /** It is a harm to a request while the system is stuck. Then whatever got it stuck is the cause. */
  readonly isStuck: boolean
  /** If set, the question is whether this very request is harmed in the rerun, and rates do not matter. */
  readonly harmed?: Request | undefined
  /** How often it happened in the real run from then until `seenUs`. */
  readonly countSince: (fromUs: number) => number
  /** How often it happened per µs before that action, by chance. */
  readonly baseRate: (action: Action) => number
  /** Clients were being harmed before that action. */
  readonly wasHarmful: (action: Action) => boolean
}

export class Oracle {
  private readonly reruns: Reruns
  private readonly aheadUs: number
  private readonly salts: readonly string[]
  private actions: readonly Action[] = []

  constructor(system: System) {
    this.reruns = new Reruns(system)
    // Under load, reruns are costly, and one short rerun has enough requests to tell a rate.
    this.aheadUs = system.isSampled ? SECOND_US : TOLERANCE_US
    this.salts = system.isSampled ? [] : SALTS
  }

  setSubject(subject: Subject): void {
    this.actions = subject.actions
    this.reruns.setSubject(subject)
  }

  /** `suspects` are in time order. Every action after a suspect is taken back with it. */
  findCause(question: Question, suspects: readonly Action[]): Action | null {
    let excused: readonly Action[] = []
    let isChancy = false
    for (const suspect of [...suspects].reverse()) {
      if (excused.includes(suspect)) continue
      if (!isRepair(suspect) && this.isBlocking(question, suspect, excused)) return suspect
      if (this.happensWithout(question, suspect, excused)) continue
      // A repair causes nothing that would have happened without its fault as well.
      const repaired = isRepair(suspect) ? suspects.filter((each) => isEndedBy(each, suspect)) : []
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

  /** The run as it would have gone without this action and the later ones. */
  logWithout(suspect: Action, untilUs: number): FindingLog {
    return this.reruns.run({ suspect, excused: [], startUs: 0, salt: null, detail: 'events' }, untilUs)
  }

  private isBlocking(
    { isStuck, seenUs, startUs, detail }: Question,
    suspect: Action,
    excused: readonly Action[],
  ): boolean {
    if (!isStuck) return false
    const variant = { suspect, excused, startUs, salt: null, detail }
    const untilUs = seenUs + this.aheadUs
    const ticks = this.reruns
      .run(variant, untilUs)
      .ticks.between(Math.max(suspect.atUs, seenUs - SECOND_US), untilUs)
    return ticks.every(({ stuck }) => stuck.length === 0)
  }

  private happensWithout(question: Question, suspect: Action, excused: readonly Action[]): boolean {
    const { topic, seenUs, startUs, detail, harmed } = question
    if (harmed !== undefined) {
      const untilUs = seenUs + this.aheadUs
      const { topics } = this.reruns.run({ suspect, excused, startUs, salt: null, detail }, untilUs)
      const harms = topics.get(topic)?.between(harmed.invokedUs, untilUs) ?? []
      return harms.some((each) => isSameRequest(each.harmed, harmed))
    }
    const recentUs = Math.max(suspect.atUs, seenUs - TOLERANCE_US)
    const actual = question.countSince(recentUs)
    return (
      isCovered(actual, question.baseRate(suspect) * TOLERANCE_US) ||
      isCovered(actual, this.count(question, suspect, excused, null, recentUs, seenUs + SECOND_US)) ||
      this.isExpected(question, suspect, excused, null)
    )
  }

  /** A system that is in trouble is sensitive to timing: that one rerun was spared may be luck. */
  private happensByChance(question: Question, suspect: Action, excused: readonly Action[]): boolean {
    return this.salts.some((salt) => this.isExpected(question, suspect, excused, salt))
  }

  /** The rate at which it happens in the rerun accounts for how often it happened lately. */
  private isExpected(
    question: Question,
    suspect: Action,
    excused: readonly Action[],
    salt: string | null,
  ): boolean {
    const { seenUs } = question
    const recentUs = Math.max(suspect.atUs, seenUs - TOLERANCE_US)
    // What comes at random may come at any time. What another fault causes comes at its own time.
    const faults = this.faultsBefore(suspect)
    const isRandom = faults.length === 0 || faults.some(isRandomFault)
    const fromUs = isRandom ? Math.max(suspect.atUs, question.startUs) : recentUs
    const untilUs = seenUs + this.aheadUs
    const count = this.count(question, suspect, excused, salt, fromUs, untilUs)
    return isCovered(question.countSince(recentUs), scale(count, (seenUs - recentUs) / (untilUs - fromUs)))
  }

  private faultsBefore(suspect: Action): readonly Action[] {
    return this.actions
      .slice(0, this.actions.indexOf(suspect))
      .filter(({ untilUs }) => untilUs > suspect.atUs)
  }

  private count(
    { topic, startUs, detail }: Question,
    suspect: Action,
    excused: readonly Action[],
    salt: string | null,
    fromUs: number,
    untilUs: number,
  ): number {
    const log = this.reruns.run({ suspect, excused, startUs, salt, detail }, untilUs)
    return log.countBetween(topic, fromUs, untilUs)
  }
}

/** The count to expect in a share of the time. Something that happened at all is expected once. */
function scale(count: number, share: number): number {
  return count === 0 ? 0 : Math.max(1, count * share)
}

/** Within three standard deviations of the expected count, if the events come at random. */
function isCovered(actual: number, expected: number): boolean {
  return expected > 0 && actual <= expected + 3 * Math.sqrt(expected) + 0.5
}
