// The deterministic world. It pops the next event, passes the event to the node's process, and adds the event to the
// fingerprint. The world is synchronous, single-threaded and protocol-independent. A run is a pure function of its
// specification.

import { assert, fail } from './assert.ts'
import { NodeContext } from './context.ts'
import { isDeferred, settle } from './deferred.ts'
import { copyDiskRecord, durableLengths } from './disk.ts'
import { farthestUs } from './distance.ts'
import type { Distribution } from './distribution.ts'
import { BOOT, DELIVER, EventQueue, LOSE, SYNCED, TIMER, WALL } from './eventQueue.ts'
import { type FaultListener, faultOn } from './faultImpact.ts'
import { applyIntervention } from './faults.ts'
import { Fingerprint } from './fingerprint.ts'
import {
  type ActiveFault,
  type FaultImpact,
  type Intervention,
  type Join,
  sortInterventions,
} from './intervention.ts'
import type { Scalar } from './json.ts'
import type { Conditions, LinkMessageCounts, LinkState, NetworkOptions } from './network.ts'
import { type Flight, Node, nodeOf } from './node.ts'
import type { Operation, Report, Violation } from './observer.ts'
import type { Message, NodeId, Order, Settings } from './process.ts'
import { createStreams, type Streams } from './random.ts'
import { restoreWorld, type Snapshot, snapshotWorld } from './snapshot.ts'
import { checkStateSize, MIN_CHECK_INTERVAL, type StateSize } from './stateSize.ts'
import { completeSync } from './syncs.ts'
import {
  ROW_BOOT,
  ROW_DELIVER,
  ROW_INTERVENTION,
  ROW_LOST,
  ROW_SYNCED,
  ROW_TIMER,
  type Trace,
} from './trace.ts'
import { inFlightMessages, linkBetween, lose } from './transport.ts'
import type { WorldSpec } from './worldSpec.ts'

export interface WorldOptions {
  readonly trace?: Trace | null
  readonly faultListener?: FaultListener | null
  /** False saves the time of hashing messages. The run then has no fingerprint. */
  readonly isHashed?: boolean
}

/** An order that was sent to a paused node. It is handled when the node resumes. */
export interface DeferredOrder {
  readonly id: string
  readonly order: Order
}

/** Creates a world at time 0 with every node about to boot. */
export function createWorld(spec: WorldSpec, options: WorldOptions = {}): World {
  return new World(spec, options)
}

export class World {
  /** A fork replaces the spec with one that differs only in its future interventions. */
  spec: WorldSpec
  /** The nodes of the specification, followed by those that have joined. */
  nodes: readonly Node[]
  indexOf: Readonly<Record<NodeId, number>>
  joins: readonly Join[] = []
  interventions: readonly Intervention[]
  readonly faultListener: FaultListener | null
  readonly farthestUs: number
  readonly queue = new EventQueue()
  readonly print = new Fingerprint()
  readonly isHashed: boolean
  trace: Trace | null

  nowUs = 0
  seq = 0
  /** Number of events so far. `row` is the index of the current one. */
  rows = 0
  row = -1
  /** Number of events that have run at exactly `nowUs`. */
  eventsAtNow = 0
  /** No queue entry that is due after this time has been deferred or discarded. */
  settledUs = 0
  nextIntervention = 0
  /** Time of the next intervention, or Infinity if there is none. */
  interventionUs: number
  messages = 0
  /** The estimate from the latest size check. The next check runs when `rows` reaches `sizeCheckRow`. */
  stateSize: StateSize = { bytes: 0, mutableBytes: 0 }
  sizeCheckRow = MIN_CHECK_INTERVAL
  streams: Streams
  /** Sparse table of the links used so far, indexed by sender and then by receiver. */
  links: LinkState[][] = []
  /** How many messages each link had carried when the world was restored from a snapshot. */
  sentOn: LinkMessageCounts = []
  settings: Settings
  broken: Readonly<Record<string, boolean>>
  network: NetworkOptions
  conditions: Conditions
  sync: Distribution
  faults: readonly ActiveFault[] = []
  /** Time of the last intervention, not counting instructions to a node such as client requests (`tell`). */
  disturbedUs = 0
  faultImpacts: Record<string, FaultImpact> = {}
  /**
   * The queue slots of held messages. A message is held either by a `hold` fault or because the user put it on hold.
   */
  held: number[] = []
  isHolding = false
  isManual = false
  history: Operation[] = []
  violations: Violation[] = []
  truth: unknown
  private readonly report: Report
  private readonly groups = new Map<string, readonly NodeId[]>()

