// Where the end of a lesson leads. It is loaded lazily, together with the catalog.

import { useEffect } from 'react'
import { findFamily } from '../../../catalog/families.ts'
import { currentLessonId } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { roundLink } from '../../state/study/address.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

/** A retired lesson leads to its successor, a core lesson to its question, and any other to the list of lessons. */
function findNext(id: string): { readonly link: string; readonly label: string } {
  const successor = currentLessonId(id)
  if (successor !== id) return { link: stockLink(successor), label: 'Open the new lesson' }
  if (findFamily(id)) return { link: roundLink({ kind: 'lesson', lesson: id }), label: 'One question' }
  return { link: `#/gallery/${id}`, label: 'All lessons' }
}

export function findNextLessonLink(storyId: string): string {
  return findNext(storyId).link
}

export function NextLessonLabel() {
  const id = useLabPart(({ scenario }) => scenario.id)
  const workspace = useWorkspace()
  useEffect(() => {
    const family = findFamily(id)
    if (family)
      void import('../../state/study/prepare.ts').then(({ prepareQuestion }) =>
        prepareQuestion(workspace, family.id),
      )
  }, [workspace, id])
  return <span>{findNext(id).label}</span>
}
