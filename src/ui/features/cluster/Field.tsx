// A labelled text field. The text is committed on Enter or blur, and discarded on Escape.

import { type KeyboardEvent, type ReactNode, useId, useState } from 'react'

interface Props {
  readonly label: string
  readonly text: string
  readonly hint?: string
  /** Returns an error message if the text is rejected, otherwise null. */
  readonly onCommit: (text: string) => string | null
  readonly children?: ReactNode
}

export function Field({ label, text, hint, onCommit, children }: Props) {
  const id = useId()
  const [draft, setDraft] = useState<{
    readonly over: string
    readonly text: string
    readonly problem?: string
  } | null>(null)
  const current = draft?.over === text ? draft : null
  const commit = (): void => {
    if (current === null) return
    const problem = current.text.trim() === text ? null : onCommit(current.text.trim())
    setDraft(problem === null ? null : { ...current, problem })
  }
  const onKeyDown = ({ key, nativeEvent }: KeyboardEvent): void => {
    if (key === 'Escape') setDraft(null)
    if (key === 'Enter' && !nativeEvent.isComposing) commit()
  }
  return (
    <div className="cluster-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className="text-input"
        aria-invalid={current?.problem !== undefined}
        aria-describedby={`${id}-problem`}
        placeholder={hint}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        value={current?.text ?? text}
        onChange={({ target }) => setDraft({ over: text, text: target.value })}
        onKeyDown={onKeyDown}
        onBlur={commit}
      />
      {children}
      <p id={`${id}-problem`} role="alert">
        {current?.problem}
      </p>
    </div>
  )
}
