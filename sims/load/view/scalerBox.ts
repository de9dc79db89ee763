// An autoscaler as it is drawn, and the state of a server that it looks after.

import { scalerPlan } from '../../../src/design/plan.ts'
import type { BoxPicture } from '../../../src/kit/index.ts'
import type { ServiceMemory } from '../protocol/components/service.ts'
import type { NodeView } from '../system.ts'

export function scalerBox(node: NodeView<'scaler'>): Pick<BoxPicture, 'workers' | 'says'> {
  const { servers, wishes } = node.memory!
  const { to } = scalerPlan(node)
  return {
    workers: { busy: servers, of: to.length },
    says: [`${servers} of ${to.length} servers`, `${wishes.at(-1)?.servers ?? servers} needed`],
  }
}

/** In a word or two; null while it simply serves. */
export function powerSays({ power = 'on' }: ServiceMemory): string | null {
  return power === 'on' ? null : power
}

/** It serves nobody: what it says stands for that. */
export function isOff({ power = 'on' }: ServiceMemory): boolean {
  return power === 'off' || power === 'starting'
}
