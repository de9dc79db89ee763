// Ids for work that branches off a request. An id is never 0, and its lowest bit says how the branch began.

import type { CallPlan } from '../../../../src/design/plan.ts'
import { mix } from '../structures/hash.ts'

export function branchId(seed: number, kind: NonNullable<CallPlan['asyncMode']>): number {
  return ((mix(seed) << 2) | (kind === 'changes' ? 1 : 2)) >>> 0
}

export function isCaptured(branch: number): boolean {
  return branch % 2 === 1
}
