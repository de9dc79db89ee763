// Every lesson outside the course is listed under a chapter, and the Learn page's addresses open the right list.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { CHAPTERS, CORE_LESSONS } from '../../src/catalog/course.ts'
import { CATALOGS } from '../../src/catalog/index.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { findDestination, listDeeperGroups } from '../../src/ui/features/gallery/deeper.ts'

const catalogue = await createLocalLab(SIMS).gallery()
const groups = listDeeperGroups(catalogue)
const TITLES = CHAPTERS.map(({ title }) => title)

test('every lesson is listed once, in a chapter or its "Go deeper" list; set `chapter` in its catalog', () => {
  const lessons = catalogue
    .flatMap(({ scenarios }) => scenarios)
    .filter(({ id, design, showsRule }) => !design && !showsRule && !/\/(own|shop|sandbox(-\d+)?)$/.test(id))
  const deeper = groups.filter(({ chapter }) => TITLES.includes(chapter)).flatMap((group) => group.lessons)
  expect([...CORE_LESSONS, ...deeper.map(({ id }) => id)].sort()).toEqual(lessons.map(({ id }) => id).sort())
})

test('a catalog moves only listed lessons to another chapter, each once', () => {
  const moved = CATALOGS.flatMap(({ otherChapters = {} }) => Object.values(otherChapters).flat())
  const listed = groups.flatMap(({ lessons }) => lessons.map(({ id }) => id))
  expect(moved.toSorted()).toEqual(listed.filter((id) => moved.includes(id)).sort())
})

test('only Raft lists implementation traps, even if another system has a rule demo', () => {
  const [trap] = groups.flatMap(({ traps }) => traps)
  const withDemos = catalogue.map(({ sim, scenarios }) => ({
    sim,
    scenarios: sim.id === 'raft' ? scenarios : [...scenarios, { ...trap!, id: `${sim.id}/x`, sim: sim.id }],
  }))
  expect(listDeeperGroups(withDemos).filter(({ traps }) => traps.length > 0)).toMatchObject([
    { system: 'raft', chapter: 'Consensus and coordination', traps: { length: 19 } },
  ])
})

test.each([
  ['courses', 'course'],
  ['course', 'course'],
  ['course/interview', 'course'],
  ['course/sharding', 'course'],
  ['own', 'own'],
])('#/gallery/%s opens the section "%s"', (place, id) => {
  expect(findDestination(groups, place)).toEqual({ heading: `group-${id}`, open: [] })
})

test.each([
  ['course/running-raft', 'raft', 'Consensus and coordination'],
  ['gossip', 'gossip', 'Consensus and coordination'],
  ['quorum', 'quorum', 'Replication and quorums'],
  ['load', 'load', 'Load and overload'],
  ['load/cold-cache', 'load', 'Caching and sharding'],
])('#/gallery/%s scrolls to the lessons of %s under "%s"', (place, system, chapter) => {
  const { heading, open } = findDestination(groups, place)
  expect(open).toContain(chapter)
  expect(groups.find(({ id }) => id === heading)).toMatchObject({ system, chapter })
})

test('a system without further lessons opens the list of its chapter', () => {
  expect(findDestination(groups, 'kafka').open).toEqual(['Events and messaging'])
})

test('a system opens every list that has its lessons, and the former appendix opens all', () => {
  for (const { system, chapter } of groups) {
    expect(findDestination(groups, system).open).toContain(chapter)
    expect(findDestination(groups, 'appendix').open).toContain(chapter)
  }
  expect(findDestination(groups, 'paxos').open).toHaveLength(1)
})
