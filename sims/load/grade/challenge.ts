// The format of a graded challenge. docs/challenges.md explains it with an example.

import type { ActionId } from '../../../src/design/actions.ts'
import type { Mistake, ModelAnswer } from '../../../src/design/index.ts'
import type { InvariantId } from '../measure/invariants/index.ts'

export interface Challenge {
  readonly task: string
  /** Statements of design text that declare each group of users, and any distances between regions. */
  readonly workload: string
  /** If set, the design needs one flow for each of these actions. */
  readonly flows?: readonly FixedFlow[]
  /**
   * If set, all groups of users make the same calls as the first group, so a design cannot wire the groups differently.
   */
  readonly sharesEntry?: true
  /** The default region for components that do not specify one. Needed only if the workload has regions. */
  readonly homeRegion?: string
  /**
   * One request in this many is simulated. Rates and budgets are real numbers, and servers have realistic capacities
   * unless `servers` says otherwise. If omitted, the challenge is a small model whose every request is simulated.
   */
  readonly sample?: number
  /** For a small model: the real system is this many times larger. */
  readonly slice?: number
  /** The options applied to every server of each kind, such as "workers=2, service-time=10ms". */
  readonly servers?: Readonly<Partial<Record<ServerKind, string>>>
  /** The session timeout of logs that set none, if a drill is far shorter than the default. */
  readonly sessionUs?: number
  /** The same for the visibility timeout of queues. */
  readonly visibilityUs?: number
  readonly givens?: readonly Given[]
  /** The system's functional requirement. It is checked against the wiring before anything runs. */
  readonly job: {
    readonly text: string
    /** Alternative sets of routes. The design must satisfy every route in at least one set. Unused with `flows`. */
    readonly anyOf?: readonly (readonly Route[])[]
  }
  readonly requirements: readonly Requirement[]
  readonly budget: number
  /** The deadline in seconds. A request that takes longer counts as an error. The default is 2 s. */
  readonly deadlineS?: number
  readonly hints: readonly string[]
  readonly notSimulated: readonly string[]
  readonly answers: readonly ModelAnswer[]
  /**
   * Examples of flawed designs. `fails` lists the requirements that a design does not meet, and `metric` is the metric
   * that is out of bounds in the first of them.
   */
  readonly mistakes: readonly (Mistake & { readonly metric?: Metric })[]
}

/** `cache` includes CDNs. */
export type ServerKind = 'service' | 'store' | 'cache'

export interface FixedFlow {
  readonly name: string
  readonly action: ActionId
  readonly rate: number
  readonly keys?: number
}

/** A component that the challenge provides. It is matched by name, and the challenge sets its capacity. */
export interface Given {
  /** The component in design text, such as "thumbs: service [workers=2, service-time=200ms]". */
  readonly declaration: string
  readonly text: string
  /**
   * Set if a third party runs the component. It then costs nothing, and can be selected only by name, not by role. Its
   * server count and options are fixed, except that idempotency keys can be enabled.
   */
  readonly isExternal?: true
}

/**
 * `service` includes consumers, unlike `api`. `cache` includes CDNs, and `queue` includes logs. A `limiter` is a component with a
 * rate limit, and a `counter` stores the state of a shared rate limit.
 */
export type Role =
  'service' | 'api' | 'consumer' | 'database' | 'cache' | 'queue' | 'log' | 'limiter' | 'counter'
export type Selector = Role | { readonly name: string }
export type Operation = 'reads' | 'writes'

/** A request filter. An omitted field matches all requests. */
interface Requests {
  readonly users?: string
  readonly only?: Operation
}

/**
 * Every matching request must pass through these components in order, unless a cache along the route serves the request
 * first.
 */
export interface Route extends Requests {
  readonly through: readonly Selector[]
  /** Allows a queue on the route, so that the user does not wait for the components after the queue. */
  readonly mayQueue?: true
  /** Allows optional calls on the route. Use this flag together with a limit on the `degraded` metric. */
  readonly mayFail?: true
}

