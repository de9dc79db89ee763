// Menu actions for queues and autoscalers.

import { queuePlan, scalerPlan } from '../../../src/design/plan.ts'
import type { NodeAction, Plan } from '../../../src/kit/index.ts'
import type { NodeView } from '../system.ts'

export function queueActions({ id, plan }: NodeView): readonly NodeAction[] {
  const { visibleUs, mostReceives } = queuePlan({ plan })
  return [
    option(id, 'longer', 'Triple the visibility timeout', 'a longer visibility timeout', {
      visibleUs: 3 * visibleUs,
    }),
    mostReceives === 0
      ? option(id, 'aside', 'Dead-letter jobs after 3 attempts', 'dead letters', { mostReceives: 3 })
      : option(id, 'forever', 'Retry jobs indefinitely', 'no dead letters', { mostReceives: 0 }),
  ]
}

export function scalerActions({ id, plan }: NodeView): readonly NodeAction[] {
  const { to } = scalerPlan({ plan })
  return [
    option(id, 'all', 'Keep all servers running', 'all servers', { min: to.length }),
    option(id, 'one', 'Allow scaling down to one server', 'a minimum of one server', { min: 1 }),
  ]
}

function option(node: string, id: string, title: string, name: string, plan: Plan): NodeAction {
  return { id, title, command: { kind: 'plan', name: `${node} to ${name}`, nodes: [node], plan } }
}
