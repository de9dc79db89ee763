// The challenge panel, shown next to the canvas while nothing is selected. It lists the requirements, plus hints and
// answers unless the user is an interview candidate.

import { Lightbulb } from 'lucide-react'
import { useState } from 'react'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import { useLabPart, useViewPart } from '../../state/workspace.ts'
import { RevealForm } from './Clarifications.tsx'
import { SkipChapter } from './exerciseExits.ts'
import { Guide } from './Guide.tsx'
import { List, RequirementLines, Requirements } from './Requirements.tsx'
import { loadHintCount, saveHintCount } from './storage.ts'
import { useCost } from './useChallenge.ts'

interface Props {
  readonly brief: ChallengeBrief
}

export function ChallengePanel({ brief }: Props) {
  const isCandidate = useLabPart((state) => state.isHanded)
  const isMock = useViewPart(({ interview }) => Boolean(interview))
  const [isGuideOpen, setGuideOpen] = useState(false)
  return (
    <div className="challenge-brief">
      <Requirements brief={brief}>
        <RequirementLines brief={brief} />
        {isCandidate && !isMock && brief.guide && <RevealForm challenge={brief.id} guide={brief.guide} />}
      </Requirements>
      {!isCandidate && <Hints brief={brief} />}
      {!isCandidate && (
        <button
          type="button"
          className="btn framed"
          aria-haspopup="dialog"
          onClick={() => setGuideOpen(true)}
        >
          Answers and interview guide
        </button>
      )}
      <SkipChapter />
      <Costs brief={brief} />
      <details className="design-more">
        <summary>What is fixed</summary>
        <List items={brief.givens} />
      </details>
      <details className="design-more">
        <summary>What is not simulated</summary>
        <List items={brief.notSimulated} />
      </details>
      {isGuideOpen && <Guide brief={brief} onClose={() => setGuideOpen(false)} />}
    </div>
  )
}

function Hints({ brief: { id, hints } }: Props) {
  const [hintsShown, setHintsShown] = useState(() => loadHintCount(id))
  const showHints = (count: number) => {
    setHintsShown(count)
    saveHintCount(id, count)
  }
  const hasMore = hintsShown < hints.length
  return (
    <>
      <ol className="challenge-hints" aria-label="Hints" aria-live="polite">
        {hints.slice(0, hintsShown).map((hint) => (
          <li key={hint}>{hint}</li>
        ))}
      </ol>
      <button type="button" className="btn framed" onClick={() => showHints(hasMore ? hintsShown + 1 : 0)}>
        <Lightbulb size={16} aria-hidden />
        {hasMore ? `Show hint ${hintsShown + 1} of ${hints.length}` : 'Hide hints'}
      </button>
    </>
  )
}

function Costs({ brief }: Props) {
  const items = useCost()?.items ?? []
  return (
    <details className="design-more">
      <summary>Costs</summary>
      <List items={items.map(({ component, cost }) => `${component}: ${cost}`)} />
      <p className="muted">Unit costs, not vendor prices:</p>
      <List items={brief.budget.unitCosts.map(({ title, cost }) => `${title}: ${cost}`)} />
    </details>
  )
}