  constructor(spec: WorldSpec, options: WorldOptions) {
    this.spec = spec
    this.farthestUs = farthestUs(spec.nodes)
    this.trace = options.trace ?? null
    this.faultListener = options.faultListener ?? null
    this.isHashed = options.isHashed ?? true
    this.settings = spec.settings
    this.broken = Object.fromEntries(spec.broken.map((rule) => [rule, true]))
    this.network = spec.network(spec.settings)
    this.conditions = { network: this.network, faults: [] }
    this.sync = spec.disk(spec.settings).sync
    this.streams = createStreams(spec.seed, spec.dice)
    this.interventions = sortInterventions(spec.interventions)
    this.interventionUs = this.interventions[0]?.atUs ?? Number.POSITIVE_INFINITY
    this.nodes = spec.nodes.map((node, i) => new Node(node.id, i, node.process, node))
    this.indexOf = Object.fromEntries(this.nodes.map((node) => [node.id, node.index]))
    assert(Object.keys(this.indexOf).length === this.nodes.length, 'node ids are unique')
    this.report = {
      violate: (invariant, ...params) => this.violate(invariant, params),
      note: (code, a, b, c, d) => this.trace?.note(-1, code, a, b, c, d),
    }
    for (const node of this.nodes) this.prepare(node, spec.nodes[node.index]!)
    this.truth = spec.observer?.start(this.nodes) ?? null
  }

  /**
   * Ids of all nodes that run the process, in topology order. Cached, because each of up to a thousand nodes may call
   * this.
   */
  group(process: string): readonly NodeId[] {
    let ids = this.groups.get(process)
    if (ids === undefined) {
      ids = this.nodes.filter((node) => node.process === process).map(({ id }) => id)
      this.groups.set(process, ids)
    }
    return ids
  }

  /** Adds or removes joined nodes to match the list. A new one has not booted yet. */
  setJoins(joins: readonly Join[]): void {
    if (joins.length === this.joins.length && joins.every((join, i) => join === this.joins[i])) return
    const kept = this.joins.findIndex((join, i) => join !== joins[i])
    const nodes = this.nodes.slice(0, this.spec.nodes.length + (kept < 0 ? this.joins.length : kept))
    for (const { id, like } of joins.slice(nodes.length - this.spec.nodes.length)) {
      const { code, located, ownPlan } = nodeOf(this, like)
      const node = new Node(id, nodes.length, code, located)
      node.ownPlan = ownPlan
      node.plan = ownPlan
      node.state = { disk: copyDiskRecord(code.format()), memory: null }
      nodes.push(node)
    }
    this.joins = joins
    this.nodes = nodes
    this.indexOf = Object.fromEntries(nodes.map((node) => [node.id, node.index]))
    this.groups.clear()
    // A context caches its node's peers.
    for (const node of nodes) node.ctx = new NodeContext(this, node)
    const { trace } = this
    if (trace !== null && nodes.some(({ id }, i) => id !== trace.nodeIds[i]))
      trace.nodeIds = nodes.map(({ id }) => id)
  }

  /** Runs the next event or intervention at or before `limitUs`. Returns false if there is none. */
  step(limitUs = Number.POSITIVE_INFINITY): boolean {
    return this.next(limitUs)
  }

  /** A lower bound on the time of the next event, or null if nothing is scheduled. */
  nextUs(): number | null {
    const us = Math.min(this.topUs(), this.interventionUs)
    return us === Number.POSITIVE_INFINITY ? null : us
  }

  /** Runs all events up to and including `us`, then advances the clock to `us`. Returns the number of events run. */
  advanceTo(us: number): number {
    const before = this.rows
    while (this.next(us));
    this.moveTo(Math.max(us, this.nowUs))
    return this.rows - before
  }

  /** Replaces the future interventions. The new list must begin with those that have already been applied. */
  reschedule(interventions: readonly Intervention[]): void {
    this.interventions = sortInterventions(interventions)
    this.interventionUs = this.interventions[this.nextIntervention]?.atUs ?? Number.POSITIVE_INFINITY
  }

  /** The hash of all events so far, as sixteen hexadecimal digits. */
  fingerprint(): string {
    assert(this.isHashed, 'the run is hashed')
    return this.print.toString()
  }

