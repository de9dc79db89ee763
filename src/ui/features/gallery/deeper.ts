// Sorts the lessons outside the course into its chapters, and finds what an address on the Learn page opens.

import { CORE_LESSONS } from '../../../catalog/course.ts'
import { findChapterTitle, LESSON_TOPICS } from '../../../catalog/index.ts'
import { isSandboxId, SHOP_SCENARIO } from '../../../document/links/stockLink.ts'
import type { GallerySection, ScenarioCard } from '../../../lab/session/state.ts'

/** One system's part of a chapter's "Go deeper" list. */
export interface DeeperGroup {
  /** The id of its heading. */
  readonly id: string
  /** The chapter's title. */
  readonly chapter: string
  readonly system: string
  readonly title: string
  readonly lessons: readonly ScenarioCard[]
  /** Short runs that each show one implementation bug. */
  readonly traps: readonly ScenarioCard[]
}

export interface Destination {
  /** The id of the heading to scroll to. */
  readonly heading: string
  /** The titles of the chapters whose lists are open. */
  readonly open: readonly string[]
}

/** Other systems' rule demos are reached from their switches and by search. */
const SYSTEM_WITH_TRAPS = 'raft'

/** Links to former courses open the course, unless none of their lessons is in it. */
const FORMER_COURSES: ReadonlyMap<string, string> = new Map([
  ['course/running-raft', 'raft'],
  ['courses', 'course'],
])

export function listDeeperGroups(catalogue: readonly GallerySection[]): readonly DeeperGroup[] {
  const systems = new Set([
    ...LESSON_TOPICS.map(({ system }) => system),
    ...catalogue.map(({ sim }) => sim.id),
  ])
  return [...systems].flatMap((id) => catalogue.filter(({ sim }) => sim.id === id).flatMap(splitByChapter))
}

function splitByChapter({ sim, scenarios }: GallerySection): readonly DeeperGroup[] {
  const title = LESSON_TOPICS.find(({ system }) => system === sim.id)?.title ?? sim.title
  const cards = scenarios.filter(isDeeper)
  const chapterOf = ({ id }: ScenarioCard) => findChapterTitle(id) ?? ''
  return [...new Set(cards.map(chapterOf))].map((chapter, index) => {
    const own = cards.filter((card) => chapterOf(card) === chapter)
    return {
      id: `deeper-${sim.id}-${index}`,
      chapter,
      system: sim.id,
      title,
      lessons: own.filter(({ showsRule }) => showsRule === undefined),
      traps: own.filter(({ showsRule }) => showsRule !== undefined),
    }
  })
}

function isDeeper({ id, sim, design, showsRule }: ScenarioCard): boolean {
  const isLesson = design === null && !isSandboxId(id) && !id.endsWith('/own') && id !== SHOP_SCENARIO
  return isLesson && !CORE_LESSONS.includes(id) && (showsRule === undefined || sim === SYSTEM_WITH_TRAPS)
}

/** Resolves `#/gallery/<place>`, where the place is a section of the page, a system or a lesson. */
export function findDestination(groups: readonly DeeperGroup[], address: string): Destination {
  const place = FORMER_COURSES.get(address) ?? address
  const [section = ''] = place.split('/')
  const chapter = findChapterTitle(place)
  const own = groups.filter(({ system }) => system === section || section === 'appendix')
  // A system whose lessons are all in the course leads to the list of their chapter.
  const target = [...own, ...groups].find((group) => group.chapter === chapter) ?? own[0]
  if (target === undefined) return { heading: `group-${section}`, open: [] }
  return { heading: target.id, open: [...new Set([target, ...own].map((group) => group.chapter))] }
}
