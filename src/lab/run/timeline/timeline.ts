// A recorded run with random access to any moment. The head world simulates, records and takes checkpoints. To seek, a
// second world restores the nearest checkpoint and replays from there. A run with different interventions shares the
// trace and checkpoints from before the change, so after an edit only the later events have to be simulated again.
// Only a window of the trace stays in memory, and the checkpoints serve to recompute the rest.

import { markedAt } from '../../../document/links/marks.ts'
import { type Intervention, sortInterventions } from '../../../engine/intervention.ts'
import type { Snapshot } from '../../../engine/snapshot.ts'
import { MAX_TRACE_ROWS } from '../../../engine/stateSize.ts'
import { Trace, type TracePosition, type TraceSource } from '../../../engine/trace.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import type { Story } from '../../../kit/story/scenario.ts'
import { storyOf } from '../../../kit/story/story.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { S } from '../../../kit/util/time.ts'
import { type CheckpointInfo, checkpointSpacing, thinCheckpoints } from './checkpoints.ts'
import { GaugeSamples } from './gaugeSamples.ts'

/** The row limit of a run whose views read the whole history, and of the views and exports that hold every event. */
export const MAX_ROWS = 2_000_000
/**
 * A run under load may have this many more rows per simulated second. Because the limit starts low, a design that is
 * far too busy to play stops within seconds.
 */
export const LOAD_ROWS_PER_S = 250_000
/** At about 60 bytes per row, this is nearly half a minute at 5,000 req/s. */
const WINDOW_ROWS = 1_200_000
/** A run under load is busy if its last second has more rows than this. */
const BUSY_ROWS_PER_S = 4_000
/** A busy run's checkpoints are at least this many events apart, because each costs as much as hundreds of events. */
export const BUSY_SPACING = 10_000
/** A long replay leaves a snapshot this many events before its target, so that stepping back from there is quick. */
export const REWIND_ROWS = 300
const LONG_REPLAY_ROWS = 5 * REWIND_ROWS
/** A fork takes over a world that stands just before the change, if that saves replaying this many events. */
const MIN_SAVED_ROWS = 1_000
/**
 * The base limit on state size. It is lower than the engine's limit, because a timeline holds several worlds and their
 * checkpoints.
 */
const BASE_STATE_BYTES = 50_000_000
/**
 * The state size limit grows by this much per event, to allow for logs and histories, which grow steadily in any long
 * run. It stops growing at `MAX_ROWS`.
 */
const STATE_BYTES_PER_ROW = 45
/**
 * Approximate memory cost of a checkpoint: a fixed amount for its nodes and random streams, plus one reference per list
 * item.
 */
const BYTES_PER_CHECKPOINT = 20_000
const BYTES_PER_ITEM = 16
/** The checkpoints of a run under load share little, so their total size is limited. */
const MAX_LOAD_CHECKPOINT_BYTES = 80_000_000

/**
 * Identifies a reader of the timeline. Each reader replays in its own world, so that readers do not rewind each other.
 */
export type Cursor = 'playhead' | 'cards' | 'messages' | 'end' | 'firstFault' | 'account'

export interface Checkpoint extends CheckpointInfo {
  /** The time of the last event or, in a checkpoint taken for a fork, the microsecond before the change. */
  readonly us: number
  readonly position: TracePosition
  readonly snapshot: Snapshot
}

type ReplayStart = Pick<Checkpoint, 'rows' | 'snapshot'>

interface SharedPrefix {
  readonly trace: Trace
  readonly checkpoints: readonly Checkpoint[]
  readonly samples: GaugeSamples
  readonly prints: readonly string[]
  /** A world that stands at the last checkpoint, and that the new timeline takes over. */
  readonly world: World | null
}

/** The system's function for sampling its metrics, if it has one. */
export type Gauges = Sim['gauges']

export class Timeline implements TraceSource {
  readonly spec: WorldSpec
  readonly trace: Trace
  readonly samples: GaugeSamples
  private readonly gauges: Gauges | undefined
  endUs = 0
  /**
   * Intermediate fingerprints of the run. A shared link includes them so that a diverging replay can be detected. Entry
   * n is taken after `markedAt(n)` events.
   */
  prints: readonly string[]
  private nextPrint = 0
  /** Null while the head stands at the last checkpoint and has not been restored from it. */
  private headWorld: World | null
  private readonly cursors = new Map<Cursor, World>()
  private checkpoints: readonly Checkpoint[]
  /** The snapshot that the last long replay left. */
  private rewindPoint: ReplayStart | null = null
  /** The next checkpoint is due when the event count reaches this value. */
  private nextMark = 0

