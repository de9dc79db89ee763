// The messages that the search and the grader exchange with their workers. Each task is a short slice of work and gets
// exactly one reply.

import type { RunDocument } from '../../../document/document.ts'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { TrialResult } from '../../../kit/challenge/grader.ts'
import type { CodeProblem } from '../../../kit/code/program.ts'
import type { Incident, IncidentId } from '../diagnose/incident.ts'
import type { GradeRequest, Scorecard } from '../grade/types.ts'
import type { Question, QuestionId } from '../questions/question.ts'
import type { Meter } from '../search/replay.ts'
import type { NeededAttempt, Recheck } from '../search/safer.ts'
import type { Budget } from '../search/space.ts'
import type {
  SaferRun,
  SearchOptions,
  SearchProgress,
  SearchRequest,
  SearchResult,
  SearchSubject,
} from '../search/types.ts'

export interface AttemptResult extends Meter {
  readonly reached: 'goal' | 'fallback' | null
}

export type SaferReply =
  | { readonly isDone: true; readonly safer: SaferRun | null }
  | { readonly isDone: false; readonly progress: SearchProgress; readonly needs: NeededAttempt | null }

export interface Tasks {
  readonly options: { readonly args: { readonly subject: SearchSubject }; readonly reply: SearchOptions }
  readonly budget: { readonly args: { readonly request: SearchRequest }; readonly reply: Budget }
  /**
   * Runs up to `count` attempts, starting with number `first`. Stops early once the slice's work limit or the goal is
   * reached.
   */
  readonly attempts: {
    readonly args: {
      readonly request: SearchRequest
      readonly first: number
      readonly count: number
      /** Set if the attempts belong to the second search, which verifies a candidate safer setting. */
      readonly recheck?: Recheck
    }
    readonly reply: readonly AttemptResult[]
  }
  /**
   * Continues shrinking an attempt's counterexample for one slice of work. The reply is null once there is nothing left
   * to do.
   */
  readonly shrink: {
    readonly args: { readonly request: SearchRequest; readonly attempt: number }
    readonly reply: SearchProgress | null
  }
  /**
   * Builds the search result from an attempt's counterexample, even if shrinking has not finished. If `attempt` is
   * null, the result says that no failure was found.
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
  /**
   * Continues verifying safer settings for the last failure that this worker reported. `results` starts with the result
   * of the attempt that the previous reply requested.
   */
  readonly safer: {
    readonly args: { readonly request: SearchRequest; readonly results: readonly AttemptResult[] }
    readonly reply: SaferReply
  }
  /** Validates a solution without running it, and returns the exercise's run with that code. */
  readonly submission: {
    readonly args: { readonly exercise: string; readonly source: string }
    readonly reply: RunDocument
  }
  readonly hiddenState: {
    readonly args: { readonly subject: { readonly document: RunDocument } }
    readonly reply: CodeProblem | null
  }
  readonly incident: {
    readonly args: IncidentId
    readonly reply: Incident
  }
  readonly question: { readonly args: QuestionId; readonly reply: Question }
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
  { readonly value: unknown } | { readonly error: string; readonly isBadRequest: boolean }

/** Runs one task at a time, in a worker or in this thread. */
export type Runner = (task: Task) => Promise<TaskReply>

/** The request names something that does not exist or does not apply. The message says what to use instead. */
export class BadSearchRequest extends Error {}

export async function requestTask<Name extends keyof Tasks>(
  runner: Runner,
  name: Name,
  args: Tasks[Name]['args'],
): Promise<Tasks[Name]['reply']> {
  const reply = await runner({ name, ...args } as Task)
  if ('value' in reply) return reply.value as Tasks[Name]['reply']
  throw reply.isBadRequest ? new BadSearchRequest(reply.error) : new Error(reply.error)
}
