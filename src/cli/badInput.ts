// The error for invalid command-line input. Its message names the option and the value. A single top-level handler
// catches these errors.

import type { Result } from '../kit/util/result.ts'

export class BadInput extends Error {}

export function unwrapInput<T>(result: Result<T>): T {
  if (!result.ok) throw new BadInput(result.error)
  return result.value
}
