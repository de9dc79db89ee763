// Courses lead to every story, in an order in which each can be understood.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { COURSES } from '../../src/catalog/index.ts'
import { courseLink, parseCourseId, storiesOf } from '../../src/ui/features/courses/course.ts'
import { findCoursePosition } from '../../src/ui/features/courses/position.ts'
import { findStoryToResume } from '../../src/ui/features/courses/resume.ts'
import { routeOf } from '../../src/ui/state/hooks/useRoute.ts'
import { EMPTY_PROGRESS } from '../../src/ui/state/progress/progress.ts'
import { isStory } from '../isStory.ts'

const scenarios = SIMS.flatMap((sim) => sim.scenarios).filter(
  ({ isRetired, design }) => !isRetired && design === undefined,
)

test('every story is in a course, and courses name only stories', () => {
  const ids = scenarios.map(({ id }) => id)
  const taught = new Set(COURSES.flatMap(storiesOf))
  expect(scenarios.filter(isStory).filter(({ id }) => !taught.has(id))).toEqual([])
  expect([...taught].filter((id) => !ids.includes(id))).toEqual([])
})

test.each(COURSES.map((course) => [course.id, course] as const))(
  '%s: no story comes twice, and none before the one that it builds on',
  (_, course) => {
    const stories = storiesOf(course)
    expect(new Set(stories).size).toBe(stories.length)
    const early = scenarios.filter(({ id, after = id }) => stories.indexOf(id) < stories.indexOf(after))
    expect(early.filter(({ id }) => stories.includes(id)).map(({ id }) => id)).toEqual([])
  },
)

test('the week has seven days', () => {
  expect(COURSES.find(({ id }) => id === 'interview')?.parts).toHaveLength(7)
})

test('a story leads on in the course through which one came, else in its own', () => {
  const own = findCoursePosition(COURSES, 'raft/leader-dies', null)
  expect(own).toMatchObject({
    course: { id: 'consensus' },
    place: 2,
    before: 'raft/intro',
    after: 'raft/first-election',
  })
  const week = findCoursePosition(COURSES, 'raft/leader-dies', 'interview')
  expect(week).toMatchObject({ course: { id: 'interview' }, before: 'raft/intro' })
  expect(findCoursePosition(COURSES, 'raft/figure-8', 'interview')?.course.id).toBe('consensus')
  expect(findCoursePosition(COURSES, 'raft/stuck-leader', null)?.after).toBeNull()
  expect(findCoursePosition(COURSES, 'hashing/dead-node', null)).toBeNull()
})

test('who comes back goes on with what they have not played yet', () => {
  expect(findStoryToResume(COURSES, EMPTY_PROGRESS)).toBeNull()
  const stories = {
    'raft/intro': 'played',
    'raft/leader-dies': 'right',
    'raft/split-vote': 'played',
  } as const
  expect(findStoryToResume(COURSES, { course: null, stories })).toBe('raft/first-election')
  expect(findStoryToResume(COURSES, { course: 'interview', stories })).toBe('load/busy')
  const all = Object.fromEntries(scenarios.map(({ id }) => [id, 'played' as const]))
  expect(findStoryToResume(COURSES, { course: 'sharding', stories: all })).toBeNull()
})

test('a course has an address of its own in the gallery', () => {
  const route = routeOf(courseLink('sharding'))
  expect(route.page === 'gallery' && parseCourseId(route.system)).toBe('sharding')
  expect(parseCourseId('raft')).toBeNull()
  expect(parseCourseId(null)).toBeNull()
})
