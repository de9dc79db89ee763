// Tunes V8 for the commands that run many short simulations, where compiling takes a large share of the CPU time.

import { setFlagsFromString } from 'node:v8'

// Each new kind of fault reaches code that has not run before, which makes V8 recompile every function that inlined it.
const FLAGS = new Map([
  // Almost every object is garbage once its run ends, so a large young generation avoids copying it.
  ['break', ['--no-turbo-inlining', '--min-semi-space-size=16']],
  // A sweep can run for minutes, so some inlining still pays.
  ['sweep', ['--max-inlined-bytecode-size-cumulative=300']],
])

/** Call this function before the workers start. The flags affect the whole process, so the API does not set them. */
export function tuneV8(command = ''): void {
  for (const flag of FLAGS.get(command) ?? []) setFlagsFromString(flag)
}
