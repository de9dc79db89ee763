// Predicates that classify a node as a queue, a server, a database and so on, and narrow its state type accordingly.

import { boxPlan, cachePlan } from '../../../src/design/plan.ts'
import type { DatabaseName, NodeView, ServerName } from '../system.ts'

export function isQueue(node: NodeView): node is NodeView<'queue' | 'log' | 'broker' | 'controller'> {
  return node.process === 'queue' || node.process === 'log' || isKafka(node)
}

/** True if the node only passes requests on, so that it holds no write, job or cached value. */
export function isStateless(node: NodeView): node is NodeView<'service' | 'balancer'> {
  return node.process === 'service' || node.process === 'balancer'
}

export function isKafka(node: NodeView): node is NodeView<'broker' | 'controller'> {
  return node.process === 'broker' || node.process === 'controller'
}

export function isServer<Node extends NodeView>(node: Node): node is Node & NodeView<ServerName> {
  return node.process !== 'users' && node.process !== 'scaler' && node.process !== 'backup' && !isQueue(node)
}

/** True if the node belongs to a replicated database. The database's failover manager also counts. */
export function isReplicated<Node extends NodeView>(node: Node): node is Node & NodeView<DatabaseName> {
  return boxPlan(node).shard !== undefined
}

export function isDatabase(node: NodeView): boolean {
  return node.process === 'store' || isReplicated(node)
}

export function isWriteBack(node: NodeView): boolean {
  return node.process === 'cache' && cachePlan(node).policy === 'back'
}
