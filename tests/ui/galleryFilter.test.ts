// Looking for stories in the gallery: by the words in them, and by the terms that they show.

import { expect, test } from 'vitest'
import type { GallerySection, ScenarioCard, SimCard } from '../../src/lab/session/state.ts'
import { findMatchingLessons, searchGallery } from '../../src/ui/features/gallery/galleryFilter.ts'

const card = (id: string, title: string, blurb: string) =>
  ({ id, title, blurb, question: '' }) as ScenarioCard
const shelf = (title: string, scenarios: readonly ScenarioCard[]): GallerySection => ({
  sim: { title } as SimCard,
  scenarios,
})
const SHELVES = [
  shelf('Consensus', [card('raft/leader-dies', 'Does a write survive?', 'Kill the leader')]),
  shelf('Transactions', [
    card('transactions/deadlock', 'Why does nobody go on?', 'Two transfers lock crosswise'),
    card('transactions/last-seat', 'Who gets the last seat?', 'A saga and a seat'),
  ]),
]

function idsFor(sought: string): readonly string[] {
  return findMatchingLessons(SHELVES, sought).flatMap(({ scenarios }) => scenarios.map(({ id }) => id))
}

test.each([
  ['', ['raft/leader-dies', 'transactions/deadlock', 'transactions/last-seat']],
  ['  ', ['raft/leader-dies', 'transactions/deadlock', 'transactions/last-seat']],
  ['LAST', ['transactions/last-seat']],
  ['seat last', ['transactions/last-seat']],
  ['transac', ['transactions/deadlock', 'transactions/last-seat']],
  ['leader-dies', ['raft/leader-dies']],
  ['leader saga', []],
  ['transfer', ['transactions/deadlock']],
  ['seats', ['transactions/last-seat']],
  ['rite', []],
])('“%s” finds %j', (sought, ids) => {
  expect(idsFor(sought)).toEqual(ids)
})

test('a system without a match is not shown', () => {
  expect(findMatchingLessons(SHELVES, 'saga').map(({ sim }) => sim.title)).toEqual(['Transactions'])
})

const idsOf = (scenarios: readonly ScenarioCard[]) => scenarios.map(({ id }) => id)

test('a term comes with its stories, and others with the word after them', () => {
  const { answers, rest } = searchGallery(SHELVES, 'overselling')
  expect(answers.map(({ term, stories }) => [term.id, idsOf(stories)])).toEqual([
    ['overselling', ['transactions/last-seat']],
  ])
  expect(rest).toEqual([])
  const saga = searchGallery(SHELVES, 'deadlocks')
  expect(saga.answers.map(({ stories }) => idsOf(stories))).toEqual([['transactions/deadlock']])
  expect(saga.rest).toEqual([])
})

test('where the words stand in a story, no term is guessed', () => {
  const { answers, rest } = searchGallery(SHELVES, 'a saga and a seat')
  expect(answers).toEqual([])
  expect(rest.flatMap(({ scenarios }) => idsOf(scenarios))).toEqual(['transactions/last-seat'])
})

test('while it is unclear which term is meant, two are told and the others named', () => {
  const { answers, others } = searchGallery(SHELVES, 'rep')
  expect(answers).toHaveLength(2)
  expect(others.length).toBeGreaterThan(3)
})
