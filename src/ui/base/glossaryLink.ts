// Builds links to the glossary without importing its content.

/** `term` is the id of the term to show. */
export function glossaryLink(term: string | null = null): string {
  return term === null ? '#/glossary' : `#/glossary/${term}`
}
