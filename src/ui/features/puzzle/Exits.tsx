// Where the player can go from a puzzle or a practice task.

import { PUZZLES } from '../../../catalog/puzzles.ts'
import { PUZZLES_LINK, stockLink } from '../../../document/links/stockLink.ts'
import type { PracticePicture, PuzzlePicture } from '../../../lab/session/practice/picture.ts'
import { openDialog } from '../../actions/build.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { NextChapter, useChapterTask } from '../course/NextChapter.tsx'
import { findCard, linkTo } from '../practice/campaign.ts'

interface Props {
  readonly practice: PracticePicture
  readonly puzzle: PuzzlePicture
  readonly isWon: boolean
}

export function Exits({ practice: { tasks, lesson }, puzzle, isWon }: Props) {
  const workspace = useWorkspace()
  const isChapterTask = useChapterTask() !== null
  const card = findCard(puzzle)
  const isTask = !card && puzzle.code === null
  const next = card
    ? PUZZLES[PUZZLES.indexOf(card) + 1]
    : isTask && tasks[tasks.findIndex(({ id }) => id === puzzle.id) + 1]
  const nextLabel = card ? 'Next puzzle' : 'Next task'
  return (
    <>
      {isWon && (
        <footer className="move-buttons">
          <button
            type="button"
            className="btn outlined"
            onClick={() => void workspace.lab.practise(puzzle.id)}
          >
            Play again
          </button>
          <button type="button" className="btn outlined" onClick={() => openDialog(workspace, 'share')}>
            Share
          </button>
          {next && (
            <a className={isChapterTask ? 'btn outlined' : 'primary'} href={linkTo(next)}>
              {nextLabel}
            </a>
          )}
        </footer>
      )}
      <nav className="puzzle-exits" aria-label="Leave">
        {isTask ? <a href={stockLink(lesson)}>Back to the lesson</a> : <a href={PUZZLES_LINK}>All puzzles</a>}
        {next && !isWon && <a href={linkTo(next)}>Skip</a>}
        <NextChapter isSolved={isWon && puzzle.isOwnAttempt} />
      </nav>
    </>
  )
}
