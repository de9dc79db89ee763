// The input that checkers need besides the client history: the initial data, and which operations can be checked.

import type { Json, Operation } from '../../../kit/engineTypes.ts'
import type { Before, Sim } from '../../../kit/system/sim.ts'

export interface Beginning extends Before {
  /** The initial value of every key that is not in `held`. */
  readonly initial: Json
}

const EMPTY: Before = { held: {}, unsettled: [] }

/** `nodes` must be in their initial state. */
export function beginningOf({ judged }: Sim, nodes: readonly { readonly disk?: Json }[]): Beginning {
  const disks = nodes.flatMap(({ disk }) => (disk === undefined ? [] : [disk]))
  return { initial: judged?.initial ?? null, ...(judged?.before?.(disks) ?? EMPTY) }
}

export function meantFor({ judged }: Sim, history: readonly Operation[]): readonly Operation[] {
  return judged?.meant?.(history) ?? history
}
