// Grades a solution to a code exercise: a failure search on a fixed budget, and a check that its runs can be replayed.

import type { RunDocument } from '../../../document/document.ts'
import { CODE_ERROR, type CodeProblem } from '../../../kit/code/program.ts'
import type { FailureFound, SearchEffort } from '../search/types.ts'
import { requestSearch, type SearchControl } from './requestSearch.ts'
import { type Runner, requestTask } from './tasks.ts'

export interface CodeSubmission {
  readonly exercise: string
  readonly source: string
  /** The run that broke an earlier version. Its seed, faults and requests are tried first. */
  readonly previous?: RunDocument | undefined
}

export interface CodeGrade {
  readonly verdict: 'passed' | 'failed' | 'cancelled'
  /** What went wrong, or else what was tried. */
  readonly text: string
  /** The shortest failing run. A solution that hides state fails without one, because its runs do not replay. */
  readonly found: FailureFound | null
  /** A syntax error, an exception, an exceeded limit or hidden state. */
  readonly problem: CodeProblem | null
  readonly tried: SearchEffort | null
}

/** Throws `BadSearchRequest` for an unknown exercise, or a source that is too long. */
export async function gradeCode(
  runners: readonly Runner[],
  { exercise, source, previous }: CodeSubmission,
  { signal, onProgress }: Omit<SearchControl, 'onFailure'> = {},
): Promise<CodeGrade> {
  const runner = runners[0]!
  const document = await requestTask(runner, 'submission', { exercise, source })
  const hidden = await requestTask(runner, 'hiddenState', { subject: { document } })
  if (hidden !== null) return reject(hidden)
  const request = { subject: { document }, ...(previous && { previous }) }
  const result = await requestSearch(runners, request, { signal, onProgress })
  const { tried } = result
  if (!result.found) {
    const verdict = result.isCancelled ? 'cancelled' : 'passed'
    return { verdict, text: tried.text, found: null, problem: null, tried }
  }
  const hiddenInFailure = await requestTask(runner, 'hiddenState', { subject: { document: result.document } })
  if (hiddenInFailure !== null) return reject(hiddenInFailure)
  const { id, line = 0 } = result.failure
  const text = result.failure.text.replace(/[^.?]$/, '$&.')
  const problem = id === CODE_ERROR ? { message: text, line } : null
  return { verdict: 'failed', text, found: result, problem, tried }
}

function reject(problem: CodeProblem): CodeGrade {
  return { verdict: 'failed', text: problem.message, found: null, problem, tried: null }
}
