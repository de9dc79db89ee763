// A system joins the Learn page and the glossary from its own folder, without pulling its code into the page.

import { expect, test } from 'vitest'
import { listLessons } from '../dev/thumbnails/generate.ts'
import { catalog as skeleton } from '../sims/skeleton/catalog.ts'
import { SIMS } from '../src/app/registry.ts'
import { THUMBNAILS as CORE } from '../src/catalog/coreThumbnails.generated.ts'
import { CATALOGS } from '../src/catalog/index.ts'
import { mergeGlossary } from '../src/catalog/merge.ts'
import { THUMBNAILS as MORE } from '../src/catalog/moreThumbnails.generated.ts'

const SOURCES = import.meta.glob<string>(['../sims/*/catalog.ts', '../sims/*/catalog/*.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
})

test('a new system appends its story to an existing term', () => {
  const catalogs = [...CATALOGS, skeleton]
  const terms = mergeGlossary(catalogs).flatMap(({ terms }) => terms)
  expect(terms.find(({ id }) => id === 'data-loss')?.stories.at(-1)).toBe('skeleton/power-cut')
})

test('a misspelled term id is an error', () => {
  const catalogs = [...CATALOGS, { termStories: { sage: [] } }]
  expect(() => mergeGlossary(catalogs)).toThrow(/Unknown term "sage".*saga/)
})

test('a term links to the latest successor of a retired lesson, once', () => {
  const successors = { 'a/old': 'a/new', 'a/new': 'a/newest' }
  const terms = [{ names: 'x', says: '', also: '', stories: 'a: old, other, newest' }]
  const [topic] = mergeGlossary([{ successors, glossary: [{ title: '', order: 0, terms }] }])
  expect(topic?.terms[0]?.stories).toEqual(['a/newest', 'a/other'])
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
  expect(Object.keys(SOURCES).length).toBeGreaterThan(SIMS.length)
  expect(imports).toContain("import { glossary } from './catalog/glossary.ts'")
  expect(imports.filter((line) => !/\/catalog(\/\w+)?\.ts'$/.test(line))).toEqual([])
})
