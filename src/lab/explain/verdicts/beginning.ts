// What checkers must know of a run besides what its clients did: what there was before the first of them asked, and which
// operations can be judged at all.

import type { Json, Operation } from '../../../kit/engineTypes.ts'
import type { Before, Sim } from '../../../kit/system/sim.ts'

export interface Beginning extends Before {
  /** What keys hold that `held` says nothing of. */
  readonly initial: Json
}

const EMPTY: Before = { held: {}, unsettled: [] }

/** `nodes` as they begin. */
export function beginningOf({ judged }: Sim, nodes: readonly { readonly disk?: Json }[]): Beginning {
  const disks = nodes.flatMap(({ disk }) => (disk === undefined ? [] : [disk]))
  return { initial: judged?.initial ?? null, ...(judged?.before?.(disks) ?? EMPTY) }
}

export function meantFor({ judged }: Sim, history: readonly Operation[]): readonly Operation[] {
  return judged?.meant?.(history) ?? history
}
