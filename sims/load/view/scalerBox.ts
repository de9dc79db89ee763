// Display data for an autoscaler, and for whether each of its servers is on or off.

import { scalerPlan } from '../../../src/design/plan.ts'
import type { BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import type { ServiceMemory } from '../model/servers/service.ts'
import type { NodeView } from '../system.ts'

export function scalerBox(node: NodeView<'scaler'>): Pick<BoxPicture, 'workers' | 'says'> {
  const { servers, wishes } = node.memory!
  const { to } = scalerPlan(node)
  return {
    workers: { busy: servers, of: to.length },
    says: [`${servers} of ${to.length} servers`, `${wishes.at(-1)?.servers ?? servers} needed`],
  }
}

/** The server's power state as a label, or null while it is on. */
export function powerText({ power = 'on' }: ServiceMemory): string | null {
  return power === 'on' ? null : power
}

export function isOff({ power = 'on' }: ServiceMemory): boolean {
  return power === 'off' || power === 'starting'
}
