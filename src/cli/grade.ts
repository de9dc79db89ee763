// The `grade` command: runs a design through the drills of its challenge and prints the scorecard.

import { isNotApplicable } from '../kit/challenge/score.ts'
import type { GradedRequirement, Scorecard } from '../lab/tools/grade/types.ts'
import { type GradeQuestion, gradeDocument } from './gradeDesign.ts'
import { type ExerciseOptions, gradeExercise } from './gradeExercise.ts'
import { formatSteps } from './harmSteps.ts'
import { printLine } from './output.ts'
import { INTERRUPTED, interruptibly, progressLine } from './progress.ts'
import { loadRunDocument } from './source.ts'

export interface GradeOptions extends Pick<GradeQuestion, 'cluster' | 'design'>, ExerciseOptions {}

export async function grade(source: string, options: GradeOptions): Promise<number> {
  const document = await loadRunDocument(source, options)
  if (document.sim === 'code') return gradeExercise(document, options)
  const line = progressLine()
  const scorecard = await interruptibly((signal) =>
    gradeDocument(document, { signal, onProgress: ({ text }) => line.say(text) }),
  ).finally(() => line.end())
  if (scorecard === null) return INTERRUPTED
  // Drop the run documents from the JSON output, since the links contain the same runs.
  const withoutDocuments = (key: string, value: unknown) => (key === 'document' ? undefined : value)
  printLine(
    options.json ? JSON.stringify(scorecard, withoutDocuments) : describeScorecard(scorecard).join('\n'),
  )
  return scorecard.passed ? 0 : 1
}

function describeScorecard({ challenge, summary, requirements, overrides }: Scorecard): string[] {
  const width = Math.max(...requirements.map(({ title }) => title.length))
  return [
    `${challenge}: ${summary}`,
    '',
    ...requirements.flatMap((each) => describeRequirement(each, width)),
    ...(overrides.length === 0 ? [] : ['', 'Set by the challenge:', ...overrides.map((text) => `  ${text}`)]),
  ]
}

const MARKS = { passed: 'pass', failed: 'FAIL', skipped: 'skip' }

function describeRequirement(requirement: GradedRequirement, width: number): string[] {
  const { title, text, status, measured, required, explanation, seed, watch } = requirement
  const figures =
    required === null ? text : `${measured?.text ?? 'no request succeeded'} (required: ${required.text})`
  const details = [
    explanation,
    ...formatSteps(requirement.steps),
    status === 'failed' && watch !== null && `Watch it (seed ${seed}): ${watch.link}`,
  ]
  return [
    `  ${isNotApplicable(requirement) ? 'n/a ' : MARKS[status]}  ${title.padEnd(width)}  ${figures}`,
    ...details.filter(Boolean).map((detail) => `        ${detail}`),
  ]
}
