// A glossary term, parsed from its definition in a catalog.

import type { TermDefinition } from '../kit/catalog/catalog.ts'

export interface Term {
  /** The id used in URLs, such as `hot-key`. */
  readonly id: string
  readonly title: string
  readonly names: readonly string[]
  readonly also: readonly string[]
  readonly says: string
  /** Ids of the scenarios that illustrate the term. */
  readonly stories: readonly string[]
  /** Ids of the terms that a product is built on. */
  readonly uses: readonly string[]
}

export function parseTerm({ names, says, also, stories = '', uses = '' }: TermDefinition): Term {
  const [first = ''] = splitList(names)
  return {
    id: first
      .replace(/ \(.*/, '')
      .toLowerCase()
      .replaceAll(/[^a-z0-9]+/g, '-'),
    // Names such as gRPC keep their case.
    title: /^.[A-Z]/.test(names) ? names : names.charAt(0).toUpperCase() + names.slice(1),
    names: splitList(names),
    also: splitList(also),
    says,
    stories: stories.split('; ').flatMap(parseStories),
    uses: splitList(uses),
  }
}

export function isSimulated({ stories }: Term): boolean {
  return stories.length > 0
}

/** Expands a list such as `replication: cap, conflict` to scenario ids. */
function parseStories(text: string): readonly string[] {
  const [system = '', names = ''] = text.split(': ')
  return splitList(names).map((name) => `${system}/${name}`)
}

function splitList(text: string): readonly string[] {
  return text.split(', ').filter(Boolean)
}
