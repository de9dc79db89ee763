// "What happened" text for a bad delete and a restore.

import { type AccountWords, pluralize } from '../../../src/kit/index.ts'
import { countLostWrites, measureRecovery } from '../ledger/restores.ts'
import { storagePlan } from '../protocol/backup/plan.ts'
import type { LoadSystem } from '../system.ts'
import { formatSpan } from '../view/backups.ts'
import { REASONS } from '../view/words.ts'

export const backupEvents: AccountWords<LoadSystem>['events'] = {
  dropsTable: (_, node) => ({ subject: node, text: 'dropped the table' }),
  keepsBackup: (_, node) => ({
    text: `${node} paused backups, so as not to overwrite the only copy of the lost data`,
  }),
  ignoresRestore: ({ obstacle }, node) => ({ text: `${node} refused, because ${REASONS[obstacle]}` }),
  restoreStarts: ({ rows, writes }, node) => ({
    text: `${node} had ${pluralize(rows, 'row')} to load${writes > 0 ? ` and ${pluralize(writes, 'archived write')} to replay` : ''}`,
  }),
  restoreEnds(_, node, view) {
    const { database } = storagePlan(view.nodes.find(({ id }) => id === node)!)
    const recovery = measureRecovery(view, database)
    if (recovery === null) return null
    const lost = pluralize(countLostWrites(view, database), 'acknowledged write')
    return {
      text: `${database} was restored after ${formatSpan(recovery.rtoUs)} (RTO), with a data loss window of ${formatSpan(recovery.rpoUs)} (RPO) and ${lost} lost`,
    }
  },
}

export function describeBackupOrder(name: string, node: string): string | null {
  if (name === 'dropTable') return 'ran a bad delete (DROP TABLE)'
  return name === 'restore' ? `started a restore from ${node}` : null
}
