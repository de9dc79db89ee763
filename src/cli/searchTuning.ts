// Tunes V8 for a failure search, which runs thousands of short simulations and usually ends within seconds.

import { setFlagsFromString } from 'node:v8'

/** Call this function before the workers start. The flags affect the whole process, so the API does not set them. */
export function tuneV8ForSearch(): void {
  // With inlining, the optimizing compiler uses as much CPU time as the search itself. Each new kind of fault reaches
  // code that has not run before, which makes V8 recompile every function that inlined that code.
  setFlagsFromString('--no-turbo-inlining')
  // Almost every object is garbage once its run ends, so a large young generation avoids copying it.
  setFlagsFromString('--min-semi-space-size=16')
}
