// The measured cost of a restore: the window of lost data (RPO), and the time without the data (RTO).

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Detail } from '../../../../src/kit/index.ts'
import type { NodeView } from '../../system.ts'
import type { Truth } from '../observer/observer.ts'
import { type Disaster, isUnrecovered } from './disasters.ts'
import { auditLedger, findLosses } from './partitions.ts'

export interface BackupView {
  readonly nodes: readonly NodeView[]
  readonly truth: Truth
}

function listDisasters({ nodes, truth }: BackupView, database?: string): Disaster[] {
  return Object.entries(truth.ledger.disasters)
    .filter(([home]) => database === undefined || boxPlan(nodes[Number(home)]!).box === database)
    .map(([, disaster]) => disaster)
}

/** The figures of the worst shard, in one database or in all. Null until every affected shard has been restored. */
export function measureRecovery(view: BackupView, database?: string): Disaster['recovery'] {
  const disasters = listDisasters(view, database)
  const recoveries = disasters.flatMap(({ recovery }) => recovery ?? [])
  if (recoveries.length === 0 || disasters.some(isUnrecovered)) return null
  return {
    rpoUs: Math.max(...recoveries.map(({ rpoUs }) => rpoUs)),
    rtoUs: Math.max(...recoveries.map(({ rtoUs }) => rtoUs)),
  }
}

export function findOfflineStatus(view: BackupView, database: string): 'dropped' | 'restoring' | null {
  return listDisasters(view, database).flatMap(({ status }) => (status === 'online' ? [] : status))[0] ?? null
}

export function countLostWrites({ nodes, truth }: BackupView, database: string): number {
  const { byNode } = findLosses(auditLedger(truth.ledger.entries, nodes), nodes)
  return nodes.reduce((sum, node, i) => sum + (boxPlan(node).box === database ? byNode[i]! : 0), 0)
}

export function recoveryDetails(view: BackupView): Detail[] {
  if (!view.nodes.some(({ process }) => process === 'backup')) return []
  const recovery = measureRecovery(view)
  return [
    { id: 'rpoMs', title: 'data loss window (RPO)', value: recovery && recovery.rpoUs / 1000 },
    { id: 'rtoMs', title: 'recovery time (RTO)', value: recovery && recovery.rtoUs / 1000 },
  ]
}
