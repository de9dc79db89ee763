// Lists every operation up to the playhead: its request, timing and reply, and whether the observer found the reply
// wrong.

import type { World } from '../../../engine/world.ts'
import { requestStatus } from '../../../kit/outcome/requests.ts'
import type { OperationPicture } from '../../../kit/pictures/picture.ts'
import type { Sim } from '../../../kit/system/sim.ts'

export interface LedgerLine extends OperationPicture {
  readonly f: string
  readonly key: string
  readonly invokedRow: number
  readonly completedRow: number | null
  /** False if the operation is pending, failed or was abandoned. It then has no latency. */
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
