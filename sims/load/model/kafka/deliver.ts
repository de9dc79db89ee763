// Serves consumers' fetches on a partition's leader, from the records below its high watermark.

import { queuePlan } from '../../../../src/design/plan.ts'
import { firstWhere, type NodeId } from '../../../../src/kit/index.ts'
import { isSubscribed, legAtConsumer } from '../calls/hops.ts'
import { MAX_RECORDS } from '../logs/log.ts'
import type { Fetch } from '../logs/messages.ts'
import { idOf, queuesOf } from '../queues/ids.ts'
import { type JobDelivery, jobDeliveryOf } from '../queues/messages.ts'
import { legOf } from '../requests/requestMetadata.ts'
import { kafka } from './kafka.ts'
import { type ConsumerFetch, findLed, type Host, logOf, offsetAfter } from './state.ts'

export function onConsumerFetch(host: Host, id: NodeId, { from, lastEpochs }: Fetch): void {
  const { polls } = host.memory
  const group = Object.values(queuePlan(host.ctx).calls).findIndex(({ to }) => to.includes(id))
  for (const [i, [part, offset]] of from.entries()) {
    polls[part] = [
      ...polls[part]!.filter((poll) => poll.id !== id),
      { id, group, offset, lastEpoch: lastEpochs![i]! },
    ]
    servePolls(host, part)
  }
}

export function servePolls(host: Host, part: number): void {
  const { disk, memory, ctx } = host
  const replica = findLed(host, part)?.replica
  if (replica === undefined) return
  const [log, { epoch }] = [logOf(disk, part), replica.state]
  memory.polls[part] = memory.polls[part]!.filter((poll) => {
    const { id, group, offset, lastEpoch } = poll
    // Only a change of leader can have removed records that the consumer has read.
    const end =
      epoch > Math.max(1, lastEpoch)
        ? offsetAfter(log, kafka.findEpochEnd(log, lastEpoch || epoch), group)
        : offset
    if (offset > end) ctx.send(id, { type: 'Truncated', part, offset, end })
    else if (offset < offsetAfter(log, replica.highWatermark, group))
      sendRecords(host, part, poll, replica.highWatermark)
    else return true
    return false
  })
}

function sendRecords(
  { disk, memory, ctx }: Host,
  part: number,
  { id, group, offset }: ConsumerFetch,
  highWatermark: number,
): void {
  const [log, queues, call] = [logOf(disk, part), queuesOf(ctx), memory.calls[group]!]
  const jobs: JobDelivery[] = []
  let position = firstWhere(highWatermark, (i) => offsetAfter(log, i + 1, group) > offset)
  let next = offsetAfter(log, position, group)
  for (; position < highWatermark && jobs.length < MAX_RECORDS; position++) {
    const { records, origin, at } = log[position]!.$meta
    for (let i = 0; i < records.length && jobs.length < MAX_RECORDS; i++) {
      const record = records[i]!
      if (!isSubscribed(ctx, legOf(record.about), group) || next++ < offset) continue
      const job = idOf(queues, origin, (at + i) * memory.calls.length + group)
      jobs.push(jobDeliveryOf(record, job, 1, legAtConsumer(ctx, record, group), group))
    }
  }
  call.servers[queuePlan(ctx).calls[call.box]!.to.indexOf(id)]!.asked += jobs.length
  ctx.send(id, { type: 'Records', part, offset, jobs, lastEpoch: log[position - 1]!.epoch })
}
