// The catalogs of all systems, discovered at build time. Import this only from lazily loaded parts of the page.

import type { Catalog } from '../kit/catalog/catalog.ts'
import { mergeGlossary, mergeSuccessors } from './merge.ts'
import { dataStructures } from './notSimulated/dataStructures.ts'
import { networking } from './notSimulated/networking.ts'
import { operations } from './notSimulated/operations.ts'
import { products } from './notSimulated/products.ts'
import { protocols } from './notSimulated/protocols.ts'
import { storage } from './notSimulated/storage.ts'
import type { Term } from './term.ts'

const BY_PATH = import.meta.glob<Catalog>(['../../sims/*/catalog.ts', '!../../sims/skeleton/*'], {
  import: 'catalog',
  eager: true,
})

export const CATALOGS: readonly Catalog[] = [
  ...Object.values(BY_PATH),
  { glossary: [storage, dataStructures, protocols, networking, operations, products] },
]
export const currentLessonId = mergeSuccessors(CATALOGS)
export const GLOSSARY = mergeGlossary(CATALOGS)
export const TERMS = GLOSSARY.flatMap(({ terms }) => terms)
export const FAMILIES = CATALOGS.flatMap(({ families = [] }) => families)

/** Lists the concepts that a product is built on. */
export function listConceptsOf({ uses }: Term): readonly Term[] {
  return uses.flatMap((id) => TERMS.find((term) => term.id === id) ?? [])
}

export const LESSON_TOPICS = Object.entries(BY_PATH)
  .flatMap(([path, { topic }]) =>
    topic === undefined ? [] : [{ ...topic, system: path.split('/').at(-2)! }],
  )
  .sort((a, b) => a.order - b.order)

/** Returns the title of the chapter that a lesson deepens. For a system's id, it is that system's main chapter. */
export function findChapterTitle(id: string): string | undefined {
  const { chapter, otherChapters = {} } = BY_PATH[`../../sims/${id.split('/')[0]}/catalog.ts`] ?? {}
  return Object.keys(otherChapters).find((title) => otherChapters[title]!.includes(id)) ?? chapter
}

export const SANDBOXES = LESSON_TOPICS.map(({ system, title, sandbox = title, sandboxId }) => ({
  id: sandboxId ?? `${system}/sandbox`,
  system,
  title: sandbox,
}))

export const PAIRS: readonly { readonly id: string; readonly title: string }[] = LESSON_TOPICS.flatMap(
  ({ system, pair }) => (pair === undefined ? [] : { id: `${system}/versus`, title: pair }),
)
