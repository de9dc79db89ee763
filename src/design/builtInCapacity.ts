// The capacities of built-in designs and challenges, wherever their text gives none. They are written into the design,
// so its runs, its lesson's figures and a challenge's limits do not depend on the defaults of new components.

import { MS } from '../kit/util/time.ts'
import { type Component, type Design, normalize, type Options } from './design.ts'
import type { Kind } from './kinds.ts'
import { isPubSub } from './stream.ts'

/** Small enough that a few hundred requests per second overload a server. Released runs depend on these values. */
const CAPACITIES: Partial<Record<Kind, Options>> = {
  service: { workers: 4, serviceUs: 20 * MS, queueSize: 100 },
  store: { workers: 8, serviceUs: 10 * MS, queueSize: 100 },
  limiter: { rateLimit: 1_000 },
  log: { partitions: 12 },
}

export function stateCapacity(component: Component): Component {
  // Pub/sub has no partitions.
  if (isPubSub(component)) return component
  const { kind, options } = component
  const { serviceUs: _, ...withoutServiceTime } = CAPACITIES[kind] ?? {}
  // The option `capacity` is another way to state the service time.
  const omitted = 'capacity' in options ? withoutServiceTime : CAPACITIES[kind]
  return { ...component, options: { ...omitted, ...options } }
}

export function stateCapacities(design: Design): Design {
  return normalize({ ...design, components: design.components.map(stateCapacity) })
}
