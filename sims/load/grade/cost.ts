// Computes the cost of a design. The units are the same in every challenge and are not real vendor prices.

import { type Cost, isManaged } from '../../../src/design/index.ts'
import { kindSpecOf } from '../../../src/design/kinds.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import { listNodes } from '../compile/databases.ts'
import { type GradedDesign, hasRole, isExternal } from './roles.ts'

/** A managed log stands for a cluster of this size, so simulating its brokers costs no more. */
const BROKERS_PER_LOG = 3
/** In challenges with actions, a managed database costs as much as the replicas that it stands for. */
export const MANAGED_NODES = 3

/** An autoscaled service is charged at its maximum. Failover managers are free. */
export function priceDesign(graded: GradedDesign): Cost {
  const items = graded.design.components.flatMap((component) => {
    if (component.kind === 'users' || isExternal(graded, component)) return []
    const servers = listNodes(component).filter(({ isManager }) => !isManager).length
    const isManagedStore = graded.challenge.flows && component.kind === 'store' && isManaged(component)
    const units = isManagedStore
      ? MANAGED_NODES
      : Math.ceil(servers / (hasBrokers(component) ? BROKERS_PER_LOG : 1))
    const { cost } = kindSpecOf(hasRole(graded, component, 'counter') ? 'cache' : component.kind).unitCost!
    return [{ component: component.name, units, cost: units * cost }]
  })
  return { total: items.reduce((sum, { cost }) => sum + cost, 0), limit: graded.challenge.budget, items }
}
