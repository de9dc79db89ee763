// Jobs of a queue, call by call: who may take what, and when it comes back.

import { expect, test } from 'vitest'
import {
  addCell,
  type Cells,
  cellAt,
  expireNext,
  extend,
  nextDueUs,
  nextVisible,
  noCells,
  remove,
  requeueJobsOf,
  take,
} from '../../../../sims/load/model/queues/cells.ts'
import { NO_FLOW } from '../../../../sims/load/model/requests/requestMetadata.ts'

const S = 1_000_000

function withJobs(count: number): Cells {
  const cells = noCells()
  for (let i = 0; i < count; i++) addCell(cells)
  return cells
}

test('jobs are taken in order, each by one only', () => {
  const cells = withJobs(3)
  expect([take(cells, 30 * S, 0).at, take(cells, 30 * S, 1).at]).toEqual([0, 1])
  expect([nextVisible(cells)?.at, cells.waiting, cells.inFlight]).toEqual([2, 1, 2])
})

test('a job comes back when its time is over, behind those that wait', () => {
  const cells = withJobs(2)
  take(cells, 30 * S, 0)
  expect(expireNext(cells, 30 * S - 1)).toBeNull()
  expect(expireNext(cells, 30 * S)?.at).toBe(0)
  expect([take(cells, 60 * S, 1).at, take(cells, 60 * S, 1)]).toEqual([
    1,
    { at: 0, receives: 2, leg: NO_FLOW, dueUs: 60 * S, by: 1 },
  ])
})

test('a longer time moves it behind the others', () => {
  const cells = withJobs(2)
  take(cells, 30 * S, 0)
  take(cells, 31 * S, 0)
  expect(extend(cells, 0, 40 * S)).toBe(true)
  expect(nextDueUs(cells)).toBe(31 * S)
  take(withJobs(1), 1, 0)
  expect([expireNext(cells, 60 * S)?.at, expireNext(cells, 60 * S)?.at, expireNext(cells, 60 * S)]).toEqual([
    1,
    0,
    null,
  ])
  expect(extend(cells, 0, 90 * S)).toBe(false)
})

test('a shorter time takes its place before the others', () => {
  const cells = withJobs(2)
  take(cells, 30 * S, 0)
  take(cells, 10 * S, 0)
  expect([nextDueUs(cells), expireNext(cells, 10 * S)?.at]).toEqual([10 * S, 1])
})

test('what is deleted is gone, whoever has it, and only once', () => {
  const cells = withJobs(3)
  take(cells, 30 * S, 0)
  expireNext(cells, 30 * S)
  expect([remove(cells, 0), remove(cells, 0), remove(cells, 1)]).toEqual([true, false, true])
  expect([nextVisible(cells)?.at, cells.waiting, cells.inFlight, nextDueUs(cells)]).toEqual([2, 1, 0, null])
})

test('ten thousand jobs later only those that are open are remembered', () => {
  const cells = noCells()
  for (let i = 0; i < 10_000; i++) {
    addCell(cells)
    remove(cells, take(cells, i + 5, 0).at)
  }
  addCell(cells)
  expect([cellAt(cells, 10_000)?.at, cells.waiting, cells.inFlight]).toEqual([10_000, 1, 0])
  expect(cells.list.length).toBeLessThan(200)
})

test('the jobs of a consumer that disconnects go back to the front, in order', () => {
  const cells = withJobs(4)
  for (const consumer of [0, 1, 0]) take(cells, 30 * S, consumer)
  requeueJobsOf(cells, 0)
  expect([cells.waiting, cells.inFlight]).toEqual([3, 1])
  expect([1, 2, 3].map(() => take(cells, 31 * S, 1).at)).toEqual([0, 2, 3])
  expect([expireNext(cells, 30 * S)?.at, expireNext(cells, 30 * S)]).toEqual([1, null])
})
