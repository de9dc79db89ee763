// The text alternative to the diagram: a list of all its events in order. The active event is highlighted in the
// diagram, and Enter moves the playhead to that event. The list is visible when toggled on or while it has the focus.

import { memo, useState } from 'react'
import { showCausalChain } from '../../actions/why.ts'
import { formatGroupedInteger } from '../../base/format.ts'
import type { HoveredEvent } from '../../figures/diagram/Diagram.tsx'
import { useFeed } from '../../state/hooks/useFeed.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { EventList } from '../panels/EventList.tsx'

interface Props {
  /** Number of events that may be shown. */
  readonly rows: number
  readonly isShown: boolean
  readonly onPoint: (pointed: HoveredEvent | null) => void
}

export const DiagramList = memo(function DiagramList({ rows, isShown, onPoint }: Props) {
  const workspace = useWorkspace()
  const [hasFocus, setHasFocus] = useState(false)
  // Scrolling to the playhead forces a reflow, so when the list is visually hidden, scroll it only if it has focus.
  const current = useLabPart(({ frame }) => (isShown || hasFocus ? frame.row : -1))
  const { lineAt, want } = useFeed()
  if (rows === 0) return null
  return (
    <div className="diagram-list" data-shown={isShown || undefined}>
      <EventList
        id="diagram-event"
        label={`${formatGroupedInteger(rows)} events of the diagram`}
        total={rows}
        lineOf={lineAt}
        want={want}
        current={current}
        onGo={(row) => workspace.player.seek({ row })}
        onWhy={(row) => void showCausalChain(workspace, { row }, lineAt(row)?.text ?? null)}
        onActive={(row) => {
          setHasFocus(row !== null)
          const shown = row === -1 ? workspace.lab.getState().frame.row : row
          onPoint(shown === null || shown < 0 ? null : { row: shown, message: -1 })
        }}
      />
    </div>
  )
})
