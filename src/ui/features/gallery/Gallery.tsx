// The lesson catalog: search first, then topics, courses and the user's own runs.

import { useState } from 'react'
import { COURSES } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import type { GallerySection } from '../../../lab/session/state.ts'
import { Notice } from '../../actions/Notice.tsx'
import { glossaryLink } from '../../base/glossaryLink.ts'
import { useStore } from '../../base/store.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { useScrollToHeading } from '../../state/hooks/useScrollToHeading.ts'
import { progressStore } from '../../state/progress/storage.ts'
import { Courses } from '../courses/Courses.tsx'
import { parseCourseId } from '../courses/course.ts'
import { findStoryToResume } from '../courses/resume.ts'
import { AppearanceButton } from '../header/AppearanceButton.tsx'
import { PageBar } from '../header/PageBar.tsx'
import { MyRunsSection } from '../shelf/MyRunsSection.tsx'
import { searchGallery, withoutSandboxes } from './galleryFilter.ts'
import { Lessons } from './Lessons.tsx'
import { SearchResults, summarizeResults } from './SearchResults.tsx'
import { groupByTopic, type TopicSection } from './topics.ts'
import './gallery.css'

/** `system` is the section to scroll to or the course to open. If it is null, the page starts at the top. */
export function Gallery({ system }: { readonly system: string | null }) {
  const catalogue = withoutSandboxes(useCatalogue())
  const [query, setQuery] = useState('')
  const found = query.trim() === '' ? null : searchGallery(catalogue, query)
  const course = parseCourseId(system)
  useScrollToHeading(system === null || course !== null ? null : `group-${system}`, catalogue.length > 0)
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
            <Browse catalogue={catalogue} course={course} />
          ) : (
            <SearchResults found={found} />
          ))}
      </main>
      <Notice />
    </div>
  )
}

function Browse({ catalogue, course }: { catalogue: readonly GallerySection[]; course: string | null }) {
  const topics = groupByTopic(catalogue)
  const titles = new Map(catalogue.flatMap(({ scenarios }) => scenarios.map(({ id, title }) => [id, title])))
  const next = findStoryToResume(COURSES, useStore(progressStore).progress)
  const sections = [...topics, { id: 'courses', title: 'Courses' }, { id: 'own', title: 'My runs' }]
  return (
    <>
      <nav className="contents" aria-label="Topics">
        {sections.map(({ id, title }) => (
          <a key={id} className="btn" href={`#/gallery/${id}`}>
            {title}
          </a>
        ))}
        <a className="btn" href="#/diagnose">
          Diagnose an incident
        </a>
        <a className="btn" href={glossaryLink()}>
          Glossary
        </a>
      </nav>
      {next !== null && (
        <p className="resume">
          Continue with <a href={stockLink(next)}>{titles.get(next)}</a>
        </p>
      )}
      {topics.map((topic) => (
        <Topic key={topic.id} {...topic} />
      ))}
      <Courses open={course} titles={titles} />
      <MyRunsSection />
    </>
  )
}

function Topic({ id, title, question, core, more }: TopicSection) {
  return (
    <section className="group" aria-labelledby={`group-${id}`}>
      <header>
        <h2 id={`group-${id}`} tabIndex={-1}>
          {title}
        </h2>
        <p className="soft">{question}</p>
      </header>
      <Lessons cards={core} />
      {more.length > 0 && (
        <details>
          <summary>More ({more.length})</summary>
          <Lessons cards={more} isCompact />
        </details>
      )}
    </section>
  )
}
