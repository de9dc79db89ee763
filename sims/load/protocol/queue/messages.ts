// What a queue and those who take from it say to each other. Putting a job is a request like any other.

import type { Stamped } from '../../parts/epochs.ts'
import { mix } from '../../parts/hash.ts'
import type { About } from '../../parts/messages.ts'
import type { Stored } from './disk.ts'

/** "I have room for so many more jobs." */
export interface Take {
  readonly type: 'Take'
  /** When it last began to count: a later round takes the place of all that was asked for before. */
  readonly round: number
  readonly more: number
}

/** A job for somebody who has room. */
export interface Given extends About {
  readonly type: 'Job'
  /** Number of the user's request that it came from. */
  readonly n: number
  /** Its own number, unlike that of any job of any queue. */
  readonly job: number
  /** How often it has been given, this time included. */
  readonly try: number
  readonly size: number
}

/** A job as it goes to who does it. */
export function givenOf(
  { n, size, about, lineage, $meta }: Stored,
  job: number,
  nth: number,
  group = 0,
): Given {
  const { key, writes = false, user } = about ?? {}
  return {
    type: 'Job',
    n,
    job,
    try: nth,
    size,
    ...(key !== undefined && { key, writes }),
    ...(user !== undefined && { user }),
    ...(lineage !== undefined && { tags: { lineage: (lineage + mix(group)) >>> 0 } }),
    ...($meta !== undefined && { $meta }),
  }
}

/** "I am still at it, so give it to nobody else." */
export interface Extend extends Stamped {
  readonly type: 'Extend'
  readonly n: number
  readonly job: number
}

/** The work is done: the job can be deleted. */
export interface JobDone extends Stamped {
  readonly type: 'Done'
  readonly n: number
  readonly job: number
}

/**
 * A question for jobs holds for so long, and is then asked again. With SQS that can be 20 s; a shorter time finds out sooner that a
 * queue has restarted, and a queue that somebody is gone.
 */
export const POLL_US = 1_000_000

export type QueueMessage = Take | Given | Extend | JobDone

/** Instead of a size: no worker can do this job, however often it tries. */
export const BROKEN = -1
