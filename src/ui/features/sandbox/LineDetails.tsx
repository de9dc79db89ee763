// The sentences below a line of "What happened". Further cases are folded, so that the next lines stay in view. On a
// short screen, so is the end of a long paragraph.

import { useState } from 'react'
import type { Details } from '../../../lab/explain/account/picture.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'

/** A longer paragraph needs more than three lines of the side panel. */
const MAX_UNFOLDED_CHARS = 140

export function LineDetails({ mechanisms, explanation }: Details) {
  const [isOpen, setOpen] = useState(false)
  const [first, ...others] = mechanisms
  const shown = [isOpen ? mechanisms : (first ?? []), explanation ?? []].flat()
  return (
    <>
      {shown.map((text) => (
        <Detail key={text} text={text} isFolded={!isOpen && isLong(text)} />
      ))}
      {(others.length > 0 || shown.some(isLong)) && (
        <button
          type="button"
          className="sandbox-more"
          data-short-screen-only={others.length === 0 || undefined}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? 'Show less' : others.length > 0 ? `Show ${others.length} more` : 'Show more'}
        </button>
      )}
    </>
  )
}

function isLong(text: string): boolean {
  return text.length > MAX_UNFOLDED_CHARS
}

export function Detail({ text, isFolded }: { readonly text: string; readonly isFolded?: boolean }) {
  const withLabels = useNodeLabels()
  return (
    <p className="soft sandbox-explanation" data-folded={isFolded || undefined}>
      {withLabels(text)}
    </p>
  )
}
