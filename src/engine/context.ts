// The per-node context that handlers use for all side effects. Handlers call the context many times per event, so it is
// a class: all nodes then share the same methods, and the JIT can inline those methods.

import type { DiceVersion } from './dice.ts'
import { appendItem, discardItems, putEntry, truncateLog, writeField } from './disk.ts'
import { farUs } from './distance.ts'
import { countReading } from './faultImpact.ts'
import type { Json, Scalar } from './json.ts'
import { monotonicUs, type Node } from './node.ts'
import { complete, invoke } from './operations.ts'
import type { Ctx, Layout, LogKey, Message, NodeId, Outcome, Plan, Request, Settings } from './process.ts'
import { EVENTS_PER_APPEND } from './stateSize.ts'
import { requestSync } from './syncs.ts'
import { clearTimer, setTimer } from './timers.ts'
import { send } from './transport.ts'
import type { World } from './world.ts'

type AnyDisk = Record<string, Json>

export class NodeContext implements Ctx {
  readonly id: NodeId
  private readonly world: World
  private readonly node: Node
  private others: readonly NodeId[] | null = null

  constructor(world: World, node: Node) {
    this.world = world
    this.node = node
    this.id = node.id
  }

  get settings(): Settings {
    return this.world.settings
  }

  get plan(): Plan {
    return this.node.plan
  }

  get broken(): Readonly<Record<string, boolean>> {
    return this.world.broken
  }

  get dice(): DiceVersion {
    return this.world.streams.dice
  }

  group(process: string): readonly NodeId[] {
    return this.world.group(process)
  }

  nearest(process: string): readonly NodeId[] {
    const all = this.group(process)
    if (this.farthestUs === 0) return all
    const { nodes, indexOf } = this.world
    const awayUs = all.map((id) => farUs(this.node.located, nodes[indexOf[id]!]!.located))
    const minUs = Math.min(...awayUs)
    return all.filter((_, i) => awayUs[i] === minUs)
  }

  get farthestUs(): number {
    return this.world.farthestUs
  }

  /**
   * The peer list is built lazily. Otherwise a thousand clients would each hold a list of a thousand ids that they
   * never use.
   */
  get peers(): readonly NodeId[] {
    this.others ??= this.world.group(this.node.process).filter((id) => id !== this.id)
    return this.others
  }

  now(): number {
    return monotonicUs(this.node.clock, this.world.nowUs)
  }

  wallNow(): number {
    const { offsetUs } = this.node.clock
    if (offsetUs !== 0) countReading(this.world, this.node)
    return this.now() + offsetUs
  }

  random(purpose: string): number {
    return this.node.draw(this.world.streams, purpose)
  }

  randomInteger(purpose: string, min: number, max: number): number {
    return min + Math.floor(this.random(purpose) * (max - min + 1))
  }

  send(to: NodeId, message: Message, layout?: Layout<never>): void {
    send(this.world, this.node, to, message, true, layout as Layout<Message> | undefined)
  }

  sendAtOnce(to: NodeId, message: Message): void {
    send(this.world, this.node, to, message, false)
  }

  setTimer(name: string, delayUs: number): void {
    setTimer(this.world, this.node, name, delayUs)
  }

  clearTimer(name: string): void {
    clearTimer(this.node, name)
  }

  write(key: string, value: Json): void {
    writeField(this.node.diskState, this.node.state.disk, key, value)
  }

  put(key: string, name: string, value: Json): void {
    putEntry(this.node.diskState, this.node.state.disk, key, name, value)
  }

  append(key: string, item: unknown): void {
    this.world.sizeCheckRow -= EVENTS_PER_APPEND
    appendItem(this.node.diskState, this.node.state.disk, key, item)
  }

  truncate(key: LogKey<AnyDisk>, length: number): void {
    truncateLog(this.node.diskState, this.node.state.disk, key, length)
  }

  discard(key: LogKey<AnyDisk>, count: number): void {
    discardItems(this.node.diskState, this.node.state.disk, key, count)
  }

  sync(): void {
    requestSync(this.world, this.node)
  }

  get isSynced(): boolean {
    const { synced, writes } = this.node.diskState
    return synced >= writes
  }

  get isRecorded(): boolean {
    return this.world.trace !== null
  }

  note(code: string, a?: Scalar, b?: Scalar, c?: Scalar, d?: Scalar): void {
    const { trace } = this.world
    if (trace !== null) trace.note(this.node.index, code, a, b, c, d)
  }

  invoke(request: Request): number {
    return invoke(this.world, this.node, request)
  }

  complete(operation: number, outcome: Outcome, result: Json): void {
    complete(this.world, operation, outcome, result)
  }
}
