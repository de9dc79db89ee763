// Computes how an intervention changes the set of active faults. The engine uses this module during a run. Other code
// applies the module to a list of interventions, to find when each fault started and which intervention ended that
// fault.

import { type ActiveFault, type Command, type Intervention, PERSISTENT } from './intervention.ts'
import { isSameFaultTarget } from './network.ts'
import type { NodeId } from './process.ts'

type Faults = readonly ActiveFault[]

/** Returns the active faults after the intervention. Returns the same array if no fault starts or ends. */
export function faultsAfter(faults: Faults, { id, atUs, do: command }: Intervention): Faults {
  switch (command.kind) {
    case 'heal':
      return without(faults, (fault) =>
        command.fault === undefined ? !isManualMode(fault) : fault.id === command.fault,
      )
    case 'manual':
      return faults.some(isManualMode) ? faults : [...faults, newActiveFault(id, atUs, command)]
    case 'restart':
      return without(faults, isOn('crash', command.node))
    case 'resume':
      return without(faults, isOn('pause', command.node))
    case 'crash':
      // The node is already down, so a second crash starts no new fault. The second crash can only wipe the disk.
      if (faults.some(isOn('crash', command.node))) return faults
      return [...without(faults, isOn('pause', command.node)), newActiveFault(id, atUs, command)]
    case 'pause':
      if (faults.some(isOn('crash', command.node)) || faults.some(isOn('pause', command.node))) return faults
      return [...faults, newActiveFault(id, atUs, command)]
    default:
      if (!PERSISTENT.has(command.kind)) return faults
      return [
        ...without(faults, (fault) => isSameFaultTarget(fault.command, command)),
        newActiveFault(id, atUs, command),
      ]
  }
}

export function isManualMode({ command }: ActiveFault): boolean {
  return command.kind === 'manual'
}

/** True for a delivery or a timer in manual mode. The system would have done these by itself, so they are not faults. */
export function isRoutineMove(faults: Faults, command: Command): boolean {
  if (command.kind === 'timer') return true
  return command.kind === 'message' && command.act === 'deliver' && faults.some(isManualMode)
}

export function isOn(kind: Command['kind'], node: NodeId): (fault: ActiveFault) => boolean {
  return ({ command }) => command.kind === kind && 'node' in command && command.node === node
}

function without(faults: Faults, isOver: (fault: ActiveFault) => boolean): Faults {
  return faults.some(isOver) ? faults.filter((fault) => !isOver(fault)) : faults
}

function newActiveFault(id: string, sinceUs: number, command: Command): ActiveFault {
  return { id, sinceUs, command }
}

/** `interventions` must be in time order. */
export function faultsAt(interventions: readonly Intervention[], us: number): Faults {
  return interventions.filter(({ atUs }) => atUs <= us).reduce(faultsAfter, [])
}