  snapshot(): Snapshot {
    return snapshotWorld(this)
  }

  /**
   * Restores a snapshot. Up to the time of the snapshot, this world must have the same interventions as the run that
   * the snapshot came from.
   */
  restore(snapshot: Snapshot): void {
    restoreWorld(this, snapshot)
  }

  inFlight(): readonly Flight[] {
    return inFlightMessages(this)
  }

  timersOf(id: NodeId): readonly { readonly name: string; readonly setUs: number; readonly dueUs: number }[] {
    const armed = this.nodes[this.indexOf[id]!]!.timers.filter((timer) => timer.isArmed)
    return armed.map(({ name, setUs, dueUs }) => ({ name, setUs, dueUs }))
  }

  /**
   * Returns the number of writes that a crash would lose and, for each log, the number of leading items that would
   * survive.
   */
  unsynced(id: NodeId): {
    readonly writes: number
    readonly syncedLengths: Readonly<Record<string, number>>
  } {
    const node = this.nodes[this.indexOf[id]!]!
    return {
      writes: node.diskState.journal.length,
      syncedLengths: durableLengths(node.diskState, node.state.disk),
    }
  }

  /**
   * Starts an event: allocates its row and adds it to the fingerprint. `which` is the message id or timer index, or -1.
   */
  beginRow(atUs: number, kind: number, node: number, cause: number, which: number, label: string): void {
    if (atUs !== this.nowUs) this.moveTo(atUs)
    this.row = this.rows++
    this.eventsAtNow++
    this.print.number(atUs)
    this.print.int((((kind << 16) | node) + Math.imul(which, 0x01000193)) | 0)
    if (this.trace !== null) this.trace.row(atUs, kind, node, cause, which, label)
  }

  /** Starts or restarts a node from its disk. */
  boot(node: Node): void {
    node.up = true
    node.refreshPlain()
    const memory = node.code.boot(node.state.disk, node.ctx)
    node.state = { disk: node.state.disk, memory }
    this.observe(node)
  }

  observe(node: Node): void {
    const { observer } = this.spec
    if (observer !== null) observer.after(this.truth, this, node.index, this.report)
  }

  private topUs(): number {
    const fatal = this.violations.length === 0 ? undefined : this.spec.observer?.haltsOn
    return fatal !== undefined && this.hasViolated(fatal) ? Number.POSITIVE_INFINITY : this.queue.topUs()
  }

  private hasViolated(invariant: string): boolean {
    return this.violations.some((violation) => violation.invariant === invariant)
  }

  private moveTo(us: number): void {
    if (us < this.nowUs) fail(`time runs backwards: ${us} after ${this.nowUs}`)
    if (us > this.nowUs) this.eventsAtNow = 0
    this.nowUs = us
  }

  /** Runs the next event or intervention at or before `limitUs`. Returns false if there is none. */
  private next(limitUs: number): boolean {
    const { queue } = this
    for (;;) {
      const atUs = this.topUs()
      if (atUs >= this.interventionUs && this.isInterventionDue(atUs)) {
        if (this.interventionUs > limitUs) return false
        this.intervene()
        return true
      }
      if (atUs > limitUs || atUs === Number.POSITIVE_INFINITY) return false
      if (!this.happen(queue.pop(), atUs)) continue
      if (this.rows >= this.sizeCheckRow) checkStateSize(this)
      return true
    }
  }

  /**
   * True if the next intervention runs before the first queue entry, which is due at `topUs`. Requires `topUs >=
   * interventionUs`.
   */
  private isInterventionDue(topUs: number): boolean {
    const next = this.interventions[this.nextIntervention]
    if (next === undefined || topUs > next.atUs) return next !== undefined
    const happened = this.nowUs === next.atUs ? this.eventsAtNow : 0
    return happened >= (next.after ?? 0)
  }

  private intervene(): void {
    const intervention = this.interventions[this.nextIntervention++]!
    this.interventionUs = this.interventions[this.nextIntervention]?.atUs ?? Number.POSITIVE_INFINITY
    applyIntervention(this, intervention)
  }

