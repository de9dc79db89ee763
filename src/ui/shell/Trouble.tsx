// The alert for invalid input. It shows an error message and the original input, so that the user can copy the input. A
// valid run stays on screen behind the alert. The alert for an unresponsive lab takes priority over this alert.

import { X } from 'lucide-react'
import { useEffect } from 'react'
import { useLabPart, useWorkspace } from '../state/workspace.ts'
import { Stopped } from './Stopped.tsx'

const TRANSIENT_MS = 10_000

export function Trouble() {
  const { lab } = useWorkspace()
  const trouble = useLabPart((state) => state.trouble)
  const isAway = useLabPart(({ stopped, isSlow }) => stopped !== null || isSlow)
  const expiring = trouble?.isTransient && trouble.sentence
  useEffect(() => {
    if (!expiring) return
    const timer = setTimeout(() => lab.dismiss(), TRANSIENT_MS)
    return () => clearTimeout(timer)
  }, [lab, expiring])
  if (isAway) return <Stopped />
  if (trouble === null) return null
  return (
    <div className="trouble" role="alert">
      <p>
        {trouble.sentence}{' '}
        {trouble.original !== '' && <span className="soft">The run on screen is valid. Original input:</span>}
      </p>
      {trouble.original !== '' && (
        <textarea
          className="text-input data"
          readOnly
          rows={1}
          value={trouble.original}
          aria-label="Original input"
          onFocus={(event) => event.target.select()}
        />
      )}
      <button type="button" className="icon" aria-label="Dismiss" onClick={() => lab.dismiss()}>
        <X size={16} />
      </button>
    </div>
  )
}
