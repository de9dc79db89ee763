// A trace for replays, which keeps only what the current event noted, and who sent its message.

import { type LossReason, ROW_INTERVENTION, Trace, type TraceNote } from '../../../engine/trace.ts'
import type { Message, Scalar } from '../../../kit/engineTypes.ts'

export interface Flight {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly message: Message
  /** The event whose handler sent it. That is an earlier one if the message waited for an fsync. */
  readonly handlerRow?: number
}

export interface MessageListener {
  send(flight: Flight): void
  deliver(flight: Flight): void
  lose(flight: Flight, reason: LossReason, fault: string | null): void
}

export class NoteCollector extends Trace {
  collected: TraceNote[] = []
  isIntervention = false
  /** The sender of the message that the current event delivered. */
  sender: string | undefined
  /** The messages in flight, by id; null if they are not tracked. */
  private flights: Map<number, Flight> | null = null
  private listener: MessageListener | null = null
  isWanted: (code: string) => boolean = () => false

  watchMessages(inFlight: readonly Flight[], listener: MessageListener): void {
    this.flights = new Map(inFlight.map((flight) => [flight.id, flight]))
    this.listener = listener
  }

  override row(_atUs: number, kind: number): void {
    this.isIntervention = kind === ROW_INTERVENTION
    this.sender = undefined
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
    _dueUs: number,
    message: Message,
  ): void {
    if (this.flights === null) return
    const flight = { id, from: this.nodeIds[from]!, to: this.nodeIds[to]!, message, handlerRow }
    this.flights.set(id, flight)
    this.listener!.send(flight)
  }

  override delivered(id: number): void {
    const flight = this.land(id)
    this.sender = flight?.from
    if (flight !== undefined) this.listener!.deliver(flight)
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
