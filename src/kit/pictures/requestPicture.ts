// The path of one request through a system, and a breakdown of where requests spend their time. Both are derived from
// the trace.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { Trace } from '../../engine/trace.ts'
import type { WhyNotQuestion } from '../explain/question.ts'
import type { Samples } from '../metrics/timeCharts.ts'
import type { Outage } from '../outcome/outcome.ts'
import type { PictureView } from '../system/sim.ts'

/** An operation's id or, under load, a request's number. `atUs` is a time at which the request had been sent. */
export interface RequestRef {
  readonly id: number
  readonly atUs: number
}

/** Stands for the client's request that fared worst in this period. */
export interface ClientPeriod {
  readonly client: string
  readonly fromUs: number
  readonly untilUs: number
}

/** Under load, `typical`, `slowest` and `refused` choose among the requests of the last second, and `next` is the newest. */
export type RequestSelector = 'typical' | 'slowest' | 'refused' | 'next' | RequestRef | ClientPeriod

/** A bar in a node's lane. */
export interface RequestSpan {
  /** `abandoned` is queueing after the caller gave up, and `event` is a key event that happened meanwhile. */
  readonly kind: 'attempt' | 'message' | 'lost' | 'waits' | 'abandoned' | 'works' | 'refused' | 'event'
  readonly node: string
  readonly fromUs: number
  readonly untilUs: number
  readonly text: string
  /** The event that ends the span. Its sentence describes the span in full. */
  readonly row?: number
  readonly detail?: string
  /** Spans with the same number belong to one visit. Visits that overlap get separate rows. */
  readonly visit?: number
}

export interface RequestPicture {
  readonly id: number
  readonly client: string
  /** "write x=7" or "request 703" */
  readonly title: string
  readonly fromUs: number
  /** When the client got its reply or gave up. Null while the request is pending. */
  readonly endedUs: number | null
  /** The reply, or why there is none: "OK", "there was no answer in time". */
  readonly result: string
  readonly isHarmed: boolean
  readonly spans: readonly RequestSpan[]
}

/** One category in the breakdown of the total time that users waited. */
export interface TimeShare {
  /** Where the time went, such as "waiting at db". */
  readonly what: string
  readonly share: number
}

export interface RequestReport {
  /** Null if no request matches the selector. */
  readonly request: RequestPicture | null
  /** The report covers the run up to this time. */
  readonly atUs: number
  /** Under load, the breakdown over all requests that ended in the last second, largest category first. */
  readonly shares: readonly TimeShare[]
}

/** How a system under load is doing at one moment. */
export interface Vitals {
  readonly atUs: number
  /** The recent past, oldest first. A point is null where no request ended. */
  readonly p99Us: readonly (number | null)[]
  readonly errorRates: readonly (number | null)[]
  /** The longest outage that reaches into these points, with its start and end as indexes among them. */
  readonly outage: (Outage & { readonly points: readonly [number, number] }) | null
  readonly goalUs: number
  /** The recent request with the median latency. */
  readonly typical: RequestPicture | null
  /** The p99 response time of each component in recent requests, with the calls that it makes. */
  readonly componentP99Us: Readonly<Record<string, number>>
}

/** The run up to a moment, as input for request queries. */
export interface RequestQueryContext<S extends SystemTypes = AnySystem> {
  /** The trace may extend past `row`. Those later rows must not be read. */
  readonly trace: Trace
  readonly row: number
  readonly view: PictureView<S>
}

/** Request tracing for a system whose history is only a sample. */
export interface Requests<S extends SystemTypes = AnySystem> {
  readonly report: (context: RequestQueryContext<S>, which: RequestSelector) => RequestReport
  /** `samples` ends at the context's moment. */
  readonly vitals: (context: RequestQueryContext<S>, samples: Samples) => Vitals
  /** Explains the latency of the slowest request; null if no request was slow. */
  readonly whySlow: (context: RequestQueryContext<S>) => WhyNotQuestion | null
}
