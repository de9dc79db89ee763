// What stories of jobs read off a queue.

import { S } from '../../../../src/kit/index.ts'
import type { QueueDisk } from '../../protocol/queue/disk.ts'
import type { Story } from '../../system.ts'
import { nodeAt } from '../measure.ts'

/** What the queue has on disk at the end. */
export function queueDisk(story: Story): QueueDisk {
  return nodeAt(story, 'jobs', story.at(story.endUs), 'queue').disk
}

/** How often workers were given a job in all. */
export function runs(story: Story): number {
  return queueDisk(story).taken.length
}

/** Jobs that waited for a worker then; null if the run is shorter, or the queue was down. */
export function waitingAt(story: Story, second: number): number | null {
  const memory = story.endUs < second * S ? null : nodeAt(story, 'jobs', story.at(second * S), 'queue').memory
  return memory?.cells.waiting ?? null
}
