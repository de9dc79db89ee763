// Passes a producer's request to Kafka's leader code, and turns the result into a response.

import type { NodeId } from '../../../../src/kit/index.ts'
import { isSubscribed } from '../calls/hops.ts'
import { acceptJobs } from '../queues/disk.ts'
import { callEpoch } from '../requests/epochs.ts'
import type { Ask } from '../requests/messages.ts'
import { legOf, replyTo } from '../requests/requestMetadata.ts'
import { kafka } from './kafka.ts'
import { type Batch, findLed, type Host, logOf, offsetAfter } from './state.ts'

/** The simulated network reorders messages, unlike TCP, so a request that arrives too early waits for its turn. */
export function onRequest(host: Host, from: NodeId, ask: Ask): void {
  const { early } = host.memory
  const { part, sequence, firstOpen } = ask.produce!
  const connection = `${from} ${callEpoch(ask)} ${part}`
  const held = (early[connection] ?? []).filter(
    ({ produce }) => produce!.sequence >= firstOpen && produce!.sequence !== sequence,
  )
  const queue = [...held, ask].sort((a, b) => a.produce!.sequence - b.produce!.sequence)
  while (queue.length > 0 && submit(host, from, queue[0]!, firstOpen)) queue.shift()
  early[connection] = queue
}

/** Returns false if an earlier request is still missing. */
function submit(host: Host, from: NodeId, ask: Ask, firstOpen: number): boolean {
  const { memory, scope } = host
  const { part, sequence } = ask.produce!
  const local = findLed(host, part)!
  const producerId = `${from}@${callEpoch(ask)}`
  const session = `${producerId} ${ask.c}`
  const request = {
    type: 'Produce',
    partition: local.partition,
    id: ask.c,
    key: 'request',
    value: ask.n,
    producerId,
    producerEpoch: 0,
    sequence: scope.stream.idempotence ? sequence : null,
    firstOpen: Math.max(firstOpen, ask.produce!.firstOpen),
    acks: scope.stream.acks === 'all' ? 'all' : 'leader',
  } as const
  kafka.onProduce(local, session, request, () => acceptBatch(host, from, ask, local.replica.state.epoch))
  const reply = scope.replies.at(-1)?.message
  if (reply?.type === 'Refused' && reply.error === 'OUT_OF_ORDER_SEQUENCE_NUMBER') {
    scope.replies.pop()
    return sequence < reply.nextSequence!
  }
  memory.open[session] = Object.freeze({ from, ask })
  return true
}

function acceptBatch(
  { disk, memory, ctx }: Host,
  from: NodeId,
  ask: Ask,
  epoch: number,
): Pick<Batch, '$meta'> {
  const { part } = ask.produce!
  const [log, at] = [logOf(disk, part), disk.accepted]
  const records = acceptJobs(memory, at, from, ask, ctx, [part, epoch, log.length])
  ctx.write('accepted', at + records.length)
  memory.requests += ask.batch?.length ?? 1
  const ends = memory.calls.map(
    (_, group) =>
      offsetAfter(log, log.length, group) +
      records.filter(({ about }) => isSubscribed(ctx, legOf(about), group)).length,
  )
  return { $meta: { records, origin: ctx.id, at, ends } }
}

export function sendResponses({ memory, scope, ctx }: Host): void {
  for (const { session, message } of scope.replies) {
    const request = memory.open[session]
    if (request === undefined) continue
    delete memory.open[session]
    const why =
      message.type !== 'Refused' ? '' : message.error === 'NOT_LEADER_OR_FOLLOWER' ? 'moved' : 'underMinIsr'
    ctx.send(request.from, replyTo(request.ask, why))
  }
}
