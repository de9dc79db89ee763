// Why an event happened: back from one event to the next, to a root that a person knows: their own intervention, a planned
// one, a user's request, or a start. A loss leads to its fault, a timeout to what kept the answer from coming, and a
// periodic timer to what first set it. This reads only the trace; attribute.ts corrects it with reruns.

import type { Trace } from '../../../engine/trace.ts'
import type { Command } from '../../../kit/engineTypes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { type RequestFields, requestCause } from './requestCause.ts'

/** What causes are read from. */
export interface CausalRun {
  readonly trace: Trace
  /** Timers that run out because something did not come. */
  readonly waits: ReadonlySet<string>
  readonly basisOf?: Sim['basisOf']
  /** Timers that stand for a user's arrival, which nothing in the run causes. */
  readonly arrivalTimers?: ReadonlySet<string>
  readonly requestFields?: RequestFields
  readonly rowOfIntervention: (id: string) => number | null
  readonly commandOf: (id: string) => Command | null
}

/** Effects are looked for among this many events. */
const FARTHEST_EFFECT = 20_000
/** Messages looked through to learn whom a node spoke to. */
const MAX_SENT = 200

/** Rows from the event back to its root. */
export function chainOf(run: CausalRun, row: number): readonly number[] {
  const rows = [row]
  for (let cause = causeOf(run, row); cause >= 0; cause = causeOf(run, cause)) rows.push(cause)
  return rows
}

/** The events that make up the anomaly that this event completes, or reports to its client; empty for other events. */
export function listEvidence({ trace, basisOf }: CausalRun, row: number): readonly number[] {
  const listAt = (noted: number, receiver?: string) =>
    trace.notes(noted).flatMap(({ code, params }) => {
      const basis = basisOf?.(code, params)
      return basis && 'evidence' in basis && (receiver ?? basis.client) === basis.client
        ? [noted, ...basis.evidence]
        : []
    })
  const reported =
    trace.kind(row) === 'deliver' ? listAt(trace.cause(row), trace.nodeIds[trace.node(row)]) : []
  return [...listAt(row), ...reported]
}

/** The first event that this one brought about; null if there was none. */
export function effectOf({ trace }: CausalRun, row: number): number | null {
  const end = Math.min(trace.rows, row + FARTHEST_EFFECT)
  for (let later = row + 1; later < end; later++) if (trace.cause(later) === row) return later
  return null
}

/** -1 for a root. */
export function causeOf(run: CausalRun, row: number): number {
  const { trace } = run
  const kind = trace.kind(row)
  if (kind === 'lost') return lossCause(run, row)
  return decisionCause(run, row) ?? (kind === 'timer' ? timerCause(run, row) : trace.cause(row))
}

function decisionCause(run: CausalRun, row: number): number | null {
  const { trace, basisOf } = run
  const basis =
    basisOf &&
    trace
      .notes(row)
      .map(({ code, params }) => basisOf(code, params))
      .find(Boolean)
  if (!basis || 'evidence' in basis) return null
  if ('silenceOf' in basis) return silenceCause(run, row, basis.silenceOf)
  for (let earlier = row; earlier >= 0; earlier--) {
    if (trace.node(earlier) !== trace.node(row)) continue
    const codes = trace.notes(earlier).map(({ code }) => code)
    if (earlier < row && codes.some((code) => basis.unless?.includes(code))) return null
    if (codes.some((code) => basis.notes.includes(code))) return earlier < row ? earlier : null
  }
  return null
}

/** The first crash, pause or lost message since `silent` sent its last delivered message. */
function silenceCause(run: CausalRun, row: number, silent: string): number | null {
  const { trace } = run
  let cause: number | null = null
  for (let earlier = row - 1, lastSent = -1; earlier > lastSent; earlier--) {
    if (isHaltOf(run, earlier, silent)) cause = earlier
    if (trace.message(earlier) < 0) continue
    const { from, to } = trace.messageAt(trace.message(earlier))
    if (from !== silent || to !== trace.nodeIds[trace.node(row)]) continue
    if (trace.kind(earlier) === 'lost') cause = earlier
    else lastSent = Math.max(lastSent, trace.cause(earlier))
  }
  return cause
}

function lossCause({ trace, rowOfIntervention }: CausalRun, row: number): number {
  const { fault } = trace.messageAt(trace.message(row))
  const intervention = fault === null ? null : rowOfIntervention(fault)
  return intervention !== null && intervention < row ? intervention : trace.cause(row)
}

/** A timer of long runs was set again by itself many thousand times. */
function timerCause(run: CausalRun, row: number): number {
  const { trace } = run
  const name = trace.label(row)
  if (run.arrivalTimers?.has(name)) return -1
  const ofRequest = run.requestFields && requestCause(trace, run.requestFields, row)
  if (typeof ofRequest === 'number') return ofRequest
  for (let fired = row; ; ) {
    const silenced = run.waits.has(name) ? silencedBy(run, fired) : null
    if (silenced !== null) return silenced
    const armed = trace.cause(fired)
    const isAgain = trace.kind(armed) === 'timer' && trace.label(armed) === name
    if (!isAgain || trace.node(armed) !== trace.node(fired)) return armed
    fired = armed
  }
}

/**
 * What kept from a waiting node the word it waited for: something that befell the one it had spoken to when it began
 * to wait, or a message between the two. One that waits for several may have needed any of them: null.
 */
function silencedBy(run: CausalRun, row: number): number | null {
  const { trace } = run
  const armed = trace.cause(row)
  const waiting = trace.nodeIds[trace.node(row)]!
  const other = onlyOneAsked(trace, armed, row)
  if (other === null) return null
  // What befell it may have done so while its last word was still on the way.
  const isItsWord = trace.message(armed) >= 0 && trace.messageAt(trace.message(armed)).from === other
  let unheard: number | null = null
  for (let between = (isItsWord ? trace.cause(armed) : armed) + 1; between < row; between++) {
    if (isHaltOf(run, between, other)) return between
    if (between <= armed || trace.kind(between) !== 'lost') continue
    const { from, to } = trace.messageAt(trace.message(between))
    if (from === other && to === waiting) return between
    if (from === waiting && to === other) unheard ??= between
  }
  return unheard
}

/** The node was crashed or paused in this row. */
function isHaltOf({ trace, commandOf }: CausalRun, row: number, node: string): boolean {
  if (trace.kind(row) !== 'intervention') return false
  const command = commandOf(trace.label(row))
  return command !== null && (command.kind === 'crash' || command.kind === 'pause') && command.node === node
}

/** Whom an event spoke to, at once or when the disk was ready; null for nobody, or for several. */
function onlyOneAsked(trace: Trace, row: number, before: number): string | null {
  const first = trace.firstSentFrom(row)
  let asked: string | null = null
  for (let id = first; id < Math.min(trace.messages, first + MAX_SENT); id++) {
    if (trace.sentRow(id) >= before) break
    const to = trace.nodeIds[trace.receiverOf(id)]!
    if (trace.sentBy(id) !== row || to === asked) continue
    if (asked !== null) return null
    asked = to
  }
  return asked
}
