// A candidate run: a document without generated interventions, and the moves that the search adds to it.

import { type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { type Command, type Intervention, PERSISTENT } from '../../../engine/intervention.ts'
import type { NodeId } from '../../../engine/process.ts'
import type { WorldSpec } from '../../../engine/world.ts'
import { isFault } from '../../explain/impact/isFault.ts'
import { createGeneratedId } from '../../run/words/doer.ts'
import type { FaultLimits } from './types.ts'

/** A request, an operator's command, or a fault together with its end. */
export interface Move {
  readonly atUs: number
  readonly command: Command
  /** Infinity if it never ends, or has no duration. */
  readonly untilUs: number
  /** The nodes that count as faulty while it lasts. */
  readonly victims: readonly NodeId[]
  /** How it was drawn, so that the shrinker can aim the same move at a simpler run. */
  readonly origin?: MoveOrigin
}

export interface MoveOrigin {
  /** A key of `MOVES`. */
  readonly shape: string
  /** The note, message type or timer that it followed. Null if it came at a random time. */
  readonly trigger: string | null
}

export interface Setup {
  readonly place: Place
  readonly document: RunDocument
}

export interface Candidate extends Setup {
  /** In order of their start. */
  readonly moves: readonly Move[]
  /** Who is said to make the moves, if not the search. */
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

/** Ids follow the order in time, which keeps the ids of past interventions stable. */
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
    return { id, atUs, do: isEnd ? endOf(move.command, ids.get(move)!) : move.command }
  })
}

function endOf(command: Command, id: string): Command {
  return command.kind === 'message' ? { ...command, act: 'deliver' } : { kind: 'heal', fault: id }
}

/** Drops what starts after `us`, and the ends that come after it. */
export function trimMoves(moves: readonly Move[], us: number): Move[] {
  return moves
    .filter(({ atUs }) => atUs <= us)
    .map((move) => (move.untilUs > us ? { ...move, untilUs: NEVER } : move))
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

export function losesDisk({ command }: Pick<Move, 'command'>): boolean {
  return command.kind === 'crash' && command.loseDisk === true
}

/** A wiped node may never catch up, so disks are limited over the whole run and not only at one time. */
export function isWithinLimits(moves: readonly Move[], { maxFaults, maxFaultyNodes }: FaultLimits): boolean {
  return (
    countFaults(moves) <= maxFaults &&
    countFaultyNodes(moves.filter(losesDisk)) <= maxFaultyNodes &&
    moves.every(({ atUs }) => countFaultyNodes(activeAt(moves, atUs)) <= maxFaultyNodes)
  )
}
