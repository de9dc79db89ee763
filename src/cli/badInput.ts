// The error for invalid command-line input. Its message names the option and the value. It is caught by a single
// top-level handler.

import type { Result } from '../kit/util/result.ts'

export class BadInput extends Error {}

/** Returns the result's value, or throws its error as `BadInput`. */
export function unwrapInput<T>(result: Result<T>): T {
  if (!result.ok) throw new BadInput(result.error)
  return result.value
}
