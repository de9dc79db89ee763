// The configuration of a database's backup storage node.

import type { BackupSchedule } from '../../../../src/design/plan.ts'
import type { NodeId, Plan } from '../../../../src/kit/index.ts'

export interface StoragePlan extends BackupSchedule {
  readonly database: string
  /** The servers of each shard. */
  readonly sources: readonly (readonly NodeId[])[]
}

export function storagePlan({ plan }: { readonly plan: Plan }): StoragePlan {
  return plan as unknown as StoragePlan
}
