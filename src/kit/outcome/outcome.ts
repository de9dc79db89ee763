// What clients experienced in a run, whether or not a guarantee covers it. This type is public: `run --json` prints it
// and `netsplit.outcome()` returns it. docs/outcomes.md defines each field.

export interface RunOutcome {
  /** `succeeded + failed + pending`. A retry is not a new request. */
  readonly requests: number
  readonly succeeded: number
  /** Includes timeouts whose effect is unknown, and declined requests. */
  readonly failed: number
  readonly pending: number
  /** Failed requests that were correctly rejected, for example for insufficient funds. They do not count as errors. */
  readonly declined: number
  /** Why they were declined, where no single request can be asked about. */
  readonly declineReason?: string
  /** Failed requests that may have taken effect. Omitted if the system does not tell them apart. */
  readonly unknown?: number
  /** Answered requests as a fraction of those that have finished or are overdue; null until a request has finished. */
  readonly availability: number | null
  /** Errors as a fraction of the finished requests; null until a request has finished. */
  readonly errorRate: number | null
  /** The length of `outage`, or 0 without one; null until there has been a request. */
  readonly outageMs: number | null
  /** The longest time in which most requests of one class failed or were late, or no client got an answer. */
  readonly outage?: Outage
  /** The longest time in which no client got an answer at all. */
  readonly longestOutageMs: number | null
  /** When the longest outage began. Omitted if there was none, and under load. */
  readonly longestOutageAtMs?: number
  /** When the first answer after that outage's start arrived; null if none has yet. */
  readonly recoveredAtMs?: number | null
  /** The clients that this outage held up, if the others were mostly idle. */
  readonly longestOutageClients?: readonly string[]
  /** The longest outage of any one client, if the other clients' answers hide much of it. */
  readonly clientOutage?: ClientOutage
  /** Latency percentiles cover successful requests only, so read them together with `errorRate`. */
  readonly p50Ms: number | null
  readonly p99Ms: number | null
  /** Each of these is null if the system does not measure it. */
  readonly lostWrites: number | null
  readonly duplicateWrites: number | null
  readonly staleReads: number | null
  readonly conflictingReads: number | null
  /** System-specific metrics, by id: `blockedMs`, `keysMoved`, `backlog`. */
  readonly details: Readonly<Record<string, number | null>>
  /** The client-visible failures, most severe first. Empty only if no client was affected. */
  readonly harms: readonly Harm[]
  /** The results of each request flow, in the design's order. Omitted if the design has no flows. */
  readonly flows?: readonly FlowOutcome[]
  /**
   * Set once the run has simulated only one request in so many: the factor in effect. Counts are then estimates of the
   * real numbers, except those that have an entry in `estimates`.
   */
  readonly sample?: number
  /** By field or detail id, the estimate for each count that is that of the sample, such as `lostWrites`. */
  readonly estimates?: Readonly<Record<string, number>>
}

/** The requests that an outage hit. A field is omitted unless other requests were still served. */
export interface OutageScope {
  readonly flow?: string
  /** A client or, in a design without flows, a group of users. */
  readonly client?: string
  readonly operation?: 'read' | 'write'
}

export interface Outage extends OutageScope {
  readonly atMs: number
  readonly durationMs: number
  readonly isOngoing: boolean
}

export interface ClientOutage {
  readonly client: string
  readonly atMs: number
  readonly durationMs: number
  readonly recoveredAtMs: number | null
}

export interface FlowOutcome {
  readonly name: string
  /** `confirmed + declined + failed + pending`. */
  readonly requests: number
  readonly confirmed: number
  readonly declined: number
  readonly failed: number
  /** Fire-and-forget calls that failed. They do not fail their request. */
  readonly dropped: number
  readonly pending: number
  /** The longest time in which most of its reads or most of its writes failed or were late. */
  readonly outageMs: number
  /** Latency percentiles of confirmed requests. */
  readonly p50Ms: number | null
  readonly p99Ms: number | null
}

export interface Harm {
  /** The kind of client-visible failure: a name such as "lostWrites" or "errors", or an id in `details`. */
  readonly kind: string
  readonly count: number
  /** A summary that includes the count, such as "1 acknowledged write lost". */
  readonly text: string
  /** Why the failure was possible, if known, such as "Async replication does not protect against this." */
  readonly explanation: string | null
  /** The 1-based number of the event at which the failure first occurred. Violations use the same numbering. */
  readonly event: number
  readonly atMs: number
  /** For a broken domain invariant, what the requests behind the first violation did, in order. */
  readonly steps?: readonly HarmStep[]
}

/** One event of the requests behind a harm. */
export interface HarmStep extends Pick<Harm, 'event' | 'atMs'> {
  readonly request: number
  readonly node: string
  readonly text: string
}

export const DATA_HARMS = ['lostWrites', 'duplicateWrites', 'staleReads', 'conflictingReads'] as const
