// A trace for replays, which keeps only what the current event noted, and what caused it.

import { type LossReason, Trace, type TraceNote } from '../../../engine/trace.ts'
import type { Message, Scalar } from '../../../kit/engineTypes.ts'

export interface Flight {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly message: Message
  readonly arrivesUs: number
  /** The event whose handler sent it. That is an earlier one if the message waited for an fsync. */
  readonly handlerRow?: number
}

export interface CurrentEvent {
  readonly rowKind: number
  readonly nodeId: string
  readonly causeRow: number
  /** The message that it delivered, if messages are tracked. */
  readonly flight: Flight | undefined
  readonly sentIds: readonly number[]
}

export interface MessageListener {
  send(flight: Flight): void
  deliver(flight: Flight): void
  lose(flight: Flight, reason: LossReason, fault: string | null): void
}

export class NoteCollector extends Trace implements CurrentEvent {
  collected: TraceNote[] = []
  rowKind = -1
  nodeId = ''
  causeRow = -1
  flight: Flight | undefined
  sentIds: number[] = []
  /** The messages in flight, by id; null if they are not tracked. */
  private flights: Map<number, Flight> | null = null
  private listener: MessageListener | null = null
  isWanted: (code: string) => boolean = () => false

  watchMessages(inFlight: readonly Flight[], listener: MessageListener): void {
    this.flights = new Map(inFlight.map((flight) => [flight.id, flight]))
    this.listener = listener
  }

  override row(_atUs: number, kind: number, node: number, cause: number): void {
    this.rowKind = kind
    this.nodeId = this.nodeIds[node] ?? ''
    this.causeRow = cause
    this.flight = undefined
    if (this.sentIds.length > 0) this.sentIds = []
    if (this.collected.length > 0) this.collected = []
  }

  override note(node: number, code: string, a?: Scalar, b?: Scalar, c?: Scalar, d?: Scalar): void {
    if (!this.isWanted(code)) return
    const params = [a, b, c, d].filter((param) => param !== undefined)
    this.collected.push({ node: this.nodeIds[node] ?? '', code, params })
  }

  override sent(
    id: number,
    from: number,
    to: number,
    _nth: number,
    _row: number,
    handlerRow: number,
    arrivesUs: number,
    message: Message,
  ): void {
    if (this.flights === null) return
    const flight = { id, from: this.nodeIds[from]!, to: this.nodeIds[to]!, message, arrivesUs, handlerRow }
    this.flights.set(id, flight)
    this.sentIds.push(id)
    this.listener!.send(flight)
  }

  override delivered(id: number): void {
    this.flight = this.land(id)
    if (this.flight !== undefined) this.listener!.deliver(this.flight)
  }

  override lost(id: number, _row: number, reason: LossReason, fault: string | null): void {
    const flight = this.land(id)
    if (flight !== undefined) this.listener!.lose(flight, reason, fault)
  }

  override rescheduled(): void {}

  private land(id: number): Flight | undefined {
    const flight = this.flights?.get(id)
    this.flights?.delete(id)
    return flight
  }
}
