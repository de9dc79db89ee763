// This run beside the same seed without each fault, or with another setting. Each row opens its run as a branch.

import type { RerunTable as Table, Totals } from '../../../lab/explain/account/picture.ts'
import { formatTotal } from '../../../lab/explain/account/sentences.ts'
import { changeRun } from '../../actions/playback.ts'
import { formatSeconds } from '../../base/format.ts'
import { addHistoryEntry } from '../../state/history/visit.ts'
import { writeAddress } from '../../state/openLink.ts'
import { useWorkspace, type Workspace } from '../../state/workspace.ts'
import type { Reruns } from './useReruns.ts'

const SHORT_TITLES: Readonly<Record<string, string>> = {
  lostWrites: 'lost',
  duplicateWrites: 'duplicates',
  staleReads: 'stale',
  conflictingReads: 'conflicts',
  errors: 'failed',
  slow: 'late',
  outageMs: 'outage',
  p50Ms: 'p50',
}

async function openRerun(workspace: Workspace, index: number, untilUs: number): Promise<void> {
  await writeAddress(workspace)
  addHistoryEntry(workspace)
  await workspace.lab.openRerun(index, untilUs)
}

export function RerunTable({ table, isStale, isRunning, start }: Reruns) {
  const workspace = useWorkspace()
  const button = start && (
    <button type="button" className="btn framed" aria-disabled={isRunning} onClick={start}>
      {isRunning ? 'Rerunning…' : table && !isStale ? 'Update the reruns' : 'Rerun without each fault'}
    </button>
  )
  if (!table?.rows.length || (start && isStale)) return button
  const open = (index: number) =>
    isStale || changeRun(workspace, () => openRerun(workspace, index, table.untilUs))
  return (
    <div className="rerun-table" aria-busy={isStale}>
      <table translate="no">
        <thead>
          <tr>
            <th scope="col">
              Same seed <small>{`to ${formatSeconds(table.untilUs)}`}</small>
            </th>
            {table.columns.map(({ topic, title }) => (
              <th key={topic} scope="col" title={title}>
                {SHORT_TITLES[topic] ?? title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">This run</th>
            <Cells table={table} totals={table.totals} />
          </tr>
          {table.rows.map(({ title, totals }, i) => (
            <tr key={i}>
              <th scope="row">
                <button type="button" className="text-button" onClick={() => open(i)}>
                  {title}
                </button>
              </th>
              <Cells table={table} totals={totals} />
            </tr>
          ))}
        </tbody>
      </table>
      {button}
    </div>
  )
}

function Cells({ table, totals }: { readonly table: Table; readonly totals: Totals | null }) {
  return table.columns.map(({ topic }) => (
    <td key={topic} data-harmed={(!topic.endsWith('Ms') && Boolean(totals?.[topic])) || undefined}>
      {formatTotal(totals, topic)}
    </td>
  ))
}
