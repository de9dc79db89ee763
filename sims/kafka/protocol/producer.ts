// A producer: it picks a partition, keeps several records in flight, and retries each until its delivery timeout.

import * as kit from '../../../src/kit/index.ts'
import { ACKS_TEXT } from '../settings.ts'
import {
  type Ctx,
  PARTITIONS,
  type Partition,
  type Process,
  type ProducerMemory,
  type Refused,
  type Send,
} from '../system.ts'
import { formatRecord, MAX_IN_FLIGHT } from './log.ts'
import { mergeStates, refreshMetadata } from './metadata.ts'

const BACKOFF_US = 100 * kit.MS
/** The workload blocks when the buffer is full, as `send()` does. */
const MAX_BUFFERED = 32
const MAX_KEY_LENGTH = 20

export const producer: Process<object, ProducerMemory> = {
  name: 'client',
  format: () => ({}),
  boot(_disk, ctx) {
    // Brokers that start at the same time have no metadata yet.
    ctx.setTimer('retry', BACKOFF_US)
    kit.scheduleNextOperation(ctx)
    const start = () => ({ epoch: 0, next: 0, ackedLeaderEpoch: 0 })
    return {
      producerId: `${ctx.id}@${ctx.now()}`,
      states: {},
      sends: [],
      sequences: { P0: start(), P1: start(), P2: start() },
      count: 0,
      finished: -1,
    }
  },
  onOrder({ memory }, { name, key, value }, ctx) {
    if (name === 'write') enqueue(memory, String(key), Number(value), ctx)
    drain(memory, ctx)
  },
  onMessage({ memory }, _from, message, ctx) {
    const send = 'id' in message ? memory.sends.find(({ batch }) => batch.id === message.id) : undefined
    if (message.type === 'Metadata') {
      const moved = mergeStates(memory.states, message.states)
      for (const each of memory.sends) if (moved.includes(each.partition)) each.retryUs = ctx.now()
    } else if (send && message.type === 'Refused') onRefused(memory, send, message, ctx)
    else if (send && message.type === 'Produced') {
      const sequence = memory.sequences[send.partition]
      sequence.ackedLeaderEpoch = Math.max(sequence.ackedLeaderEpoch, message.epoch)
      ctx.note('acknowledged', formatRecord(message), message.partition, message.offset)
      finish(memory, send, 'ok', ctx)
    }
    drain(memory, ctx)
  },
  onTimer({ memory }, timer, ctx) {
    if (timer === 'workload') {
      const { key } = kit.drawOperation(ctx)
      if (memory.sends.length < MAX_BUFFERED)
        enqueue(memory, key, kit.uniqueWriteValue(memory.count + 1, ctx), ctx)
      kit.scheduleNextOperation(ctx)
    } else refreshMetadata(ctx)
    drain(memory, ctx)
  },
}

export const orderProblem = kit.checkOrders({
  client: {
    write: {
      key: (key) =>
        typeof key === 'string' && key !== '' && key.length <= MAX_KEY_LENGTH
          ? null
          : `a name of up to ${MAX_KEY_LENGTH} characters`,
      value: (value) => (Number.isSafeInteger(value) ? null : 'a whole number'),
    },
  },
})

function enqueue(memory: ProducerMemory, key: string, value: number, ctx: Ctx): void {
  const { acks, partitions, partitionByKey, deliveryTimeoutUs } = ctx.settings
  const hash = [...key].reduce((sum, letter) => (31 * sum + letter.codePointAt(0)!) >>> 0, 0)
  const partition = PARTITIONS[(partitionByKey ? hash : memory.count) % partitions]!
  const batch = {
    id: ctx.invoke({ f: 'write', key, value }),
    key,
    value,
    producerId: memory.producerId,
    producerEpoch: 0,
    sequence: null,
    acks,
  }
  memory.count++
  memory.sends.push({
    batch,
    partition,
    broker: null,
    error: null,
    retryUs: ctx.now(),
    expiresUs: ctx.now() + deliveryTimeoutUs,
  })
  ctx.note('produces', formatRecord(batch), partition, ACKS_TEXT[acks])
  // Without replies, a real producer learns of a failover from its closed connection.
  if (acks === 'none') refreshMetadata(ctx)
}

