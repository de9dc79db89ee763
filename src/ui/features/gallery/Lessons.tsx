// Lessons as cards. A challenge or sandbox has a description in place of a picture.

import { isSandboxId, stockLink } from '../../../document/links/stockLink.ts'
import type { ScenarioCard } from '../../../lab/session/state.ts'
import { Thumb } from '../../figures/thumbs/Thumb.tsx'
import { interviewLink, isGuided } from '../../state/interview/address.ts'
import { OutcomeMark } from '../progress/OutcomeMark.tsx'
import { useProgress } from '../progress/useProgress.ts'

export function Lessons({ cards }: { readonly cards: readonly ScenarioCard[] }) {
  const { stories } = useProgress()
  return (
    <ul className="lesson-cards">
      {cards.map(({ id, title, blurb, minutes, design }) => (
        <li key={id}>
          <a href={stockLink(id)} title={blurb}>
            {hasPicture(id, design) && <Thumb scenario={id} />}
            <h3>
              {stories[id] !== undefined && <OutcomeMark outcome={stories[id]} />}
              {title}
            </h3>
          </a>
          <p className="muted">{hasPicture(id, design) ? `${minutes} min` : blurb}</p>
          {isGuided(id) && (
            <a className="text-button" href={interviewLink(id)} title={title}>
              Mock interview
            </a>
          )}
        </li>
      ))}
    </ul>
  )
}

function hasPicture(id: string, design: ScenarioCard['design']): boolean {
  return design === null && !isSandboxId(id) && !id.endsWith('/own')
}
