// Describes how a design's behavior changes when its text is read with grammar 2 instead of grammar 1.

import { formatQuantity } from '../../../src/design/index.ts'
import { boxPlan, type CallPlan, cachePlan, usersPlan } from '../../../src/design/plan.ts'
import type { ScenarioNode } from '../../../src/kit/index.ts'

export function describeUpgrade(before: readonly ScenarioNode[], after: readonly ScenarioNode[]): string[] {
  const changes = after.flatMap((node) => {
    const old = before.find(({ id }) => id === node.id)
    return old === undefined || old.process !== node.process
      ? []
      : describeNode({ plan: old.plan! }, { plan: node.plan! })
  })
  return [...new Set(changes)]
}

type Planned = Parameters<typeof boxPlan>[0]

function describeNode(old: Planned, node: Planned): string[] {
  const { box, calls, limit } = boxPlan(node)
  const { keys, writes } = usersPlan(node)
  const hasOtherWorkload = keys !== usersPlan(old).keys || writes !== usersPlan(old).writes
  return [
    ...(hasOtherWorkload
      ? [`Workload of ${box}: ${keys} keys, ${formatQuantity('share', writes)} writes.`]
      : []),
    ...(limit !== boxPlan(old).limit ? [`${box} admits ${formatQuantity('rate', limit)}.`] : []),
    ...(boxPlan(node).dedupe === 'none'
      ? [`${box} applies a redelivered job again, unless you give it idempotency keys.`]
      : []),
    ...(cachePlan(node).isUnversioned ? [`${box} caches responses although no database is behind it.`] : []),
    ...Object.entries(calls).flatMap(([callee, call]) =>
      describeCall(box, callee, boxPlan(old).calls[callee], call),
    ),
  ]
}

function describeCall(box: string, callee: string, old: CallPlan | undefined, call: CallPlan): string[] {
  const targets = callee.split('/').join(', ')
  const changes = [
    targets !== callee && `${box} sends each request to one of ${targets} instead of to all.`,
    call.unlessHit !== undefined && `${box} reads ${callee} only after a cache miss.`,
    call.onlyIfDown !== undefined && `${box} calls ${callee} directly only while its cache is down.`,
    old === undefined && targets === callee && call.onlyIfDown === undefined && `${box} calls ${callee}.`,
    call.checkUs !== (old?.checkUs ?? 0) &&
      `${box} checks the health of ${targets} every ${formatQuantity('time', call.checkUs)}.`,
    old !== undefined &&
      call.timeoutUs !== old.timeoutUs &&
      `${box} waits ${formatQuantity('time', call.timeoutUs)} for ${callee}.`,
  ]
  return changes.filter((change) => change !== false)
}
