// The result of checking a history: a verdict for each consistency model, with an explanation and the operations that
// prove the verdict.

import type { World } from '../../../engine/world.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { checkableHistoryOf, initialDataOf } from './initialData.ts'
import { type LedgerLine, ledgerOf } from './ledger.ts'
import { verdictsOf } from './verdicts.ts'

export interface OperationRemark {
  readonly id: number
  readonly say: string
}

export interface VerdictPicture {
  readonly id: string
  /** The name of the consistency model, such as "Linearizable". */
  readonly title: string
  /** The model in plain language, such as "As if there were one copy and every operation took effect at once". */
  readonly plain: string
  readonly verdict: 'holds' | 'broken' | 'unknown'
  /** A one-sentence explanation of the verdict. */
  readonly say: string
  /** The operations that together prove a violation, in invocation order, each with its role in the proof. */
  readonly evidence: readonly OperationRemark[]
  /**
   * The longest valid ordering that the checker found. The fields give the ordering's length, its last operations, and
   * the operations that cannot come next, each with the reason.
   */
  readonly longest: {
    readonly length: number
    readonly last: readonly OperationRemark[]
    readonly stuck: readonly OperationRemark[]
  } | null
}

export interface Judgement {
  readonly ledger: readonly LedgerLine[]
  readonly verdicts: readonly VerdictPicture[]
}

/** Checks the history so far. A pending operation may take effect later or never. */
export function judgementOf(sim: Sim, world: World): Judgement {
  const ledger = ledgerOf(sim, world)
  const history = checkableHistoryOf(sim, world.history)
  return { ledger, verdicts: verdictsOf(history, ledger, initialDataOf(sim, world.spec.nodes)) }
}
