// Every operation up to the playhead: what was asked and when, what came back, and what was true.

import type { World } from '../../../engine/world.ts'
import { requestStatus } from '../../../kit/outcome/requests.ts'
import type { OperationPicture } from '../../../kit/pictures/picture.ts'
import type { Sim } from '../../../kit/system/sim.ts'

export interface LedgerLine extends OperationPicture {
  readonly f: string
  readonly key: string
  /** The events at which it was asked and answered. */
  readonly invokedRow: number
  readonly completedRow: number | null
  /** False if it still waits, failed or was given up: then there is no time to an answer. */
  readonly isAnswered: boolean
}

export function ledgerOf(sim: Sim, world: World): readonly LedgerLine[] {
  const wrong = sim.wrong(world.truth, world.violations)
  return world.history.map((operation) => {
    const { id, client, f, key, invokedUs, invokedRow, completedUs, completedRow, outcome } = operation
    const broken = wrong[id] ?? null
    const common = { id, client, f, key, invokedUs, invokedRow, completedUs, completedRow, outcome, broken }
    return {
      ...common,
      isAnswered: requestStatus(operation, sim.isAnswer) === 'answered',
      ...sim.operation(operation),
    }
  })
}
