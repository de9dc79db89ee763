// Builds links to the glossary without importing its content.

export function glossaryLink(term: string | null = null): string {
  return term === null ? '#/glossary' : `#/glossary/${term}`
}
