// Where the player can go from a puzzle.

import { PUZZLES } from '../../../catalog/puzzles.ts'
import { PUZZLES_LINK, stockLink } from '../../../document/links/stockLink.ts'
import type { PracticePicture, PuzzlePicture } from '../../../lab/session/practice/picture.ts'
import { openDialog } from '../../actions/build.ts'
import { useStore } from '../../base/store.ts'
import { studyStore } from '../../state/study/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { SkipChapter, Solved, useCapstone } from '../course/ExerciseExits.tsx'
import { findCard, linkTo } from './campaign.ts'

interface Props {
  readonly puzzles: PracticePicture
  readonly puzzle: PuzzlePicture
  readonly isWon: boolean
}

export function Exits({ puzzles: { tasks: offered, lesson }, puzzle, isWon }: Props) {
  const workspace = useWorkspace()
  const isCapstone = useCapstone() !== null
  const hasPlan = useStore(studyStore).study.plan !== null
  const card = findCard(puzzle)
  const isFromLesson = !card && puzzle.code === null
  const next = card
    ? PUZZLES[PUZZLES.indexOf(card) + 1]
    : isFromLesson && offered[offered.findIndex(({ id }) => id === puzzle.id) + 1]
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
            <a className={isCapstone || hasPlan ? 'btn outlined' : 'primary'} href={linkTo(next)}>
              Next puzzle
            </a>
          )}
        </footer>
      )}
      <nav className="puzzle-exits" aria-label="Leave">
        {isFromLesson ? (
          <a href={stockLink(lesson)}>Back to the lesson</a>
        ) : (
          <a href={PUZZLES_LINK}>All puzzles</a>
        )}
        {next && !isWon && <a href={linkTo(next)}>Skip</a>}
        {isWon && puzzle.isOwnAttempt ? <Solved /> : <SkipChapter />}
      </nav>
    </>
  )
}
