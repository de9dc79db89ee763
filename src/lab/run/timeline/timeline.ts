// A recorded run that can be stood in at any moment. The head world runs and records; checkpoints are left on the
// way; a second world is put at the nearest one and replays from there. A run with other interventions shares what lies
// before the change, trace and checkpoints, so an edit late in a long run costs only what comes after it.

import { markedAt } from '../../../document/links/marks.ts'
import { firstWhere } from '../../../engine/firstWhere.ts'
import { type Intervention, inOrder } from '../../../engine/intervention.ts'
import type { Snapshot } from '../../../engine/snapshot.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld, type World, type WorldSpec } from '../../../engine/world.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { type Mark, spacing, thinned } from './checkpoints.ts'
import { Sampled } from './sampled.ts'

/** No run on screen grows beyond this; the page says so instead of filling the memory. */
export const MAX_ROWS = 2_000_000
/** Lower than the engine's limit, because a timeline holds several worlds and their checkpoints. */
const BASE_STATE_BYTES = 50_000_000
/** Room for logs and histories, which grow steadily in any long run. */
const STATE_BYTES_PER_ROW = 45
/** What a checkpoint costs, roughly: its nodes and streams, and a reference for each thing in a list. */
const BYTES_OF_CHECKPOINT = 20_000
const BYTES_OF_THING = 16

/** Each reader replays in its own world, so that one does not rewind another. */
export type Cursor = 'playhead' | 'cards' | 'messages'

export interface Checkpoint extends Mark {
  readonly us: number
  readonly snapshot: Snapshot
}

/** What a run begins with that shares the first events of another. */
interface Beginning {
  readonly trace: Trace
  readonly checkpoints: readonly Checkpoint[]
  readonly samples: Sampled
  readonly prints: readonly string[]
}

/** What the system measures, if it does. */
export type Gauges = Sim['gauges']

export class Timeline {
  readonly spec: WorldSpec
  readonly trace: Trace
  readonly samples: Sampled
  private readonly gauges: Gauges | undefined
  /** The recorded future ends here. */
  endUs = 0
  /** The nth is the fingerprint after `markedAt(n)` events: links carry them. */
  prints: readonly string[]
  private nextPrint = 0
  private head: World
  private readonly cursors = new Map<Cursor, World>()
  private checkpoints: readonly Checkpoint[]
  /** The next checkpoint is due at this many events. */
  private nextMark = 0

  constructor(spec: WorldSpec, gauges?: Gauges, beginning: Beginning | null = null) {
    this.spec = spec
    this.gauges = gauges
    this.samples = beginning?.samples ?? new Sampled()
    this.prints = beginning?.prints ?? []
    this.trace = beginning?.trace ?? new Trace(spec.nodes.map(({ id }) => id))
    this.head = createWorld(spec, { trace: this.trace })
    const start = { rows: 0, us: 0, size: 0, snapshot: this.head.snapshot() }
    this.checkpoints = beginning?.checkpoints ?? [start]
    this.stand()
  }

  /**
   * The run with another list of interventions, as if it had had it from the start; all else in `spec` is the same.
   * It shares what was recorded before anything differs, and is recorded no further.
   */
  fork(spec: WorldSpec): Timeline {
    const changeUs = firstChangeUs(this.spec.interventions, spec.interventions)
    // What happens at the very time of the change may already be different.
    const isSame = ({ us, rows }: Checkpoint) => changeUs === null || rows === 0 || us < changeUs
    const checkpoints = this.checkpoints.filter(isSame)
    const last = checkpoints.at(-1)!
    const samples = this.samples.fork(last.us)
    const trace = this.trace.fork(last.rows)
    return new Timeline(spec, this.gauges, { trace, checkpoints, samples, prints: this.prints })
  }

  get rows(): number {
    return this.trace.rows
  }

  /** The world at the end of what was recorded. Look at it, do not run it. */
  get end(): World {
    return this.head
  }

  get isFull(): boolean {
    return this.rows >= MAX_ROWS || this.isStateTooLarge
  }

  get isStateTooLarge(): boolean {
    return this.head.stateSize.bytes > this.maxStateBytes
  }

  get maxStateBytes(): number {
    return BASE_STATE_BYTES + STATE_BYTES_PER_ROW * this.rows
  }

  /** Records up to and including `us`, or the moment by which there are so many more rows. */
  extendTo(us: number, mostRows = MAX_ROWS): void {
    const { head } = this
    const enough = head.rows + mostRows
    while (!this.isFull && !(head.rows >= enough && this.isMomentOver()) && this.record(us)) {
      if (head.rows >= this.nextMark) this.mark()
      if (head.rows === this.nextPrint) this.keepPrints([...this.prints, head.fingerprint()])
    }
    this.endUs = this.isFull || head.rows >= enough ? head.nowUs : Math.max(this.endUs, us)
  }

  /** The next event at or before `us`, with the samples that are due before it. */
  private record(us: number): boolean {
    const { head, gauges, samples } = this
    if (gauges === undefined) return head.step(us)
    for (;;) {
      if (head.step(Math.min(us, samples.nextUs))) return true
      if (samples.nextUs > us) return false
      samples.add(gauges(head.nodes, samples.nextUs))
    }
  }

  /** Nothing more happens at the time of the latest event. */
  private isMomentOver(): boolean {
    return (this.head.nextUs() ?? Number.POSITIVE_INFINITY) > this.head.nowUs
  }

