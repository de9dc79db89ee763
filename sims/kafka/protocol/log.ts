// Queries on a partition's log.

import { firstWhere } from '../../../src/kit/index.ts'
import { type Batch, type ByPartition, type Entry, PARTITIONS, type Partition } from '../system.ts'

/** A broker remembers this many batches per producer, so no more may be in flight (KIP-98). */
export const MAX_IN_FLIGHT = 5

export const formatRecord = ({ key, value }: Pick<Batch, 'key' | 'value'>): string => `${key}=${value}`

export const listPartitions = (record: ByPartition<unknown>): Partition[] =>
  PARTITIONS.filter((partition) => partition in record)

/** The offset after the last record of `epoch` or an earlier one. */
export function findEpochEnd(log: readonly Entry[], epoch: number): number {
  return firstWhere(log.length, (offset) => log[offset]!.epoch > epoch)
}

/** The offsets of a producer's latest sequenced batches, newest first. They come from the log, so they survive a failover. */
export function findRecentBatches(
  log: readonly Entry[],
  producerId: string,
  start: number,
  count: number,
): number[] {
  const offsets: number[] = []
  for (let offset = log.length - 1; offset >= start && offsets.length < count; offset--)
    if (log[offset]!.producerId === producerId && log[offset]!.sequence !== null) offsets.push(offset)
  return offsets
}
