// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'

// SKELETON: every story illustrates at least one glossary term.
export const catalog: Catalog = {
  // SKELETON: the chapter of the course that this system's lessons deepen.
  chapter: 'Replication and quorums',
  termStories: { 'data-loss': ['skeleton/power-cut'] },
}