export interface Requirement {
  readonly id: string
  /** The requirement's display name, such as "Primary crash". */
  readonly title: string
  /** For example "Survive the loss of a database server". The limits are appended to this text. */
  readonly goal: string
  readonly drill: Drill
  /** The scorecard shows the first limit that is missed, or the first limit if all are met. */
  readonly limits: readonly Limit[]
}

/**
 * A drill begins after the warm-up. All times in a drill are offsets from the end of the warm-up, in multiples of 0.5
 * s.
 */
export interface Drill {
  readonly text: string
  /**
   * The duration of the warm-up: 2 s by default, or 0 for a cold start. For a log whose consumers start unassigned,
   * 6 s are added so that their groups can form.
   */
  readonly warmupS?: number
  readonly seconds: number
  readonly faults: readonly Fault[]
}

export type Fault = {
  readonly atS?: number
  readonly forS?: number
  /** Limits the fault to this action's traffic, or to the components that its flow uses. */
  readonly action?: ActionId
  /** Set if the fault only accompanies another, so that the drill does not apply without that one's target. */
  readonly isBackground?: true
} & FaultEffect

type FaultEffect =
  /** Multiplies the traffic. With `isOneKey`, all requests are for the most popular key. */
  | { readonly kind: 'traffic'; readonly factor: number; readonly users?: string; readonly isOneKey?: true }
  /** Sends a poison message: a single request whose job always fails. */
  | { readonly kind: 'poison' }
  /** Restarts every server of every service at once. */
  | { readonly kind: 'deploy' }
  /**
   * Takes down one region per run, including the region's zones. Components that have no region go down too, except for
   * balancers.
   */
  | { readonly kind: 'region' }
  | (ServerFault & {
      /**
       * Each matching component is targeted in a separate run. The fault hits the component's leader, or its busiest
       * server if there is no leader. In a sampled run, that node can stand for several servers. With `isWhole`, the
       * fault hits all of the component's servers.
       */
      readonly target: Selector
      readonly isWhole?: true
    })

export type ServerFault =
  /**
   * `destroy` is a crash that also loses the disk. If `destroy` is a drill's first fault, the crash is delayed until
   * just after the server has acknowledged a write.
   */
  | { readonly kind: 'crash' | 'destroy' | 'pause' | 'isolate' }
  /** The server keeps running, but its outgoing messages are held until the fault ends. */
  | { readonly kind: 'delay' }
  /** The server cannot replicate while the fault lasts, and is then destroyed. */
  | { readonly kind: 'failover' }
  /** The wall clock steps back by half a second. */
  | { readonly kind: 'clock' }
  | { readonly kind: 'slow'; readonly factor: number }
  /** `share` is the fraction of requests that fail, or of responses that are lost. */
  | { readonly kind: 'errors' | 'lostResponses'; readonly share: number }

export type Metric =
  | 'errorRate'
  | 'p50Ms'
  | 'p99Ms'
  | 'goodput'
  | 'lostWrites'
  | 'lostRecords'
  | 'duplicateWrites'
  | 'jobDelayS'
  | 'deadLetters'
  | 'degraded'
  | 'requestRate'
  | 'activeServers'
  | 'outdatedWrites'
  | 'unanswered'
  | InvariantId

/**
 * A bound on a metric. The request filters `users` and `only` apply to the error rate, latency and goodput. Fractions
 * range from 0 to 1.
 */
export type Limit = Requests & {
  readonly metric: Metric
  /**
   * The time allowed for recovery. Measurement starts this many seconds into the drill, except for metrics that are
   * counts (such as lost writes), which always cover the whole run.
   */
  readonly afterS?: number
  /**
   * The component to measure. Used for `requestRate`, `activeServers`, `degraded`, and outdated writes. If
   * this field is omitted, `degraded` covers all components that the challenge provides.
   */
  readonly component?: string
} & ({ readonly max: number } | { readonly min: number })
