// Adds autoscaling to a component. All of the component's servers exist from the start, but only the minimum number are
// running. An autoscaler node starts and stops the other servers.

import type { Json, ScenarioNode } from '../kit/index.ts'
import type { CallPlan, ScaledPlan, Scaling } from './plan.ts'

type Calls = Readonly<Record<string, CallPlan>>

export function withScaler(
  nodes: readonly ScenarioNode[],
  box: string,
  { startUs, ...scaling }: Scaling,
): readonly ScenarioNode[] {
  const to = nodes.filter(({ plan }) => plan?.box === box).map(({ id }) => id)
  const callTo = (plan: ScenarioNode['plan']) =>
    Object.entries(callsOf(plan)).find(([, call]) => call.to.includes(to[0]!))
  const asks = ({ process, plan }: ScenarioNode) => process !== 'queue' && callTo(plan) !== undefined
  const scaled: ScaledPlan = {
    first: to.slice(0, scaling.min),
    startUs,
    askers: nodes.filter(asks).map(({ id }) => id),
  }
  const changed = nodes.map((node) => {
    if (to.includes(node.id)) return { ...node, plan: { ...node.plan, scaled: scaled as unknown as Json } }
    if (!asks(node)) return node
    const [key, call] = callTo(node.plan)!
    const start = key === box ? { on: scaling.min } : { off: [...(call.off ?? []), ...to.slice(scaling.min)] }
    return {
      ...node,
      plan: {
        ...node.plan,
        calls: { ...callsOf(node.plan), [key]: { ...call, ...start } } as unknown as Json,
      },
    }
  })
  const name = `${box}-scaler`
  return [...changed, { id: name, process: 'scaler', plan: { box: name, ...scaling, to, calls: {} } }]
}

function callsOf(plan: ScenarioNode['plan']): Calls {
  return (plan?.calls ?? {}) as unknown as Calls
}
