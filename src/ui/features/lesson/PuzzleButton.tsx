// The link at the end of a lesson that opens its first puzzle, if there is one.

import { puzzleLink } from '../../../document/links/stockLink.ts'
import { usePuzzles } from '../../state/hooks/usePuzzles.ts'

export function PuzzleButton() {
  const first = usePuzzles()?.tasks[0]
  if (first === undefined) return null
  return (
    <a className="btn" href={puzzleLink(first.scenario, first.id)}>
      Try a puzzle
    </a>
  )
}
