// The `task` command: prints a code exercise's task, hints, starter code or solution.

import type { Exercise } from '../kit/code/exercise.ts'
import { loadExercise } from './codeInput.ts'
import { COMMAND } from './command.ts'
import { printLine } from './output.ts'

type TaskOptions = Readonly<Partial<Record<'starter' | 'hints' | 'solution' | 'json', boolean>>>

export async function task(name: string, options: TaskOptions): Promise<number> {
  const { exercise } = (await loadExercise(name)).sim.code!
  printLine(selectText(exercise, options).trimEnd())
  return 0
}

function selectText(exercise: Exercise, options: TaskOptions): string {
  const { solution, grading: _grading, ...rest } = exercise
  if (options.json) return JSON.stringify(rest)
  if (options.starter) return exercise.starter
  if (options.solution) return solution
  return (options.hints ? exercise.hints.map((hint, i) => `${i + 1}. ${hint}`) : describeTask(exercise)).join(
    '\n',
  )
}

function describeTask({ id, title, task, requests, requirements, faults }: Exercise): string[] {
  const section = (heading: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', heading, ...lines.map((line) => `  ${line}`)]
  return [
    `${id}: ${title}`,
    ...task.flatMap((paragraph) => ['', paragraph]),
    ...section(
      'Requests',
      requests.map(({ signature, text }) => `${signature}: ${text}`),
    ),
    ...section(
      'Requirements',
      requirements.map(({ title, text }) => `${title}. ${text}`),
    ),
    ...section(
      'Faults',
      faults.map(({ text }) => text),
    ),
    ...section('Get started', [
      `${COMMAND} task ${id} --starter > mine.ts`,
      `${COMMAND} grade ${id} --code mine.ts`,
      `${COMMAND} task ${id} --hints`,
    ]),
  ]
}
