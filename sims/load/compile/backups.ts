// Gives each database that takes snapshots a backup storage node, and rejects backup options that cannot work.

import { type Component, type Design, labelOf, setOption } from '../../../src/design/index.ts'
import { BACKUP_TEMPLATE, nodeTemplateOf, toPlan } from '../../../src/design/planTemplates.ts'
import type { ScenarioNode } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { countUnits, isReplicated, listNodes } from './databases.ts'
import type { Problem } from './problem.ts'

const SUGGESTED_SNAPSHOT_US = 10 * S

export function hasBackups({ options }: Component): boolean {
  return Boolean(options.snapshotIntervalUs)
}

export function storageIdOf({ name }: Component): string {
  return `${name}-backup`
}

export function buildStorageNode(component: Component): ScenarioNode {
  const { name, label, options } = component
  const id = storageIdOf(component)
  const servers = listNodes(component).filter(({ isManager }) => !isManager)
  const sources = Array.from({ length: countUnits(component) }, (_, index) =>
    servers.filter(({ shard }, i) => (isReplicated(component) ? shard : i) === index).map((node) => node.id),
  )
  return {
    id,
    ...(label !== undefined && { label: `${label} backup` }),
    process: 'backup',
    plan: {
      box: id,
      ...nodeTemplateOf('balancer'),
      ...toPlan('backup', BACKUP_TEMPLATE, options),
      managed: true,
      database: name,
      sources,
      calls: {},
    },
  }
}

export function findBackupProblem(component: Component, design: Design): Problem | null {
  const { name, options } = component
  if (!hasBackups(component) && !options.archiveIntervalUs) return null
  if (options.replication === 'quorum')
    return {
      error: `Backups need one ordered log here, and ${labelOf(component)} is leaderless. Use Raft or a primary, or turn its backups off`,
      component: name,
    }
  if (hasBackups(component)) return null
  const fixed = setOption(design, name, 'snapshotIntervalUs', SUGGESTED_SNAPSHOT_US)
  return {
    error: `The archived log of ${labelOf(component)} can only be replayed on top of a snapshot. Set “Snapshot interval”`,
    component: name,
    fix: fixed.ok ? fixed.value : undefined,
  }
}
