// Epochs distinguish old ids from reused ones: call numbers start over after a crash, and job ids are reused after a
// queue loses jobs from its disk. An epoch is the node's boot time. Messages carry epochs in `$meta`, which is excluded
// from the run's fingerprint (the hash of its events).

import type { Cause } from './causes.ts'

interface Meta {
  /** The caller's epoch. The response echoes it. */
  readonly call: number
  /** The queue's epoch when it accepted the job. This epoch is part of the job's idempotency key. */
  readonly job: number
  /** In a reply, why the request failed. */
  readonly cause?: Cause
}

export interface Stamped {
  /** Omitted if both epochs are 0 and there is no cause. */
  readonly $meta?: Meta
}

export function stamp<Value extends object>(value: Value, call: number, job = 0): Value {
  return call === 0 && job === 0 ? value : { ...value, $meta: Object.freeze({ call, job }) }
}

export function callEpoch({ $meta }: Stamped): number {
  return $meta?.call ?? 0
}

export function jobEpoch(value: Stamped | null): number {
  return value?.$meta?.job ?? 0
}

/** The disk field in which a store records that it has applied a job. Each field is a bitmask of 32 jobs. */
export function markField(job: number, epoch: number): string {
  return epoch === 0 ? `j${job >> 5}` : `j${job >> 5}@${epoch}`
}
