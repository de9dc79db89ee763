// Records when each anomaly first occurred, and the command that was sent for each client operation.

import {
  canTalk,
  type EventRef,
  haltedStatusOf,
  type NodeId,
  type NodeView,
  type WorldView,
} from '../../../src/kit/index.ts'
import type { ClientMemory } from '../protocol/client.ts'
import type { Event } from '../protocol/log.ts'
import { isAtStop, type ProjectorDisk } from '../protocol/state.ts'
import type { WriterDisk } from '../protocol/writer.ts'
import type { Truth } from './truth.ts'

export interface StampedEvent extends EventRef {
  readonly event: Event
}

/** Which server answered a stale or wrong read, and what state that server was in. */
export interface ReadSource {
  readonly row: number
  readonly atUs: number
  /** The balance that the read returned, and the one that it should have returned. */
  readonly value: number
  readonly expected: number
  readonly client: NodeId
  readonly server: NodeId
  /** The first acknowledged event that a stale read missed. Null for a wrong read. */
  readonly missed: Event | null
  /** How many acknowledged changes to its account the read missed. */
  readonly missedCount: number
  readonly cause:
    | 'stopped'
    | 'rebuilding'
    | 'erased'
    | 'writerAway'
    | 'lag'
    | 'orphans'
    | 'skipped'
    | 'repeated'
    | 'corrupt'
  /** The last event that the reply included. */
  readonly upTo: number
  /** Whether the server had been told to stop following the log. */
  readonly isStopped: boolean
  /** What set the server's read model back, if it still lacked events that it had once applied. */
  readonly erasedBy: 'crash' | 'rebuild' | null
  /** The outage after which the server had not yet caught up, if any. */
  readonly outage: string | null
}

/** A moment at which a read model's number of skipped or repeated events grew. */
export interface Flaw extends EventRef {
  readonly id: NodeId
  readonly kind: 'firstLost' | 'firstTwice'
  /** The first such event. Undefined if the model already had this kind of flaw. */
  readonly event: Event | undefined
  readonly count: number
}

const MAX_FLAWS = 32

export function recordFlaw(ledger: Ledger, flaw: Flaw): void {
  ledger.flaws = [...ledger.flaws.slice(1 - MAX_FLAWS), Object.freeze(flaw)]
}

export interface Ledger {
  flaws: readonly Flaw[]
  /**
   * For each read model, the last event that was appended while it could not follow the log, its lag then, and the
   * states that have kept it behind. `backlogUpTo` includes the events that were appended while it caught up.
   */
  outages: Record<
    NodeId,
    {
      readonly upTo: number
      readonly states: readonly string[]
      readonly behind: number
      readonly backlogUpTo: number
    }
  >
  /** The most recent stale and wrong reads. */
  readonly badReads: ReadSource[]
  /** The writer's log, with the trace row and time at which each event was appended. */
  readonly log: StampedEvent[]
  /** Events that a crash removed from the log, with the trace row and time of that crash. */
  readonly dropped: StampedEvent[]
  /** Maps each operation id to the client's request number. */
  readonly requestNumbers: number[]
  /**
   * When a read model first skipped an event (`skippedSince`) or applied one twice (`repeatedSince`). Null while no
   * current model has done so.
   */
  skippedSince: EventRef | null
  repeatedSince: EventRef | null
}

export function emptyLedger(): Ledger {
  return {
    flaws: [],
    outages: {},
    badReads: [],
    log: [],
    dropped: [],
    requestNumbers: [],
    skippedSince: null,
    repeatedSince: null,
  }
}

function recordOutages({ outages }: Ledger, world: WorldView, writer: NodeId, upTo: number): void {
  for (const { id, process, disk } of world.nodes) {
    if (process !== 'projector') continue
    const model: ProjectorDisk = disk
    const previous = outages[id]
    if (previous !== undefined && model.offset < previous.upTo)
      outages[id] = { ...previous, backlogUpTo: upTo }
    if (!isAtStop(model) && (world.faults.length === 0 || canTalk(world, id, writer))) continue
    const state = isAtStop(model) ? 'stopped' : (haltedStatusOf(world, id) ?? 'cut off from the writer')
    const earlier = previous !== undefined && model.offset < previous.upTo ? previous.states : []
    outages[id] = {
      upTo,
      backlogUpTo: upTo,
      behind: upTo - model.offset,
      states: [...new Set([...earlier, state])],
    }
  }
}

export function updateLedger(
  { ledger, models }: Truth,
  world: WorldView,
  { id, process, disk, memory }: NodeView,
): void {
  const { row, nowUs: atUs } = world
  if (process === 'writer') {
    const { log }: WriterDisk = disk
    if (log.length < ledger.log.length) ledger.outages = {}
    if (log.length > ledger.log.length) recordOutages(ledger, world, id, log.length)
    for (const { event } of ledger.log.splice(log.length))
      ledger.dropped.push(Object.freeze({ row, atUs, event }))
    for (const event of log.slice(ledger.log.length)) ledger.log.push(Object.freeze({ row, atUs, event }))
  } else if (process === 'projector') {
    const memos = Object.values(models)
    ledger.skippedSince = memos.some(({ lost }) => lost > 0) ? (ledger.skippedSince ?? { row, atUs }) : null
    ledger.repeatedSince = memos.some(({ twice }) => twice > 0)
      ? (ledger.repeatedSince ?? { row, atUs })
      : null
  } else if (memory !== null) {
    const { task, operation, n }: ClientMemory = memory
    if (task !== null) ledger.requestNumbers[operation] = n
  }
}
