// Menu actions for a component, beyond the standard node actions. They inject faults that are specific to this system
// and last until healed, or make useful option changes.

import {
  type BoxPlan,
  boxPlan,
  queuePlan,
  scalerPlan,
  type UsersPlan,
  usersPlan,
} from '../../../src/design/plan.ts'
import type { Command, NodeAction, Plan } from '../../../src/kit/index.ts'
import { leaderTermOf } from '../model/databases/status.ts'
import type { NodeView } from '../system.ts'
import { cacheActions, limiterActions } from './keyActions.ts'
import { describeStandIn } from './standIns.ts'

export function nodeActions(
  node: NodeView,
  { nodes }: { readonly nodes: readonly NodeView[] },
): readonly NodeAction[] {
  if (node.process === 'users') return usersActions(node.id, usersPlan(node))
  if (node.process === 'queue') return queueActions(node)
  if (node.process === 'scaler') return scalerActions(node)
  if (node.process === 'failoverManager' || node.process === 'backup') return []
  const plan = boxPlan(node)
  return [
    ...promotion(node),
    ...faults(node.id, plan, describeStandIn(nodes, node.id) ?? 'it'),
    ...queueOrderActions(node.id, plan),
    ...balancingActions(node, plan),
    ...limiterActions(node, plan),
    ...(node.process === 'cache' ? cacheActions(node) : []),
  ]
}

/**
 * Offers promotion to primary only with manual failover. With automatic failover, the manager would refuse to promote a
 * lagging replica.
 */
function promotion(node: NodeView): readonly NodeAction[] {
  if (node.process !== 'replica' || boxPlan(node).shard!.settings.failover !== 'byHand') return []
  if (!node.up || leaderTermOf(node) > 0) return []
  return [
    action('promote', 'Promote to primary', { kind: 'tell', node: node.id, order: { name: 'promote' } }),
  ]
}

function usersActions(id: string, { rate }: UsersPlan): readonly NodeAction[] {
  if (rate === 0) return []
  return [
    degrade(id, 'more', 'Increase traffic tenfold', 'send 10× traffic', { rate: rate * 10, canSample: true }),
    degrade(id, 'fewer', 'Shed 90% of the traffic', 'shed 90% of traffic', {
      rate: rate / 10,
      canSample: true,
    }),
  ]
}

/** Faults that apply only to components that serve requests. */
function faults(id: string, { workers, errors }: BoxPlan, target: string): readonly NodeAction[] {
  if (errors === undefined) return []
  return [
    ...(workers > 0
      ? [degrade(id, 'slower', `Make ${target} five times slower`, 'five times slower', { slower: 5 })]
      : []),
    degrade(id, 'faulty', `Make ${target} fail every request`, 'faulty', { errors: 1 }),
    degrade(id, 'hang', `Make ${target} hang`, 'unresponsive', { hangs: true }),
  ]
}

function queueOrderActions(id: string, { workers, order }: BoxPlan): readonly NodeAction[] {
  if (order === undefined || workers === 0) return []
  return [
    option(id, 'newest', 'Serve newest first (LIFO)', 'newest first', { order: 'newest' }),
    option(id, 'oldest', 'Serve oldest first (FIFO)', 'oldest first', { order: 'oldest' }),
  ]
}

const CHOICES = [
  ['turns', 'Use round robin', 'round robin'],
  ['random', 'Use random routing', 'random routing'],
  ['two', 'Use power of two choices', 'two choices'],
  ['least', 'Use least connections', 'least connections'],
] as const

/** Actions for a load balancer with several servers to choose from. */
function balancingActions({ id, process }: NodeView, { calls }: BoxPlan): readonly NodeAction[] {
  const box = Object.keys(calls ?? {}).find((name) => calls[name]!.to.length > 1)
  if (process !== 'balancer' || box === undefined) return []
  const asks = (action: string, title: string, name: string, call: Plan) =>
    option(id, action, title, name, { calls: { [box]: call } })
  return [
    ...CHOICES.map(([choose, title, name]) => asks(choose, title, name, { choose })),
    asks('ejects', 'Eject servers after 5 consecutive errors', 'use outlier ejection', { ejectAfter: 5 }),
    ...(calls[box]!.checkUs > 0
      ? [asks('unchecked', 'Disable health checks', 'skip health checks', { checkUs: 0 })]
      : []),
  ]
}

function degrade(node: string, id: string, title: string, name: string, plan: Plan): NodeAction {
  return action(id, title, { kind: 'degrade', name, node, plan })
}

function option(node: string, id: string, title: string, name: string, plan: Plan): NodeAction {
  return action(id, title, { kind: 'plan', name: `${node} to ${name}`, nodes: [node], plan })
}

function action(id: string, title: string, command: Command): NodeAction {
  return { id, title, command }
}

function queueActions({ id, plan }: NodeView): readonly NodeAction[] {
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

function scalerActions({ id, plan }: NodeView): readonly NodeAction[] {
  const { to, max = to.length } = scalerPlan({ plan })
  return [
    option(id, 'all', 'Keep all servers running', 'all servers', { min: max }),
    option(id, 'one', 'Allow scaling down to one server', 'a minimum of one server', { min: 1 }),
  ]
}
