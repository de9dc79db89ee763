// The user's progress through the stories, as plain data: merging, serializing and parsing. Parsing accepts any input
// and drops invalid entries.

/** How a story ended: with a correct prediction, with an incorrect prediction, or without a prediction. */
export type Outcome = 'right' | 'wrong' | 'played'

export interface Progress {
  /** Written by releases that had several courses. It is preserved, but has no effect. */
  readonly course: string | null
  /** Keyed by scenario id. */
  readonly stories: Readonly<Record<string, Outcome>>
  /** The ids of the solved puzzles, challenges and code exercises. */
  readonly tasks?: readonly string[]
}

export const EMPTY_PROGRESS: Progress = { course: null, stories: {} }

const VERSION = 1
const OUTCOMES: readonly unknown[] = ['right', 'wrong', 'played'] satisfies readonly Outcome[]

/** Newer outcomes win, except that skipping the question on a later visit does not erase an earlier answer. */
export function merge(older: Progress, newer: Progress): Progress {
  const stories = { ...older.stories }
  for (const [id, outcome] of Object.entries(newer.stories))
    if (outcome !== 'played' || stories[id] === undefined) stories[id] = outcome
  const tasks = [...new Set([...(older.tasks ?? []), ...(newer.tasks ?? [])])]
  return { course: newer.course ?? older.course, stories, ...(tasks.length > 0 && { tasks }) }
}

export function recordOutcome(progress: Progress, id: string, outcome: Outcome): Progress {
  return merge(progress, { course: null, stories: { [id]: outcome } })
}

export function recordTask(progress: Progress, id: string): Progress {
  return merge(progress, { ...EMPTY_PROGRESS, tasks: [id] })
}

/** Moves the outcomes of retired lessons to their successors. An answer given in the successor takes precedence. */
export function carryOver(progress: Progress, currentId: (id: string) => string): Progress {
  const entries = Object.entries(progress.stories)
  const retired = entries.filter(([id]) => currentId(id) !== id)
  const current = entries.filter(([id]) => currentId(id) === id)
  return merge(
    { ...progress, stories: Object.fromEntries(retired.map(([id, outcome]) => [currentId(id), outcome])) },
    { ...progress, stories: Object.fromEntries(current) },
  )
}

export function countOf({ stories }: Progress, ids: readonly string[] = Object.keys(stories)): number {
  return ids.filter((id) => stories[id] !== undefined).length
}

/** Only a file has `study`. Earlier releases ignore it. */
export function serialize(progress: Progress, study?: object): string {
  return JSON.stringify({ netsplit: 'progress', version: VERSION, ...progress, study })
}

/** Returns null if the text is not a progress file of this version. */
export function parse(text: string): Progress | null {
  const value = parseJson(text)
  if (value?.netsplit !== 'progress' || value.version !== VERSION) return null
  const stories = Object.entries(value.stories ?? {}).filter(([, outcome]) => OUTCOMES.includes(outcome))
  return {
    course: typeof value.course === 'string' ? value.course : null,
    stories: Object.fromEntries(stories) as Progress['stories'],
    ...(Array.isArray(value.tasks) && { tasks: value.tasks.filter((id) => typeof id === 'string') }),
  }
}

export function parseJson(text: string): Readonly<Record<string, unknown>> | null {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}
