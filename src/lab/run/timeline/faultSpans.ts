// Pairs each fault with the intervention that ended it: its own heal, a global heal, a restart or resume, or another
// fault that replaced it.

import type { Place } from '../../../document/document.ts'
import { faultsAfter } from '../../../engine/faultsInForce.ts'
import { sortInterventions } from '../../../engine/intervention.ts'
import type { ActiveFault, Intervention } from '../../../kit/engineTypes.ts'
import type { RunInfo } from '../frame.ts'
import { toShownCommand } from '../words/standIns.ts'
import { faultTitle } from '../words/titles.ts'

export interface EndedFault {
  readonly fault: Intervention
  /** Null if no intervention in the list ends the fault. */
  readonly end: Intervention | null
}

/** Lists the faults that take effect, in order, each with the intervention that ends it. */
export function endedFaults(interventions: readonly Intervention[]): readonly EndedFault[] {
  const spans: { fault: Intervention; end: Intervention | null }[] = []
  let faults: readonly ActiveFault[] = []
  for (const each of sortInterventions(interventions)) {
    const before = faults
    faults = faultsAfter(before, each)
    const over = new Set(before.filter((fault) => !faults.includes(fault)).map(({ id }) => id))
    for (const span of spans) if (span.end === null && over.has(span.fault.id)) span.end = each
    if (faults.at(-1)?.id === each.id) spans.push({ fault: each, end: null })
  }
  return spans
}

export function faultSpans(
  place: Place,
  interventions: readonly Intervention[],
  endUs: number,
): RunInfo['faultSpans'] {
  return endedFaults(interventions)
    .filter(({ fault }) => fault.atUs <= endUs)
    .map(({ fault, end }) => ({
      fromUs: fault.atUs,
      untilUs: end === null || end.atUs > endUs ? null : end.atUs,
      title: faultTitle(toShownCommand(place, fault, interventions)),
      node: fault.do.kind === 'crash' || fault.do.kind === 'pause' ? fault.do.node : null,
    }))
}
