// The "Why?" button of a line in "What happened", and the account that stays on screen while it is answered.

import { createContext, use, useMemo, useState } from 'react'
import type { Account, Consequence } from '../../../lab/explain/account/picture.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { usePlaying } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Causes, LessonWhy } from '../lesson/LessonWhy.tsx'

interface Question {
  readonly account: Account
  readonly tree: LabState['tree']
  readonly line: Consequence
  readonly isOpen: boolean
}

interface WhyState {
  readonly account: Account
  readonly openLine: Consequence | null
  readonly toggle: (line: Consequence) => void
}

export const WhyContext = createContext<WhyState | null>(null)

/** "Why?" rewinds to a line's first event, where the account can lack that line. So the account is held until the user moves on. */
export function useWhyState(latest: Account): WhyState {
  const { lab, player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const [question, setQuestion] = useState<Question | null>(null)
  const isAtLine = useLabPart(({ frame, tree }) => tree === question?.tree && frame.row === question.line.row)
  const held = isAtLine && !isPlaying ? question : null
  const account = held?.account ?? latest
  const openLine = held?.isOpen ? held.line : null
  return useMemo(() => {
    const toggle = (line: Consequence) => {
      setQuestion({ account, tree: lab.getState().tree, line, isOpen: line !== openLine })
      player.pause()
      player.seek({ row: line.row })
    }
    return { account, openLine, toggle }
  }, [account, openLine, lab, player])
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
  const { openLine, toggle } = use(WhyContext)!
  const isOpen = line === openLine
  if (!isHere && tone !== 'harm') return null
  return (
    <div className="sandbox-why" ref={isOpen ? showAtTop : undefined}>
      <button type="button" className="lesson-why" aria-expanded={isOpen} onClick={() => toggle(line)}>
        Why?
      </button>
      {isOpen && (dueUs === undefined ? <LessonWhy /> : <Causes dueUs={dueUs} />)}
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