  constructor(spec: WorldSpec, gauges?: Gauges, beginning: SharedPrefix | null = null) {
    this.spec = spec
    this.gauges = gauges
    this.samples = beginning?.samples ?? new GaugeSamples()
    this.prints = beginning?.prints ?? []
    this.trace = beginning?.trace ?? new Trace(spec.nodes.map(({ id }) => id))
    this.trace.source = this
    this.headWorld = beginning === null ? createWorld(spec) : beginning.world
    if (this.headWorld !== null)
      Object.assign(this.headWorld, { spec, trace: this.trace }).reschedule(spec.interventions)
    this.checkpoints = beginning?.checkpoints ?? [this.checkpointOf(this.head, 0)]
    this.stand()
  }

  /**
   * Forks the run with a different list of interventions; everything else in `spec` must be the same. The fork shares
   * the recording up to the last checkpoint before the first difference, and records nothing more yet.
   */
  fork(spec: WorldSpec): Timeline {
    const changeUs = firstChangeUs(this.spec.interventions, spec.interventions)
    // Keep only checkpoints from strictly before the change, because events at exactly that time may already differ.
    const isSame = ({ us, rows }: Checkpoint) => changeUs === null || rows === 0 || us < changeUs
    let checkpoints: readonly Checkpoint[] = this.checkpoints.filter(isSame)
    const world = changeUs === null ? null : this.takeWorldBefore(changeUs, checkpoints.at(-1)!)
    if (world !== null) {
      checkpoints = this.thin([
        ...checkpoints,
        this.checkpointOf(world, Math.max(checkpoints.at(-1)!.size, mutableItemsOf(world))),
      ])
      if (world === this.headWorld) [this.headWorld, this.checkpoints] = [null, checkpoints]
    }
    const last = checkpoints.at(-1)!
    const samples = this.samples.fork(last.us)
    const trace = this.trace.fork(last.rows)
    return new Timeline(spec, this.gauges, { trace, checkpoints, samples, prints: this.prints, world })
  }

  private get head(): World {
    if (this.headWorld === null) {
      const last = this.checkpoints.at(-1)!
      this.headWorld = createWorld(this.spec, { trace: this.trace })
      if (last.rows > 0) this.headWorld.restore(last.snapshot)
    }
    return this.headWorld
  }

  /** What the limits need to know of the head, without restoring it. */
  private get headState(): Pick<Snapshot, 'nowUs' | 'stateSize'> {
    return this.headWorld ?? this.checkpoints.at(-1)!.snapshot
  }

  get rows(): number {
    return this.trace.rows
  }

  /** The world at the end of the recording. Callers must not advance it. */
  get end(): World {
    return this.head
  }

  get isFull(): boolean {
    return this.rows >= this.maxRows || this.isStateTooLarge
  }

  get maxRows(): number {
    if (this.gauges === undefined) return MAX_ROWS
    return Math.min(MAX_TRACE_ROWS, MAX_ROWS + LOAD_ROWS_PER_S * Math.floor(this.headState.nowUs / S))
  }

  get windowRows(): number {
    return this.gauges === undefined ? MAX_ROWS : WINDOW_ROWS
  }

  /** True if simulating ahead of the playhead would delay the user's next action noticeably. */
  get isBusy(): boolean {
    return this.isBusyAt(this.endUs)
  }

  /** `endUs` is the time of the last recorded event, or later. */
  private isBusyAt(endUs: number): boolean {
    return this.gauges !== undefined && this.rows - this.trace.rowAt(endUs - S) > BUSY_ROWS_PER_S
  }

  get isStateTooLarge(): boolean {
    return this.headState.stateSize.bytes + this.trace.lateBytes > this.maxStateBytes
  }

  get maxStateBytes(): number {
    return BASE_STATE_BYTES + STATE_BYTES_PER_ROW * Math.min(this.rows, MAX_ROWS)
  }

  /**
   * Records up to and including `us`. After `maxRows` new rows, it finishes the current microsecond and stops early.
   */
  extendTo(us: number, maxRows = MAX_TRACE_ROWS): void {
    const { head } = this
    const enough = head.rows + maxRows
    while (!this.isFull && !(head.rows >= enough && this.isMomentOver()) && this.record(us)) {
      if (head.rows >= this.nextMark) this.mark()
      if (head.rows === this.nextPrint) this.keepPrints([...this.prints, head.fingerprint()])
    }
    this.endUs = this.isFull || head.rows >= enough ? head.nowUs : Math.max(this.endUs, us)
  }

