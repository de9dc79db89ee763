// The tree of runs of one session as plain data, which can be kept outside the worker. Branches never change: each edit
// makes another version of the tree, and undo goes back to the one before.

import type { RunDocument } from '../../document/document.ts'
import { MAX_BRANCHES } from '../../document/links/family.ts'
import type { OwnStory } from '../../document/ownStory.ts'
import type { Playhead } from '../run/timeline/seek.ts'

export const MAIN = 'main'
/** Branches that are listed and set aside; whoever makes more by a program loses the oldest that nobody named. */
const MAX_KEPT = 200

export interface Branch {
  readonly id: string
  readonly name: string
  /** A person called it so. */
  readonly isNamed: boolean
  /** What it grew from; null for the main line. */
  readonly parent: string | null
  /** It was begun to practise this task; so were those that grew from it. */
  readonly task?: string
  /** When it leaves what it grew from. */
  readonly madeUs: number
  readonly document: RunDocument
}

/**
 * What was edited: the run at the playhead, or the list of interventions, which may change what was seen. Edits of the
 * list that follow each other go on in the branch that the first of them made.
 */
export type EditOf = 'run' | 'list'

/** A branch on show, and where the playhead stands in it. */
export interface Stand {
  readonly branch: string
  readonly playhead: Playhead
}

/** The tree as one edit made it. */
export interface Version {
  /** In the order in which they were made, the main line first. */
  readonly branches: readonly Branch[]
  /** Told over all of them. */
  readonly story?: OwnStory | null
  /** What was done: "Crash n1". */
  readonly title: string
  /** null for what was done to the tree alone. */
  readonly of: EditOf | null
  /** Where undo and redo lead; null where they move nothing. */
  readonly before: Stand | null
  readonly after: Stand | null
}

/** What was seen of a branch. No undo takes that back. */
interface Visit {
  /** Where the playhead stood when it was left. */
  readonly playhead: Playhead
  /** The latest moment that was looked at: acting before it forks. */
  readonly seenUs: number
  /** The higher, the later it was made or shown. */
  readonly turn: number
}

export interface Tree {
  readonly versions: readonly Version[]
  /** The version that holds. Those behind it were undone. */
  readonly at: number
  /** Id of the branch on show. */
  readonly current: string
  /** So many branches were made, and so many were made or shown. */
  readonly made: number
  readonly turns: number
  readonly visits: Record<string, Visit>
  /** It is a candidate's or an audience's: the main line is what they were given. */
  readonly isHanded?: boolean
}

/** A tree with nothing but its main line. */
export function seedling(document: RunDocument, story: OwnStory | null = null, isHanded = false): Tree {
  const main = { id: MAIN, name: MAIN, isNamed: false, parent: null, madeUs: 0, document }
  const version = { branches: [main], story, title: '', of: null, before: null, after: null }
  const visits = { [MAIN]: { playhead: { row: -1, us: 0 }, seenUs: 0, turn: 0 } }
  return { versions: [version], at: 0, current: MAIN, made: 0, turns: 0, visits, isHanded }
}

/** With this one in the place of what it was. */
export function replaced(branches: readonly Branch[], branch: Branch): readonly Branch[] {
  return branches.map((one) => (one.id === branch.id ? branch : one))
}

/** What grew from it hangs on what it grew from. */
export function without(branches: readonly Branch[], { id, parent }: Branch): readonly Branch[] {
  return branches.filter((one) => one.id !== id).map((one) => (one.parent === id ? { ...one, parent } : one))
}

export function grown(branches: readonly Branch[], branch: Branch, aside: ReadonlySet<string>) {
  const isFull = branches.length >= MAX_KEPT
  const oldest = isFull ? branches.find(({ id, isNamed }) => aside.has(id) && !isNamed) : undefined
  return [...(oldest === undefined ? branches : without(branches, oldest)), branch]
}

/** Ids of those that make room in the list: first what nobody named, and of that what was not shown for longest. */
export function asideIn({ versions, at, current, visits }: Tree): ReadonlySet<string> {
  const free = versions[at]!.branches.filter(({ id }) => id !== MAIN && id !== current)
  const listed = MAX_BRANCHES - (versions[at]!.branches.length - free.length)
  const byUse = free.sort(
    (a, b) => Number(b.isNamed) - Number(a.isNamed) || visits[b.id]!.turn - visits[a.id]!.turn,
  )
  return new Set(byUse.slice(listed).map(({ id }) => id))
}