  /** Nothing that is not recorded yet happens before this; null when nothing ever will. */
  nextUnrecordedUs(): number | null {
    return this.head.nextUs()
  }

  /**
   * The world just after the event in `row` (-1: before the first), at `us` or, without it, at that event's time.
   * Valid until the next call with that cursor; a caller may run it further, but not keep it.
   */
  at(row: number, us?: number, cursor: Cursor = 'playhead'): World {
    const scratch = this.cursors.get(cursor) ?? createWorld(this.spec)
    this.cursors.set(cursor, scratch)
    // Playback only moves forward, and must not pay for a replay from the last checkpoint in every frame.
    const isOnTheWay = us !== undefined && scratch.rows === row + 1 && scratch.nowUs <= us
    if (!isOnTheWay) this.standAt(scratch, row)
    if (us !== undefined && us > scratch.nowUs) scratch.advanceTo(us)
    return scratch
  }

  /** Bytes that it holds, roughly; what is in `seen`, because others share it, only once. */
  bytes(seen: Set<object> = new Set()): number {
    const own = this.checkpoints.filter((checkpoint) => !seen.has(checkpoint))
    for (const checkpoint of own) seen.add(checkpoint)
    const worlds = 1 + Math.max(1, this.cursors.size)
    const size = own.reduce((sum, checkpoint) => sum + checkpoint.size, worlds * sizeOf(this.head))
    return this.trace.bytes(seen) + own.length * BYTES_OF_CHECKPOINT + size * BYTES_OF_THING
  }

  /** Moments to replay from, each after `rows` events, the first at the start. */
  get marks(): readonly Checkpoint[] {
    return this.checkpoints
  }

  /** Forgets what was recorded after that time. */
  shortenTo(us: number): void {
    if (us >= this.endUs) return
    this.checkpoints = this.checkpoints.filter((mark) => mark.rows === 0 || mark.us <= us)
    this.trace.truncate(this.checkpoints.at(-1)!.rows)
    this.samples.truncate(this.checkpoints.at(-1)!.us)
    this.head = createWorld(this.spec, { trace: this.trace })
    this.cursors.clear()
    this.stand()
    this.extendTo(us)
  }

  /** Puts the head at the last checkpoint: nothing more is recorded. */
  private stand(): void {
    const last = this.checkpoints.at(-1)!
    if (last.rows > 0) this.head.restore(last.snapshot)
    this.endUs = last.us
    this.nextMark = last.rows + spacing(last)
    this.keepPrints(this.prints.filter((_, n) => markedAt(n) <= last.rows))
  }

  private keepPrints(prints: readonly string[]): void {
    this.prints = prints
    this.nextPrint = markedAt(prints.length)
  }

  private mark(): void {
    const { rows, nowUs } = this.head
    const mark = { rows, us: nowUs, size: sizeOf(this.head), snapshot: this.head.snapshot() }
    this.checkpoints = thinned([...this.checkpoints, mark], rows)
    this.nextMark = rows + spacing(mark)
  }

  private standAt(scratch: World, row: number): void {
    const rows = Math.min(Math.max(row, -1), this.rows - 1) + 1
    const isExact = rows === 0 ? scratch.nowUs === 0 : scratch.nowUs === this.trace.atUs(rows - 1)
    if (scratch.rows === rows && isExact) return
    const checkpoint = this.checkpointBefore(rows)
    const canGoOn = scratch.rows < rows && scratch.rows >= checkpoint.rows
    if (!canGoOn) scratch.restore(checkpoint.snapshot)
    while (scratch.rows < rows) scratch.step()
  }

  private checkpointBefore(rows: number): Checkpoint {
    const after = firstWhere(this.checkpoints.length, (n) => this.checkpoints[n]!.rows > rows)
    return this.checkpoints[Math.max(0, after - 1)]!
  }
}

/** How much a copy of the world has to carry, roughly: queue, history, logs, and what nodes hold in memory. */
function sizeOf(world: World): number {
  let held = 0
  for (const { disk, memory } of world.nodes) held += thingsIn(disk, 1) + thingsIn(memory, 2)
  // The observer's lists matter only where nodes compact theirs.
  const shallow = world.queue.size + world.history.length + Math.max(held, thingsIn(world.truth, 1))
  // The engine's estimate is older, but sees deeply nested state too.
  return Math.max(shallow, Math.floor(world.stateSize.mutableBytes / BYTES_OF_THING))
}

/** A thing that is not frozen must be copied itself: that takes as long as so many references. */
const COPIED = 8

/** Things in the lists of a state, and in those of its parts. */
function thingsIn(state: unknown, depth: number): number {
  if (typeof state !== 'object' || state === null) return 0
  if (Array.isArray(state)) {
    const last = state.at(-1)
    const isCopied = typeof last === 'object' && last !== null && !Object.isFrozen(last)
    return isCopied ? state.length * COPIED : state.length
  }
  if (depth === 0) return 0
  let things = 0
  for (const value of Object.values(state)) things += thingsIn(value, depth - 1)
  return things
}

/** Time of the first difference between two lists of interventions; null if there is none. */
export function firstChangeUs(
  before: readonly Intervention[],
  after: readonly Intervention[],
): number | null {
  const [a, b] = [inOrder(before), inOrder(after)]
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    if (JSON.stringify(a[i]) === JSON.stringify(b[i])) continue
    return Math.min(a[i]?.atUs ?? Number.POSITIVE_INFINITY, b[i]?.atUs ?? Number.POSITIVE_INFINITY)
  }
  return null
}
