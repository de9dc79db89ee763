// Where the end of a lesson leads. It is loaded lazily, together with the catalog.

import { currentLessonId } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { useLabPart } from '../../state/workspace.ts'
import { findStepAfter } from '../course/steps.ts'

/** A retired lesson leads to its successor, a core lesson to the next step, and any other to the appendix. */
function findNext(id: string): { readonly link: string; readonly label: string } {
  const successor = currentLessonId(id)
  if (successor !== id) return { link: stockLink(successor), label: 'Open the new lesson' }
  const step = findStepAfter(id)
  if (step === null) return { link: `#/gallery/${id.split('/')[0]}`, label: 'All lessons' }
  return { link: step.link, label: step.kind === 'lesson' ? 'Next lesson' : `Chapter ${step.kind}` }
}

export function findNextLessonLink(storyId: string): string {
  return findNext(storyId).link
}

export function NextLessonLabel() {
  const id = useLabPart(({ scenario }) => scenario.id)
  return <span>{findNext(id).label}</span>
}
