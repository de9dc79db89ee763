// Stops a run before it exhausts memory. The size is estimated from the simulation state rather than from the host's
// memory usage, so a runaway simulation stops at the same event on every machine.

import { itemAt } from './clone.ts'
import { TIMER, VOID } from './eventQueue.ts'
import type { World } from './world.ts'

export interface StateSize {
  readonly bytes: number
  /** The size of the mutable state, which a snapshot has to copy. */
  readonly mutableBytes: number
}

const MB = 1_000_000
/** The limit is chosen so that two worlds of this size fit in a 512 MB heap. */
const MAX_STATE_BYTES = 200 * MB
/**
 * The limit on trace rows. A trace is stored outside the JavaScript heap, but a trace with this many rows takes
 * gigabytes.
 */
export const MAX_TRACE_ROWS = 50_000_000

export const REDUCE_STATE_ADVICE = 'Lower the request rate, the fan-out or the queue sizes.'

/**
 * The minimum number of events between size checks. Items that are appended to a log or sent in a batch also count
 * toward this interval, because one event can create 100,000 items.
 */
export const MIN_CHECK_INTERVAL = 30_000
const MAX_CHECK_INTERVAL = 200_000
/**
 * When scheduling checks of the state's size, appending one log item counts as this many events, because every reader
 * of the log may keep its own state for that item.
 */
export const EVENTS_PER_APPEND = 8
const EVENTS_PER_VISIT = 16
/**
 * Lists up to this length are measured in full, because their items, such as the partitions of a log, can vary too much
 * in size for sampling.
 */
const MAX_UNSAMPLED_ITEMS = 1024
const SAMPLES_PER_LIST = 128
/**
 * A list that starts with a number and is too long for a tuple rarely holds anything else. Such lists, like histograms
 * and lists of times, are most of a long run's state.
 */
const MAX_TUPLE_ITEMS = 16
const SAMPLES_PER_NUMERIC_LIST = 2
const WORD_BYTES = 8
const HEADER_BYTES = 24
const MESSAGE_BYTES = 200
const BATCHED_ITEM_BYTES = 80
/** The JavaScript engine stores objects with more keys than this as hash tables, which cost more memory per key. */
const MAX_INLINE_FIELDS = 64
const TABLE_ENTRY_BYTES = 64

const LIMIT_CODE = 'NETSPLIT_RUN_TOO_LARGE'

/**
 * Checks the error's code rather than its class, because an error loses its class when it is passed out of a worker
 * thread.
 */
export function isRunTooLarge(error: unknown): error is Error {
  return (error as { readonly code?: unknown } | null)?.code === LIMIT_CODE
}

/** Upper bound on how fast logs and ledgers grow in a healthy run. */
const STEADY_BYTES_PER_EVENT = 400
let ceilingBytes = MAX_STATE_BYTES

/**
 * Sets the ceiling for the state size limit. The limit grows with the number of events, up to this ceiling. A host with
 * a large heap can raise the ceiling to let long, steadily growing runs exceed `MAX_STATE_BYTES`.
 */
export function setStateCeiling(bytes: number): void {
  ceilingBytes = bytes
}

export function stateLimitBytes(events: number, ceiling = ceilingBytes): number {
  return Math.max(MAX_STATE_BYTES, Math.min(ceiling, events * STEADY_BYTES_PER_EVENT))
}

/** Updates `world.stateSize` and schedules the next check. Throws if the run is too large to continue. */
export function checkStateSize(world: World): void {
  const estimator = new SizeEstimator()
  const parts = partsOf(world, estimator)
  // Halve the outcome's size estimate, because the limits allow for two copies of the state, whereas the outcome is
  // held only once.
  const outcomeBytes = (world.spec.observer?.outcomeBytes?.(world.truth, world.nodes) ?? 0) / 2
  const bytes = parts.reduce((sum, part) => sum + part.bytes, outcomeBytes)
  const limitBytes = stateLimitBytes(world.rows)
  if (bytes > limitBytes) {
    const { name } = parts.reduce((a, b) => (b.bytes > a.bytes ? b : a))
    stop(
      world,
      `its state exceeds the limit of ${Math.round(limitBytes / MB)} MB (largest part: ${name}). ${REDUCE_STATE_ADVICE}`,
    )
  }
  if (world.trace !== null && world.rows > MAX_TRACE_ROWS)
    stop(
      world,
      `it exceeds the limit of ${MAX_TRACE_ROWS / 1_000_000} million recorded events. Shorten the run.`,
    )
  world.stateSize = { bytes, mutableBytes: estimator.mutableBytes }
  world.sizeCheckRow =
    world.rows + Math.min(MAX_CHECK_INTERVAL, MIN_CHECK_INTERVAL + EVENTS_PER_VISIT * estimator.visits)
}

