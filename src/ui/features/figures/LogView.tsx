// The logs or keys of all nodes, aligned in one table.

import { KeysLine } from '../../figures/keys/KeysLine.tsx'
import { LogTable } from '../../figures/logTable/LogTable.tsx'
import { useLab, useViewPart, useWorkspace } from '../../state/workspace.ts'

export function LogView() {
  const { view } = useWorkspace()
  const { table, keys } = useLab().frame
  const selected = useViewPart(({ selection }) => (selection?.kind === 'node' ? selection.id : null))
  if (table === null) return <p className="soft">This system has no table of logs. See “Node state”.</p>
  return (
    <div className="log-place">
      <LogTable
        table={table}
        selected={selected}
        onSelect={(id) => view.set({ selection: { kind: 'node', id } })}
      />
      {keys.length > 0 && <KeysLine keys={keys} />}
    </div>
  )
}
