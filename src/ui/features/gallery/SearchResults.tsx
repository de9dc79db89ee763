// Search results on the Lessons page: definitions, lessons, challenges and other places.

import { isSimulated } from '../../../catalog/term.ts'
import { glossaryLink } from '../../base/glossaryLink.ts'
import type { FoundPlaces, Place } from '../search/places.ts'
import type { ResultGroup } from '../search/search.ts'
import { Lessons } from './Lessons.tsx'

interface Props {
  readonly found: readonly ResultGroup[]
  readonly places: FoundPlaces
}

export function SearchResults({ found, places: { named, others } }: Props) {
  if (found.length + named.length + others.length === 0)
    return <p className="soft none-found">Nothing found. Try “split brain” or “idempotency key”.</p>
  return (
    <>
      <Places title="Go to" places={named} />
      <Groups found={found} />
      <Places title="Pages and puzzles" places={others} />
    </>
  )
}

function Places({ title, places }: { readonly title: string; readonly places: readonly Place[] }) {
  if (places.length === 0) return null
  return (
    <section className="group" aria-label={title}>
      <header>
        <h2>{title}</h2>
      </header>
      <ul className="lesson-list">
        {places.map(({ title, link }) => (
          <li key={link}>
            <a href={link}>
              <h3>{title}</h3>
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}

function Groups({ found }: Pick<Props, 'found'>) {
  return found.map(({ title, term, cards, isRelated }) => (
    <section key={title} className="group" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {term && !isSimulated(term) ? (
          <span className="related">Not simulated</span>
        ) : (
          isRelated && <span className="related">Related topic</span>
        )}
      </header>
      {term && (
        <p className="soft definition">
          {term.says} <a href={glossaryLink(term.id)}>In the glossary</a>
        </p>
      )}
      {cards.length > 0 && <Lessons cards={cards} />}
    </section>
  ))
}

/** Summarizes the results for screen readers. */
export function summarizeResults(found: readonly ResultGroup[]): string {
  const count = found.flatMap(({ cards }) => cards).length
  const terms = found.flatMap(({ term }) => term?.title ?? []).join(', ')
  return `${terms === '' ? '' : `${terms}: `}${count} ${count === 1 ? 'lesson' : 'lessons'}`
}
