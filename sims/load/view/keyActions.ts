// Menu actions for caches and rate limiters.

import { type BoxPlan, cachePlan, type LimiterKind } from '../../../src/design/plan.ts'
import type { NodeAction, Plan } from '../../../src/kit/index.ts'
import type { NodeView } from '../system.ts'

export function cacheActions(node: NodeView): readonly NodeAction[] {
  const { ttlUs, oneFill, beta } = cachePlan(node)
  return [
    ...(oneFill
      ? []
      : [
          option(node, 'one-fill', 'Enable request coalescing', 'request coalescing', {
            oneFill: true,
          }),
        ]),
    ...(beta > 0
      ? []
      : [option(node, 'early', 'Refresh entries before they expire', 'early refresh', { beta: 1 })]),
    option(node, 'longer', 'Increase the TTL tenfold', 'a longer TTL', { ttlUs: ttlUs * 10 }),
  ]
}

const LIMITERS: readonly (readonly [kind: LimiterKind, title: string, name: string])[] = [
  ['bucket', 'Use a token bucket', 'a token bucket'],
  ['fixed', 'Use a fixed window', 'a fixed window'],
  ['sliding', 'Use a sliding window', 'a sliding window'],
  ['leaky', 'Use a leaky bucket', 'a leaky bucket'],
]

export function limiterActions(
  node: NodeView,
  { limit, limiter, undelayed }: BoxPlan,
): readonly NodeAction[] {
  // A node without a rate limit has no limiter actions.
  if (!(limit > 0)) return []
  return [
    ...LIMITERS.filter(([kind]) => kind !== limiter).map(([kind, title, name]) =>
      option(node, kind, title, name, { limiter: kind }),
    ),
    ...(limiter === 'leaky' && undelayed === 0
      ? [
          option(node, 'nodelay', 'Admit bursts immediately (nodelay)', 'no delay', {
            undelayed: 1_000_000_000,
          }),
        ]
      : []),
  ]
}

function option({ id: node }: NodeView, id: string, title: string, name: string, plan: Plan): NodeAction {
  return { id, title, command: { kind: 'plan', name: `${node} to ${name}`, nodes: [node], plan } }
}
