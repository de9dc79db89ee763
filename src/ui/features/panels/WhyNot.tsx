// "Why not?" questions about things that did not happen. Each expands to a short answer, the deciding conditions and
// the protocol rule.

import type { WhyNotQuestion } from '../../../kit/explain/question.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { useQuestions } from '../../state/hooks/useQuestions.ts'

const TICK = 'M-5 0L-1.5 4L5 -4.5'
/** Every fact is true, and a cross would seem to deny it. */
const BAR = 'M-5 0H5'

export function WhyNot() {
  const questions = useQuestions()
  if (questions.length === 0) return null
  return (
    <section aria-labelledby="why-not-title">
      <h3 id="why-not-title">Why not?</h3>
      <ul className="why-not">
        {questions.map((question) => (
          <WhyNotItem key={question.id} question={question} />
        ))}
      </ul>
    </section>
  )
}

function bringIntoView(answer: HTMLElement): void {
  answer.scrollIntoView({ block: 'nearest' })
}

function WhyNotItem({ question: { ask, answer } }: { question: WhyNotQuestion }) {
  const withLabels = useNodeLabels()
  return (
    <li>
      <details onToggle={(event) => event.currentTarget.open && bringIntoView(event.currentTarget)}>
        <summary>{withLabels(ask)}</summary>
        <p className="strong">{withLabels(answer.say)}.</p>
        <ul>
          {answer.facts.map(({ text, holds }) => (
            <li key={text} data-holds={holds}>
              <svg className="fig" width={11} height={11} viewBox="-7 -7 14 14" aria-hidden="true">
                <path d={holds ? TICK : BAR} className="op" />
              </svg>
              <span>
                {holds ? <span className="vh">Met: </span> : 'Obstacle: '}
                {withLabels(text)}
              </span>
            </li>
          ))}
        </ul>
        {answer.rule !== null && <p className="rule">{answer.rule}</p>}
      </details>
    </li>
  )
}
