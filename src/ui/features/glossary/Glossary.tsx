// The glossary page: each term's definition, related names and lessons.

import { useState } from 'react'
import { GLOSSARY, listConceptsOf } from '../../../catalog/index.ts'
import { isSimulated, type Term } from '../../../catalog/term.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { glossaryLink } from '../../base/glossaryLink.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { useScrollToHeading } from '../../state/hooks/useScrollToHeading.ts'
import { PageBar } from '../header/PageBar.tsx'
import { lookUp } from './lookUp.ts'
import './glossary.css'

/**
 * `named` is the URL-encoded name of the term to scroll to. Any of the term's names is accepted. If `named` is null,
 * the page starts at the top.
 */
export function Glossary({ named }: { readonly named: string | null }) {
  const catalogue = useCatalogue()
  const [sought, setSought] = useState('')
  const titles = new Map(catalogue.flatMap(({ scenarios }) => scenarios.map(({ id, title }) => [id, title])))
  const asked = named === null ? null : (lookUp(safeDecode(named)).terms[0]?.id ?? null)
  const found = sought.trim() === '' ? null : lookUp(sought).terms
  const topics = GLOSSARY.map(({ title, terms }) => ({
    title,
    terms: terms.filter((term) => found?.includes(term) ?? true),
  })).filter(({ terms }) => terms.length > 0)
  useScrollToHeading(asked === null ? null : `term-${asked}`)
  return (
    <div className="glossary">
      <PageBar />
      <main>
        <header>
          <h1>Glossary</h1>
          <a className="btn" href="#/gallery">
            All lessons
          </a>
          <input
            type="search"
            className="text-input"
            placeholder="Find a term"
            aria-label="Find a term"
            value={sought}
            onChange={(event) => setSought(event.target.value)}
          />
        </header>
        {topics.map(({ title, terms }) => (
          <section key={title} aria-label={title}>
            <h2>{title}</h2>
            <ul>
              {terms.map((term) => (
                <Entry key={term.id} term={term} titles={titles} isAsked={term.id === asked} />
              ))}
            </ul>
          </section>
        ))}
        {topics.length === 0 && (
          <p className="soft">No term has this name. Try “split brain” or “idempotency key”.</p>
        )}
      </main>
    </div>
  )
}

function safeDecode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Returns the related names to display. A keyword that is a substring of a longer name is omitted, because it exists
 * only for search.
 */
function relatedNames({ names, also }: Term): readonly string[] {
  const all = [...names, ...also]
  return also.filter((name) => !all.some((other) => other !== name && other.includes(name)))
}

interface EntryProps {
  readonly term: Term
  readonly titles: ReadonlyMap<string, string>
  readonly isAsked: boolean
}

function Entry({ term, titles, isAsked }: EntryProps) {
  const { id, title, says, stories } = term
  const count = stories.length === 1 ? '1 lesson' : `${stories.length} lessons`
  const related = relatedNames(term).join(', ')
  return (
    <li>
      <h3 id={`term-${id}`} tabIndex={-1}>
        {title}
      </h3>
      <p>{says}</p>
      {related !== '' && <p className="muted">Related: {related}</p>}
      <Concepts term={term} />
      {isSimulated(term) ? (
        <details open={isAsked}>
          <summary>{count}</summary>
          <ul>
            {stories.map((story) => (
              <li key={story}>
                <a href={stockLink(story)}>{titles.get(story) ?? '…'}</a>
              </li>
            ))}
          </ul>
        </details>
      ) : (
        <p className="strong">Not simulated</p>
      )}
    </li>
  )
}

function Concepts({ term }: Pick<EntryProps, 'term'>) {
  const concepts = listConceptsOf(term)
  if (concepts.length === 0) return null
  return (
    <p className="muted">
      Built on:{' '}
      {concepts.map(({ id, title }, index) => (
        <span key={id}>
          {index > 0 && ', '}
          <a href={glossaryLink(id)}>{title}</a>
        </span>
      ))}
    </p>
  )
}