/** Expires and sends whatever is due, and sets the timer for the rest. */
function drain(memory: ProducerMemory, ctx: Ctx): void {
  const nowUs = ctx.now()
  for (const send of memory.sends)
    if (send.expiresUs <= nowUs && memory.sends.includes(send)) expire(memory, send, ctx)
  let dueUs = Infinity
  // Sending never makes room, so a full partition is checked only once.
  const full = new Set<Partition>()
  for (const send of memory.sends) {
    const isReady = send.broker !== null || (!full.has(send.partition) && hasRoom(memory, send.partition))
    if (!isReady) full.add(send.partition)
    if (isReady && send.retryUs <= nowUs) transmit(memory, send, ctx)
    dueUs = Math.min(dueUs, send.expiresUs, isReady ? send.retryUs : Infinity)
  }
  if (memory.sends.length === 0) ctx.clearTimer('retry')
  else ctx.setTimer('retry', dueUs - nowUs)
}

function listInFlight({ sends }: ProducerMemory, partition: Partition): Send[] {
  return sends.filter((send) => send.partition === partition && send.broker !== null)
}

/** The oldest unacknowledged batch must stay among those that the broker remembers. */
function hasRoom(memory: ProducerMemory, partition: Partition): boolean {
  const [sent, { next }] = [listInFlight(memory, partition), memory.sequences[partition]]
  return (
    sent.length < MAX_IN_FLIGHT && sent.every(({ batch }) => next - (batch.sequence ?? next) < MAX_IN_FLIGHT)
  )
}

function transmit(memory: ProducerMemory, send: Send, ctx: Ctx): void {
  const {
    partition,
    batch: { acks },
  } = send
  const leader = memory.states[partition]?.leader
  send.retryUs = ctx.now() + (leader ? ctx.settings.clientTimeoutUs : BACKOFF_US)
  if (!leader) return
  if (send.broker !== null) ctx.note('retries', formatRecord(send.batch), leader)
  else if (acks === 'all' && ctx.settings.idempotence) assignSequence(memory, send)
  if (send.broker !== leader) send.error = null
  send.broker = leader
  ctx.send(leader, { type: 'Produce', partition, ...send.batch })
  if (acks === 'none') finish(memory, send, 'ok', ctx)
}

function assignSequence({ sequences }: ProducerMemory, send: Send): void {
  const sequence = sequences[send.partition]
  send.batch = { ...send.batch, producerEpoch: sequence.epoch, sequence: sequence.next++ }
}

function bumpEpoch({ sequences }: ProducerMemory, partition: Partition): void {
  sequences[partition] = { ...sequences[partition], epoch: sequences[partition].epoch + 1, next: 0 }
}

function onRefused(
  memory: ProducerMemory,
  send: Send,
  { partition, error, epoch, nextSequence }: Refused,
  ctx: Ctx,
): void {
  Object.assign(send, { error, retryUs: ctx.now() + BACKOFF_US })
  ctx.note('backsOff', formatRecord(send.batch), error)
  const sent = listInFlight(memory, partition).filter(({ batch }) => batch.sequence !== null)
  const isGapAcknowledged = nextSequence !== null && nextSequence < (sent[0]?.batch.sequence ?? 0)
  if (!isGapAcknowledged || epoch <= memory.sequences[partition].ackedLeaderEpoch) return
  // A newer leader lacks an acknowledged record, as after an unclean election. No retry can fill that gap.
  bumpEpoch(memory, partition)
  for (const each of sent) assignSequence(memory, each)
}

/** An expired batch may leave a gap, so the batches in flight behind it fail too, and the sequence starts again. */
function expire(memory: ProducerMemory, send: Send, ctx: Ctx): void {
  const isSequenced = send.batch.sequence !== null
  for (const each of isSequenced ? listInFlight(memory, send.partition) : [send]) {
    ctx.note('givesUp', formatRecord(each.batch))
    finish(memory, each, each.broker === null ? 'fail' : 'unknown', ctx)
  }
  if (isSequenced) bumpEpoch(memory, send.partition)
}

function finish(memory: ProducerMemory, send: Send, outcome: 'ok' | 'fail' | 'unknown', ctx: Ctx): void {
  memory.sends = memory.sends.filter((each) => each !== send)
  memory.finished = send.batch.id
  ctx.complete(send.batch.id, outcome, outcome === 'ok' ? send.partition : send.error)
}
