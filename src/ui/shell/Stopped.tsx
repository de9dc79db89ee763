// The alert shown when the lab has stopped or is slow to respond: the reason, a note that changes are saved, and a
// restart button.

import { useLabPart, useWorkspace } from '../state/workspace.ts'

export function Stopped() {
  const { lab } = useWorkspace()
  const stopped = useLabPart((state) => state.stopped)
  const isOpen = useLabPart(({ status }) => status === 'ready')
  return (
    <div className="trouble" role="alert">
      <p>
        {stopped ?? 'The simulation is still running.'}{' '}
        {isOpen && <span className="soft">Your changes are saved, even if you reload the page.</span>}
      </p>
      <button type="button" className="btn" onClick={() => void lab.startAgain()}>
        {stopped === null ? 'Stop it' : isOpen ? 'Start again from here' : 'Try again'}
      </button>
    </div>
  )
}
