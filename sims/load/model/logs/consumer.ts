// A member of a consumer group. It processes the records of each partition in order and commits its offsets
// periodically. In a rebalance it gives up a partition only after finishing the record in progress.

import { type TakePlan, workerPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Timer } from '../../system.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { initialLeaders, mergeLeaders, refreshLeaders } from '../kafka/client.ts'
import type { PartitionLeader, Truncated } from '../kafka/messages.ts'
import { type JobDelivery, POLL_US } from '../queues/messages.ts'
import type { LoadMessage } from '../requests/messages.ts'
import { chargeRecord, type PartitionCrowd } from '../sampling/partitions.ts'
import { sampleOf } from '../sampling/weight.ts'
import type { Assign, Offsets, Records } from './messages.ts'

/** A partition assigned to this consumer. */
export interface AssignedPartition {
  readonly part: number
  /** The offset of the first unprocessed record. `end` is the offset of the first record not yet fetched. */
  next: number
  end: number
  records: JobDelivery[]
  /** The record being processed, or null. */
  at: JobDelivery | null
  sinceUs: number
  /** The time at which a failed record is retried, or the crowd lets the next one start. Later records wait behind it. */
  againUs: number
  isRevoked: boolean
  lastEpoch: number
  /** Absent unless the records are a sample. */
  crowd?: PartitionCrowd
}

export interface Consumer {
  readonly box: string
  /** The log or, if it has brokers, its controller. */
  readonly log: NodeId
  /** Null for a log without brokers. */
  readonly leaders: PartitionLeader[] | null
  generation: number
  /** True if the consumer must join or rejoin the group. */
  mustJoin: boolean
  lanes: AssignedPartition[]
  /** The partitions with an outstanding fetch. */
  asked: number[]
  /** True if records have been processed since the last commit. */
  isAhead: boolean
}

/** The consumer state of one worker. All of the worker's consumers share the worker's capacity. */
export interface Consuming {
  /** One consumer for each log that the worker reads. */
  consumers: Consumer[]
  /**
   * The time since which several partitions have had records waiting for this worker, or null if the worker is keeping
   * up.
   */
  backlogSinceUs: number | null
}

/** Kafka's default `heartbeat.interval.ms`. */
const HEARTBEAT_US = 3_000_000
/** The maximum expected heartbeat delay on a healthy network. */
const HEARTBEAT_SLACK_US = 100_000
const MAX_GREEDY_US = 5_000_000
/** A consumer that spends longer than this on one record misses its poll deadline and loses its partitions. */
const MAX_POLL_INTERVAL_US = 300_000_000

function takePlan(box: string, ctx: LoadCtx): TakePlan {
  return workerPlan(ctx).takes[box]!
}

/**
 * The heartbeat interval. If the session timeout is too short for the default interval, a third of the session timeout
 * is used instead.
 */
function heartbeatUs(box: string, ctx: LoadCtx): number {
  const { logSessionUs: sessionUs } = takePlan(box, ctx)
  const isShort = sessionUs !== undefined && sessionUs < HEARTBEAT_US + HEARTBEAT_SLACK_US
  return isShort ? Math.floor(sessionUs / 3) : HEARTBEAT_US
}

export function consumersOf(ctx: LoadCtx): Consumer[] {
  return Object.entries(workerPlan(ctx).takes).flatMap(([box, { from, commitUs, stream }]) => {
    if (commitUs === undefined) return []
    ctx.setTimer(`commit ${box}`, commitUs)
    ctx.setTimer(`heartbeat ${box}`, heartbeatUs(box, ctx))
    if (stream) refreshLeaders(stream, ctx)
    return from.map((log) => ({
      box,
      log,
      leaders: stream ? initialLeaders(stream) : null,
      generation: 0,
      mustJoin: true,
      lanes: [],
      asked: [],
      isAhead: false,
    }))
  })
}

const isBusy = ({ at }: AssignedPartition): boolean => at !== null
/** True while the consumer works on a record of the partition, sampled or not. */
export const isOccupied = (lane: AssignedPartition, nowUs: number): boolean =>
  isBusy(lane) || (lane.crowd?.doneUs ?? 0) > nowUs
const processedOffsetOf = ({ part, next }: AssignedPartition) => [part, next] as const

/**
 * Runs after every event. The consumer joins its group, leaves the group or fetches records, as needed. A stopped
 * server leaves its group.
 */
export function advanceConsumer(consumer: Consumer, isOn: boolean, ctx: LoadCtx): void {
  if (!isOn) revokeAll(consumer)
  if (consumer.lanes.some((lane) => lane.isRevoked && isBusy(lane))) return
  if (!isOn) leave(consumer, ctx)
  else if (consumer.mustJoin) join(consumer, ctx)
  else fetch(consumer, ctx)
}

