// Requests grading from the workers. Grading uses the same workers (`Runner`) as the failure search.

import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { TrialResult } from '../../../kit/challenge/grader.ts'
import type { Result } from '../../../kit/util/result.ts'
import type { GradeControl, GradedRequirement, GradeRequest, Scorecard } from '../grade/types.ts'
import { type Runner, requestTask } from './tasks.ts'

/** Fetches the brief of a challenge. Returns null for a scenario without a challenge. */
export function requestChallenge(runner: Runner, challenge: string): Promise<ChallengeBrief | null> {
  return requestTask(runner, 'challenge', { challenge })
}

/**
 * Grades a design, or returns null if cancelled. Throws `BadSearchRequest` for a design that cannot be graded. The
 * result does not depend on the number of runners.
 */
export async function requestGrade(
  runners: readonly Runner[],
  design: GradeRequest,
  { signal, onProgress }: GradeControl = {},
): Promise<Scorecard | null> {
  const titles = await requestTask(runners[0]!, 'trials', { design })
  const results: TrialResult[] = []
  let claimed = 0
  let finished = 0
  const work = async (runner: Runner) => {
    while (claimed < titles.length && !signal?.aborted) {
      const index = claimed++
      const text = `${titles[index]}: run ${index + 1} of ${titles.length}`
      onProgress?.({ share: finished / titles.length, text })
      results[index] = await requestTask(runner, 'trial', { design, index })
      finished++
    }
  }
  await Promise.all(runners.map(work)).catch((error) => {
    claimed = titles.length
    throw error
  })
  return signal?.aborted ? null : requestTask(runners[0]!, 'scorecard', { design, results })
}

/** Runs one follow-up of the interviewer's guide. The error says why it does not apply to the design. */
export async function requestFollowUp(
  runners: readonly Runner[],
  request: GradeRequest & { readonly followUp: string },
  onProgress?: GradeControl['onProgress'],
): Promise<Result<GradedRequirement>> {
  const { requirements } = (await requestGrade(runners, request, { onProgress }))!
  const result = requirements.find(({ id }) => id === request.followUp)!
  if (result.watch !== null) return { ok: true, value: result }
  const blocker = requirements.find(({ status }) => status === 'failed')
  return { ok: false, error: result.explanation ?? `The design is incomplete. ${blocker?.explanation}` }
}
