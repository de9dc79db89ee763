// What the page of a generated exercise shows in its place: that it is being simulated, or why it cannot be opened.

import type { ReactNode } from 'react'
import { asSentence } from '../../lab/run/words/inputProblem.ts'

interface Props {
  readonly noun: 'question' | 'incident'
}

export function Simulating({ noun }: Props) {
  return (
    <main className="lab-waiting" aria-busy>
      <h1 className="vh">{`A new ${noun}`}</h1>
      <p role="status">{`Simulating the ${noun}…`}</p>
      <progress aria-label="Simulating" />
    </main>
  )
}

/** `children` is a link to somewhere else. */
export function CannotOpen({
  noun,
  error,
  children,
}: Props & { readonly error: string; readonly children: ReactNode }) {
  return (
    <main className="lab-waiting">
      <h1 className="strong">{`This ${noun} cannot be opened`}</h1>
      <p role="alert">{asSentence(error)}</p>
      {children}
    </main>
  )
}
