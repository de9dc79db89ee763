// The input that checkers need besides the client history: the initial data, and which operations can be checked.

import type { Json, Operation } from '../../../kit/engineTypes.ts'
import type { InitialState, Sim } from '../../../kit/system/sim.ts'

export interface InitialData extends InitialState {
  /** The initial value of every key that is not in `held`. */
  readonly initial: Json
}

const EMPTY: InitialState = { held: {}, unsettled: [] }

/** Derives the initial data from the nodes' disks. `nodes` must be in their initial state. */
export function initialDataOf({ judged }: Sim, nodes: readonly { readonly disk?: Json }[]): InitialData {
  const disks = nodes.flatMap(({ disk }) => (disk === undefined ? [] : [disk]))
  return { initial: judged?.initial ?? null, ...(judged?.before?.(disks) ?? EMPTY) }
}

export function checkableHistoryOf({ judged }: Sim, history: readonly Operation[]): readonly Operation[] {
  return judged?.meant?.(history) ?? history
}
