// Builds the record of a duplicate write from its two copies.

import { boxPlan } from '../../../../src/design/plan.ts'
import { isCaptured } from '../../model/requests/branches.ts'
import { type Delivery, NO_PATH } from '../../model/requests/receipts.ts'
import type { analyze } from './analysis.ts'
import type { Copy, Duplicate } from './copies.ts'
import { explainDuplicate, explainRedelivery, type RecordedResend } from './duplicateCause.ts'

interface Context {
  readonly design: ReturnType<typeof analyze>
  /** The retries of the duplicated request. */
  readonly resends: readonly RecordedResend[]
  /** By queue, the row of its latest crash. */
  readonly surveyRows: ReadonlyMap<number, number>
}

export const branchOf = ({ path }: Delivery): number => (path ?? NO_PATH)[2]

export function describeDuplicate(first: Copy, copy: Copy, { n }: Delivery, context: Context): Duplicate {
  const { row, atUs, node } = copy.accepted
  const { box } = boxPlan(context.design.nodes[node]!)
  const explanation = explain(first, copy, box, context)
  const evidence = [first.source, copy.source, first].flatMap((each) => each?.accepted.row ?? [])
  return { row, atUs, request: n, explanation, evidence, component: box }
}

/** Traces both copies back to the queue that redelivered a job, or to the component that received the request twice. */
function explain(first: Copy, second: Copy, appliedBy: string, context: Context): string {
  const { design, resends, surveyRows } = context
  const receiver = design.nodes[second.accepted.node]!
  if (first.source !== null && second.source !== null) {
    if (first.source !== second.source) return explain(first.source, second.source, appliedBy, context)
    const { accepted, finishedRow } = first.source
    const redelivery = {
      queue: design.nodes[accepted.node]!,
      ageUs: second.accepted.atUs - accepted.atUs,
      gapUs: second.accepted.atUs - first.accepted.atUs,
      wasFinished: finishedRow > 0 && finishedRow < second.accepted.row,
      hasQueueCrashed: (surveyRows.get(accepted.node) ?? 0) > accepted.row,
    }
    return explainRedelivery(redelivery, resends, receiver, design)
  }
  if (isCaptured(branchOf(second.accepted.fact as Delivery)))
    return `Change data capture delivers at least once, and resent a change. ${appliedBy} did not deduplicate it.`
  return explainDuplicate(resends, receiver, design)
}
