// Lists the kinds of event that a run-until search can target in a system.

import type { Sim } from '../../../kit/system/sim.ts'
import type { MarkUntil } from './until.ts'

/** Violations and divergence apply to every system. The other kinds require matching landmarks. */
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
