// The event at the playhead: why it happened, and what it changed.

import { useState } from 'react'
import { milliseconds } from '../../../kit/system/words.ts'
import type { FeedLine, FieldChange } from '../../../lab/run/frame.ts'
import { useChain } from '../../state/hooks/useChain.ts'
import { useLab, useLabPart, useWorkspace } from '../../state/workspace.ts'
import { formatField, nameField } from './stateFields.ts'

export function EventDetails() {
  return (
    <>
      <Why />
      <Changes changes={useLab().frame.changes} />
    </>
  )
}

function Changes({ changes }: { changes: readonly FieldChange[] }) {
  const groups = groupIdenticalChanges(changes)
  return (
    <section aria-labelledby="changes-title">
      <h3 id="changes-title">What this event changed</h3>
      {groups.length === 0 && <p className="muted">No state changed.</p>}
      {groups.length > 0 && (
        <dl className="diff">
          {groups.map(({ name, path, before, after }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd className="data">
                <span className="muted">{formatField(path, before)} → </span>
                {formatField(path, after)}
              </dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  )
}

/** Groups sibling fields with the same change into one line, e.g. "n1 sent index n2, n3 4 → 5". */
function groupIdenticalChanges(changes: readonly FieldChange[]) {
  const groups = new Map<
    string,
    { name: string; readonly path: string } & Pick<FieldChange, 'before' | 'after'>
  >()
  for (const { node, path, before, after } of changes) {
    const owner = path.slice(0, path.lastIndexOf('.'))
    const key = JSON.stringify([node, owner, before, after])
    const found = groups.get(key)
    const isNested = owner.includes('.')
    if (found !== undefined && isNested) found.name += `, ${nameField(path.slice(owner.length + 1))}`
    else
      groups.set(isNested ? key : `${node} ${path}`, {
        name: `${node} ${nameField(path)}`,
        path,
        before,
        after,
      })
  }
  return [...groups.values()]
}

/** Shows the causal chain from the event back to its root: a user action, a timer, or the start of the run. */
function Why() {
  const { player, view } = useWorkspace()
  const { frame } = useLab()
  const { lines: chain, asked } = useChain()
  const [isAll, setAll] = useState(false)
  const [isDetailed, setDetailed] = useState(false)
  const isBefore = useLabPart(({ beat, say }) => beat === 0 && say !== null)
  const here = chain.findIndex(({ row }) => row === frame.row)
  const shown = isAll || chain.length <= 4 ? chain : chain.slice(0, Math.max(3, here + 2))
  return (
    <section aria-labelledby="why-title">
      <div className="why-head">
        <h3 id="why-title">Why</h3>
        <button
          type="button"
          className="plain muted"
          aria-pressed={isDetailed}
          onClick={() => setDetailed(!isDetailed)}
        >
          Details
        </button>
      </div>
      {asked !== null && asked.title !== null && (
        <p className="asked">
          <span className="data">{asked.title}</span>
          <button type="button" className="plain muted" onClick={() => view.set({ asked: null })}>
            Explain this event instead
          </button>
        </p>
      )}
      {chain.length === 0 || isBefore ? (
        <p className="muted">Nothing has happened yet.</p>
      ) : (
        <ol className="chain">
          {shown.map((line) => (
            <Link
              key={line.row}
              line={line}
              isHere={line.row === frame.row}
              isDetailed={isDetailed}
              isTold={line.row === frame.row || (asked !== null && line === chain[0])}
              onGo={() => player.seek({ row: line.row })}
            />
          ))}
          {shown.length < chain.length && (
            <li data-kind="more">
              <button type="button" className="plain muted" onClick={() => setAll(true)}>
                {chain.length - shown.length} more, back to “{chain.at(-1)?.text}”
              </button>
            </li>
          )}
        </ol>
      )}
      {frame.ties > 1 && isDetailed && (
        <p className="muted">{frame.ties} events share this microsecond; the seed orders them.</p>
      )}
    </section>
  )
}

interface LinkProps {
  readonly line: FeedLine
  readonly isHere: boolean
  readonly isTold: boolean
  /** Whether to also show the raw message and the relevant rule from the protocol's paper. */
  readonly isDetailed: boolean
  readonly onGo: () => void
}

function Link({ line, isHere, isTold, isDetailed, onGo }: LinkProps) {
  const isFault = useLabPart(
    ({ run }) =>
      line.kind === 'intervention' &&
      run.landmarks.some(({ row, kind }) => row === line.row && kind === 'fault'),
  )
  const kind = line.kind === 'intervention' ? (isFault ? 'fault' : 'hand') : isHere ? 'here' : 'past'
  return (
    <li data-kind={kind} {...(line.hue !== null && { 'data-hue': line.hue })}>
      {isHere ? (
        <p className="strong">{line.text}</p>
      ) : (
        <button type="button" className="plain" onClick={onGo}>
          {line.text}
        </button>
      )}
      <time className="data">{milliseconds(line.atUs)}</time>
      {isTold && (line.also.length > 0 || (isDetailed && line.rule !== null)) && (
        <p className="soft">
          {line.also.map((sentence) => (
            <span key={sentence}>{sentence}. </span>
          ))}
          {isDetailed && line.rule !== null && <span className="rule">{line.rule}</span>}
        </p>
      )}
      {isTold && isDetailed && line.detail !== null && <p className="data muted">{line.detail}</p>}
    </li>
  )
}
