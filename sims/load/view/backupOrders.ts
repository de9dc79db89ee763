// The bad delete and the restore as user actions: their entries in the Incident menu, and why one may be refused.

import { boxPlan } from '../../../src/design/plan.ts'
import type { Command, Order, ScenarioNode } from '../../../src/kit/index.ts'
import type { ScriptedIncident } from '../../../src/kit/sandbox/sandbox.ts'
import { agentOn } from '../measure/ledger/disasters.ts'
import { storagePlan } from '../model/backups/plan.ts'
import { findRestoreObstacle } from '../model/backups/storage.ts'
import { listShards } from '../model/databases/status.ts'
import type { NodeView } from '../system.ts'

const SERVERS = ['store', 'replica', 'raftNode']

const tell = (node: string, name: string): Command => ({ kind: 'tell', node, order: { name } })
const describeNoBackup = (box: string) => `there is no backup of ${box}; set its “Snapshot interval”`

export function listBackupIncidents(nodes: readonly ScenarioNode[]): ScriptedIncident[] {
  const servers = nodes.filter(({ process }) => SERVERS.includes(process))
  return [...new Set(servers.map(({ plan }) => String(plan!.box)))].flatMap((box) => {
    const own = servers.filter(({ plan }) => plan!.box === box)
    const { backupStorage, managed } = own[0]!.plan!
    const badDelete = {
      id: `badDelete.${box}`,
      title: `Run a bad delete on ${box}`,
      help: 'DROP TABLE removes every row',
      // Every server gets the order, so that it reaches the leaders whichever they are.
      faults: own.map(({ id }) => tell(id, 'dropTable')),
    }
    const loseDisks = {
      id: `loseDisks.${box}`,
      title: `Destroy every disk of ${box}`,
      help: 'Only its backup survives',
      endTitle: `Restart ${box} with empty disks`,
      faults: own.map(({ id }): Command => ({ kind: 'crash', node: id, loseDisk: true })),
    }
    const restore = {
      id: `restore.${box}`,
      title: `Restore ${box} from its backup`,
      help: backupStorage
        ? 'Loads the latest snapshot and any archived log'
        : 'Needs a backup: set “Snapshot interval” in the design',
      faults: backupStorage ? [tell(String(backupStorage), 'restore')] : [],
    }
    return backupStorage && !managed ? [badDelete, loseDisks, restore] : [badDelete, restore]
  })
}

export function orderProblem(
  { id, process, plan = {} }: ScenarioNode,
  { name, ...fields }: Order,
): string | null {
  if (name !== 'dropTable' && name !== 'restore') return null
  const { box, backupStorage } = boxPlan({ plan })
  if (Object.keys(fields).length > 0) return `the order ${name} takes no options`
  if (name === 'restore' && process === 'backup') return null
  if (process === 'quorumNode')
    return `bad deletes and restores need Raft or a primary, and ${box} is leaderless`
  if (!SERVERS.includes(process))
    return `${name === 'restore' ? 'a restore' : 'a bad delete'} needs a database server, and ${id} is not one`
  if (name === 'dropTable') return null
  return backupStorage ? `to restore ${box}, send the order to ${backupStorage}` : describeNoBackup(box)
}

export function orderConflict(node: NodeView, { name }: Order, nodes: readonly NodeView[]): string | null {
  if (name === 'dropTable') return findDropConflict(node, nodes)
  if (name !== 'restore' || node.process !== 'backup') return null
  const { database } = storagePlan(node)
  if (!node.up) return `restart ${node.id} before you restore ${database}`
  const obstacle = findRestoreObstacle(node.disk, node)
  if (obstacle === null) return null
  return obstacle === 'restoring'
    ? `a restore of ${database} is already running`
    : `there is no snapshot of ${database} yet`
}

function findDropConflict(node: NodeView, nodes: readonly NodeView[]): string | null {
  const { box, backupStorage } = boxPlan(node)
  const storage = nodes.find(({ id }) => id === backupStorage)
  if (storage?.process === 'backup' && findRestoreObstacle(storage.disk, storage) === 'restoring')
    return `wait until the restore of ${box} ends`
  const shard = listShards(nodes).find(({ plan }) => plan.members.includes(node.id))
  if (shard && !shard.leader?.memory?.term)
    return `the delete cannot run while ${shard.name} has no primary or leader`
  if (!shard && !node.up) return `the delete cannot run while ${node.id} is down`
  const status = agentOn(shard?.leader ?? node)?.table.marker.status
  return status === 'dropped' ? `the table of ${box} has already been dropped` : null
}
