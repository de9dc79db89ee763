// The speaker's private script: the current step's notes, the next step, and the question with its correct answer.

import { useEffect, useRef, useState } from 'react'
import type { Script } from '../../../lab/session/story/script.ts'
import { useStore } from '../../base/store.ts'
import { isQuestionOpen } from '../../state/player.ts'
import { setListPosition } from '../../state/setList/position.ts'
import { isTakeawayShown } from '../../state/storyEnd.ts'
import { useLab, useView, useWorkspace } from '../../state/workspace.ts'
import type { Move } from './messages.ts'
import { Options } from './Options.tsx'

export function Prompter({ onMove }: { onMove: (move: Move) => void }) {
  const state = useLab()
  const { frame, run, beat, prediction } = state
  const script = useScript()
  const { steps, question, notes } = script
  const isEnd = isTakeawayShown(state, useView())
  const nextTitle = useStore(setListPosition).place?.nextTitle ?? null
  const isAsking = !isEnd && (isQuestionOpen(state) || frame.row === question?.row)
  const afterEnd = nextTitle === null ? 'Nothing: this is the end.' : `The story “${nextTitle}”`
  const pane = useRef<HTMLElement>(null)
  // Deliberate extra dependency: scroll back to the top on each step.
  useEffect(() => void pane.current?.parentElement?.scrollTo(0, 0), [beat])
  const next = (
    <section aria-label="Up next">
      <h2>Up next</h2>
      <p className="soft">{isEnd ? afterEnd : upNext(script, frame.row)}</p>
    </section>
  )
  return (
    <section className="prompter" aria-label="Script" ref={pane}>
      <section aria-label="This step">
        <h2>{isEnd ? 'The ending' : beat === 0 ? 'The opening' : `Step ${beat} of ${run.beats.length}`}</h2>
        <Notes text={steps.findLast(({ row }) => row <= frame.row)?.notes ?? ''} />
      </section>
      {!isAsking && next}
      {question !== null && (
        <section aria-label="Question">
          <h2>{isAsking ? 'The audience is asked now' : 'Question'}</h2>
          <p>{question.text}</p>
          <Options
            options={question.options}
            chosen={prediction?.chosen ?? null}
            answer={question.answer}
            onMove={isAsking ? onMove : null}
          />
          <Notes text={question.notes} />
        </section>
      )}
      {isAsking && next}
      {notes !== '' && (
        <section aria-label="Notes">
          <h2>Notes on the story</h2>
          <Notes text={notes} />
        </section>
      )}
    </section>
  )
}

function Notes({ text }: { text: string }) {
  return text === '' ? null : <p className="prompter-notes">{text}</p>
}

function upNext({ steps, question }: Script, row: number): string {
  const step = steps.find((each) => each.row > row)
  const isQuestion = question !== null && question.row > row && question.row <= (step?.row ?? question.row)
  if (!isQuestion) return step?.say ?? 'The ending.'
  return question.row === step?.row ? `${step.say} With it comes the question.` : 'The question.'
}

function useScript(): Script {
  const { lab } = useWorkspace()
  const { run, story } = useLab()
  const [script, setScript] = useState<Script>({ notes: '', steps: [], question: null })
  // Deliberate extra dependency: injecting a fault shifts the steps and may change the answer.
  useEffect(() => void lab.script().then(setScript), [lab, run, story])
  return script
}
