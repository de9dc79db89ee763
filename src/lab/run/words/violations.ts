// Formats a violation of a guarantee.

import type { Violation } from '../../../engine/observer.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { fill } from '../../../kit/system/words.ts'

export function describeViolation({ invariants, words }: Sim, { invariant, params }: Violation): string {
  return fill(invariants.find(({ id }) => id === invariant)?.broken ?? invariant, params, '', words.reasons)
}
