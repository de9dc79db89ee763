// The jobs in a worker's memory. Once their queue has deleted them, these are the only copies.

import type { Delivery } from '../../model/requests/receipts.ts'
import type { NodeView } from '../../system.ts'

export type JobRef = Pick<Delivery, 'n' | 'size' | 'job'>

export function listHeldJobs({ process, memory }: NodeView): readonly JobRef[] {
  if (process !== 'worker' || memory === null) return []
  const { jobs, queue, delayed, consumers } = memory!
  const waiting = [...queue.items, ...delayed.map((each) => each.waiting)]
  return [
    ...consumers.flatMap(({ lanes }) => lanes.flatMap(({ records }) => records)),
    ...jobs.list.flatMap((each) => (each === null ? [] : [{ ...each, job: each.about?.job }])),
    ...waiting.flatMap((each) => (each?.ask.type === 'Ask' ? [each.ask] : [])),
  ].map(({ n, size, job = 0 }) => ({ n, size, job }))
}
