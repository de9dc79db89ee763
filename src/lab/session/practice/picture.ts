// Display data for practice tasks and puzzles. It is plain data and does not depend on the playhead.

import type { Result } from '../../../kit/util/result.ts'

interface TaskPicture {
  readonly id: string
  readonly scenario: string
  readonly task: string
}

/** An event of the run, with a description. */
export interface Evidence {
  readonly row: number
  readonly atUs: number
  readonly says: string
}

export interface PartPicture {
  readonly missing: string
  /** Null if this part of the goal is never met in this run. */
  readonly met: Evidence | null
}

export interface TaskControlsPicture {
  /** The settings to show first, or null if the task does not allow changing settings. */
  readonly settings: readonly string[] | null
  readonly rules: readonly string[] | null
  readonly hasOptions: boolean
}

export interface PuzzlePicture extends TaskPicture {
  readonly premise: string | null
  /** Identifies a user's puzzle, so that its author can tell that a solution is to the same one. */
  readonly code: string | null
  /** What is left of the budget: "1 fault". Empty if the task has none. */
  readonly left: readonly string[]
  readonly controls: TaskControlsPicture
  readonly moves: number
  /** False if any of the moves came with a link. Only the player's own win counts as progress. */
  readonly isOwnAttempt: boolean
  readonly toBeat: number | null
  /** Error message if the run breaks the task's limits, in which case no goal counts as met. Otherwise null. */
  readonly excess: string | null
  readonly parts: readonly PartPicture[]
  readonly hints: readonly string[]
  readonly explanation: string | null
  readonly fixes: readonly string[]
  /** The fix that this run replays the attack against, and the event at which it stops the attack. */
  readonly tried: { readonly index: number; readonly acts: Evidence | null } | null
}

export interface PracticePicture {
  /** The lesson that offers the tasks. It differs from the open scenario if that is retired. */
  readonly lesson: string
  readonly tasks: readonly TaskPicture[]
  /** The task that the current run belongs to, or null. */
  readonly current: PuzzlePicture | null
}

export interface PuzzleGoal {
  readonly id: string
  readonly task: string
}

/** What the author of a puzzle chooses. */
export interface OwnPuzzle {
  readonly goal: string
  readonly faults: number
}

/** A user's puzzle also has a code, which the title of every attempt at it shows. */
export type PuzzleLink = Result<string> & { readonly code?: string }
