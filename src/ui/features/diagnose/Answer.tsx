// The form for the user's diagnosis, and the explanation shown afterwards.

import { useRef, useState } from 'react'
import { Label, Radio, RadioGroup } from 'react-aria-components'
import type { Incident } from '../../../lab/tools/diagnose/incident.ts'
import { useFocusIfLost } from '../../base/useFocusIfLost.ts'
import { openReplay } from '../../state/replay.ts'
import { ResultMark } from '../panels/Result.tsx'
import { incidentLink, nextSeed } from './address.ts'

export function Question({
  components,
  onAnswer,
}: Pick<Incident, 'components'> & { readonly onAnswer: (choice: string) => void }) {
  const [node, setNode] = useState(components.length === 1 ? components[0]!.node : null)
  const [choice, setChoice] = useState<string | null>(null)
  const choices = components.find((each) => each.node === node)?.choices
  const chooseNode = (next: string) => {
    setNode(next)
    setChoice(null)
  }
  return (
    <form
      className="incident-answer"
      onSubmit={(event) => {
        event.preventDefault()
        if (choice !== null) onAnswer(choice)
      }}
    >
      <RadioGroup className="incident-options" orientation="horizontal" value={node} onChange={chooseNode}>
        <Label>Which component is at fault?</Label>
        {components.map((each) => (
          <Radio key={each.node} value={each.node} className="option">
            {each.node}
          </Radio>
        ))}
      </RadioGroup>
      {choices && (
        <RadioGroup className="incident-options" value={choice} onChange={setChoice}>
          <Label>{`What happened to ${node}?`}</Label>
          {choices.map(({ id, title }) => (
            <Radio key={id} value={id} className="option">
              {title}
            </Radio>
          ))}
        </RadioGroup>
      )}
      <button type="submit" className="primary" disabled={choice === null}>
        Check my diagnosis
      </button>
    </form>
  )
}

export function Explanation({ incident, choice }: { readonly incident: Incident; readonly choice: string }) {
  const { system, seed, components, solution } = incident
  const section = useRef<HTMLElement>(null)
  useFocusIfLost(section)
  const isRight = choice === solution.choice
  const { node, choices } = components.find((each) => each.choices.some(({ id }) => id === choice))!
  const title = choices.find(({ id }) => id === choice)!.title.replace(/^It/, node)
  const verdict = isRight
    ? 'Correct.'
    : node === solution.node
      ? 'Right component, wrong fault.'
      : 'Not quite.'
  return (
    <section ref={section} className="incident-answer" aria-labelledby="incident-verdict" tabIndex={-1}>
      <p id="incident-verdict" className="result" data-good={isRight}>
        <ResultMark isGood={isRight} />
        <span>
          <b>{verdict}</b> {solution.text}
        </span>
      </p>
      <div>
        <h2>{solution.ambiguity === null ? 'What gives it away' : 'What the evidence shows'}</h2>
        <ul>
          {solution.clues.map((clue) => (
            <li key={clue}>{clue}</li>
          ))}
        </ul>
        {solution.ambiguity !== null && <p>{solution.ambiguity}</p>}
      </div>
      {!isRight && (
        <div>
          <h2>{`Why not “${title}”?`}</h2>
          <p>{solution.rebuttals[choice]}</p>
        </div>
      )}
      <div className="incident-next">
        <button
          type="button"
          className="btn"
          onClick={() => openReplay({ run: solution.walkthrough, safer: null }, 'the incident')}
        >
          Watch the run
        </button>
        <a className="primary" href={incidentLink(system, nextSeed(seed))}>
          Next incident
        </a>
      </div>
    </section>
  )
}
