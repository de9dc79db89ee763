// The course with the user's progress: Start or Continue, the first chapter as cards, and the others as lists.

import { ArrowRight, Code, Flag, Puzzle } from 'lucide-react'
import { CHAPTERS, type Chapter, CORE_LESSONS } from '../../../catalog/course.ts'
import { EXERCISES } from '../../../catalog/exercises.ts'
import { PUZZLES } from '../../../catalog/puzzles.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { PUZZLES_LINK, stockLink } from '../../../document/links/stockLink.ts'
import { Thumb } from '../../figures/thumbs/Thumb.tsx'
import { countOf, type Progress } from '../../state/progress/progress.ts'
import { useProgress } from '../progress/useProgress.ts'
import { DoneMark, LessonMark } from './marks.tsx'
import { capstoneStep, findStepToResume, isDone, listSteps, STEPS, type Step } from './steps.ts'
import './course.css'

interface Props {
  /** Shown below the chapters. */
  readonly children?: React.ReactNode
  readonly renderAfterChapter?: (chapter: Chapter) => React.ReactNode
}

export function Course({ children, renderAfterChapter }: Props) {
  const progress = useProgress()
  const next = findStepToResume(progress)
  return (
    <section className="course" aria-labelledby="group-course">
      <Header progress={progress} next={next} />
      <ol className="chapters">
        {CHAPTERS.map((chapter, index) => (
          <li key={chapter.title}>
            <h3>
              <span className="muted">{index + 1}.</span> {chapter.title}
            </h3>
            {index === 0 && <Cards chapter={chapter} progress={progress} />}
            <ol className="chapter-steps">
              {(index === 0 ? [capstoneStep(chapter.capstone)] : listSteps(chapter)).map((step) => (
                <li key={step.id}>
                  <a href={step.link} data-kind={step.kind} aria-current={step.id === next?.id && 'step'}>
                    <StepMark step={step} progress={progress} />
                    {step.title}
                  </a>
                </li>
              ))}
              <Puzzles chapter={chapter} />
              <Exercises chapter={chapter} progress={progress} />
            </ol>
            {renderAfterChapter?.(chapter)}
          </li>
        ))}
      </ol>
      {children}
    </section>
  )
}

function Header({ progress, next }: { progress: Progress; next: Step | null }) {
  const done = STEPS.filter((step) => isDone(step, progress)).length
  const lessons = countOf(progress, CORE_LESSONS)
  return (
    <header>
      <h2 id="group-course" tabIndex={-1}>
        The course
      </h2>
      <p className="soft">
        {`${lessons} of ${CORE_LESSONS.length} lessons, ${done - lessons} of ${CHAPTERS.length} puzzles and challenges`}
      </p>
      <div className="course-meter" aria-hidden>
        {STEPS.map((step) => (
          <span key={step.id} data-kind={step.kind} data-done={isDone(step, progress)} />
        ))}
      </div>
      {next === null ? (
        <p className="strong">Course complete</p>
      ) : (
        <a className="primary" href={next.link}>
          {done === 0 ? 'Start the course' : `Continue · ${next.title}`} <ArrowRight size={18} aria-hidden />
        </a>
      )}
    </header>
  )
}

function Cards({ chapter, progress }: { chapter: Chapter; progress: Progress }) {
  return (
    <nav className="chapter-cards" aria-label={chapter.title}>
      {chapter.lessons.map((id) => {
        const [name, question] = SYLLABUS.get(id) ?? [id]
        return (
          <a key={id} href={stockLink(id)}>
            <Thumb scenario={id} />
            <b>
              {progress.stories[id] !== undefined && <LessonMark outcome={progress.stories[id]} />}
              {name}
            </b>
            <p className="soft">{question}</p>
          </a>
        )
      })}
    </nav>
  )
}

function Puzzles({ chapter }: { chapter: Chapter }) {
  const count = PUZZLES.filter((each) => each.chapter === chapter.title).length
  if (count === 0) return null
  return (
    <li>
      <a href={`${PUZZLES_LINK}/${CHAPTERS.indexOf(chapter) + 1}`} className="soft" data-kind="puzzles">
        <Puzzle className="step-mark" size={18} aria-hidden />
        {`${count} puzzles`}
      </a>
    </li>
  )
}

/** Exercises are optional, so they do not count towards the course. */
function Exercises({ chapter, progress }: { chapter: Chapter; progress: Progress }) {
  return EXERCISES.filter((each) => each.chapter === chapter.title).map(({ id, title, blurb }) => (
    <li key={id}>
      <a href={stockLink(id)} className="soft" data-kind="exercise" title={blurb}>
        {progress.tasks?.includes(id) ? <DoneMark /> : <Code className="step-mark" size={18} aria-hidden />}
        {`Code: ${title}`}
      </a>
    </li>
  ))
}

function StepMark({ step, progress }: { step: Step; progress: Progress }) {
  if (step.kind === 'lesson') return <LessonMark outcome={progress.stories[step.id]} />
  return isDone(step, progress) ? <DoneMark /> : <Flag className="step-mark" size={18} aria-hidden />
}
