// The messages between clients, workers, the lock server and the storage. Replies echo the timestamp of the worker's
// request, so that the worker can measure its lease from when the request was sent rather than from when the reply
// arrived.

import type { NodeId } from '../../../src/kit/index.ts'

/** A client's request to add `count` to the file. `n` is the client's job number. */
export interface Job {
  readonly type: 'Job'
  readonly client: NodeId
  readonly n: number
  readonly count: number
}

interface Done {
  readonly type: 'Done'
  readonly n: number
  readonly value: number
}

/** A request for the lock. Retries reuse `n`. `atUs` is the send time on the worker's clock. */
export interface Ask {
  readonly type: 'Ask'
  readonly n: number
  readonly atUs: number
}

export interface Granted {
  readonly type: 'Granted'
  readonly n: number
  readonly token: number
  readonly ttlUs: number
  readonly atUs: number
}

/**
 * Rejects a lock request, because another worker holds the lock or the server is waiting before it grants the lock
 * again.
 */
export interface Held {
  readonly type: 'Held'
  readonly n: number
  /**
   * The lock holder, or an empty string while the server is withholding the lock after a restart or during the
   * lock-delay.
   */
  readonly by: NodeId
  readonly leftUs: number
}

export interface Renew {
  readonly type: 'Renew'
  readonly token: number
  readonly atUs: number
}

export interface Renewed {
  readonly type: 'Renewed'
  readonly token: number
  readonly ttlUs: number
  readonly atUs: number
}

/** The reply to a renewal of a lease that has ended. */
export interface Lost {
  readonly type: 'Lost'
  readonly token: number
}

export interface Release {
  readonly type: 'Release'
  readonly token: number
}

export interface Read {
  readonly type: 'Read'
  readonly token: number
}

export interface Value {
  readonly type: 'Value'
  readonly token: number
  readonly value: number
  readonly version: number
}

/** The `k`th write of a job. The write replaces the whole file with a value computed from version `base`. */
export interface Write {
  readonly type: 'Write'
  readonly token: number
  readonly client: NodeId
  readonly n: number
  readonly k: number
  readonly base: number
  readonly value: number
}

export interface Written {
  readonly type: 'Written'
  readonly token: number
  readonly k: number
  readonly value: number
  readonly version: number
}

/** A rejection, sent because the storage has seen a newer token or because the file has changed since it was read. */
export interface Refused {
  readonly type: 'Refused'
  readonly what: 'read' | 'write'
  readonly why: 'token' | 'version'
  readonly token: number
  /** The newest token or the file's current version, depending on `why`. */
  readonly newest: number
}

export type LeaseMessage =
  | Job
  | Done
  | Ask
  | Granted
  | Held
  | Renew
  | Renewed
  | Lost
  | Release
  | Read
  | Value
  | Write
  | Written
  | Refused
