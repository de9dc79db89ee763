// The whiteboard's menu. It offers every command to users without a keyboard or without a mouse.

import { EllipsisVertical } from 'lucide-react'
import { useRef, useState } from 'react'
import { ActionMenu } from '../../../actions/ActionMenu.tsx'
import { type Action, action } from '../../../actions/action.ts'
import type { Card } from '../../../figures/board/items.ts'
import { listWithContents, withBoxes } from '../../../figures/board/moves.ts'
import { frameAround } from '../../../figures/board/space.ts'
import { copySelection, duplicateSelection, getLastCopy, paste } from './clipboard.ts'
import { addFrame, deleteItems, tidyBoard } from './commands.ts'
import type { BoardController } from './controller.ts'
import { useBoard, useBoardPart } from './useBoard.ts'

/** `more` follows the whiteboard's own commands. */
export function BoardMenu({ more }: { readonly more: readonly Action[] }) {
  const board = useBoard()
  const isZoomed = useBoardPart(({ zoomed }) => zoomed !== null)
  const [isOpen, setOpen] = useState(false)
  const anchor = useRef<HTMLButtonElement>(null)
  return (
    <>
      <button
        ref={anchor}
        type="button"
        className="btn ic"
        aria-label="Canvas actions"
        title="Canvas actions"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(true)}
      >
        <EllipsisVertical size={16} aria-hidden />
      </button>
      {isOpen && (
        <ActionMenu
          anchor={anchor}
          label="Canvas actions"
          actions={[...(isZoomed ? [] : listActions(board)), ...more]}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  )
}

function listActions(board: BoardController): Action[] {
  const { arrangement, selected } = board.store.get()
  const items = board.listSelected()
  const [hasItems, only, copied] = [
    items.length > 0,
    items.length === 1 ? items[0] : undefined,
    getLastCopy(),
  ]
  const contents = listWithContents(arrangement, selected).filter((item) => item !== only)
  const offer = (isOffered: boolean, title: string, keys: string[], run: () => void) =>
    isOffered ? [action({ id: title, title, keys, run, group: 'Build' })] : []
  const copy = (isCut: boolean) => {
    const text = copySelection(board, isCut)
    // The menu's Paste works even if the browser denies this.
    navigator.clipboard?.writeText(text).catch(() => {})
  }
  return [
    offer(only !== undefined, only?.type === 'note' ? 'Edit the note' : 'Rename', ['Enter'], () =>
      board.store.set({ editing: only!.key }),
    ),
    offer(only?.type === 'component', 'Zoom into it', [], () => board.zoomInto((only as Card).name)),
    offer(hasItems, 'Cut', ['Mod+x'], () => copy(true)),
    offer(hasItems, 'Copy', ['Mod+c'], () => copy(false)),
    offer(copied !== null, 'Paste', ['Mod+v'], () => paste(board, copied!, board.locate())),
    offer(hasItems, 'Duplicate', ['Mod+d'], () => duplicateSelection(board)),
    offer(selected.length > 0, 'Delete', ['Delete'], () => deleteItems(board, selected)),
    offer(hasItems, 'Frame the selection', [], () => addFrame(board, frameAround(items))),
    offer(only?.type === 'frame' && contents.length > 0, 'Fit the frame to its contents', [], () =>
      board.change('Resize', (current) => withBoxes(current, new Map([[only!.key, frameAround(contents)]]))),
    ),
    offer(true, 'Tidy the layout', [], () => tidyBoard(board)),
    offer(true, 'Select all', ['Mod+a'], board.selectAll),
    offer(true, 'Select an area', [], () => {
      board.select([])
      board.store.set({ tool: 'select' })
    }),
  ].flat()
}
