// What floats over the whiteboard during a gesture, or while a frame or several items are selected.

import type { Frame } from '../../../figures/board/items.ts'
import { placeServers, updateFrame } from './commands.ts'
import { useBoard, useBoardPart } from './useBoard.ts'

const HINTS = { zone: 'Drag to draw the zone', select: 'Drag around the items to select' }

export function SelectionTools() {
  const board = useBoard()
  const tool = useBoardPart((state) => state.tool)
  const count = useBoardPart(({ selected }) => selected.length)
  const frame = useBoardPart(({ arrangement, selected }) =>
    arrangement.frames.find(({ key }) => key === selected.join()),
  )
  if (tool !== null || count > 1)
    return (
      <p className="board-selection" aria-live="polite">
        {tool ? HINTS[tool] : `${count} selected`}
      </p>
    )
  if (frame === undefined) return null
  return (
    <div className="board-selection">
      <select
        aria-label="Frame type"
        value={frame.kind}
        onChange={({ target }) => updateFrame(board, frame.key, { kind: target.value as Frame['kind'] })}
      >
        <option value="zone">Zone</option>
        <option value="region">Region</option>
        <option value="group">Group</option>
      </select>
      {frame.canPlace && (
        <button
          type="button"
          className="btn framed"
          title="Restarts the run"
          onClick={() => placeServers(board, frame)}
        >
          Run servers here
        </button>
      )}
    </div>
  )
}
