// Edits a story's steps. Each is a moment of the run with a public caption and a private speaker note.

import { ArrowDown, ArrowUp, LocateFixed, X } from 'lucide-react'
import { useRef } from 'react'
import { flushSync } from 'react-dom'
import type { OwnStep } from '../../../document/ownStory.ts'
import { STORY_LIMITS } from '../../../document/storyLimits.ts'
import { milliseconds } from '../../figures/shared/time.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { inTimeOrder, swapSteps, withItem } from './edits.ts'
import { InlineTextArea, SmallIconButton } from './Fields.tsx'
import type { Draft } from './useDraft.ts'

/** Replaces the steps and focuses the step at index `focus`. */
type Arrange = (title: string, steps: readonly OwnStep[], focus: number) => void

export function StepsEditor({ draft }: { draft: Draft }) {
  const { lab, player } = useWorkspace()
  const list = useRef<HTMLOListElement>(null)
  const adder = useRef<HTMLButtonElement>(null)
  const { steps } = draft.story
  const arrange: Arrange = (title, changed, focus) => {
    flushSync(() => draft.change(title, { steps: changed }))
    const text = list.current?.children[focus]?.querySelector('textarea')
    ;(text ?? adder.current)?.focus()
    text?.select()
  }
  const add = () => {
    player.pause()
    const say = lab.getState().frame.now?.text ?? 'The run begins'
    const step = { at: draft.here, say: `${say}.`.slice(0, STORY_LIMITS.sentence), notes: '' }
    const all = inTimeOrder([...steps, step])
    arrange('Add a step', all, all.indexOf(step))
  }
  const isFull = steps.length >= STORY_LIMITS.steps
  return (
    <section aria-labelledby="own-steps">
      <h3 id="own-steps">Steps</h3>
      <ol className="own-steps" ref={list}>
        {[...steps.keys()].map((index) => (
          <Step key={index} index={index} draft={draft} arrange={arrange} />
        ))}
      </ol>
      <button type="button" className="btn framed" ref={adder} disabled={isFull} onClick={add}>
        {isFull
          ? `A story has at most ${STORY_LIMITS.steps} steps`
          : `Add a step at ${milliseconds(draft.here.us)}`}
      </button>
    </section>
  )
}

function Step({ index, draft, arrange }: { index: number; draft: Draft; arrange: Arrange }) {
  const { player } = useWorkspace()
  const { steps } = draft.story
  const step = steps[index]!
  const name = `step ${index + 1}`
  const write = (changed: Partial<OwnStep>) =>
    draft.change(`Write ${name}`, { steps: withItem(steps, index, { ...step, ...changed }) }, true)
  const swap = (other: number) => () => arrange(`Move ${name}`, swapSteps(steps, index, other), other)
  const moveHere = () => {
    const moved = { ...step, at: draft.here }
    const all = inTimeOrder(withItem(steps, index, moved))
    arrange(`Move ${name}`, all, all.indexOf(moved))
  }
  return (
    <li>
      <div className="own-step-head">
        <button type="button" className="plain data" onClick={() => player.seek({ us: step.at.us })}>
          <span className="vh">Go to {name}: </span>
          {milliseconds(step.at.us)}
        </button>
        {index > 0 && (
          <SmallIconButton label={`Tell ${name} earlier`} onPress={swap(index - 1)}>
            <ArrowUp size={14} aria-hidden />
          </SmallIconButton>
        )}
        {index + 1 < steps.length && (
          <SmallIconButton label={`Tell ${name} later`} onPress={swap(index + 1)}>
            <ArrowDown size={14} aria-hidden />
          </SmallIconButton>
        )}
        <SmallIconButton label={`Move ${name} to the playhead`} onPress={moveHere}>
          <LocateFixed size={14} aria-hidden />
        </SmallIconButton>
        <SmallIconButton
          label={`Delete ${name}`}
          onPress={() =>
            arrange(
              `Delete ${name}`,
              steps.filter((one) => one !== step),
              -1,
            )
          }
        >
          <X size={14} aria-hidden />
        </SmallIconButton>
      </div>
      <InlineTextArea
        label={`Sentence of ${name}`}
        placeholder="What happens here?"
        maxLength={STORY_LIMITS.sentence}
        value={step.say}
        onChange={(say) => write({ say })}
      />
      <InlineTextArea
        className="aside"
        hasLines
        label={`Note on ${name}`}
        placeholder="a note, only for you"
        maxLength={STORY_LIMITS.notes}
        value={step.notes}
        onChange={(notes) => write({ notes })}
      />
    </li>
  )
}
