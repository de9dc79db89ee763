// Search results: glossary terms with their lessons, then other lessons that match the query.

import { glossaryLink } from '../../base/glossaryLink.ts'
import type { GalleryResults, TermMatch } from './galleryFilter.ts'
import { Lessons } from './Lessons.tsx'

export function SearchResults({ found: { answers, others, rest } }: { found: GalleryResults }) {
  if (answers.length === 0 && rest.length === 0)
    return <p className="soft none-found">Nothing found. Try “split brain” or “idempotency key”.</p>
  return (
    <>
      {answers.map((answer) => (
        <TermResult key={answer.term.id} {...answer} />
      ))}
      {others.length > 0 && (
        <nav className="others" aria-label="Other terms">
          <span className="quiet">See also</span>
          {others.map(({ id, title }) => (
            <a key={id} className="btn" href={glossaryLink(id)}>
              {title}
            </a>
          ))}
        </nav>
      )}
      {rest.map(({ sim, scenarios }) => (
        <section key={sim.id} className="group" aria-label={sim.title}>
          <h2>{sim.title}</h2>
          <Lessons cards={scenarios} />
        </section>
      ))}
    </>
  )
}

function TermResult({ term, stories, isRelated }: TermMatch) {
  return (
    <section className="group" aria-labelledby={`term-${term.id}`}>
      <header>
        <h2 id={`term-${term.id}`}>{term.title}</h2>
        {isRelated && <span className="related">Related topic</span>}
        <p className="soft">
          {term.says} <a href={glossaryLink(term.id)}>In the glossary</a>
        </p>
      </header>
      <Lessons cards={stories} />
    </section>
  )
}

/** Summarizes the results for screen readers. */
export function summarizeResults({ answers, rest }: GalleryResults): string {
  const { size } = new Set([
    ...answers.flatMap(({ stories }) => stories),
    ...rest.flatMap(({ scenarios }) => scenarios),
  ])
  const terms = answers.map(({ term }) => term.title).join(', ')
  return `${terms === '' ? '' : `${terms}: `}${size} ${size === 1 ? 'lesson' : 'lessons'}`
}
