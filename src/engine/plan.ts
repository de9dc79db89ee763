// Per-node options. A change is merged into the existing options: records are merged recursively and other values are
// replaced. Active `degrade` faults are merged on top in the same way.

import type { ActiveFault } from './intervention.ts'
import type { Json } from './json.ts'
import type { NodeId, Plan } from './process.ts'

export function mergePlan(plan: Plan, change: Plan): Plan {
  const merged: Record<string, Json> = { ...plan }
  for (const [key, value] of Object.entries(change)) {
    const before = merged[key]
    merged[key] = isRecord(before) && isRecord(value) ? (mergePlan(before, value) as Json) : value
  }
  return merged
}

export function effectivePlan(
  { id, ownPlan }: { readonly id: NodeId; readonly ownPlan: Plan },
  faults: readonly ActiveFault[],
): Plan {
  return faults.reduce(
    (plan, { command }) =>
      command.kind === 'degrade' && command.node === id ? mergePlan(plan, command.plan) : plan,
    ownPlan,
  )
}

function isRecord(value: Json | undefined): value is Readonly<Record<string, Json>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
