// The course list in the gallery: one line per course, with the user's progress. An expanded course lists its lessons.

import { useState } from 'react'
import { COURSES } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import type { Course } from '../../../kit/catalog/catalog.ts'
import { useStore } from '../../base/store.ts'
import { useScrollToHeading } from '../../state/hooks/useScrollToHeading.ts'
import { countOf } from '../../state/progress/progress.ts'
import { progressStore, updateProgress } from '../../state/progress/storage.ts'
import { OutcomeMark } from '../progress/OutcomeMark.tsx'
import { ProgressSummary } from '../progress/ProgressSummary.tsx'
import { courseLink, storiesOf } from './course.ts'
import './courses.css'

interface Props {
  readonly open: string | null
  readonly titles: ReadonlyMap<string, string>
}

export function Courses({ open, titles }: Props) {
  // Scroll only to a course named in the initial URL. A course that the user expands with a click is already in view.
  const [named] = useState(open)
  useScrollToHeading(named === null ? null : `course-${named}`)
  return (
    <section className="courses" aria-labelledby="group-courses">
      <header>
        <h2 id="group-courses" tabIndex={-1}>
          Courses
        </h2>
        <ProgressSummary />
      </header>
      <ul>
        {COURSES.map((course) => (
          <li key={course.id}>
            <Line course={course} isOpen={course.id === open} />
            {course.id === open && <Stories course={course} titles={titles} />}
          </li>
        ))}
      </ul>
    </section>
  )
}

function Line({ course, isOpen }: { course: Course; isOpen: boolean }) {
  const { progress } = useStore(progressStore)
  const stories = storiesOf(course)
  const done = countOf(progress, stories)
  return (
    <a
      id={`course-${course.id}`}
      className="course"
      href={isOpen ? '#/gallery' : courseLink(course.id)}
      aria-expanded={isOpen}
    >
      <b>{course.title}</b>
      <span className="soft">{course.says}</span>
      <span className="quiet">
        {done === 0 ? `${stories.length} lessons` : `${done} of ${stories.length}`}
      </span>
    </a>
  )
}

function Stories({ course, titles }: { course: Course; titles: Props['titles'] }) {
  const { stories: played } = useStore(progressStore).progress
  const enter = () => updateProgress((progress) => ({ ...progress, course: course.id }))
  return (
    <div className="course-parts">
      {course.parts.map(({ title, stories }) => (
        <section key={title}>
          <h3>{title}</h3>
          <ol>
            {stories.map((id) => (
              <li key={id}>
                <a href={stockLink(id)} onClick={enter}>
                  {played[id] !== undefined && <OutcomeMark outcome={played[id]} />}
                  {titles.get(id) ?? id}
                </a>
              </li>
            ))}
          </ol>
        </section>
      ))}
    </div>
  )
}