  /**
   * Records the next event at or before `us`, and any samples due before it. Returns false if there is no such event.
   */
  private record(us: number): boolean {
    const { head, gauges, samples } = this
    if (gauges === undefined) return head.step(us)
    for (;;) {
      if (head.step(Math.min(us, samples.nextUs))) return true
      if (samples.nextUs > us) return false
      samples.add(gauges(head.nodes, samples.nextUs))
    }
  }

  /** True if no more events are scheduled at the time of the latest event. */
  private isMomentOver(): boolean {
    return (this.head.nextUs() ?? Number.POSITIVE_INFINITY) > this.head.nowUs
  }

  nextUnrecordedUs(): number | null {
    return this.head.nextUs()
  }

  /**
   * Returns the world just after the event in `row`, or the initial world for row -1. If `us` is given, the clock is
   * advanced to that time. The world is valid until the next call with the same cursor. The caller may advance the
   * world but must not retain it.
   */
  at(row: number, us?: number, cursor: Cursor = 'playhead'): World {
    const scratch = this.cursors.get(cursor) ?? createWorld(this.spec)
    this.cursors.set(cursor, scratch)
    // Reuse the world if it is already at this row. Otherwise forward playback would replay from the last checkpoint in
    // every frame.
    const isOnTheWay = us !== undefined && scratch.rows === row + 1 && scratch.nowUs <= us
    if (!isOnTheWay) this.standAt(scratch, row, us)
    if (us !== undefined && us > scratch.nowUs) scratch.advanceTo(us)
    return scratch
  }

  /** Returns the run so far, as a lesson's steps and measures query it. */
  story(): Story {
    return storyOf(this.end, this.trace, this.endUs, (row) => this.at(row))
  }

  /**
   * Like `at`, but the caller must not advance the world, and recording invalidates it. A busy run plays at its end,
   * where this saves simulating every event a second time.
   */
  peek(row: number, us: number): World {
    if (row + 1 !== this.rows || us !== this.endUs || !this.isBusy) return this.at(row, us)
    const { head } = this
    if (us > head.nowUs) head.advanceTo(us)
    return head
  }

  findStart(isEarlyEnough: (position: TracePosition) => boolean): TracePosition {
    return this.checkpoints.findLast(({ position }) => isEarlyEnough(position))!.position
  }

  replay(start: TracePosition, trace: Trace): () => void {
    const world = createWorld(this.spec, { trace })
    world.restore(this.checkpoints.find(({ position }) => position === start)!.snapshot)
    return () => world.step()
  }

  /** Estimates memory use in bytes. Shared objects are counted only once, using `seen`. */
  bytes(seen: Set<object> = new Set()): number {
    const own = this.checkpoints.filter((checkpoint) => !seen.has(checkpoint))
    for (const checkpoint of own) seen.add(checkpoint)
    const worlds = 1 + Math.max(1, this.cursors.size)
    const size = own.reduce(
      (sum, checkpoint) => sum + checkpoint.size,
      worlds * this.checkpoints.at(-1)!.size,
    )
    return this.trace.bytes(seen) + own.length * BYTES_PER_CHECKPOINT + size * BYTES_PER_ITEM
  }

  /** The checkpoints in order. The first is at the start of the run. */
  get marks(): readonly Checkpoint[] {
    return this.checkpoints
  }

  /** Discards everything recorded after `us`. */
  shortenTo(us: number): void {
    if (us >= this.endUs) return
    const kept = this.checkpoints.filter((mark) => mark.rows === 0 || mark.us <= us)
    this.trace.truncate(kept.at(-1)!.rows)
    this.checkpoints = kept
    this.samples.truncate(this.checkpoints.at(-1)!.us)
    this.headWorld = null
    this.cursors.clear()
    this.rewindPoint = null
    this.stand()
    this.extendTo(us)
  }

  /** Makes the last checkpoint the end of the recording. */
  private stand(): void {
    const last = this.checkpoints.at(-1)!
    this.endUs = last.us
    this.nextMark = this.findNextMark(last)
    this.keepPrints(this.prints.filter((_, n) => markedAt(n) <= last.rows))
  }

  private keepPrints(prints: readonly string[]): void {
    this.prints = prints
    this.nextPrint = markedAt(prints.length)
  }

  private mark(): void {
    const mark = this.checkpointOf(this.head)
    this.checkpoints = this.thin([...this.checkpoints, mark])
    this.nextMark = this.findNextMark(mark)
  }

  private findNextMark(last: Checkpoint): number {
    return last.rows + Math.max(checkpointSpacing(last), this.isBusyAt(last.us) ? BUSY_SPACING : 0)
  }