  /** Runs one queue entry. Returns false if the entry was deferred or stale, so that no event ran. */
  private happen(slot: number, atUs: number): boolean {
    const kind = this.queue.kind[slot]!
    if (kind === DELIVER) return this.deliver(slot, atUs)
    if (kind === TIMER) return this.fire(slot, atUs)
    if (isDeferred(this, slot, atUs)) {
      settle(this, slot, atUs)
      return false
    }
    const node = this.nodes[this.queue.node[slot]!]!
    if (kind === LOSE || kind === WALL) this.dieOnTheWay(slot, atUs, kind)
    else if (kind === SYNCED) this.finishSync(slot, atUs, node)
    else if (kind === BOOT) this.firstBoot(slot, atUs, node)
    else this.hearOrder(slot, atUs, node)
    return true
  }

  private deliver(slot: number, atUs: number): boolean {
    const { queue } = this
    const node = this.nodes[queue.node[slot]!]!
    if ((!node.isPlain || this.isHolding) && isDeferred(this, slot, atUs)) {
      settle(this, slot, atUs)
      return false
    }
    const message = queue.payload[slot] as Message
    const id = queue.message[slot]!
    const from = this.nodes[queue.peer[slot]!]!.id
    if (!node.up) {
      this.beginRow(atUs, ROW_LOST, node.index, queue.cause[slot]!, id, 'down')
      lose(this, slot, 'down', faultOn(this, node, 'crash'))
      node.code.onRefused?.(from, message, node.ctx, node.state.disk)
      return true
    }
    this.beginRow(atUs, ROW_DELIVER, node.index, queue.cause[slot]!, id, '')
    if (this.trace !== null) this.trace.delivered(id, this.row)
    queue.release(slot)
    node.code.onMessage(node.state, from, message, node.ctx)
    this.observe(node)
    return true
  }

  private fire(slot: number, atUs: number): boolean {
    const { queue } = this
    const node = this.nodes[queue.node[slot]!]!
    const timer = node.timers[queue.ref[slot]!]!
    const mayWait = !node.isPlain || this.isManual
    if (!timer.isArmed || timer.dueUs > atUs || (mayWait && isDeferred(this, slot, atUs))) {
      settle(this, slot, atUs)
      return false
    }
    timer.isArmed = false
    timer.isQueued = false
    node.lastTimer = queue.ref[slot]!
    this.beginRow(atUs, ROW_TIMER, node.index, timer.cause, node.lastTimer, timer.name)
    node.code.onTimer(node.state, timer.name, node.ctx)
    this.observe(node)
    return true
  }

  private dieOnTheWay(slot: number, atUs: number, kind: number): void {
    const { queue } = this
    const link = linkBetween(this, queue.peer[slot]!, queue.node[slot]!)
    const reason = kind === WALL ? 'cut' : 'loss'
    this.beginRow(atUs, ROW_LOST, queue.node[slot]!, queue.cause[slot]!, queue.message[slot]!, reason)
    lose(this, slot, reason, kind === WALL ? link.cutBy : link.lossBy)
  }

  private finishSync(slot: number, atUs: number, node: Node): void {
    this.beginRow(atUs, ROW_SYNCED, node.index, this.queue.cause[slot]!, -1, '')
    this.queue.release(slot)
    completeSync(this, node)
    if (node.code.onSynced === undefined) return
    node.code.onSynced(node.state, node.ctx)
    this.observe(node)
  }

  private firstBoot(slot: number, atUs: number, node: Node): void {
    this.queue.release(slot)
    this.beginRow(atUs, ROW_BOOT, node.index, -1, -1, '')
    this.boot(node)
  }

  private hearOrder(slot: number, atUs: number, node: Node): void {
    const { id, order } = this.queue.payload[slot] as DeferredOrder
    this.beginRow(atUs, ROW_INTERVENTION, node.index, this.queue.cause[slot]!, -1, id)
    this.queue.release(slot)
    node.code.onOrder?.(node.state, order, node.ctx)
    this.observe(node)
  }

  private prepare(node: Node, { disk, plan = {} }: WorldSpec['nodes'][number]): void {
    const { queue } = this
    node.ownPlan = plan
    node.plan = plan
    node.ctx = new NodeContext(this, node)
    node.state = { disk: copyDiskRecord(disk ?? node.code.format()), memory: null }
    const slot = queue.allocate()
    queue.kind[slot] = BOOT
    queue.node[slot] = node.index
    queue.cause[slot] = -1
    queue.push(0, this.seq++, slot)
  }

  private violate(invariant: string, params: readonly (Scalar | undefined)[]): void {
    if (this.hasViolated(invariant)) return
    const known = params.filter((param) => param !== undefined)
    this.violations.push({ invariant, row: this.row, atUs: this.nowUs, params: known })
  }
}
