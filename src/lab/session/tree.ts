// A session's tree of runs as plain data, which can be stored outside the worker. Branches are immutable: each edit
// creates a new version of the tree, and undo returns to the previous version.

import { type Canvas, EMPTY_CANVAS } from '../../design/canvas.ts'
import type { RunDocument } from '../../document/document.ts'
import { withCanvas } from '../../document/document.ts'
import type { Draft } from '../../document/draft.ts'
import { isSameTopology } from '../../document/line.ts'
import { MAX_BRANCHES } from '../../document/links/branchTree.ts'
import type { OwnStory } from '../../document/ownStory.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import type { Playhead } from '../run/timeline/seek.ts'

export const MAIN = 'main'
/** The title of the edit that opens a run unrelated to the previous one. */
export const START_OVER = 'Start over'
/**
 * Limit on the total number of branches, visible or evicted. Above this limit, the oldest evicted branch without a
 * user-given name is deleted.
 */
const MAX_STORED_BRANCHES = 200

export interface Branch {
  readonly id: string
  readonly name: string
  readonly isNamed: boolean
  /** Id of the parent branch. Null for the main branch. */
  readonly parent: string | null
  /** The simulated time at which the branch was forked from its parent. */
  readonly madeUs: number
  readonly document: RunDocument
  /** Kept outside `document`, which identifies the recording, so that moving a box never recomputes the run. */
  readonly canvas?: Canvas
  /** Set for a rerun, or a branch that was made while presenting. It is not part of the user's document. */
  readonly isScratch?: boolean
  /** Set for a row of the table of reruns, until the user edits it. */
  readonly isRerun?: boolean
}

/** Separates a document's canvas from its run, as a branch stores them. */
export function splitCanvas(document: RunDocument): Pick<Branch, 'document' | 'canvas'> {
  const { canvas } = document
  return canvas === undefined ? { document } : { document: withCanvas(document), canvas }
}

export function isSameCanvas(a: Canvas = EMPTY_CANVAS, b: Canvas = EMPTY_CANVAS): boolean {
  return isSameJson(a, b)
}

/**
 * The kind of edit: a 'run' edit takes effect at the playhead, and a 'list' edit changes the intervention list,
 * possibly at an earlier time. Consecutive list edits all go into the same new branch.
 */
export type BranchEditKind = 'run' | 'list'

export interface BranchPosition {
  readonly branch: string
  readonly playhead: Playhead
}

/** A draft, and what must happen to the run's interventions once the draft can run. */
export interface DraftEdit {
  readonly content: Draft
  /** Maps the names in the running topology to those in the draft. */
  readonly renamed?: Readonly<Record<string, string>>
  /** The draft replaces the whole system, so the interventions are dropped. */
  readonly isUnrelated?: boolean
}

/** The state of the tree after one edit. */
export interface Version {
  /** In creation order, starting with the main branch. */
  readonly branches: readonly Branch[]
  /** The user-written story, shared by all branches. */
  readonly story?: OwnStory | null
  /** Shared by all branches. */
  readonly draft: DraftEdit | null
  /** Id of the branch that the user's document opens at. Only an edit changes it; showing another branch does not. */
  readonly saved: string
  /** Title of the edit, such as "Crash n1". */
  readonly title: string
  /** The kind of edit, or null if it changed no run (for example, renaming a branch). */
  readonly of: BranchEditKind | null
  /** Undo returns to `before`, and redo returns to `after`. Both are null if the edit does not change the position. */
  readonly before: BranchPosition | null
  readonly after: BranchPosition | null
}

/** The viewing state of a branch. Undo does not affect it. */
interface Visit {
  /** The last playhead position in the branch. */
  readonly playhead: Playhead
  /** The latest time that the user has viewed. An edit before this time creates a new branch. */
  readonly seenUs: number
  /** A sequence number for LRU ordering, updated when the branch is created or shown. */
  readonly turn: number
}

export interface Tree {
  readonly versions: readonly Version[]
  /** Index of the current version. Later versions have been undone. */
  readonly at: number
  readonly current: string
  /** Number of branches created so far. `turns` counts both creations and branch switches. */
  readonly made: number
  readonly turns: number
  readonly visits: Record<string, Visit>
  /** True if the run was shared with a candidate or an audience. The main branch is then the run that they received. */
  readonly isHanded?: boolean
  /** True once the session is the user's document, which the page saves on every edit. */
  readonly isDocument?: boolean
  readonly isPresenting?: boolean
}

export function createTree(document: RunDocument, story: OwnStory | null = null, isHanded = false): Tree {
  const main = { id: MAIN, name: MAIN, isNamed: false, parent: null, madeUs: 0, ...splitCanvas(document) }
  const version = {
    branches: [main],
    story,
    draft: null,
    saved: MAIN,
    title: '',
    of: null,
    before: null,
    after: null,
  }
  const visits = { [MAIN]: { playhead: { row: -1, us: 0 }, seenUs: 0, turn: 0 } }
  return { versions: [version], at: 0, current: MAIN, made: 0, turns: 0, visits, isHanded }
}

export function withBranchReplaced(branches: readonly Branch[], branch: Branch): readonly Branch[] {
  return branches.map((one) => (one.id === branch.id ? branch : one))
}

export function hasSameBoard(a: Branch, b: Branch): boolean {
  return isSameCanvas(a.canvas, b.canvas) && isSameTopology(a.document, b.document)
}

export function withoutBranch(branches: readonly Branch[], { id, parent }: Branch): readonly Branch[] {
  return branches.filter((one) => one.id !== id).map((one) => (one.parent === id ? { ...one, parent } : one))
}

export function withBranchAdded(branches: readonly Branch[], branch: Branch, aside: ReadonlySet<string>) {
  const isFull = branches.length >= MAX_STORED_BRANCHES
  const oldest = isFull ? branches.find(({ id, isNamed }) => aside.has(id) && !isNamed) : undefined
  return [...(oldest === undefined ? branches : withoutBranch(branches, oldest)), branch]
}

/**
 * Returns the ids of the branches that do not fit in the visible list. Unnamed branches are evicted first, least
 * recently shown first.
 */
export function evictedBranchIds({ versions, at, current, visits }: Tree): ReadonlySet<string> {
  const free = versions[at]!.branches.filter(({ id }) => id !== MAIN && id !== current)
  const listed = MAX_BRANCHES - (versions[at]!.branches.length - free.length)
  const byUse = free.sort(
    (a, b) => Number(b.isNamed) - Number(a.isNamed) || visits[b.id]!.turn - visits[a.id]!.turn,
  )
  return new Set(byUse.slice(listed).map(({ id }) => id))
}
