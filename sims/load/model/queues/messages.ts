// The messages between a queue and its consumers. Enqueuing a job is an ordinary request.

import type { Stamped } from '../requests/epochs.ts'
import type { RequestMetadata } from '../requests/messages.ts'
import { mix } from '../structures/hash.ts'
import type { Stored } from './disk.ts'

/** A poll: the consumer has room for `more` additional jobs. */
export interface Take extends Stamped {
  readonly type: 'Take'
  /**
   * The polling round, identified by the time at which the consumer last reset its polls. A poll from a later round
   * cancels all polls from earlier rounds.
   */
  readonly round: number
  readonly more: number
}

export interface JobDelivery extends RequestMetadata {
  readonly type: 'Job'
  /** The request number of the user request that created the job. */
  readonly n: number
  /** The job id, unique across all queues. */
  readonly job: number
  /** The number of deliveries, including this one. */
  readonly try: number
  readonly size: number
  /** For pub/sub: when the broker gives up on this delivery. A stalled connection delivers nothing after that. */
  readonly expiresUs?: number
}

export function jobDeliveryOf(
  { n, size, about, lineage, $meta }: Stored,
  job: number,
  nth: number,
  leg?: number,
  group = 0,
): JobDelivery {
  const { key, writes = false, user, tags } = about ?? {}
  const { flow, operation, data } = tags ?? {}
  return {
    type: 'Job',
    n,
    job,
    try: nth,
    size,
    ...(key !== undefined && { key, writes }),
    ...(user !== undefined && { user }),
    ...(lineage !== undefined && {
      tags: {
        lineage: (lineage + mix(group)) >>> 0,
        ...(flow !== undefined && { flow }),
        ...(leg !== undefined && { leg }),
        ...(operation && { operation }),
        ...(data && { data }),
      },
    }),
    ...(flow !== undefined && { flow }),
    ...($meta !== undefined && { $meta }),
  }
}

/** Extends the visibility timeout of a job that is still being processed. */
export interface Extend extends Stamped {
  readonly type: 'Extend'
  readonly n: number
  readonly job: number
}

/** Acknowledges a processed job, so that the queue can delete it. */
export interface JobDone extends Stamped {
  readonly type: 'Done'
  readonly n: number
  readonly job: number
}

/** The operating system of a crashed consumer closes its connection. */
export interface Close extends Stamped {
  readonly type: 'Close'
}

/**
 * The long-poll duration, after which a consumer polls again. SQS allows 20 s. With a shorter duration, a consumer
 * notices a restarted queue sooner, and a queue notices a lost consumer sooner.
 */
export const POLL_US = 1_000_000

export type QueueMessage = Take | JobDelivery | Extend | JobDone | Close

/** A special `size` that marks a poison message, which fails on every attempt. */
export const POISON_SIZE = -1
