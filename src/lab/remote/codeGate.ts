// Holds back the code in a link or a file until the user agrees to run it.

import type { LinkReadResult } from '../../document/links/link.ts'
import type { Tree } from '../session/tree.ts'

export interface HeldCode {
  readonly exercise: string
  /** The run's code first, then that of its other branches. */
  readonly sources: readonly string[]
}

export interface CodeGate {
  listTrusted(): readonly string[]
  /** Resolves to whether the code may run, or to null if the user has gone elsewhere. */
  review(held: HeldCode): Promise<boolean | null>
}

/** Code in `tree`, the open session, has passed the gate before. */
export function findHeldCode(
  reading: LinkReadResult,
  trusted: readonly string[],
  tree: Tree | null,
): HeldCode | null {
  const open = tree?.versions.flatMap(({ branches }) => listSources(branches)) ?? []
  const linked = listSources([reading, ...(reading.family?.branches ?? [])])
  const sources = [...new Set(linked)].filter((source) => !trusted.includes(source) && !open.includes(source))
  return sources.length === 0 ? null : { exercise: reading.document.scenario, sources }
}

function listSources(runs: readonly Pick<LinkReadResult, 'document'>[]): string[] {
  return runs.flatMap(({ document }) => document.code?.source ?? [])
}
