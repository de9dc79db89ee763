// The messages that the search and the grader exchange with their workers. Each task is a short slice of work and gets
// exactly one reply.

import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { TrialResult } from '../../../kit/challenge/grader.ts'
import type { Incident } from '../diagnose/incident.ts'
import type { GradeRequest, Scorecard } from '../grade/types.ts'
import type { Meter } from '../search/replay.ts'
import type { Budget } from '../search/space.ts'
import type {
  SearchOptions,
  SearchProgress,
  SearchRequest,
  SearchResult,
  SearchSubject,
} from '../search/types.ts'

export interface AttemptResult extends Meter {
  readonly reached: 'goal' | 'fallback' | null
}

/** The argument and reply types of each task. */
export interface Tasks {
  readonly options: { readonly args: { readonly subject: SearchSubject }; readonly reply: SearchOptions }
  readonly budget: { readonly args: { readonly request: SearchRequest }; readonly reply: Budget }
  /**
   * Runs up to `count` attempts, starting with number `first`. Stops early once the slice's work limit or the goal is
   * reached.
   */
  readonly attempts: {
    readonly args: { readonly request: SearchRequest; readonly first: number; readonly count: number }
    readonly reply: readonly AttemptResult[]
  }
  /** Shrinks an attempt's counterexample for one more slice. The reply is null once there is nothing left to do. */
  readonly shrink: {
    readonly args: { readonly request: SearchRequest; readonly attempt: number; readonly tried: Meter }
    readonly reply: SearchProgress | null
  }
  /**
   * Reports an attempt's counterexample in its current state of shrinking. If `attempt` is null, reports that nothing
   * was found.
   */
  readonly result: {
    readonly args: {
      readonly request: SearchRequest
      readonly attempt: number | null
      readonly tried: Meter
      readonly isCancelled: boolean
    }
    readonly reply: SearchResult
  }
  readonly incident: {
    readonly args: { readonly system: string; readonly seed: string }
    readonly reply: Incident
  }
  readonly challenge: { readonly args: { readonly challenge: string }; readonly reply: ChallengeBrief | null }
  /** Lists the titles of the runs needed to grade this design. */
  readonly trials: { readonly args: { readonly design: GradeRequest }; readonly reply: readonly string[] }
  readonly trial: {
    readonly args: { readonly design: GradeRequest; readonly index: number }
    readonly reply: TrialResult
  }
  readonly scorecard: {
    readonly args: { readonly design: GradeRequest; readonly results: readonly TrialResult[] }
    readonly reply: Scorecard
  }
}

export type Task = { [Name in keyof Tasks]: { readonly name: Name } & Tasks[Name]['args'] }[keyof Tasks]

export type TaskReply =
  | { readonly value: unknown }
  | { readonly error: string; readonly isBadRequest: boolean }

/** Runs one task at a time, in a worker or in this thread. */
export type Runner = (task: Task) => Promise<TaskReply>
