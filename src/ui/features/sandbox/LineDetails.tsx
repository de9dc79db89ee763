// The sentences below a line of "What happened". Further cases are folded, so that the next lines stay in view.

import { useState } from 'react'
import type { Details } from '../../../lab/explain/account/picture.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'

export function LineDetails({ mechanisms, explanation }: Details) {
  const [isOpen, setOpen] = useState(false)
  const [first, ...others] = mechanisms
  return (
    <>
      {first && <Detail text={first} />}
      {others.length > 0 && (
        <button
          type="button"
          className="sandbox-more"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? 'Show less' : `Show ${others.length} more`}
        </button>
      )}
      {isOpen && others.map((text) => <Detail key={text} text={text} />)}
      {explanation && <Detail text={explanation} />}
    </>
  )
}

export function Detail({ text }: { readonly text: string }) {
  const withLabels = useNodeLabels()
  return <p className="soft sandbox-explanation">{withLabels(text)}</p>
}
