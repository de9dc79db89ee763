// The link from a chapter's capstone to the next chapter, or from any solved exercise to the day's plan. It also records a solved capstone or challenge.

import { useEffect } from 'react'
import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import { useStore } from '../../base/store.ts'
import { recordSolved, studyStore } from '../../state/study/storage.ts'
import { useLabPart } from '../../state/workspace.ts'
import { COURSE_LINK, findStepAfter, STEPS } from './steps.ts'
import './nextChapter.css'

/** Returns the id of the capstone that is open, or null. Interview candidates are not taking the course. */
export function useCapstone(): string | null {
  return useLabPart(({ scenario, task, isHanded }) => {
    const id = task === null ? scenario.id : `${scenario.id}:${task}`
    return !isHanded && STEPS.some((step) => step.kind !== 'lesson' && step.id === id) ? id : null
  })
}

export function NextChapter({ isSolved = false }: { readonly isSolved?: boolean }) {
  const id = useCapstone()
  const solved = useLabPart(({ scenario, task, isHanded }) => (task === null && !isHanded ? scenario.id : id))
  useEffect(() => {
    if (isSolved && solved !== null) recordSolved(solved)
  }, [solved, isSolved])
  const isHanded = useLabPart((state) => state.isHanded)
  const hasPlan = useStore(studyStore).study.plan !== null
  if (isSolved && hasPlan && !isHanded)
    return (
      <a className="next-chapter primary" href={PRACTICE_LINK}>
        Back to Today
      </a>
    )
  if (id === null) return null
  const next = findStepAfter(id)
  const label = isSolved ? 'Next chapter' : 'Skip to the next chapter'
  return (
    <a className={`next-chapter ${isSolved ? 'primary' : 'btn'}`} href={next?.link ?? COURSE_LINK}>
      {next === null ? 'Back to the course' : label}
    </a>
  )
}
