// A system's contribution to the outcome of a run. Request counts and latencies come from the history, but only the
// system knows whether a reply was wrong.

import type { WorldView } from '../../engine/observer.ts'
import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import { roundEstimate, withEstimate } from '../util/estimate.ts'
import { type CauseCounts, countCause } from './causes.ts'
import type { FlowOutcome, HarmStep } from './outcome.ts'
import type { Traffic } from './traffic.ts'

export interface EventRef {
  readonly row: number
  readonly atUs: number
}

/** Why a request failed or was late, from the place that decided it. */
export interface RecordedReason {
  /** One present-tense sentence without a full stop. Requests with the same cause have the same text. */
  readonly text: string
  /** If `text` names one server: the same cause, said of its whole component. */
  readonly partOf?: string
  readonly atUs: number
  /** The resource that was at its limit at `atUs`. */
  readonly exhausted?: { readonly node: string; readonly resource: string }
}

/** One case of a harm. */
export interface Incident extends EventRef {
  /** How this case came about: one past-tense sentence of at most 25 words, written when the observer detects it. */
  readonly mechanism?: string
  readonly reason?: RecordedReason
  /** The rows of the earlier events that show the harm, such as the write that a stale read missed. */
  readonly evidence?: readonly number[]
  /** The id of the harmed operation in the history. */
  readonly operation?: number
  /** Where the history is only a sample, the number of the harmed request. */
  readonly request?: number
  /** The component of a design at which it happened. */
  readonly component?: string
  /** When a wait became too long. The event is then the start or the end of that wait. */
  readonly dueUs?: number
  /** Set if this record also stands for later cases: those with the same reason, before the next intervention. */
  readonly streak?: Streak
  /** If the count is that of a sample, the number of real cases behind each one. */
  readonly weight?: number
}

interface Streak {
  /** The number of interventions that had been applied. */
  readonly interventions?: number
  count: number
  lastUs: number
}

/** How often one kind of harm occurred. The record is plain JSON, so an observer can store it in the observer state. */
export interface Incidents {
  count: number
  first: EventRef | null
  /**
   * A sentence that explains why the first incident was possible: "Async replication does not protect against this."
   */
  explanation: string | null
  /** How many incidents had each other explanation. */
  otherCauses?: CauseCounts
  /** The incidents, one by one or as streaks. Default: `first` stands for all of them. */
  events?: readonly Incident[]
  steps?: readonly HarmStep[]
  /** Set if `count` is that of a sample: the estimate for all requests. */
  readonly estimate?: number
  /** Set if the counts have been extrapolated from a sample. */
  readonly isEstimate?: true
}

/** From `fromUs` on, one request in `factor` is simulated. */
export interface SamplePeriod {
  readonly fromUs: number
  readonly factor: number
}

/** System-specific results. A system omits the fields that it does not measure, and they are reported as null. */
export interface Findings {
  /** Overrides the traffic computed from the history, for a system whose history is only a sample of its requests. */
  readonly traffic?: Traffic
  /** The latency above which a request counts as late. Default: the `clientTimeoutUs` setting. */
  readonly timeoutUs?: number
  /** A sentence that explains why the system is currently refusing requests. */
  readonly outageExplanation?: string
  /** A clause that says why requests were declined. */
  readonly declineReason?: string
  readonly lostWrites?: Incidents
  /** What `lostWrites` counts, if one request makes several writes: "job". */
  readonly lossUnit?: string
  readonly duplicateWrites?: Incidents
  readonly staleReads?: Incidents
  readonly conflictingReads?: Incidents
  readonly details?: readonly Detail[]
  readonly flows?: readonly FlowOutcome[]
  /** Omitted if every request has been simulated. */
  readonly samplePeriods?: readonly SamplePeriod[]
}

export interface Detail {
  /** The detail's key in `outcome.details`. For a duration, the id ends in `Ms` and the value is in milliseconds. */
  readonly id: string
  /** Display name, such as "keys moved". */
  readonly title: string
  readonly value: number | null
  /** Set if a higher value is neither better nor worse. */
  readonly isNeutral?: true
  /**
   * Set if this metric counts a kind of client-visible failure. The failure is reported once its count is above zero.
   */
  readonly harm?: Incidents & {
    /** Formats any number of these incidents: "2 double charges". */
    readonly describe: (count: number) => string
    /** Set if the harm counts only part of `value`. */
    readonly title?: string
    /** One sentence without a full stop on whether the harm has ended, if its incidents do not tell. */
    readonly now?: { readonly text: string; readonly isOver: boolean }
  }
}

