// The format of a graded challenge. docs/challenges.md explains it with an example.

import type { Mistake, ModelAnswer } from '../../../src/design/index.ts'

export interface Challenge {
  readonly task: string
  /** Design text that declares each group of users, and any distances between regions. */
  readonly workload: string
  /** The other groups always make the calls of the first, so a design cannot tell them apart by its wiring. */
  readonly sharesEntry?: true
  /** Where the workload has regions: that of every component which names none. */
  readonly homeRegion?: string
  /** The real system is this many times larger. */
  readonly slice?: number
  /** The options that every server of a kind gets, as text. Left out: the defaults. */
  readonly servers?: Readonly<Partial<Record<'service' | 'store' | 'cache', string>>>
  readonly givens?: readonly Given[]
  /** What the system is for. It is checked on the wiring, before anything runs. */
  readonly job: {
    readonly text: string
    /** All routes of one alternative must hold. */
    readonly anyOf: readonly (readonly Route[])[]
  }
  readonly requirements: readonly Requirement[]
  readonly budget: number
  /** A request that takes longer counts as an error. Default: 2 s. */
  readonly deadlineS?: number
  readonly hints: readonly string[]
  readonly notSimulated: readonly string[]
  readonly answers: readonly ModelAnswer[]
  /** `metric` is the limit that the first of `fails` misses. */
  readonly mistakes: readonly (Mistake & { readonly metric?: Metric })[]
}

/** A component that is recognized by its name, and has a capacity of its own. */
export interface Given {
  /** "thumbs:service (2 workers, 200ms)" */
  readonly declaration: string
  readonly text: string
  /** Somebody else runs it: it is free, no role selects it, and its count and options are fixed, except idempotency keys. */
  readonly isExternal?: true
}

/** `service` includes consumers, `cache` CDNs, and `queue` logs. A `limiter` has a rate limit, which a `counter` shares. */
export type Role = 'service' | 'consumer' | 'database' | 'cache' | 'queue' | 'log' | 'limiter' | 'counter'
export type Selector = Role | { readonly name: string }
export type Operation = 'reads' | 'writes'

/** Which requests something is about. Left out: all. */
export interface Requests {
  readonly users?: string
  readonly only?: Operation
}

/** Every such request must pass these components in order, unless a cache on the way answers it. */
export interface Route extends Requests {
  readonly through: readonly Selector[]
  /** The user need not wait: a queue may be on the way. */
  readonly mayQueue?: true
  /** A write-back cache may be on the way, although it holds writes only in memory. */
  readonly mayBuffer?: true
  /** Optional calls count. Pair it with a limit on `degraded`. */
  readonly mayFail?: true
}

export interface Requirement {
  readonly id: string
  /** "Primary crash" */
  readonly title: string
  /** "Survive the loss of a database server". The limits are appended. */
  readonly goal: string
  readonly drill: Drill
  /** The scorecard shows the first that is missed, or else the first. */
  readonly limits: readonly Limit[]
}

/** A drill begins after the warm-up. Its times count from there, in multiples of 0.5 s. */
export interface Drill {
  readonly text: string
  /** Default: 2 s. A design with an event log gets 6 s more, for its consumer groups to form. 0 is a cold start. */
  readonly warmupS?: number
  readonly seconds: number
  readonly faults: readonly Fault[]
}

export type Fault = { readonly atS?: number; readonly forS?: number } & FaultEffect

type FaultEffect =
  /** With `isOneKey`, all of it asks for the most popular key. */
  | { readonly kind: 'traffic'; readonly factor: number; readonly users?: string; readonly isOneKey?: true }
  /** One request whose job always fails. */
  | { readonly kind: 'poison' }
  /** One request that becomes so many jobs in each queue that it reaches. */
  | { readonly kind: 'fanOut'; readonly jobs: number; readonly users: string }
  /** Each region in turn, with its zones and with the components that name no region, except balancers. */
  | { readonly kind: 'region' }
  | (ServerFault & {
      /** Each such component in turn: its leader or else its busiest server, or with `isWhole` all of its servers. */
      readonly target: Selector
      readonly isWhole?: true
    })

export type ServerFault =
  /** `destroy` loses the disk too. As a drill's first fault it waits until the server has just acknowledged a write. */
  | { readonly kind: 'crash' | 'destroy' | 'pause' | 'isolate' }
  /** It keeps running, but what it sends arrives only when the fault ends. */
  | { readonly kind: 'delay' }
  | { readonly kind: 'slow'; readonly factor: number }
  /** That share of requests fails, or of the responses to its callers is lost. */
  | { readonly kind: 'errors' | 'lostResponses'; readonly share: number }

export type Metric =
  | 'errorRate'
  | 'p50Ms'
  | 'p99Ms'
  | 'goodput'
  | 'lostWrites'
  | 'duplicateWrites'
  | 'staleReads'
  | 'jobDelayS'
  | 'deadLetters'
  | 'degraded'
  | 'requestRate'
  | 'stalenessS'
  | 'activeServers'
  | 'orphanedWrites'
  | 'outdatedWrites'

/** `users` and `only` apply to the error rate, latency and goodput. Shares run from 0 to 1. */
export type Limit = Requests & {
  readonly metric: Metric
  /** Time allowed for recovery: measuring starts this long into the drill. Counts always cover the whole run. */
  readonly afterS?: number
  /** For `requestRate`, `activeServers`, and orphaned and outdated writes. Without it, `degraded` covers all givens. */
  readonly component?: string
} & ({ readonly max: number } | { readonly min: number })
