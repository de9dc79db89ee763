// What follows a win: the evidence, why the attack works, and the fixes to replay it against.

import { Check, X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import type { PuzzleCard } from '../../../catalog/puzzles.ts'
import type { PuzzlePicture } from '../../../lab/session/practice/picture.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { recordTask } from '../../state/progress/progress.ts'
import { updateProgress } from '../../state/progress/storage.ts'
import { recordSolved } from '../../state/study/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { findCard } from './campaign.ts'

export function Win({ puzzle }: { readonly puzzle: PuzzlePicture }) {
  const { lab } = useWorkspace()
  const { parts, explanation, fixes, tried, moves } = puzzle
  const withLabels = useNodeLabels()
  const card = findCard(puzzle)
  const isOwnWin = puzzle.isOwnAttempt && tried === null
  useEffect(() => {
    if (card && isOwnWin) recordWin(card, moves)
  }, [card, isOwnWin, moves])
  const verdict = useRef<HTMLDivElement>(null)
  const index = tried?.index
  useEffect(() => {
    if (index !== undefined) verdict.current?.scrollIntoView({ block: 'nearest' })
  }, [index])
  return (
    <div className="puzzle-win">
      {tried === null && <p className="strong">{withLabels(parts.map(({ met }) => met?.says).join(' '))}</p>}
      {fixes.length > 0 && (
        <fieldset>
          <legend>Which change stops your attack?</legend>
          {fixes.map((title, i) => (
            <button
              key={title}
              type="button"
              className="btn framed"
              aria-pressed={i === tried?.index}
              onClick={() => void lab.tryFix(i)}
            >
              {title}
            </button>
          ))}
        </fieldset>
      )}
      <div aria-live="polite" ref={verdict}>
        {tried && <Verdict parts={parts} acts={tried.acts?.says} />}
      </div>
      {/* The explanation would give the fix away. */}
      {explanation && tried?.acts && <p className="soft">{explanation}</p>}
    </div>
  )
}

function Verdict({ parts, acts }: Pick<PuzzlePicture, 'parts'> & { readonly acts: string | undefined }) {
  const withLabels = useNodeLabels()
  const isBroken = parts.every(({ met }) => met !== null)
  if (!isBroken && acts === undefined)
    return (
      <p className="puzzle-verdict">
        Your moves now miss the goal, but other moves or timing may still reach it.
      </p>
    )
  const Icon = isBroken ? X : Check
  return (
    <p className="puzzle-verdict" data-is-fixed={!isBroken}>
      <Icon size={20} aria-hidden />
      <span>
        <b>{isBroken ? 'Your attack still works.' : 'Fixed.'}</b>{' '}
        {withLabels((isBroken ? parts.at(-1)!.met!.says : acts) ?? '')}
      </span>
    </p>
  )
}

function recordWin({ scenario, id, par }: PuzzleCard, moves: number): void {
  recordSolved(`${scenario}:${id}`)
  if (moves <= par) updateProgress((progress) => recordTask(progress, `${scenario}:${id}:par`))
}
