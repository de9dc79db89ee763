// Chooses the puzzles, challenges and mock interviews that use what the learner has studied.

import { least } from 'd3-array'
import { CHALLENGE_TITLES } from '../../../catalog/challenges.ts'
import { CHAPTERS } from '../../../catalog/course.ts'
import { findChapter } from '../../../catalog/families.ts'
import { PUZZLES } from '../../../catalog/puzzles.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { puzzleLink, stockLink } from '../../../document/links/stockLink.ts'
import { GUIDED_CHALLENGES, interviewLink, isGuided } from '../../state/interview/address.ts'
import { type Assignment, MINUTES } from './item.ts'
import type { Morning } from './morning.ts'

/** Longer puzzles are about a protocol's internals, which interviews do not ask for. */
const MAX_PAR = 5
const FULL_MOCK_MINUTES = 45

interface Candidate {
  readonly item: Assignment
  /** 0 if it uses today's lessons, 1 if it follows up on a miss, 2 for other challenges, and 3 for other puzzles. */
  readonly rank: number
}

/** Best first. `lessons` are today's. Exercises of equal rank take turns, so that a hard one does not block the plan. */
export function listExercises(morning: Morning, lessons: readonly string[]): Assignment[] {
  const candidates = [
    ...listChallenges(morning, lessons),
    ...listPuzzles(morning, lessons),
    ...listFurtherChallenges(morning),
  ]
  return [0, 1, 2, 3].flatMap((rank) => {
    const same = candidates.filter((each) => each.rank === rank).map(({ item }) => item)
    const turn = rank === 0 ? 0 : morning.today % same.length
    return [...same.slice(turn), ...same.slice(0, turn)]
  })
}

function isStudied({ finished, optional }: Morning, lessons: readonly string[], id: string): boolean {
  return finished.has(id) || lessons.includes(id) || optional.has(findChapter(id)!)
}

function listPuzzles(morning: Morning, lessons: readonly string[]): Candidate[] {
  return PUZZLES.flatMap(({ scenario, id: name, title, par, lesson }): Candidate | [] => {
    const id = `${scenario}:${name}`
    if (
      par > MAX_PAR ||
      morning.finished.has(id) ||
      !(morning.finished.has(lesson) || lessons.includes(lesson))
    )
      return []
    const missed = morning.topics.find(({ family, miss }) => miss && family.lessons.includes(lesson))
    const reason = missed
      ? ({ kind: 'missed', topic: missed.family.title, miss: missed.miss! } as const)
      : ({ kind: 'applies', title: SYLLABUS.get(lesson)![0] } as const)
    return {
      item: { kind: 'puzzle', id, title, link: puzzleLink(scenario, name), minutes: MINUTES.puzzle, reason },
      rank: lessons.includes(lesson) ? 0 : missed ? 1 : 3,
    }
  })
}

/** A chapter's challenge opens after half of its lessons, because a short plan never has the rest. */
function listChallenges(morning: Morning, lessons: readonly string[]): Candidate[] {
  return CHAPTERS.flatMap((chapter): Candidate | [] => {
    const { scenario: id, title, puzzle, replaces = id } = chapter.capstone
    const studied = chapter.lessons.filter((lesson) => isStudied(morning, lessons, lesson))
    const isSolved = morning.finished.has(id) || morning.finished.has(replaces)
    if (puzzle !== undefined || isSolved || studied.length < chapter.lessons.length / 2) return []
    const reason = { kind: 'applies', title: chapter.title } as const
    return {
      item: { kind: 'challenge', id, title, link: stockLink(id), minutes: MINUTES.challenge, reason },
      rank: studied.some((lesson) => lessons.includes(lesson)) ? 0 : 2,
    }
  })
}

/** The challenges outside the course draw on all of it. Those with a mock interview are saved for that. */
function listFurtherChallenges({ isAdvanced, lessonDays, finished }: Morning): Candidate[] {
  if (!isAdvanced && lessonDays > 0) return []
  const isCapstone = (id: string) => CHAPTERS.some(({ capstone }) => capstone.scenario === id)
  return Object.entries(CHALLENGE_TITLES)
    .filter(([id]) => !finished.has(id) && !isCapstone(id) && !isGuided(id))
    .map(([id, title]) => ({
      item: { kind: 'challenge', id, title, link: stockLink(id), minutes: MINUTES.challenge },
      rank: 2,
    }))
}

/** The mock interview that the learner took longest ago, at full length if `minutes` allow. */
export function chooseMock({ mocks }: Morning, minutes: number): Assignment {
  const id = least(GUIDED_CHALLENGES, (each) => mocks.lastIndexOf(each))!
  const length = minutes >= FULL_MOCK_MINUTES ? FULL_MOCK_MINUTES : MINUTES.mock
  return { kind: 'mock', id, title: CHALLENGE_TITLES[id]!, link: interviewLink(id), minutes: length }
}
