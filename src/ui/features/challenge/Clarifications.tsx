// The controls that reveal hidden requirements: the interviewer's list, and the candidate's code field.

import { type FormEvent, useState } from 'react'
import type { InterviewGuide } from '../../../kit/challenge/brief.ts'
import { useViewPart, useWorkspace } from '../../state/workspace.ts'
import { computeRevealCode } from './reveal.ts'

interface Props {
  readonly challenge: string
  readonly guide: InterviewGuide
}

function useRevealed() {
  const { view } = useWorkspace()
  const revealed = useViewPart((state) => state.revealed)
  const setRevealed = (id: string, isRevealed: boolean) =>
    view.set({ revealed: [...revealed.filter((each) => each !== id), ...(isRevealed ? [id] : [])] })
  return [revealed, setRevealed] as const
}

export function Clarifications({ challenge, guide }: Props) {
  const [revealed, setRevealed] = useRevealed()
  return (
    <>
      <h3>1. Let the candidate ask</h3>
      <p className="soft">
        {`They start with: “${guide.prompt}” Reveal adds a requirement to the audience’s window and the link. If they already have the link, read them the code.`}
      </p>
      <ul className="guide-rows" aria-label="Hidden requirements">
        {guide.clarifications.map(({ id, question, answer }) => {
          const isRevealed = revealed.includes(id)
          const verb = isRevealed ? 'Hide' : 'Reveal'
          return (
            <li key={id}>
              <p>
                <b>{question}</b> {answer}
              </p>
              {isRevealed && <code>{`Code ${computeRevealCode(challenge, id)}`}</code>}
              <button
                type="button"
                className="btn framed"
                aria-label={`${verb}: ${question}`}
                onClick={() => setRevealed(id, !isRevealed)}
              >
                {verb}
              </button>
            </li>
          )
        })}
      </ul>
    </>
  )
}

export function RevealForm({ challenge, guide }: Props) {
  const [, setRevealed] = useRevealed()
  const [code, setCode] = useState('')
  const [status, setStatus] = useState('Ask the interviewer about the other requirements.')
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const found = guide.clarifications.find(({ id }) => computeRevealCode(challenge, id) === code.trim())
    setStatus(found ? `Added: ${found.question}` : 'No requirement has this code. Check its four digits.')
    if (found === undefined) return
    setRevealed(found.id, true)
    setCode('')
  }
  return (
    <form className="challenge-reveal" onSubmit={submit}>
      <p role="status" className="soft">
        {status}
      </p>
      <input
        className="text-input"
        aria-label="Code from the interviewer"
        placeholder="Code"
        inputMode="numeric"
        autoComplete="off"
        value={code}
        onChange={(event) => setCode(event.target.value)}
      />
      <button type="submit" className="btn framed">
        Reveal
      </button>
    </form>
  )
}
