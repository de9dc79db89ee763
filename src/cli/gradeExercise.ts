// The `grade` command for a code exercise: prints the verdict, and the shortest failing run that was found.

import { SYSTEMS } from '../app/systems.ts'
import { type RunDocument, scenarioOf } from '../document/document.ts'
import { type CodeGrade, gradeCode } from '../lab/tools/pool/gradeCode.ts'
import { describeFailure } from './break.ts'
import type { CodeFile } from './codeInput.ts'
import { COMMAND } from './command.ts'
import { printError, printLine } from './output.ts'
import { INTERRUPTED, interruptibly, progressLine } from './progress.ts'
import { withRunners } from './runners.ts'

export interface ExerciseOptions {
  readonly code?: CodeFile
  readonly json?: boolean
}

/** A document that has a playhead or faults, such as an earlier failure, is the first run that is tried. */
export async function gradeExercise(document: RunDocument, { code, json }: ExerciseOptions): Promise<number> {
  const { scenario: exercise, at, added } = document
  const { source } = scenarioOf(SYSTEMS.loaded(), document).sim.code!.program
  const previous = at !== null || added.length > 0 ? document : undefined
  if (document.code === undefined) printError('Grading the starter code. Pass your own with --code <file>.')
  const line = progressLine()
  const grade = await interruptibly((signal) =>
    withRunners((runners) =>
      gradeCode(
        runners,
        { exercise, source, previous },
        { signal, onProgress: ({ text }) => line.say(text) },
      ),
    ),
  ).finally(() => line.end())
  if (grade.verdict === 'cancelled') return INTERRUPTED
  printLine(json ? JSON.stringify(toJson(exercise, grade)) : describeGrade(exercise, grade, code).join('\n'))
  return grade.verdict === 'passed' ? 0 : 1
}

function toJson(exercise: string, { verdict, text, found, problem, tried }: CodeGrade) {
  const { failure = null, link = null } = found ?? {}
  return { exercise, passed: verdict === 'passed', text, failure, problem, link, tried }
}

function describeGrade(
  exercise: string,
  { verdict, text, found, problem }: CodeGrade,
  code?: CodeFile,
): string[] {
  // Terminals and editors turn "file:line" into a link.
  const place = code && code.file !== '-' && problem?.line ? ` at ${code.file}:${problem.line}` : ''
  const details = found
    ? [...describeFailure(found), `Step through it with: ${COMMAND} open '<link>'`]
    : [text]
  return [`${exercise}: ${verdict}${place}`, ...details]
}