/** Counts the items in a message's array fields. Frozen items, such as log entries, are shared and are not counted. */
export function batchedItems(message: unknown): number {
  const fields = message as Readonly<Record<string, unknown>>
  let items = 0
  for (const key in fields) {
    const field = fields[key]
    if (Array.isArray(field) && !Object.isFrozen(field[0])) items += field.length
  }
  return items
}

function stop({ nowUs }: World, reason: string): never {
  const message = `The run stopped at ${Math.floor(nowUs / 1000) / 1000} s: ${reason}`
  throw Object.assign(new Error(message), { code: LIMIT_CODE })
}

function partsOf(world: World, estimator: SizeEstimator): readonly { name: string; bytes: number }[] {
  const { queue, nodes, held, history, truth } = world
  const bytesIn = (slot: number) => MESSAGE_BYTES + BATCHED_ITEM_BYTES * batchedItems(queue.payload[slot])
  const total = (slots: readonly number[]) => slots.reduce((sum, slot) => sum + bytesIn(slot), 0)
  let inFlightBytes = total(held)
  // Skip canceled queue entries, because a world restored from a snapshot does not have them.
  queue.forEach((slot) => {
    if (queue.kind[slot] !== TIMER && queue.kind[slot] !== VOID) inFlightBytes += bytesIn(slot)
  })
  return [
    ...nodes.map(({ id, state, diskState, timers, inbox, outbox }) => ({
      name: id,
      bytes: estimator.bytesOf([state, diskState, timers, outbox]) + total(inbox),
    })),
    { name: 'messages in flight', bytes: inFlightBytes },
    { name: 'the history of operations', bytes: estimator.bytesOf([history, truth]) },
  ]
}

class SizeEstimator {
  visits = 0
  mutableBytes = 0
  /** Frozen values are shared, for example between the logs of replicas, and count once. */
  private readonly counted = new Set<object>()

  /** Estimates the size of a value in bytes. `weight` is the number of values that this sample represents. */
  bytesOf(value: unknown, weight = 1, isInFrozen = false): number {
    if (typeof value !== 'object' || value === null || this.counted.has(value)) return 0
    const isFrozen = isInFrozen || Object.isFrozen(value)
    if (isFrozen) this.counted.add(value)
    const items = Array.isArray(value) ? value : Object.values(value)
    const isTable = items !== value && items.length > MAX_INLINE_FIELDS
    let bytes = weight * (HEADER_BYTES + items.length * (isTable ? TABLE_ENTRY_BYTES : WORD_BYTES))
    if (!isFrozen) this.mutableBytes += bytes
    const stride = strideFor(items.length, items === value && typeof itemAt(items, 0) === 'number')
    this.visits += isTable ? items.length : Math.ceil(items.length / stride)
    for (let i = 0; i < items.length; i += stride) {
      const item = itemAt(items, i)
      if (typeof item !== 'object' || item === null) continue
      const isRepeated = item === itemAt(items, i + 1) && Object.isFrozen(item)
      if (!isRepeated) bytes += this.bytesOf(item, weight * Math.min(stride, items.length - i), isFrozen)
    }
    return bytes
  }
}

/**
 * Returns the sampling stride. The stride is a power of two, so that lists with a common prefix sample the same items.
 */
function strideFor(length: number, isNumeric: boolean): number {
  if (length <= (isNumeric ? MAX_TUPLE_ITEMS : MAX_UNSAMPLED_ITEMS)) return 1
  let stride = 1
  while (stride * (isNumeric ? SAMPLES_PER_NUMERIC_LIST : SAMPLES_PER_LIST) < length) stride *= 2
  return stride
}
