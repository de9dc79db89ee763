// Finds the products that a label names.

import type { Kind } from '../kinds.ts'
import { canServeAs, PRODUCTS } from './catalog.ts'
import type { Product, ProductRole } from './family.ts'

const MAX_PHRASE_WORDS = 4

/** The product that a label names, if it fits the role: a "Kafka consumer" is a service, so it is not Kafka. */
export function findNamedProduct(label: string, role: Kind | ProductRole | 'note'): Product | undefined {
  return listNamedProducts(label).find((product) =>
    product.family.role === undefined ? canServeAs(product, role as Kind) : product.family.role === role,
  )
}

/** Lists the named products in the table's order. Case, spacing, plurals and numbering do not matter. */
export function listNamedProducts(label: string): Product[] {
  const camelCaseSplit = label.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
  const phrases = new Set([label, camelCaseSplit].flatMap(listPhrases))
  return PRODUCTS.filter(({ names }) => names.some((name) => phrases.has(name) || phrases.has(`${name}s`)))
}

/** Every run of words, joined without spaces: "Cloud Run" gives "cloud", "cloudrun" and "run". */
function listPhrases(text: string): string[] {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  const phrases = words.flatMap((word, at) => {
    // A single letter numbers a component: "d-db" is not DDB.
    const longest = word.length === 1 ? 1 : MAX_PHRASE_WORDS
    return Array.from({ length: longest }, (_, more) => words.slice(at, at + more + 1).join(''))
  })
  return [...phrases, ...phrases.map((phrase) => phrase.replace(/\d+$/, ''))]
}
