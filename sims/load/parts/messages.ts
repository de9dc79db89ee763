// What boxes say to each other. One request is followed through all of them by its number, which every message carries.

import type { LimiterKind } from '../../../src/design/plan.ts'
import type { LogMessage } from '../protocol/queue/logMessages.ts'
import type { QueueMessage } from '../protocol/queue/messages.ts'
import type { ScalerMessage } from '../protocol/scaler/messages.ts'
import type { Stamped } from './epochs.ts'

/** Why a request was not served. */
export type Why =
  /** It was. */
  | ''
  /** The limiter let no more in. */
  | 'limit'
  /** No place in the queue. */
  | 'full'
  /** Whoever asked had given up before its turn came. */
  | 'expired'
  /** The box failed at it. */
  | 'error'
  /** No answer in time from somebody whom it had to ask. */
  | 'timeout'
  /** The breaker is open. */
  | 'open'
  /** The pool for such calls is used up. */
  | 'pool'
  /** Nobody is there to be asked. */
  | 'nobody'
  /** The server is switched off. */
  | 'off'
  /** The server is not the leader. The caller's driver looks for the one that is. */
  | 'moved'
  | 'noLeader'
  | 'noQuorum'
  /** The database has seen a higher fencing token. */
  | 'fenced'

/** Passed on unchanged from call to call. */
export interface Tags {
  /** Tells apart the jobs that one request leads to. Unlike a job id, it stays the same if the request is retried. */
  readonly lineage?: number
  readonly fence?: { readonly name: string; readonly token: number }
  /** A compare-and-set. The response carries the value that is stored afterwards. */
  readonly swap?: { readonly name: string; readonly expected: number; readonly next: number }
}

/** What only some requests carry. */
export interface About extends Stamped {
  /** From 1, the key that is asked for most. */
  readonly key?: number
  readonly writes?: boolean
  /** One of many users; left out where they are not told apart. */
  readonly user?: string
  // Of a gateway that lets another box count: whose limit is to be counted, and by what rule.
  readonly whose?: string
  readonly limit?: number
  readonly burst?: number
  readonly limiter?: LimiterKind
  /** In a queue it becomes so many jobs; one where that is left out. */
  readonly jobs?: number
  /** The job of a queue that it is done for: it takes effect only once. */
  readonly job?: number
  readonly tags?: Tags
  /** To a replicated database: the caller's connection. Together with `c` it identifies a write that is sent again. */
  readonly connection?: number
}

export interface Ask extends About {
  readonly type: 'Ask'
  /** Number of the user's request: the same in every box, and in every try. */
  readonly n: number
  /** By this number the answer finds who asked. */
  readonly c: number
  readonly try: number
  /** 32 random bits: how heavy the request is, wherever it is served. */
  readonly size: number
  /** After so long nobody waits for the answer any more; 0 if that is not said. */
  readonly leftUs: number
  /** Where it is about a key: when it was asked, by the clock of who asks. The answer brings that back. */
  readonly askedUs?: number
}

export interface Answer extends Stamped {
  readonly type: 'Answer'
  readonly n: number
  readonly c: number
  readonly why: Why
  // Of a request that was about a key:
  readonly key?: number
  readonly writes?: boolean
  readonly askedUs?: number
  /** What it holds, or was written. */
  readonly version?: number
  /** So long ago that was still so. */
  readonly ageUs?: number
  /** From a lookaside cache that lacks the key: the time of the miss, by its clock. */
  readonly missedUs?: number
}

/** "Are you well?" It waits its turn like a request. */
export interface Check {
  readonly type: 'Check'
  readonly round: number
}

export interface Alive {
  readonly type: 'Alive'
  readonly round: number
}

/** Asks a server of a group for its role. Unlike a health check, it does not queue. */
export interface Probe {
  readonly type: 'Probe'
}

export interface Role {
  readonly type: 'Role'
  /** In which the sender leads; 0 if it does not. */
  readonly term: number
}

/** A key has been written: older values of it are wrong now. */
export interface Invalidate {
  readonly type: 'Invalidate'
  readonly key: number
  readonly version: number
}

/** A caller has read the origin after a miss, and stores the result in its lookaside cache. */
export interface Fill {
  readonly type: 'Fill'
  readonly key: number
  readonly version: number
  readonly missedUs: number
  /** How old the value already was, if it came from another cache. */
  readonly ageUs: number
}

export type LoadMessage =
  | Ask
  | Answer
  | Check
  | Alive
  | Probe
  | Role
  | Invalidate
  | Fill
  | QueueMessage
  | LogMessage
  | ScalerMessage
