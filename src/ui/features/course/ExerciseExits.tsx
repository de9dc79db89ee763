// The ways out of a puzzle or challenge: skipping a chapter's capstone, and what follows a solution.

import { useEffect } from 'react'
import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import { useStore } from '../../base/store.ts'
import { recordSolved, studyStore } from '../../state/study/storage.ts'
import { useLabPart } from '../../state/workspace.ts'
import { COURSE_LINK, findStepAfter, STEPS } from './steps.ts'
import './exerciseExits.css'

/** Returns the id of the capstone that is open, or null. Interview candidates are not taking the course. */
export function useCapstone(): string | null {
  return useLabPart(({ scenario, task, isHanded }) => {
    const id = task === null ? scenario.id : `${scenario.id}:${task}`
    return !isHanded && STEPS.some((step) => step.kind !== 'lesson' && step.id === id) ? id : null
  })
}

export function SkipChapter() {
  return <NextChapterLink look="btn" label="Skip to the next chapter" />
}

/** Records that the open exercise is solved, and links to the day's plan or else to the next chapter. */
export function Solved() {
  useRecordSolved()
  const isHanded = useLabPart((state) => state.isHanded)
  const hasPlan = useStore(studyStore).study.plan !== null
  if (!hasPlan || isHanded) return <NextChapterLink look="primary" label="Next chapter" />
  return (
    <a className="exercise-exit primary" href={PRACTICE_LINK}>
      Back to Today
    </a>
  )
}

function useRecordSolved(): void {
  const capstone = useCapstone()
  const id = useLabPart(({ scenario, task, isHanded }) =>
    task === null && !isHanded ? scenario.id : capstone,
  )
  useEffect(() => {
    if (id !== null) recordSolved(id)
  }, [id])
}

function NextChapterLink({ look, label }: { readonly look: 'primary' | 'btn'; readonly label: string }) {
  const capstone = useCapstone()
  if (capstone === null) return null
  const next = findStepAfter(capstone)
  return (
    <a className={`exercise-exit ${look}`} href={next?.link ?? COURSE_LINK}>
      {next === null ? 'Back to the course' : label}
    </a>
  )
}
