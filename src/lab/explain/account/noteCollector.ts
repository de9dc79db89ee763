// A trace for replays, which keeps only what the current event noted, and who sent its message.

import { ROW_INTERVENTION, Trace, type TraceNote } from '../../../engine/trace.ts'
import type { Scalar } from '../../../kit/engineTypes.ts'

interface Ends {
  readonly from: string
  readonly to: string
}

export class NoteCollector extends Trace {
  collected: TraceNote[] = []
  isIntervention = false
  /** The sender of the message that the current event delivered. */
  sender: string | undefined
  /** The ends of the messages in flight, by message id; null if they are not tracked. */
  flights: Map<number, Ends> | null = null
  onDrop: (ends: Ends, fault: string) => void = () => {}
  isWanted: (code: string) => boolean = () => false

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

  override sent(id: number, from: number, to: number): void {
    this.flights?.set(id, { from: this.nodeIds[from]!, to: this.nodeIds[to]! })
  }

  override delivered(id: number): void {
    this.sender = this.flights?.get(id)?.from
    this.flights?.delete(id)
  }

  override lost(id: number, _row: number, _reason: string, fault: string | null): void {
    const ends = this.flights?.get(id)
    if (ends !== undefined && fault !== null) this.onDrop(ends, fault)
    this.flights?.delete(id)
  }

  override rescheduled(): void {}
}
