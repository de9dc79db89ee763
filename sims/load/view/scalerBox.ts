// Display data for an autoscaler, and for whether each of its servers is on or off.

import { scalerPlan } from '../../../src/design/plan.ts'
import type { BoxPicture, StatusLine } from '../../../src/kit/pictures/flowPicture.ts'
import type { ServiceMemory } from '../model/servers/service.ts'
import type { NodeView } from '../system.ts'

export function scalerBox(node: NodeView<'scaler'>): Pick<BoxPicture, 'workers' | 'lines'> {
  const { servers, wishes } = node.memory!
  const { to, max = to.length } = scalerPlan(node)
  return {
    workers: { busy: servers, of: max },
    lines: [
      { text: `${servers} of ${max} servers` },
      { text: `${wishes.at(-1)?.servers ?? servers} needed` },
    ],
  }
}

/** Null while the server is on. */
export function describePower({ power = 'on' }: ServiceMemory): StatusLine | null {
  return power === 'on' ? null : { text: power, ...(power === 'off' && { kind: power }) }
}

export function isOff({ power = 'on' }: ServiceMemory): boolean {
  return power === 'off' || power === 'starting'
}
