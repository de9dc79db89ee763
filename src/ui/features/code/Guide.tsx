// The side panel of an exercise: the task with its hints, the API reference, or the sandbox's own panel.

import { type ReactNode, useEffect, useState } from 'react'
import type { Exercise } from '../../../kit/code/exercise.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { formatShortcut } from '../../base/keys.ts'
import { useStore } from '../../base/store.ts'
import { useLabPart } from '../../state/workspace.ts'
import { BASICS, EXAMPLE, MEMBERS } from './api.ts'
import { getAttempt } from './attempt.ts'
import { PaneSwitch } from './PaneSwitch.tsx'
import { Source } from './Source.tsx'

export function Guide({ exercise, children }: { readonly exercise: Exercise; readonly children: ReactNode }) {
  const attempt = getAttempt(exercise)
  const { pane } = useStore(attempt.store)
  const shown = pane === 'code' ? 'task' : pane
  const actions = useLabPart(({ run }) => run.interventions.length)
  // Someone who breaks the cluster wants to see the consequences.
  useEffect(() => {
    if (actions > 0) attempt.store.set({ pane: 'cluster' })
  }, [attempt, actions])
  return (
    <>
      <PaneSwitch attempt={attempt} panes={['task', 'api', 'cluster']} shown={shown} />
      <div className="code-guide" hidden={shown !== 'task'}>
        <Task exercise={exercise} />
        <Help exercise={exercise} />
      </div>
      {shown === 'api' && <Reference />}
      {shown === 'cluster' && children}
    </>
  )
}

function Task({
  exercise: { title, task, requests, requirements, faults },
}: {
  readonly exercise: Exercise
}) {
  return (
    <>
      <h2>{title}</h2>
      {task.map((text) => (
        <p key={text}>{markCode(text)}</p>
      ))}
      {requests.length > 0 && <h3>Requests</h3>}
      <Definitions entries={requests.map(({ signature, text }) => [`\`${signature}\``, text])} />
      <h3>Requirements</h3>
      <Definitions entries={requirements.map(({ title, text }) => [title, text])} />
      {faults.length > 0 && <h3>Faults to survive</h3>}
      <ul>
        {faults.map(({ id, text }) => (
          <li key={id}>{markCode(text)}</li>
        ))}
      </ul>
      <p className="soft">
        Run starts your code on the cluster, where you can break it by hand. Grade searches many runs for one
        that violates a requirement.
      </p>
    </>
  )
}

function Help({ exercise: { hints, solution } }: { readonly exercise: Exercise }) {
  const [isRevealed, setRevealed] = useState(false)
  return (
    <div>
      {hints.map((hint, index) => (
        <details key={hint}>
          <summary>{`Hint ${index + 1}`}</summary>
          <p>{markCode(hint)}</p>
        </details>
      ))}
      <button type="button" className="btn framed" aria-haspopup="dialog" onClick={() => setRevealed(true)}>
        Show the reference solution
      </button>
      {isRevealed && (
        <DialogFrame title="Reference solution" kind="wide" onClose={() => setRevealed(false)}>
          <div className="code-dialog">
            <Source content={solution} label="Reference solution" />
          </div>
        </DialogFrame>
      )}
    </div>
  )
}

function Reference() {
  const members = Object.entries(MEMBERS).map(
    ([name, { parameters = '', text }]) => [`\`this.${name}${parameters}\``, text] as const,
  )
  return (
    <div className="code-guide">
      <h2>The Node class</h2>
      {BASICS.map((text) => (
        <p key={text}>{markCode(text)}</p>
      ))}
      <pre translate="no">{EXAMPLE}</pre>
      <Definitions entries={members} />
      <h3>The editor</h3>
      <p>
        {`Types are optional, and are not checked. ${formatShortcut('Mod+]')} and ${formatShortcut('Mod+[')} change the indentation. Tab accepts a completion, or leaves the editor.`}
      </p>
    </div>
  )
}

function Definitions({ entries }: { readonly entries: readonly (readonly [term: string, text: string])[] }) {
  return (
    <dl>
      {entries.map(([term, text]) => (
        <div key={term}>
          <dt>{markCode(term)}</dt>
          <dd>{markCode(text)}</dd>
        </div>
      ))}
    </dl>
  )
}

function markCode(text: string): ReactNode {
  return [...text.matchAll(/`([^`]*)`|[^`]+/g)].map(({ 0: plain, 1: code, index }) =>
    code === undefined ? (
      plain
    ) : (
      <code key={index} translate="no">
        {code}
      </code>
    ),
  )
}
