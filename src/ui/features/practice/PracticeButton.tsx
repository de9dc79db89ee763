// The Practice button at the end of a lesson. It starts the lesson's first task, if there is one.

import { useWorkspace } from '../../state/workspace.ts'
import { usePractice } from './usePractice.ts'

export function PracticeButton() {
  const { lab, player } = useWorkspace()
  const first = usePractice()?.tasks[0]
  if (first === undefined) return null
  const begin = () => {
    player.pause()
    void lab.practise(first.id)
  }
  return (
    <button type="button" className="btn" onClick={begin}>
      Practice
    </button>
  )
}
