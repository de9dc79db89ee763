// A queue's disk state. The lists are append-only, so adding and deleting a job take constant time.

import { type QueuePlan, queuePlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import { subjectKey } from '../actions/logic.ts'
import { followerOf } from '../actions/population.ts'
import { type Stamped, stamp } from '../requests/epochs.ts'
import type { Ask, Change, RequestMetadata } from '../requests/messages.ts'
import { addReceipt, type DataReceipt, type LogPlace, pathOf, type Receipts } from '../requests/receipts.ts'
import { legOf, metadataOf } from '../requests/requestMetadata.ts'
import { hashOf, mix } from '../structures/hash.ts'
import { addCell, type Cells, noCells, skipCell } from './cells.ts'

export interface Stored extends Stamped {
  /** The request number of the user request that created the job. */
  readonly n: number
  readonly size: number
  readonly atUs: number
  readonly about: RequestMetadata | null
  readonly lineage?: number
}

/**
 * If tagging is enabled for the queue, gives the nth job of a request a `lineage` tag, which identifies the job even if
 * the request is retried.
 */
function tagJob(job: Stored, nth: number, { box, tagsJobs }: QueuePlan): Stored {
  if (!tagsJobs) return job
  const lineage = (mix((job.about?.tags?.lineage ?? 0) ^ hashOf(box)) + nth) >>> 0
  return { ...job, lineage, ...(job.about?.tags?.fansOut && { about: forFollower(job.about, nth) }) }
}

function forFollower({ tags }: RequestMetadata, nth: number): RequestMetadata {
  const data = { follower: followerOf(tags!.data!.subject, nth), ...tags!.data! }
  return { key: subjectKey(data), writes: true, tags: { ...tags, data } }
}

/** Returns the jobs that a request adds to a queue or log of `length` jobs, and records their receipts. */
export function acceptJobs(
  { receipts, bootUs }: { readonly receipts: Receipts<unknown>; readonly bootUs: number },
  length: number,
  from: NodeId,
  ask: Ask,
  ctx: Pick<Ctx<object>, 'now' | 'plan'>,
  place: LogPlace | null = null,
): Stored[] {
  const jobs: Stored[] = []
  const requests: readonly Change[] = ask.batch ?? [ask]
  for (const request of requests) {
    const { n, size, job = 0, jobs: count = 1 } = request
    const [at, path] = [length + jobs.length, pathOf(request)]
    addReceipt(
      receipts,
      { kind: 'enqueued', n, size, from, job, path, at, count, place } satisfies DataReceipt,
      ctx,
    )
    const stored = stamp({ n, size, atUs: ctx.now(), about: metadataOf(request) }, 0, bootUs)
    for (let i = 0; i < count; i++) jobs.push(tagJob(stored, i, queuePlan(ctx)))
  }
  return jobs
}

export interface QueueDisk {
  /** Every job ever enqueued, in order. The other lists hold indexes into `jobs`. */
  readonly jobs: readonly Stored[]
  /** The index of each delivered job, repeated once per delivery. */
  readonly taken: readonly number[]
  readonly done: readonly number[]
  readonly dead: readonly number[]
}

export function emptyDisk(): QueueDisk {
  return { jobs: [], taken: [], done: [], dead: [] }
}

/** Rebuilds the in-memory state after a restart. In-flight state is lost, so all unfinished jobs become visible. */
export function cellsFrom({ jobs, taken, done, dead }: QueueDisk): Cells {
  const cells = noCells()
  const receives = jobs.map(() => 0)
  for (const at of taken) receives[at]!++
  for (const at of [...done, ...dead]) receives[at] = -1
  for (const [at, count] of receives.entries()) {
    if (count < 0) skipCell(cells)
    else addCell(cells, count, legOf(jobs[at]!.about))
  }
  return cells
}
