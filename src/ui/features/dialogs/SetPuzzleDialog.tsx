// Turns the sandbox at the playhead into a puzzle: a goal, a fault budget and a link.

import { useEffect, useState } from 'react'
import type { PuzzleGoal } from '../../../lab/session/practice/picture.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { LinkField } from '../../actions/LinkField.tsx'
import { LocalLinkWarning } from '../../actions/LocalLinkWarning.tsx'
import { formatSimTime } from '../../base/format.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { usePuzzleLink } from './usePuzzleLink.ts'

const BUDGETS = [0, 1, 2, 3, 4, 5, 10]

export function SetPuzzleDialog() {
  const { lab } = useWorkspace()
  const [goals, setGoals] = useState<readonly PuzzleGoal[]>([])
  const start = useLabPart(
    ({ frame }) =>
      `Starts at ${formatSimTime(frame.atUs)}, ${frame.manual ? 'in manual mode' : 'in real time'}.`,
  )
  useEffect(() => void lab.puzzleGoals().then(setGoals), [lab])
  return (
    <DialogFrame title="Set a puzzle" kind="small">
      <LocalLinkWarning advice="Have the recipient paste the link into Share in their own copy of Netsplit." />
      <p className="soft">{start}</p>
      {goals.length > 0 && <Form goals={goals} />}
    </DialogFrame>
  )
}

function Form({ goals }: { readonly goals: readonly PuzzleGoal[] }) {
  const [goal, setGoal] = useState(goals[0]!.id)
  const [faults, setFaults] = useState(2)
  const { link, code, error } = usePuzzleLink(goal, faults)
  return (
    <>
      <div className="line-form">
        <label>
          <span>Goal</span>
          <select className="text-input" value={goal} onChange={({ target }) => setGoal(target.value)}>
            {goals.map(({ id, task }) => (
              <option key={id} value={id}>
                {task}
              </option>
            ))}
          </select>
        </label>
        <label style={{ flex: 'none' }}>
          <span>Faults</span>
          <select
            className="text-input"
            value={faults}
            onChange={({ target }) => setFaults(Number(target.value))}
          >
            {BUDGETS.map((count) => (
              <option key={count}>{count}</option>
            ))}
          </select>
        </label>
      </div>
      {error === null ? (
        <LinkField label={`Puzzle ${code}`} link={link} isFirst />
      ) : (
        <p role="alert">{error}</p>
      )}
    </>
  )
}
