// What a queue keeps on disk: lists that only grow, so that putting a job and deleting it cost the same however many there are.

import type { QueuePlan } from '../../../../src/design/plan.ts'
import type { Stamped } from '../../parts/epochs.ts'
import { hashOf, mix } from '../../parts/hash.ts'
import type { About } from '../../parts/messages.ts'
import { addCell, type Cells, noCells, skipCell } from './cells.ts'

export interface Stored extends Stamped {
  /** Number of the user's request. */
  readonly n: number
  readonly size: number
  readonly atUs: number
  readonly about: About | null
  readonly lineage?: number
}

/** The nth of the jobs that one request adds. */
export function tagJob(job: Stored, nth: number, { box, tagsJobs }: QueuePlan): Stored {
  if (!tagsJobs) return job
  const lineage = (mix((job.about?.tags?.lineage ?? 0) ^ hashOf(box)) + nth) >>> 0
  return Object.assign({}, job, { lineage })
}

export interface QueueDisk {
  /** Every job that was ever put, in order. The other lists name their places here. */
  readonly jobs: readonly Stored[]
  /** One entry each time that a job is given to somebody. */
  readonly taken: readonly number[]
  readonly done: readonly number[]
  readonly dead: readonly number[]
}

export function emptyDisk(): QueueDisk {
  return { jobs: [], taken: [], done: [], dead: [] }
}

/** After a restart nobody knows who has which job: all that are not over may be taken again. */
export function cellsFrom({ jobs, taken, done, dead }: QueueDisk): Cells {
  const cells = noCells()
  const receives = jobs.map(() => 0)
  for (const at of taken) receives[at]!++
  for (const at of [...done, ...dead]) receives[at] = -1
  for (const count of receives) {
    if (count < 0) skipCell(cells)
    else addCell(cells, count)
  }
  return cells
}
