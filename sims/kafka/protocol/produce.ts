// How a leader handles a produce request, including the sequence check of idempotent producers (KIP-98).

import type { NodeId } from '../../../src/kit/index.ts'
import type { BrokerDisk, Ctx, Produce, ProduceError, Refused } from '../system.ts'
import { acknowledge, advance, isUnderMinIsr, type Local } from './leader.ts'
import { findRecentBatches, formatRecord, MAX_IN_FLIGHT } from './log.ts'

/** `createPayload` supplies a host's own fields for the entry. It is called only if the batch is appended. */
export function onProduce(
  local: Local,
  client: NodeId,
  request: Produce,
  createPayload?: () => object,
): void {
  const { partition, replica, ctx } = local
  if (request.acks === 'all' && isUnderMinIsr(local))
    return refuse(client, request, 'NOT_ENOUGH_REPLICAS', ctx)
  const { duplicate, nextSequence } = checkSequence(local, request)
  if (duplicate !== undefined) ctx.note('deduplicates', formatRecord(request), partition, duplicate)
  else if (nextSequence !== request.sequence && !ctx.broken.acceptsGaps)
    return refuse(client, request, 'OUT_OF_ORDER_SEQUENCE_NUMBER', ctx, {
      epoch: replica.state.epoch,
      nextSequence,
    })
  const offset = duplicate ?? append(local, request, createPayload?.())
  if (request.acks === 'leader') acknowledge(local, client, offset)
  if (request.acks === 'all' && !replica.waiting.some((each) => each.offset === offset))
    replica.waiting.push({ client, offset })
  advance(local)
}

/** Finds the offset of an earlier copy, and the sequence number that is due. None is due in a producer's old epoch. */
function checkSequence(
  { partition, replica, disk, ctx }: Local,
  { producerId, producerEpoch, sequence, firstOpen }: Produce,
): { duplicate?: number | undefined; nextSequence: number | null } {
  if (sequence === null) return { nextSequence: null }
  const log = disk[partition]
  const start = ctx.broken.forgetsSequences ? replica.epochStart : 0
  const last = log[findRecentBatches(log, producerId, start, 1)[0] ?? -1]
  if (last === undefined) return { nextSequence: start > 0 ? sequence : (firstOpen ?? 0) }
  if (last.producerEpoch !== producerEpoch)
    return { nextSequence: producerEpoch > last.producerEpoch ? 0 : null }
  const depth = firstOpen === undefined ? MAX_IN_FLIGHT : last.sequence! - sequence + 1
  const duplicate = findRecentBatches(log, producerId, start, depth).find(
    (offset) => log[offset]!.producerEpoch === producerEpoch && log[offset]!.sequence === sequence,
  )
  return { duplicate, nextSequence: Math.max(last.sequence! + 1, firstOpen ?? 0) }
}

function append(
  { replica, disk, ctx }: Local,
  { type: _, partition, ...batch }: Produce,
  payload?: object,
): number {
  const offset = disk[partition].length
  ctx.append(partition, { epoch: replica.state.epoch, ...batch, ...payload })
  ctx.sync()
  ctx.note('appends', formatRecord(batch), partition, offset)
  return offset
}

export function refuse(
  client: NodeId,
  request: Produce,
  error: ProduceError,
  ctx: Ctx<BrokerDisk>,
  expected: Pick<Refused, 'epoch' | 'nextSequence'> = { epoch: 0, nextSequence: null },
): void {
  const { partition, id, acks } = request
  ctx.note('refuses', formatRecord(request), error)
  if (acks !== 'none') ctx.send(client, { type: 'Refused', partition, id, error, ...expected })
}
