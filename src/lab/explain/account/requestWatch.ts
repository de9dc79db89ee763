// Tracks the operations in a replay: which fail, which are late, and how user-ordered operations end.

import type { World } from '../../../engine/world.ts'
import type { AccountWords } from '../../../kit/account/words.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import { clientTimeoutUs } from '../../../kit/outcome/measure.ts'
import { requestStatus } from '../../../kit/outcome/requests.ts'
import { STALL_MARGIN_US } from '../../../kit/outcome/stalls.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { FindingLog, RequestHarm } from './findings.ts'
import { describeReply } from './replyText.ts'

interface Pending {
  readonly operation: Operation
  isLate: boolean
}

export interface System {
  readonly sim: Sim
  readonly words: AccountWords
  /** True if the system's history holds only a sample of the requests. Harms are then not counted from the history. */
  readonly isSampled: boolean
}

export class RequestWatch {
  private readonly system: System
  private readonly world: World
  private readonly log: FindingLog
  private pending: Pending[]
  private seen: number
  private answeredUs = 0
  private isStalled: boolean

  constructor(system: System, world: World, log: FindingLog) {
    this.system = system
    this.world = world
    this.log = log
    this.seen = world.history.length
    this.pending = world.history
      .filter(({ outcome, abandonedUs }) => outcome === 'pending' && abandonedUs === undefined)
      .map((operation) => ({ operation, isLate: this.isOverdue(operation) }))
    for (const operation of world.history)
      if (this.isAnswered(operation)) this.answeredUs = Math.max(this.answeredUs, operation.completedUs!)
    this.isStalled = this.silenceUs() >= STALL_MARGIN_US
  }

  /** How long the oldest pending request has waited. */
  longestWaitUs(): number {
    return this.world.nowUs - (this.pending[0]?.operation.invokedUs ?? this.world.nowUs)
  }

  /** Call after every event. */
  update(isIntervention: boolean): void {
    const { history } = this.world
    for (; this.seen < history.length; this.seen++) this.begin(history[this.seen]!, isIntervention)
    if (this.pending.length === 0) return
    this.checkStall()
    let hasEnded = false
    for (const each of this.pending) hasEnded = this.check(each) || hasEnded
    if (!hasEnded) return
    this.pending = this.pending.filter(({ operation }) => !isOver(operation))
    this.isStalled = this.silenceUs() >= STALL_MARGIN_US
  }

  private begin(operation: Operation, isIntervention: boolean): void {
    const { id, client, invokedRow: row, invokedUs: atUs } = operation
    // A client starts a queued order in the event that ends its previous operation.
    const previous = this.pending.find((each) => each.operation.client === client && isOver(each.operation))
    const previousRow = previous?.operation.invokedRow ?? null
    if (isIntervention || previous) this.log.ordered.set(id, { operation, previousRow, row, atUs, lines: [] })
    this.pending.push({ operation, isLate: false })
  }

  /** Logs any new findings for a pending operation. Returns true if the operation has ended. */
  private check(pending: Pending): boolean {
    const { operation } = pending
    const { row, nowUs: atUs } = this.world
    const lines = this.log.ordered.get(operation.id)?.lines
    const obstacle =
      lines?.length === 0 && !isOver(operation) && this.system.words.obstacle?.(operation, this.world)
    if (obstacle) lines.push({ text: obstacle, tone: 'stuck', topic: 'obstacle', row, atUs })
    const hasFailed = operation.outcome !== 'pending' && !this.isAnswered(operation)
    if (hasFailed) this.report('errors', operation)
    else if (!pending.isLate && this.isOverdue(operation)) {
      pending.isLate = true
      this.report('slow', operation)
      const text = `${operation.client} got no reply within its timeout`
      if (operation.outcome === 'pending' && lines?.length === 0)
        lines.push({ text, tone: 'stuck', topic: 'slow', row, atUs })
    }
    if (!isOver(operation)) return false
    const wait = this.log.waits.get(operation.id)
    if (wait !== undefined) wait.endRow = row
    if (operation.outcome === 'pending') return true
    if (!hasFailed) this.answeredUs = atUs
    if (operation.outcome === 'ok')
      this.log.successes.add({
        row,
        atUs,
        seenUs: atUs,
        count: 1,
        client: operation.client,
        latencyUs: atUs - operation.invokedUs,
      })
    lines?.push({ ...describeReply(this.system, operation, this.world), topic: 'reply', row, atUs })
    return true
  }

  private checkStall(): void {
    if (this.isStalled || this.silenceUs() < STALL_MARGIN_US) return
    this.isStalled = true
    this.report('stalls', this.pending[0]!.operation)
  }

  /** Returns how long a request has been pending while no client received a reply. */
  private silenceUs(): number {
    return Math.min(this.longestWaitUs(), this.world.nowUs - this.answeredUs)
  }

  private isOverdue({ invokedUs }: Operation): boolean {
    return this.world.nowUs - invokedUs >= clientTimeoutUs(this.world.settings)
  }

  private isAnswered(operation: Operation): boolean {
    return requestStatus(operation, this.system.sim.isAnswer) === 'answered'
  }

  private report(kind: RequestHarm, { id, client, invokedRow, f, outcome }: Operation): void {
    if (this.system.isSampled) return
    const { row, nowUs: atUs } = this.world
    if (!this.log.waits.has(id)) this.log.waits.set(id, { startRow: invokedRow })
    const place = { row, atUs, seenUs: atUs, node: client, wait: this.log.waits.get(id)! }
    // Use one topic per client, because different faults may fail the requests of different clients.
    const topic = kind === 'stalls' ? kind : `${kind} ${client}`
    const isUnknown = outcome === 'unknown' && f !== 'read'
    this.log.add({ topic, tone: 'harm', text: '', count: 1, isUnknown, ...place })
  }
}

function isOver({ outcome, abandonedUs }: Operation): boolean {
  return outcome !== 'pending' || abandonedUs !== undefined
}
