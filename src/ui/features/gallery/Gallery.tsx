// The Learn page: search first, then the course with each chapter's further lessons, and the sandboxes.

import { useState } from 'react'
import type { Chapter } from '../../../catalog/course.ts'
import { Notice } from '../../actions/Notice.tsx'
import { glossaryLink } from '../../base/glossaryLink.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { useScrollToHeading } from '../../state/hooks/useScrollToHeading.ts'
import { Course } from '../course/Course.tsx'
import { AppearanceButton } from '../header/AppearanceButton.tsx'
import { PageBar } from '../header/PageBar.tsx'
import { ProgressSummary } from '../progress/ProgressSummary.tsx'
import { findPlaces } from '../search/places.ts'
import { search } from '../search/search.ts'
import { type DeeperGroup, findDestination, listDeeperGroups } from './deeper.ts'
import { GoDeeper } from './GoDeeper.tsx'
import { Sandboxes } from './Sandboxes.tsx'
import { SearchResults, summarizeResults } from './SearchResults.tsx'
import './gallery.css'

/** `system` is the section, system or lesson to scroll to. If it is null, the page starts at the top. */
export function Gallery({ system }: { readonly system: string | null }) {
  const catalogue = useCatalogue()
  const [query, setQuery] = useState('')
  const found = query.trim() === '' ? null : search(catalogue, query)
  const groups = listDeeperGroups(catalogue)
  const destination = system === null ? null : findDestination(groups, system)
  useScrollToHeading(destination?.heading ?? null, catalogue.length > 0)
  return (
    <div className="gallery">
      <PageBar>
        <AppearanceButton />
      </PageBar>
      <main>
        <h1>Lessons</h1>
        <input
          type="search"
          className="text-input"
          placeholder="Search: CAP theorem, failover, saga"
          aria-label="Search the lessons"
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <p role="status" className="vh">
          {found !== null && summarizeResults(found)}
        </p>
        {catalogue.length === 0 && <progress aria-label="Loading the lessons" />}
        {catalogue.length > 0 &&
          (found === null ? (
            <Browse groups={groups} open={destination?.open ?? []} />
          ) : (
            <SearchResults found={found} places={findPlaces(query)} />
          ))}
      </main>
      <Notice />
    </div>
  )
}

interface BrowseProps {
  readonly groups: readonly DeeperGroup[]
  /** The titles of the chapters whose "Go deeper" lists start open. */
  readonly open: readonly string[]
}

function Browse({ groups, open }: BrowseProps) {
  const renderDeeper = ({ title }: Chapter) => (
    <GoDeeper groups={groups.filter(({ chapter }) => chapter === title)} isOpen={open.includes(title)} />
  )
  return (
    <>
      <nav className="contents" aria-label="Contents">
        <a className="btn" href="#/gallery/own">
          Sandboxes
        </a>
        <a className="btn" href={glossaryLink()}>
          Glossary
        </a>
      </nav>
      <Course renderAfterChapter={renderDeeper}>
        <ProgressSummary />
      </Course>
      <Sandboxes />
    </>
  )
}
