// Where the families of generated questions stand in the course.

import type { FamilyCard } from '../kit/catalog/catalog.ts'
import { CHAPTERS, type Chapter } from './course.ts'
import { FAMILIES } from './index.ts'

/** The family whose question ends a lesson. */
export function findFamily(lesson: string): FamilyCard | undefined {
  return listTaught(lesson)[0] ?? FAMILIES.find(({ lessons }) => lessons.includes(lesson))
}

/** The families that a chapter teaches, in its order. */
export function listFamilies({ lessons }: Chapter): FamilyCard[] {
  return lessons.flatMap(listTaught)
}

function listTaught(lesson: string): FamilyCard[] {
  return FAMILIES.filter(({ lessons }) => lessons[0] === lesson)
}

export function findChapter(lesson: string): Chapter | undefined {
  return CHAPTERS.find(({ lessons }) => lessons.includes(lesson))
}
