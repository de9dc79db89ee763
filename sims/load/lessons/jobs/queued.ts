// Queries on the job queue, shared by the lessons about jobs.

import { S } from '../../../../src/kit/util/time.ts'
import type { QueueDisk } from '../../model/queues/disk.ts'
import type { Story } from '../../system.ts'
import { nodeAt } from '../measure.ts'

export function queueDisk(story: Story): QueueDisk {
  return nodeAt(story, 'jobs', story.at(story.endUs), 'queue').disk
}

export function countDeliveries(story: Story): number {
  return queueDisk(story).taken.length
}

/** The number of jobs waiting at the given second, or null if the run ends earlier or the queue was down. */
export function waitingAt(story: Story, second: number): number | null {
  const memory = story.endUs < second * S ? null : nodeAt(story, 'jobs', story.at(second * S), 'queue').memory
  return memory?.cells.waiting ?? null
}
