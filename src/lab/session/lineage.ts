// Traces a run back through the undo history. Loaded on first use.

import type { RunDocument } from '../../document/document.ts'
import { START_OVER, type Tree } from './tree.ts'

/** Lists the current run and those from which it was edited. The last is the one that was opened. */
export function listLineage({ versions, at, current }: Tree): RunDocument[] {
  const lineage: RunDocument[] = []
  let branch = current
  for (let index = at; index >= 0; index--) {
    const { branches, title, of, before, after } = versions[index]!
    if (index > 0 && (of === null || after?.branch !== branch)) continue
    const document = branches.find(({ id }) => id === branch)?.document
    if (document !== undefined) lineage.push(document)
    if (before === null || title === START_OVER) break
    branch = before.branch
  }
  return lineage
}
