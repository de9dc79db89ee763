// A system's contribution to the outcome of a run. Request counts and latencies come from the history, but only the
// system knows whether a reply was wrong.

import type { WorldView } from '../../engine/observer.ts'
import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import { type CauseCounts, countCause } from './causes.ts'
import type { FlowOutcome, HarmStep } from './outcome.ts'
import type { Traffic } from './traffic.ts'

export interface EventRef {
  readonly row: number
  readonly atUs: number
}

export interface Incident extends EventRef {
  /** How the incident came about, as a sentence. The account attributes the incidents of each mechanism separately. */
  readonly mechanism?: string
  /** Sets apart incidents with a different cause, if their mechanism is worded only later. */
  readonly variant?: string
  /** For a job that has waited too long, the topic of its `Backlog`. The event is then the job's arrival. */
  readonly backlog?: string
  /** Where the history is only a sample, the number of the harmed request. It is the same in a rerun. */
  readonly request?: number
  /** The rows of the earlier events that show the harm, such as a lost write's acknowledgment. */
  readonly evidence?: readonly number[]
  /** Replaces the wording of the first `evidence`, if that event alone does not show its part in the harm. */
  readonly premise?: string
  /** The row of the event that made the harm inevitable, if it surfaced only later. No later action is blamed. */
  readonly originRow?: number
  /** The id of the operation that was harmed. */
  readonly operation?: number
  /** A sentence about that operation, which the account lists under it if the user sent it. */
  readonly fate?: string
  /** Set if the operation made several updates, of which some survived. */
  readonly isPartial?: boolean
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
  /**
   * The events at which the incidents occurred. The list may hold all such events or only the latest. The "What
   * happened" panel takes its timestamps from these events.
   */
  events?: readonly Incident[]
  steps?: readonly HarmStep[]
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
    readonly text: string
    /** Set if the harm counts only part of `value`. */
    readonly title?: string
  }
}

export type OutcomeView<Truth, S extends SystemTypes = AnySystem> = Pick<
  WorldView<S>,
  'nowUs' | 'nodes' | 'history' | 'settings'
> & {
  readonly truth: Truth
}

/** Only the latest incidents keep their events, because every checkpoint copies the list. */
export const MAX_DATED = 32

export function noIncidents(): Incidents {
  return { count: 0, first: null, explanation: null }
}

/** Counts an incident at the current event. */
export function recordIncident(
  incidents: Incidents,
  { row, nowUs }: Pick<WorldView, 'row' | 'nowUs'>,
  explanation: string | null = null,
  about?: Pick<
    Incident,
    'mechanism' | 'operation' | 'fate' | 'request' | 'originRow' | 'evidence' | 'premise'
  >,
): void {
  incidents.count++
  incidents.events = [...(incidents.events ?? []).slice(1 - MAX_DATED), { row, atUs: nowUs, ...about }]
  if (incidents.first === null) Object.assign(incidents, { first: { row, atUs: nowUs }, explanation })
  else if (explanation !== incidents.explanation)
    incidents.otherCauses = countCause(incidents.otherCauses ?? {}, explanation)
}

/** Builds an `Incidents` record with one incident per event. The events may be in any order. */
export function incidentsAt(
  events: readonly (EventRef & { readonly explanation?: string | null })[],
): Incidents {
  if (events.length === 0) return noIncidents()
  const { row, atUs, explanation = null } = events.reduce((a, b) => (b.row < a.row ? b : a))
  return { count: events.length, first: { row, atUs }, explanation, events }
}

export function harmfulDetail(id: string, title: string, incidents: Incidents, text: string): Detail {
  return { id, title, value: incidents.count, harm: { ...incidents, text } }
}

/** True if the current event acknowledged one of this client's writes. The client must run one operation at a time. */
export function isWriteAcknowledged(
  { history, row }: Pick<WorldView, 'history' | 'row'>,
  client: string,
): boolean {
  const last = history.findLast((operation) => operation.client === client && operation.outcome === 'ok')
  return last?.completedRow === row && last.f !== 'read'
}