function revokeAll({ lanes }: Consumer): void {
  for (const lane of lanes) lane.isRevoked = true
}

function join(consumer: Consumer, ctx: LoadCtx): void {
  const { lanes, generation, log } = consumer
  const done = lanes.map(processedOffsetOf)
  consumer.lanes = lanes.filter(({ isRevoked }) => !isRevoked)
  consumer.mustJoin = false
  ctx.send(log, { type: 'Join', generation, keeps: consumer.lanes.map(({ part }) => part), done })
}

function leave(consumer: Consumer, ctx: LoadCtx): void {
  const { lanes, generation, log } = consumer
  if (generation === 0) return
  Object.assign(consumer, { lanes: [], generation: 0, mustJoin: true })
  ctx.send(log, { type: 'Leave', generation, done: lanes.map(processedOffsetOf) })
}

function fetch(consumer: Consumer, ctx: LoadCtx): void {
  const { lanes, asked, log, leaders } = consumer
  const from: Offsets = lanes
    .filter(({ part, records }) => records.length === 0 && !asked.includes(part))
    .map(({ part, end }) => [part, end])
  if (from.length === 0) return
  asked.push(...from.map(([part]) => part))
  if (leaders === null) return ctx.send(log, { type: 'Fetch', from })
  for (const broker of new Set(from.map(([part]) => leaders[part]!.leader!))) {
    const own = from.filter(([part]) => leaders[part]!.leader === broker)
    const lastEpochs = own.map(([part]) => lanes.find((lane) => lane.part === part)!.lastEpoch)
    ctx.send(broker, { type: 'Fetch', from: own, lastEpochs })
  }
}

export function readsFrom({ box, log, leaders }: Consumer, node: NodeId, ctx: LoadCtx): boolean {
  return log === node || (leaders !== null && takePlan(box, ctx).stream!.brokers.includes(node))
}

/** Sends the outstanding fetches again, because they may have been lost or gone to a former leader. */
export function resetFetches(consumer: Consumer, ctx: LoadCtx): void {
  const { stream } = takePlan(consumer.box, ctx)
  if (stream && consumer.asked.length > 0) refreshLeaders(stream, ctx)
  consumer.asked = []
}

export function onConsumerMessage(consumer: Consumer, m: LoadMessage, ctx: LoadCtx): void {
  if (m.type === 'Assign') onAssign(consumer, m)
  else if (m.type === 'Rejoin') onRejoin(consumer, m.keeps)
  else if (m.type === 'Records') onRecords(consumer, m, ctx)
  else if (m.type === 'Truncated') onTruncated(consumer, m)
  else if (m.type === 'Leaders' && mergeLeaders(consumer.leaders!, m).length > 0) consumer.asked = []
}

/** A busy partition first finishes its records, and is told again after the next poll. */
function onTruncated(consumer: Consumer, { part, offset, end }: Truncated): void {
  const lane = consumer.lanes.find((one) => one.part === part)
  if (lane?.next !== offset || lane.end !== offset) return
  Object.assign(lane, { next: end, end, lastEpoch: 0 })
  consumer.isAhead = true
  consumer.asked = consumer.asked.filter((one) => one !== part)
}

/**
 * Applies a new partition assignment. Retained partitions continue to be processed. Revoked partitions stop after their
 * current record, and then the consumer rejoins.
 */
function onAssign(consumer: Consumer, { generation, parts }: Assign): void {
  if (generation < consumer.generation) return
  const mine = new Set(parts.map(([part]) => part))
  const had = new Set(consumer.lanes.map(({ part }) => part))
  for (const lane of consumer.lanes) lane.isRevoked = !mine.has(lane.part)
  for (const [part, offset] of parts) if (!had.has(part)) consumer.lanes.push(freshAssignment(part, offset))
  consumer.generation = generation
  consumer.mustJoin = consumer.lanes.some(({ isRevoked }) => isRevoked)
  consumer.asked = []
}

function freshAssignment(part: number, offset: number): AssignedPartition {
  return {
    part,
    next: offset,
    end: offset,
    records: [],
    at: null,
    sinceUs: 0,
    againUs: 0,
    isRevoked: false,
    lastEpoch: 0,
  }
}

function onRejoin(consumer: Consumer, keeps: boolean): void {
  if (!keeps) revokeAll(consumer)
  consumer.mustJoin = true
}

function onRecords(consumer: Consumer, { part, offset, jobs, lastEpoch = 0 }: Records, ctx: LoadCtx): void {
  consumer.asked = consumer.asked.filter((one) => one !== part)
  const lane = consumer.lanes.find((one) => one.part === part)
  if (lane === undefined || lane.end !== offset) return
  lane.records.push(...jobs)
  lane.end += jobs.length
  lane.lastEpoch = lastEpoch
  if (ctx.broken.deletesFirst === true) commit(consumer, [[part, lane.end]], ctx)
}

