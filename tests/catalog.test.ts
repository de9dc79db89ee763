// A system joins the courses and the glossary from its own folder, without pulling its code into the page.

import { expect, test } from 'vitest'
import { listLessons } from '../dev/thumbnails/generate.ts'
import { catalog as skeleton } from '../sims/skeleton/catalog.ts'
import { SIMS } from '../src/app/registry.ts'
import { THUMBNAILS as CORE } from '../src/catalog/coreThumbnails.generated.ts'
import { CATALOGS, COURSES } from '../src/catalog/index.ts'
import { mergeCourses, mergeGlossary } from '../src/catalog/merge.ts'
import { THUMBNAILS as MORE } from '../src/catalog/moreThumbnails.generated.ts'

const SOURCES = import.meta.glob<string>(['../sims/*/catalog.ts', '../sims/*/catalog/*.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
})

test('a new system appends its story to an existing course and term', () => {
  const catalogs = [...CATALOGS, skeleton]
  const course = mergeCourses(catalogs).find(({ id }) => id === 'replication')
  expect(course?.parts.at(-1)?.stories).toEqual(['skeleton/power-cut'])
  const terms = mergeGlossary(catalogs).flatMap(({ terms }) => terms)
  expect(terms.find(({ id }) => id === 'data-loss')?.stories.at(-1)).toBe('skeleton/power-cut')
})

test('a misspelled course or term id is an error', () => {
  const catalogs = [...CATALOGS, { courseParts: { shardign: [] }, termStories: { sage: [] } }]
  expect(() => mergeCourses(catalogs)).toThrow(/Unknown course "shardign".*sharding/)
  expect(() => mergeGlossary(catalogs)).toThrow(/Unknown term "sage".*saga/)
})

test('the course ids in released links and stored progress exist once each, in order', () => {
  const released = 'consensus running-raft replication sharding transactions messaging load interview'.split(
    ' ',
  )
  expect(COURSES.map(({ id }) => id).filter((id) => released.includes(id))).toEqual(released)
})

test('every lesson has a thumbnail; `npm run rewrite` generates them', () => {
  expect(Object.keys({ ...CORE, ...MORE }).sort()).toEqual(
    listLessons(SIMS)
      .map(({ id }) => id)
      .sort(),
  )
})

test('catalogs import no simulation code', () => {
  const imports = Object.values(SOURCES).flatMap(
    (text) => text.match(/^import (?!type )[^']*'[^']+'/gm) ?? [],
  )
  expect(imports.length).toBeGreaterThan(SIMS.length)
  expect(imports.filter((line) => !/\/catalog(\/\w+)?\.ts'$/.test(line))).toEqual([])
})