  private thin(checkpoints: readonly Checkpoint[]): readonly Checkpoint[] {
    const maxSize = this.gauges && MAX_LOAD_CHECKPOINT_BYTES / BYTES_PER_ITEM
    return thinCheckpoints(checkpoints, checkpoints.at(-1)!.rows, maxSize)
  }

  private checkpointOf(world: World, size = sizeOf(world)): Checkpoint {
    const { rows, nowUs: us } = world
    return { rows, us, size, position: this.trace.positionAt(rows), snapshot: world.snapshot() }
  }

  /**
   * Users intervene at the playhead, so a world usually stands at the time of the change. If nothing has happened in
   * that microsecond yet, a fork can turn its clock back and continue with it. Returns null if there is no such world.
   */
  private takeWorldBefore(changeUs: number, latest: Checkpoint): World | null {
    if (changeUs > this.endUs || this.gauges === undefined) return null
    const isUsable = ({ rows, nowUs, eventsAtNow, settledUs }: World) =>
      nowUs === changeUs && eventsAtNow === 0 && settledUs < changeUs && rows - latest.rows >= MIN_SAVED_ROWS
    const world = [this.headWorld ?? [], ...this.cursors.values()].flat().find(isUsable)
    if (world === undefined) return null
    for (const [cursor, each] of this.cursors) if (each === world) this.cursors.delete(cursor)
    world.nowUs = changeUs - 1
    return world
  }

  private standAt(scratch: World, row: number, us = 0): void {
    const rows = Math.min(Math.max(row, -1), this.rows - 1) + 1
    const rowUs = () => (rows === 0 ? 0 : this.trace.atUs(rows - 1))
    if (scratch.rows === rows && scratch.nowUs === rowUs()) return
    const checkpoint = this.checkpoints.findLast(
      (each) => each.rows < rows || (each.rows === rows && (each.us <= us || each.us === rowUs())),
    )!
    const point = this.rewindPoint
    const start = point !== null && point.rows > checkpoint.rows && point.rows <= rows ? point : checkpoint
    const canGoOn = scratch.rows < rows && scratch.rows >= start.rows
    if (!canGoOn) this.restore(scratch, start, rows)
    while (scratch.rows < rows) scratch.step()
  }

  private restore(scratch: World, start: ReplayStart, targetRows: number): void {
    scratch.restore(start.snapshot)
    if (this.gauges === undefined || targetRows - start.rows < LONG_REPLAY_ROWS) return
    while (scratch.rows < targetRows - REWIND_ROWS) scratch.step()
    this.rewindPoint = { rows: scratch.rows, snapshot: scratch.snapshot() }
  }
}

/** Estimates the size of a snapshot in list items: the event queue, the history, and the nodes' disks and memory. */
function sizeOf(world: World): number {
  let held = 0
  for (const { disk, memory } of world.nodes) held += countListItems(disk, 1) + countListItems(memory, 2)
  // Count either the nodes' lists or the observer's lists, whichever have more items. The observer's lists are larger
  // only in systems whose nodes compact their logs.
  const shallow = world.queue.size + world.history.length + Math.max(held, countListItems(world.truth, 1))
  // The engine's estimate can be stale, but it includes deeply nested state.
  return Math.max(shallow, mutableItemsOf(world))
}

function mutableItemsOf({ stateSize }: World): number {
  return Math.floor(stateSize.mutableBytes / BYTES_PER_ITEM)
}

/** The cost of copying one unfrozen list item, relative to copying a reference. */
const COPY_COST = 8

/** Counts the list items in a state, descending at most `depth` levels into objects. */
function countListItems(state: unknown, depth: number): number {
  if (typeof state !== 'object' || state === null) return 0
  if (Array.isArray(state)) {
    const last = state.at(-1)
    const isCopied = typeof last === 'object' && last !== null && !Object.isFrozen(last)
    return isCopied ? state.length * COPY_COST : state.length
  }
  if (depth === 0) return 0
  let things = 0
  for (const value of Object.values(state)) things += countListItems(value, depth - 1)
  return things
}

/** Time of the first difference between two lists of interventions; null if there is none. */
export function firstChangeUs(
  before: readonly Intervention[],
  after: readonly Intervention[],
): number | null {
  const [a, b] = [sortInterventions(before), sortInterventions(after)]
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    if (a[i] === b[i] || JSON.stringify(a[i]) === JSON.stringify(b[i])) continue
    return Math.min(a[i]?.atUs ?? Number.POSITIVE_INFINITY, b[i]?.atUs ?? Number.POSITIVE_INFINITY)
  }
  return null
}
