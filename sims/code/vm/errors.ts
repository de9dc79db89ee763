// Turns an exception in the sandbox into a message with a line and advice.

import type { CodeProblem, ProgramInfo } from '../../../src/kit/code/program.ts'
import { findSimilar } from '../../../src/kit/util/suggestions.ts'
import { LIMITS } from './effects.ts'

export const FILE_NAME = 'program'
export const MAX_MEMORY_MB = 64

const REWRITES: readonly (readonly [RegExp, string])[] = [
  [
    /^interrupted$/,
    'The code did not return. Check its loops: time stands still and no message arrives while a handler runs',
  ],
  [
    /^(out of memory|string too long)$/,
    `The code needs more than ${MAX_MEMORY_MB} MB of memory. Check for a loop that keeps adding data`,
  ],
  [
    /^(stack overflow|Maximum call stack.*|too much recursion)$/,
    "Calls are nested too deeply. To repeat a method, use this.after(ms, 'method')",
  ],
  [
    /^(.*(is read-only|not extensible))$/,
    '$1. Constants and globals cannot change, because all nodes share them. Keep changing data in a field, and copy a constant first',
  ],
  [
    /^not a function$/,
    'This line calls something that is not a function. Check the spelling and the type: an array has push and includes, and a Set has add and has',
  ],
  [
    /^cannot read property 'Symbol.iterator' of (\w+)$/,
    'This line iterates over $1. Check the name, and that it has a value',
  ],
  [
    /^(cannot (read|set) property .* of (undefined|null))$/,
    '$1. Check that the value before it has been set',
  ],
  [
    /^value is not iterable$/,
    'This line iterates over something that is not an array, Set or Map. For an object, use Object.entries',
  ],
  [/^circular reference$/, 'Data that contains itself cannot be sent or saved'],
]

export function describeError(error: unknown, method: string, program: ProgramInfo): CodeProblem {
  const { message, stack = '' } = error as Error
  const line = Number(new RegExp(`[ (]${FILE_NAME}:(\\d+)`).exec(stack)?.[1] ?? program.methods[method] ?? 0)
  const text = REWRITES.reduce(
    (result, [from, to]) => result.replace(from, to),
    message.slice(0, LIMITS.textLength),
  )
  return { message: `${text.replace(/\.$/, '')}.${suggest(text, method, program)}`, line }
}

function suggest(message: string, method: string, { source, methods }: ProgramInfo): string {
  const [, variable] = /^'?(\w+)'? is not defined/.exec(message) ?? []
  if (variable) {
    const isMember = new RegExp(`this\\.${variable}\\b|^ +${variable} *[=:(]`, 'm').test(
      `${source} this.id this.nodes this.peers this.now`,
    )
    return isMember ? ` Did you mean this.${variable}?` : ' Declare it with const, or add it as a parameter.'
  }
  if (!message.startsWith('The class has no method')) return ''
  const similar = findSimilar(method, Object.keys(methods))
  return similar
    ? ` Did you mean that for “${similar}”?`
    : ` Add ${method}(request), and call this.reply(request) in it.`
}