/**
 * Starts the next record, or returns null if none is ready. Each partition has at most one record in progress. A short
 * backlog is drained one partition at a time, as in a single Kafka poll. If the backlog lasts longer than
 * MAX_GREEDY_US, partitions are served round robin so that none starves.
 */
export function nextRecord(worker: Consuming, nowUs: number): { log: NodeId; record: JobDelivery } | null {
  const ready = worker.consumers.flatMap(({ log, lanes }) =>
    lanes.filter((lane) => isReady(lane, nowUs)).map((lane) => ({ log, lane })),
  )
  worker.backlogSinceUs = ready.length > 1 ? (worker.backlogSinceUs ?? nowUs) : null
  if (ready.length === 0) return null
  const isGreedy = nowUs - (worker.backlogSinceUs ?? nowUs) < MAX_GREEDY_US
  const { log, lane } = isGreedy
    ? ready[0]!
    : ready.reduce((a, b) => (b.lane.sinceUs < a.lane.sinceUs ? b : a))
  lane.at = lane.records.shift()!
  lane.sinceUs = nowUs
  return { log, record: lane.at }
}

function isReady({ at, records, isRevoked, againUs }: AssignedPartition, nowUs: number): boolean {
  return at === null && records.length > 0 && !isRevoked && nowUs >= againUs
}

/**
 * Finishes a record. On success its partition advances, and on failure the partition waits for the record to be
 * retried.
 */
export function endRecord(consumer: Consumer, job: number, isDone: boolean, ctx: LoadCtx): void {
  const nowUs = ctx.now()
  const lane = consumer.lanes.find(({ at }) => at?.job === job)
  if (lane === undefined) return
  const record = lane.at!
  lane.at = null
  if (isDone) {
    lane.next++
    consumer.isAhead = true
    const weight = sampleOf(ctx) / (takePlan(consumer.box, ctx).tiers?.[lane.part] ?? 1)
    if (weight <= 1) return
    lane.crowd ??= { doneUs: 0, meanCostUs: 0 }
    lane.againUs = chargeRecord(lane.crowd, weight, lane.sinceUs, nowUs)
  } else {
    lane.records.unshift(Object.freeze({ ...record, try: record.try + 1 }))
    lane.againUs = nowUs + POLL_US
  }
}

/** Sets the timer for the first record that waits for its partition's crowd. */
export function awaitCrowds({ consumers }: Consuming, ctx: LoadCtx): void {
  const waiting = consumers.flatMap(({ lanes }) => lanes.filter(({ records }) => records.length > 0))
  const dueUs = Math.min(...waiting.map(({ againUs }) => againUs).filter((us) => us > ctx.now()))
  if (dueUs < Infinity) ctx.setTimer('partition', dueUs - ctx.now())
}

/** Handles commit and heartbeat timers. Returns false for any other timer. */
export function onConsumerTimer(
  consumers: readonly Consumer[],
  timer: Timer,
  isOn: boolean,
  ctx: LoadCtx,
): boolean {
  const own = consumers.filter(({ box }) => timer === `commit ${box}` || timer === `heartbeat ${box}`)
  for (const consumer of own) {
    if (!isOn) continue
    if (timer === `heartbeat ${consumer.box}`) sendHeartbeat(consumer, ctx)
    else if (consumer.isAhead && ctx.broken.deletesFirst !== true)
      commit(consumer, consumer.lanes.map(processedOffsetOf), ctx)
  }
  const [first] = own
  if (first === undefined) return false
  ctx.setTimer(
    timer,
    timer.startsWith('commit') ? takePlan(first.box, ctx).commitUs! : heartbeatUs(first.box, ctx),
  )
  return true
}

function commit(consumer: Consumer, done: Offsets, ctx: LoadCtx): void {
  consumer.isAhead = false
  ctx.send(consumer.log, { type: 'Commit', generation: consumer.generation, done })
}

function sendHeartbeat(consumer: Consumer, ctx: LoadCtx): void {
  const { lanes, log, generation } = consumer
  const isStuck = lanes.some((lane) => isBusy(lane) && ctx.now() - lane.sinceUs > MAX_POLL_INTERVAL_US)
  if (!isStuck) return ctx.send(log, { type: 'Heartbeat', generation })
  ctx.note('polledTooLate', log)
  revokeAll(consumer)
  consumer.mustJoin = true
  if (generation > 0) ctx.send(log, { type: 'Leave', generation, done: [] })
  consumer.generation = 0
}
