// The "Why?" button of a line in "What happened", and the account that stays on screen while a line is selected.

import { createContext, use, useMemo, useState } from 'react'
import type { Account, AccountLine, Consequence } from '../../../lab/explain/account/picture.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { formatSeconds } from '../../base/format.ts'
import { usePlaying } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Causes, LessonWhy } from '../lesson/LessonWhy.tsx'

interface Selection {
  readonly account: Account
  readonly tree: LabState['tree']
  /** The line's row, and the row that is shown until the seek has finished. */
  readonly rows: readonly number[]
  readonly openLine: AccountLine | null
}

interface WhyState extends Pick<Selection, 'account' | 'openLine'> {
  readonly hasRewound: boolean
  readonly select: (line: AccountLine, isWhyOpen: boolean) => void
}

export const WhyContext = createContext<WhyState | null>(null)

/** Selecting a line rewinds to its first event, where the account can lack that line. So it is held until the user moves on. */
export function useWhyState(latest: Account): WhyState {
  const { lab, player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const [selection, setSelection] = useState<Selection | null>(null)
  const isAtLine = useLabPart(
    ({ frame, tree }) => tree === selection?.tree && selection.rows.includes(frame.row),
  )
  const { account, openLine } =
    selection && isAtLine && !isPlaying ? selection : { account: latest, openLine: null }
  const hasRewound = selection !== null && selection.rows[0]! < selection.rows[1]!
  return useMemo(() => {
    const select = (line: AccountLine, isWhyOpen: boolean) => {
      const { tree, frame } = lab.getState()
      // An account from before a line's event would leave out what has happened by then.
      const isHeld = isWhyOpen || line.row <= frame.row || account !== latest
      setSelection(
        isHeld ? { account, tree, rows: [line.row, frame.row], openLine: isWhyOpen ? line : null } : null,
      )
      player.pause()
      player.seek({ row: line.row })
    }
    return { account, openLine, hasRewound, select }
  }, [account, latest, openLine, hasRewound, lab, player])
}

/**
 * The "Why?" button, which explains a consequence. The button is always shown on lines that report a failure. On any
 * other line, it appears only while playback is paused at that line's event.
 */
export function Why({ line }: { readonly line: Consequence }) {
  const { row, tone, dueUs } = line
  const { player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const isHere = useLabPart(({ frame }) => frame.row === row) && !isPlaying
  const { openLine, hasRewound, select } = use(WhyContext)!
  const isOpen = isHere && line === openLine
  if (!isHere && tone !== 'harm') return null
  return (
    <div className="sandbox-why" data-open={isOpen || undefined} ref={isOpen ? showAtTop : undefined}>
      <button
        type="button"
        className="lesson-why"
        aria-expanded={isOpen}
        onClick={() => select(line, !isOpen)}
      >
        Why?
      </button>
      {isOpen && hasRewound && (
        <small className="soft">{` The run is rewound to ${formatSeconds(line.atUs)}.`}</small>
      )}
      {isOpen && (dueUs === undefined ? <LessonWhy /> : <Causes wait={line} />)}
    </div>
  )
}

/** Scrolls the line to the top of the list, because the line's explanation loads later and grows downward. */
function showAtTop(element: HTMLElement | null): (() => void) | undefined {
  if (element === null) return
  const observer = new ResizeObserver(() => element.parentElement?.scrollIntoView({ block: 'start' }))
  observer.observe(element)
  // This attribute makes the section taller. It is used instead of CSS :has(), which Firefox 115 lacks.
  const section = element.closest('.sandbox-account')
  section?.toggleAttribute('data-is-why-open', true)
  return () => {
    observer.disconnect()
    section?.toggleAttribute('data-is-why-open', false)
  }
}
