// A chapter's optional lessons, collapsed so that the course stays short.

import { stockLink } from '../../../document/links/stockLink.ts'
import type { ScenarioCard } from '../../../lab/session/state.ts'
import { LessonMark } from '../course/marks.tsx'
import { useProgress } from '../progress/useProgress.ts'
import type { DeeperGroup } from './deeper.ts'

interface Props {
  readonly groups: readonly DeeperGroup[]
  readonly isOpen: boolean
}

export function GoDeeper({ groups, isOpen }: Props) {
  if (groups.length === 0) return null
  return (
    <details className="go-deeper" open={isOpen}>
      <summary>Go deeper ({groups.flatMap(({ lessons }) => lessons).length})</summary>
      {groups.map((group) => (
        <Group key={group.id} {...group} />
      ))}
    </details>
  )
}

function Group({ id, title, lessons, traps }: DeeperGroup) {
  return (
    <div>
      <h4 id={id} tabIndex={-1}>
        {title}
      </h4>
      <Links cards={lessons} />
      {traps.length > 0 && (
        <details>
          <summary>Implementation traps ({traps.length})</summary>
          <Links cards={traps} />
        </details>
      )}
    </div>
  )
}

function Links({ cards }: { readonly cards: readonly ScenarioCard[] }) {
  const { stories } = useProgress()
  return (
    <ul className="chapter-steps">
      {cards.map(({ id, title, blurb }) => (
        <li key={id}>
          <a href={stockLink(id)} title={blurb}>
            <LessonMark outcome={stories[id]} />
            {title}
          </a>
        </li>
      ))}
    </ul>
  )
}
