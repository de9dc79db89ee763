// A read-only link field with a copy button. If clipboard access is denied, the user can copy from the field manually.

import { useRef } from 'react'
import { useWorkspace } from '../state/workspace.ts'

interface LinkFieldProps {
  readonly label: string
  readonly link: string
  readonly isFirst?: boolean
  readonly what?: 'link' | 'code'
}

export function LinkField({ label, link, isFirst = false, what = 'link' }: LinkFieldProps) {
  const { view } = useWorkspace()
  const field = useRef<HTMLInputElement>(null)
  const copy = async () => {
    const isCopied = await copyFrom(field.current!)
    view.set({
      notice: isCopied
        ? `${what === 'link' ? 'Link' : 'Code'} copied`
        : `The ${what} is selected: copy it by hand`,
    })
  }
  return (
    <div className="line-form">
      <label>
        <span>{label}</span>
        <input
          ref={field}
          className="text-input data"
          readOnly
          value={link}
          onFocus={(event) => event.target.select()}
        />
      </label>
      <button
        type="button"
        className={isFirst ? 'primary' : 'btn'}
        disabled={link === ''}
        onClick={() => void copy()}
      >
        {`Copy the ${what}`}
      </button>
    </div>
  )
}

/**
 * Copies a field's text. Pages served over plain HTTP have no Clipboard API, so this function falls back to copying the
 * selection, which most browsers allow.
 */
async function copyFrom(field: HTMLInputElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(field.value)
    return true
  } catch {
    field.focus()
    field.select()
    return document.execCommand('copy')
  }
}