export type OutcomeView<Truth, S extends SystemTypes = AnySystem> = Pick<
  WorldView<S>,
  'nowUs' | 'nodes' | 'history' | 'settings'
> & {
  readonly truth: Truth
}

export function factorAt(periods: readonly SamplePeriod[], atUs: number): number {
  return periods.findLast(({ fromUs }) => fromUs <= atUs)?.factor ?? 1
}

/** Formats a count of incidents. `estimate` is the real number behind it, if it is only a part of a sample's count. */
export type DescribeCount = (count: number, estimate?: number) => string

/** Makes a harm's text say whether its count is that of a sample, or an estimate. */
export function qualifyCount(describe: (count: number) => string, incidents: Incidents): DescribeCount {
  if (incidents.isEstimate) return (count) => `About ${describe(roundEstimate(count))}`
  return (count, estimate = incidents.estimate) =>
    estimate === undefined ? describe(count) : withEstimate(describe(count), estimate)
}

export function noIncidents(): Incidents {
  return { count: 0, first: null, explanation: null }
}

/** Counts an incident at the current event. Only the first of a streak is kept, because checkpoints copy the list. */
export function recordIncident(
  incidents: Incidents,
  { row, nowUs, nextIntervention: interventions = 0 }: Pick<WorldView, 'row' | 'nowUs' | 'nextIntervention'>,
  explanation: string | null = null,
  about?: Pick<Incident, 'mechanism' | 'operation' | 'request' | 'evidence' | 'reason'>,
): void {
  incidents.count++
  const { events = [] } = incidents
  const streak = findStreak(events, interventions, about?.reason)
  if (streak !== undefined) {
    streak.count++
    streak.lastUs = nowUs
  } else
    incidents.events = [
      ...events,
      { row, atUs: nowUs, ...about, streak: { interventions, count: 1, lastUs: nowUs } },
    ]
  if (incidents.first === null) Object.assign(incidents, { first: { row, atUs: nowUs }, explanation })
  else if (explanation !== incidents.explanation)
    incidents.otherCauses = countCause(incidents.otherCauses ?? {}, explanation)
}

/** Every checkpoint copies the streaks, so further reasons join the last one. */
const MAX_STREAKS = 16

function findStreak(
  events: readonly Incident[],
  interventions: number,
  reason?: RecordedReason,
): Streak | undefined {
  for (let i = events.length - 1; events[i]?.streak?.interventions === interventions; i--) {
    if (events[i]!.reason?.text === reason?.text) return events[i]!.streak
    if (events.length - i >= MAX_STREAKS) return events.at(-1)!.streak
  }
  return undefined
}

/** Builds an `Incidents` record with one incident per event. The events may be in any order. */
export function incidentsAt(
  events: readonly (Incident & { readonly explanation?: string | null })[],
): Incidents {
  if (events.length === 0) return noIncidents()
  const { row, atUs, explanation = null } = events.reduce((a, b) => (b.row < a.row ? b : a))
  return { count: events.length, first: { row, atUs }, explanation, events }
}

export function harmfulDetail(
  id: string,
  title: string,
  incidents: Incidents,
  describe: (count: number) => string,
): Detail {
  return { id, title, value: incidents.count, harm: { ...incidents, describe } }
}

/** The time of the latest incident, or -Infinity if there is none. */
export function findLatestUs({ events = [] }: Incidents): number {
  return events.reduce(
    (us, { atUs, streak }) => Math.max(us, streak?.lastUs ?? atUs),
    Number.NEGATIVE_INFINITY,
  )
}

/** True if the current event acknowledged one of this client's writes. The client must run one operation at a time. */
export function isWriteAcknowledged(
  { history, row }: Pick<WorldView, 'history' | 'row'>,
  client: string,
): boolean {
  const last = history.findLast((operation) => operation.client === client && operation.outcome === 'ok')
  return last?.completedRow === row && last.f !== 'read'
}
