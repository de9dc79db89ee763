// The cluster as one line of text. What is selected on the board is marked in it, and so is the place of a mistake.

import { type KeyboardEvent, useState } from 'react'
import { readWithSpans } from '../../../kit/cluster/text.ts'
import type { Span } from '../../../kit/topology/topology.ts'
import { Upgrade } from '../build/Upgrade.tsx'
import { type Board, itemKey, say, selectionOf } from './board.ts'

export function ClusterLine({ board }: { readonly board: Board }) {
  const { line, kit, grammar } = board.sketch
  // An edit on the board replaces what was typed over an older line.
  const [typed, setTyped] = useState<{ readonly over: string; readonly text: string } | null>(null)
  const text = typed?.over === line ? typed.text : line
  const isChanged = text !== line
  const read = readWithSpans(text, kit, grammar)
  const assumptions = read.ok ? read.value.notices.map((notice) => notice.text).join(' ') : ''
  const problem = isChanged ? (read.ok ? null : read) : board.sketch.problem
  const { from, to } = problem ?? selectedSpan(board, text) ?? { from: 0, to: 0 }
  const commit = (): void => {
    if (isChanged && board.sketch.write(text.trim(), { title: 'Change the line' }) === null) setTyped(null)
  }
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key === 'Escape') setTyped(null)
    if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return
    event.preventDefault()
    if (problem !== null) event.currentTarget.setSelectionRange(from, to)
    commit()
  }
  return (
    <div className="board-line">
      <b aria-hidden>in one line</b>
      <div className="board-text">
        <div aria-hidden>
          {text.slice(0, from)}
          <mark data-wrong={problem !== null || undefined}>
            {text.slice(from, to) || (problem && from >= text.length ? ' ' : '')}
          </mark>
          {`${text.slice(to)} `}
        </div>
        <textarea
          aria-label="The cluster in one line"
          aria-invalid={problem !== null}
          aria-describedby="board-problem"
          rows={1}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          enterKeyHint="done"
          value={text}
          onChange={(event) => setTyped({ over: line, text: event.target.value })}
          onKeyDown={onKeyDown}
          onBlur={commit}
        />
      </div>
      <button type="button" className="btn" aria-label="Copy the line" onClick={() => copy(board, text)}>
        Copy
      </button>
      <p id="board-problem" role="status" className={problem === null ? 'quiet' : undefined}>
        {problem?.error ??
          (isChanged
            ? `Enter puts it on the board. ${assumptions}`.trim()
            : assumptions || 'Change the line or the board. Distances are one way.')}
      </p>
      <Upgrade />
    </div>
  )
}

function selectedSpan(board: Board, text: string): Span | undefined {
  const selected = selectionOf(board)
  const read = readWithSpans(text, board.sketch.kit, board.sketch.grammar)
  if (selected === null || !read.ok) return undefined
  if (selected.kind === 'node') return read.value.spans.get(selected.name)
  // Group 1 is what comes before the marked part. Names hold nothing that a pattern would take for its own.
  const name = `(?:${itemKey(selected).replace(' ', '|')})`
  const pattern =
    selected.kind === 'region'
      ? `(^|[\\s;])(${name})\\[`
      : `((?:^|[\\s;])${name}(?:\\[[^\\]]*\\])?\\s*)(-[\\d.]+\\w+-)\\s*${name}(?![\\w-])`
  const match = new RegExp(pattern).exec(text)
  if (match === null) return undefined
  const from = match.index + match[1]!.length
  return { from, to: from + match[2]!.length }
}

async function copy(board: Board, text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text)
    say(board, 'Line copied')
  } catch {
    say(board, 'This browser does not let the page copy: select the line and copy it')
  }
}
