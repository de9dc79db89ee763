// Removes actions from a run, together with the repairs that then have nothing left to end.

import { faultsAfter } from '../../../engine/faultsInForce.ts'
import type { ActiveFault, Command, Intervention } from '../../../engine/intervention.ts'
import type { NodeId } from '../../../engine/process.ts'
import { type Action, isRepair } from './actions.ts'

/**
 * What a repair ends depends on the run. Wiping a crashed node starts no fault, but without the crash it does, and the
 * crash's restart must then stay to end it.
 */
export function withoutActions(
  actions: readonly Action[],
  removed: readonly Action[],
  keepsHealTargets = false,
): readonly Action[] {
  const gone = keepsHealTargets ? [] : removed.flatMap(({ interventions }) => interventions)
  let faults: readonly ActiveFault[] = []
  return actions.flatMap((action) => {
    if (removed.includes(action)) return []
    const before = faults
    const ended = gone.filter(({ id }) => action.ends.includes(id))
    const interventions = action.interventions.map((each) => retargetHeal(each, ended, before))
    faults = interventions.reduce(faultsAfter, before)
    const isObsolete = isRepair(action) && action.ends.length > 0 && faults === before
    return isObsolete ? [] : { ...action, interventions }
  })
}

/** Points the heal of a removed crash or pause at the fault that halts the same node in its place. */
function retargetHeal(
  intervention: Intervention,
  gone: readonly Intervention[],
  faults: readonly ActiveFault[],
): Intervention {
  const { do: heal } = intervention
  const target = heal.kind === 'heal' && gone.find(({ id }) => id === heal.fault)
  const node = target && haltedNodeOf(target.do)
  const successor =
    node && faults.find(({ command, sinceUs }) => haltedNodeOf(command) === node && sinceUs >= target.atUs)
  return successor ? { ...intervention, do: { kind: 'heal', fault: successor.id } } : intervention
}

function haltedNodeOf(command: Command): NodeId | undefined {
  return command.kind === 'crash' || command.kind === 'pause' ? command.node : undefined
}
