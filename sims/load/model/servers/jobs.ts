// The requests in progress on a server, stored by slot index so that calls and timers can refer to them by number.
// Slots are reused.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { RequestData } from '../actions/request.ts'
import type { Cause, Wait } from '../requests/causes.ts'
import { callEpoch } from '../requests/epochs.ts'
import type { Ask, FailureReason, RequestMetadata } from '../requests/messages.ts'
import { type FoundVersion, legOf, metadataOf } from '../requests/requestMetadata.ts'

export interface Job {
  readonly n: number
  readonly size: number
  /** The caller to reply to, or null if the request originated on this node. `c` is the caller's call number. */
  readonly from: NodeId | null
  readonly c: number
  readonly callEpoch: number
  readonly try: number
  /** The time at which this node created or received the request. */
  readonly atUs: number
  /** The request's deadline, or 0 if none is known. */
  readonly dueUs: number
  about: RequestMetadata | null
  // Every call needs these two facts about the request's tags, which are slow to read because they have many shapes.
  readonly leg: number
  readonly hasAction: boolean
  /**
   * A job makes its downstream calls in sequential steps. `step` is the current step, and `open` is the number of its
   * calls that have not finished.
   */
  step: number
  open: number
  why: FailureReason
  /** Null unless a call made the job fail. */
  cause: Cause | null
  /** The longest wait that has ended, or whose length is known. */
  wait: Wait | null
  /** Set if a limiter failed open for this request. */
  isUncounted?: true
  /** The version found for the request's key, or null. */
  found: FoundVersion | null
  /** A bitmask that records which lookaside caches had the key and which inline caches were down. */
  cacheBits: number
  /** The same bitmask for each call of a fan-out. */
  itemCacheBits?: Record<number, number>
  /** The lookaside caches that missed and still need to be filled. */
  misses: Miss[] | null
  /** True if the job only makes one asynchronous call. It holds no thread, and is not a request of this node. */
  isDetached: boolean
}

interface Miss {
  readonly hop: number
  readonly server: NodeId
  /** The time of the miss, on the cache's clock. */
  readonly missedUs: number
}

export interface Jobs {
  list: (Job | null)[]
  free: number[]
  detached: number
}

export function noJobs(): Jobs {
  return { list: [], free: [], detached: 0 }
}

export function activeJobCount({ list, free, detached }: Jobs): number {
  return list.length - free.length - detached
}

export function addJob(jobs: Jobs, job: Job): number {
  const at = jobs.free.pop()
  if (at === undefined) return jobs.list.push(job) - 1
  jobs.list[at] = job
  return at
}

export function removeJob({ list, free }: Jobs, at: number): void {
  list[at] = null
  free.push(at)
}

export function updateData(job: Job, changes: Partial<RequestData>): RequestData {
  const data = { ...job.about!.tags!.data!, ...changes }
  job.about = Object.freeze({ ...job.about, tags: { ...job.about!.tags, data } })
  return data
}

/** Creates a job for a request that originates on this node. */
export function newJob({ n, size, about, atUs }: Pick<Job, 'n' | 'size' | 'about' | 'atUs'>): Job {
  return createJob(n, size, about, null, 0, 0, 1, atUs, 0)
}

export function jobOf(ask: Ask, from: NodeId, nowUs: number): Job {
  const dueUs = ask.leftUs === 0 ? 0 : nowUs + ask.leftUs
  return createJob(ask.n, ask.size, metadataOf(ask), from, ask.c, callEpoch(ask), ask.try, nowUs, dueUs)
}

/**
 * All jobs are created here so that they share one object shape. This matters for performance, because servers handle
 * thousands of jobs per second.
 */
function createJob(
  n: number,
  size: number,
  about: RequestMetadata | null,
  from: NodeId | null,
  c: number,
  epoch: number,
  nth: number,
  atUs: number,
  dueUs: number,
): Job {
  return {
    n,
    size,
    about,
    leg: legOf(about),
    hasAction: about?.tags?.data !== undefined,
    from,
    c,
    callEpoch: epoch,
    try: nth,
    atUs,
    dueUs,
    step: -1,
    open: 0,
    why: '',
    cause: null,
    wait: null,
    found: null,
    cacheBits: 0,
    misses: null,
    isDetached: false,
  }
}
