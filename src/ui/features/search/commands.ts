// Matches commands to a query. It needs no catalog, so commands work before the rest of the search has loaded.

import type { Action } from '../../actions/action.ts'

function normalize(text: string): string {
  return text.normalize('NFD').replace(/\p{M}/gu, '').replaceAll('’', "'").toLowerCase()
}

function hasWords(text: string, query: string): boolean {
  return normalize(query)
    .trim()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

/** Returns the matching commands. Title matches rank first, so "cut n3 off" finds that exact command. */
export function findCommands(all: readonly Action[], query: string): readonly Action[] {
  const matches = all.filter(({ full, group, scope = '', id, also = '' }) =>
    hasWords(normalize(`${full} ${group} ${scope} ${id} ${also}`), query),
  )
  return [...new Set([...matches.filter(({ full }) => hasWords(normalize(full), query)), ...matches])]
}

/** Until the topics have loaded, a fault is listed only by its verb, so that "leader" and Enter does not cut it off. */
export function findCommandsAlone(all: readonly Action[], query: string): readonly Action[] {
  const verb = normalize(query).trim().split(' ')[0]!
  return findCommands(all, query).filter(
    ({ group, full }) => group !== 'Break' || normalize(full).startsWith(verb),
  )
}
