// Filters and orders the palette's entries.

import type { Action } from '../../actions/action.ts'

/** The lesson that introduces the glossary term in the query. */
export interface MainLesson {
  readonly actionId: string
  readonly isMisspelled: boolean
}

function searchedText({ full, group, scope = '', id, also = '' }: Action): string {
  return `${full} ${group} ${scope} ${id} ${also}`
}

function normalizeForSearch(text: string): string {
  return text.normalize('NFD').replace(/\p{M}/gu, '').replaceAll('’', "'").toLowerCase()
}

/**
 * Returns the matching actions. Actions whose title contains every query word rank first, so "cut n3 off" finds that
 * exact command.
 */
export function rankActions(all: readonly Action[], typed: string, lesson?: MainLesson): readonly Action[] {
  const words = normalizeForSearch(typed).trim().split(/\s+/)
  const hasWords = (text: string | readonly string[]) => words.every((word) => text.includes(word))
  const matches = all.filter((action) => hasWords(normalizeForSearch(searchedText(action))))
  const named = matches.filter(({ full }) => hasWords(normalizeForSearch(full)))
  const main = all.filter(({ id }) => id === lesson?.actionId)
  // A query such as "crash" matches both a command and a glossary term. Rank the command ahead of the lesson that
  // teaches the term.
  const ahead =
    lesson === undefined || lesson.isMisspelled
      ? named
      : named.filter(
          ({ id, full }) =>
            !/^(open|term)\./.test(id) && hasWords(normalizeForSearch(full).split(/[^\w'-]+/)),
        )
  return [...new Set([...ahead, ...main, ...named, ...matches])]
}
