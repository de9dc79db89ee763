// Lists the kinds of event that a run-until search can target in a system.

import type { Sim } from '../../../kit/system/sim.ts'
import type { MarkUntil } from './until.ts'

/**
 * Every system supports searching for violations and divergence. The other event kinds are offered only if the system
 * declares the corresponding landmarks.
 */
export function marksOf({ landmarks }: Pick<Sim, 'landmarks'>): readonly MarkUntil[] {
  const known = new Set(Object.values(landmarks))
  return [
    ...(known.has('election') ? (['leader change'] as const) : []),
    ...(known.has('commit') ? (['commit'] as const) : []),
    ...(known.has('client error') ? (['client error'] as const) : []),
    'violation',
    'divergence',
  ]
}
