// Fault schedules for the search. A candidate run consists of a base document plus the fault and request steps (`Move`)
// that the search adds. The document itself has no generated interventions.

import { nodesOf, type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { type Command, type Intervention, PERSISTENT } from '../../../engine/intervention.ts'
import type { NodeId } from '../../../engine/process.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { isFault } from '../../explain/impact/isFault.ts'
import { createGeneratedId } from '../../run/words/actor.ts'
import type { FaultLimits } from './types.ts'

/**
 * One step of a schedule: a client request, an operator command, or a fault together with the time at which it is
 * healed.
 */
export interface Move {
  readonly atUs: number
  readonly command: Command
  /** The time at which the fault ends. Infinity if it never ends, or if the command is instantaneous. */
  readonly untilUs: number
  /** The nodes that count as faulty while this step is active. */
  readonly victims: readonly NodeId[]
  /** How the step was generated, so that the shrinker can generate a similar step in a simpler run. */
  readonly origin?: MoveOrigin
}

export interface MoveOrigin {
  /** A key of `MOVES`. */
  readonly shape: string
  /** The note, message type or timer that triggered the step. Null if the step was injected at a random time. */
  readonly trigger: string | null
}

export interface Setup {
  readonly place: Place
  readonly document: RunDocument
}

export interface Candidate extends Setup {
  /** Sorted by start time. */
  readonly moves: readonly Move[]
  /** Who the UI says performed the steps. If omitted, they are attributed to the search. */
  readonly doer?: 'scenario'
}

export const NEVER = Number.POSITIVE_INFINITY

export function hasDuration(command: Command): boolean {
  return PERSISTENT.has(command.kind) || (command.kind === 'message' && command.act === 'hold')
}

export function withRulesRestored({ place, document, moves }: Candidate): Candidate {
  return { place, document: { ...document, broken: [] }, moves }
}

export function toDocument({ document, moves, doer }: Candidate): RunDocument {
  return { ...document, added: [...document.added, ...toInterventions(moves, doer)] }
}

export function toSpec(candidate: Candidate): WorldSpec {
  return specOfRun(candidate.place, toDocument(candidate))
}

/**
 * Converts a schedule's steps to interventions. Ids are assigned in time order, so adding a step does not change the
 * ids of earlier steps.
 */
export function toInterventions(
  moves: readonly Move[],
  doer: 'scenario' | 'search' = 'search',
): Intervention[] {
  const ends = moves.filter(({ untilUs }) => untilUs !== NEVER)
  const steps = [
    ...ends.map((move) => ({ move, atUs: move.untilUs, isEnd: true })),
    ...moves.map((move) => ({ move, atUs: move.atUs, isEnd: false })),
  ].sort((a, b) => a.atUs - b.atUs)
  const ids = new Map<Move, string>()
  return steps.map(({ move, atUs, isEnd }, i) => {
    const id = createGeneratedId(doer, i)
    if (!isEnd) ids.set(move, id)
    return { id, atUs, do: isEnd ? endCommandOf(move.command, ids.get(move)!) : move.command }
  })
}

/** The inverse of `toInterventions`. A fault without an end of its own lasts until everything is healed. */
export function toMoves(interventions: readonly Intervention[]): Move[] {
  const isEnd = ({ do: command }: Intervention) =>
    command.kind === 'heal' || (command.kind === 'message' && command.act === 'deliver')
  const ends = interventions.filter(isEnd)
  const timeOf = (end: Command) => ends.findLast((each) => isSameJson(each.do, end))?.atUs
  return interventions
    .filter((each) => !isEnd(each))
    .map(({ id, atUs, do: command }) => {
      if (!hasDuration(command)) return { atUs, command, untilUs: NEVER, victims: [] }
      const endUs = timeOf(endCommandOf(command, id)) ?? timeOf({ kind: 'heal' }) ?? NEVER
      return { atUs, command, untilUs: Math.max(atUs + 1, endUs), victims: nodesOf(command).slice(0, 1) }
    })
}

function endCommandOf(command: Command, id: string): Command {
  return command.kind === 'message' ? { ...command, act: 'deliver' } : { kind: 'heal', fault: id }
}

/** Drops the steps that start after `us`. Faults that would be healed after `us` become permanent. */
export function trimMoves(moves: readonly Move[], us: number): Move[] {
  return moves
    .filter(({ atUs }) => atUs <= us)
    .map((move) => (move.untilUs > us ? { ...move, untilUs: NEVER } : move))
}

/** Heals every permanent fault at `us`. */
export function healAt(moves: readonly Move[], us: number): Move[] {
  return moves.map((move) =>
    move.untilUs === NEVER && hasDuration(move.command) ? { ...move, untilUs: us } : move,
  )
}

export function activeAt(moves: readonly Move[], us: number): Move[] {
  return moves.filter(({ atUs, untilUs, command }) => atUs <= us && us < untilUs && hasDuration(command))
}

export function countFaultyNodes(moves: readonly Move[]): number {
  return new Set(moves.flatMap(({ victims }) => victims)).size
}

export function countFaults(moves: readonly Move[]): number {
  return moves.filter(({ command }) => isFault(command)).length
}

export function hasFaultBefore(moves: readonly Move[], us: number): boolean {
  return moves.some(({ atUs, command }) => atUs < us && isFault(command))
}

export function losesDisk({ command }: Pick<Move, 'command'>): boolean {
  return command.kind === 'crash' && command.loseDisk === true
}

/**
 * True if the schedule stays within the fault limits. A node that lost its disk may never catch up, so all disk losses
 * in the run count together against `maxFaultyNodes`, even if they do not overlap in time.
 */
export function isWithinLimits(moves: readonly Move[], { maxFaults, maxFaultyNodes }: FaultLimits): boolean {
  return (
    countFaults(moves) <= maxFaults &&
    countFaultyNodes(moves.filter(losesDisk)) <= maxFaultyNodes &&
    moves.every(({ atUs }) => countFaultyNodes(activeAt(moves, atUs)) <= maxFaultyNodes)
  )
}
