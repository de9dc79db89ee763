// The `task` command: prints a code exercise's task, hints, starter code or solution.

import type { Exercise } from '../kit/code/exercise.ts'
import { loadExercise } from './codeInput.ts'
import { COMMAND } from './command.ts'

type TaskOptions = Readonly<Partial<Record<'starter' | 'hints' | 'solution' | 'json', boolean>>>

export async function task(name: string, options: TaskOptions): Promise<number> {
  const { exercise } = (await loadExercise(name)).sim.code!
  console.log(selectText(exercise, options).trimEnd())
  return 0
}

function selectText(exercise: Exercise, options: TaskOptions): string {
  const { solution, grading: _grading, ...rest } = exercise
  if (options.json) return JSON.stringify({ ...rest, starter: withImport(exercise.starter) })
  if (options.starter) return withImport(exercise.starter)
  if (options.solution) return withImport(solution)
  return (options.hints ? exercise.hints.map((hint, i) => `${i + 1}. ${hint}`) : describeTask(exercise)).join(
    '\n',
  )
}

/** `Node` is a global in the sandbox, but an editor needs the import to find its type. */
function withImport(source: string): string {
  const PACKAGE = 'netsplit/code'
  const names = /\bRequest\b/.test(source) ? 'Node, type Request' : 'Node'
  return source.includes(PACKAGE) ? source : `import { ${names} } from '${PACKAGE}'\n\n${source}`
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
