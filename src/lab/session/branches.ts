// Operations on the tree of runs. Edits never discard a run: an edit creates a new branch if it is made on the main
// branch, or if the user has already viewed later events. Every operation can be undone, in reverse order.

import { produce } from 'immer'
import { type Canvas, EMPTY_CANVAS } from '../../design/canvas.ts'
import type { Place, RunDocument } from '../../document/document.ts'
import { versionOf } from '../../document/document.ts'
import type { OwnStory } from '../../document/ownStory.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import type { Recipe } from '../run/document/recipes.ts'
import { firstDifferenceUs } from '../run/timeline/difference.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import {
  type Branch,
  type BranchEditKind,
  type BranchPosition,
  type DraftEdit,
  evictedBranchIds,
  hasSameBoard,
  MAIN,
  START_OVER,
  splitCanvas,
  type Tree,
  type Version,
  withBranchAdded,
  withBranchReplaced,
  withoutBranch,
} from './tree.ts'

const MAX_BRANCH_NAME_LENGTH = 60
/** The size of the undo history. Older actions can still be edited, but can no longer be undone. */
const MAX_UNDO_ENTRIES = 500

export interface BranchPicture {
  readonly id: string
  readonly name: string
  readonly parent: string | null
  /** The time at which the branch diverges from its parent. */
  readonly forkUs: number
  readonly seenUs: number
  /** The time at which the branch diverges from the current branch; `MAX_SAFE_INTEGER` if it never does. */
  readonly partsUs: number
  readonly isCurrent: boolean
  readonly isRerun?: true
}

/** A branch that was evicted from the visible list. */
export type EvictedBranchPicture = Pick<BranchPicture, 'id' | 'name'>

/** An undo step. With `isTyping`, consecutive edits with the same title form one step. */
export interface Step {
  readonly title: string
  readonly isTyping?: boolean
}

export class Branches {
  private readonly place: Place
  private tree: Tree
  private asideIds: ReadonlySet<string>
  private listed: readonly BranchPicture[] = []
  private setAside: readonly EvictedBranchPicture[] = []

  constructor(place: Place, tree: Tree) {
    this.place = place
    this.tree = tree
    this.asideIds = evictedBranchIds(tree)
  }

  /** The whole branch tree, for callers to store. Every operation replaces it with a new object. */
  get whole(): Tree {
    return this.tree
  }

  get current(): Branch {
    return this.named(this.tree.current)!
  }

  get document(): RunDocument {
    return this.current.document
  }

  get canvas(): Canvas {
    return this.current.canvas ?? EMPTY_CANVAS
  }

  /** The last playhead position in the current branch. */
  get playhead(): Playhead {
    return this.tree.visits[this.tree.current]!.playhead
  }

  get story(): OwnStory | null {
    return this.version.story ?? null
  }

  get draft(): DraftEdit | null {
    return this.version.draft
  }

  get saved(): Branch {
    return this.named(this.version.saved) ?? this.named(MAIN)!
  }

  get isHanded(): boolean {
    return this.tree.isHanded === true
  }

  get canUndo(): boolean {
    return this.tree.at > 0
  }

  get canRedo(): boolean {
    return this.tree.at + 1 < this.tree.versions.length
  }

  get lastTitle(): string | null {
    return this.canUndo ? this.version.title : null
  }

  /** Lists the visible branches. Returns the same array until its contents change. */
  pictures(): readonly BranchPicture[] {
    const now = this.all.filter(({ id }) => !this.asideIds.has(id)).map((branch) => this.picture(branch))
    if (!isSameJson(now, this.listed)) this.listed = now
    return this.listed
  }

  /** Lists the evicted branches, most recent first. Returns the same array until its contents change. */
  aside(): readonly EvictedBranchPicture[] {
    const now = this.all.filter(({ id }) => this.asideIds.has(id)).map(({ id, name }) => ({ id, name }))
    if (!isSameJson(now.reverse(), this.setAside)) this.setAside = now
    return this.setAside
  }

  named(id: string): Branch | null {
    return this.find((branch) => branch.id === id)
  }

  /** Searches in creation order, starting with the main branch. */
  find(isIt: (branch: Branch) => boolean): Branch | null {
    return this.all.find(isIt) ?? null
  }

  /** Returns the nearest ancestor that has not been evicted, or null for the main branch. */
  parentOf(branch: Branch): Branch | null {
    const parent = this.grewFrom(branch)
    return parent !== null && this.asideIds.has(parent.id) ? this.parentOf(parent) : parent
  }

  /** Adds an external run as a branch. The branch is added to every version of the tree, so undo does not remove it. */
  adopt(name: string, parent: Branch | null, madeUs: number, document: RunDocument): Branch {
    const branch = this.newBranch(name, parent?.id ?? MAIN, madeUs, document)
    const { versions } = this.tree
    this.change({
      versions: versions.map((one) => ({
        ...one,
        branches: withBranchAdded(one.branches, branch, this.asideIds),
      })),
    })
    return branch
  }

  /** Records a playhead position in the current branch, and advances `seenUs` if necessary. */
  stood(playhead: Playhead): void {
    const { visits, current } = this.tree
    const visit = visits[current]!
    visits[current] = { ...visit, playhead, seenUs: Math.max(visit.seenUs, playhead.us) }
  }

  /**
   * Applies an Immer recipe to the current document, either in place or in a new branch. Returns false if the recipe
   * changed nothing.
   */
  edit(
    title: string,
    playhead: Playhead,
    recipe: Recipe,
    of: BranchEditKind = 'run',
    drawn: Pick<Branch, 'canvas'> = {},
    isScratch = this.tree.isPresenting === true,
  ): boolean {
    const { current } = this
    const edited = produce(current.document, recipe)
    if (edited === current.document) return false
    const document = { ...edited, v: versionOf(edited) }
    const changed = { ...(current.canvas && { canvas: current.canvas }), ...drawn, isScratch, isRerun: false }
    const wasSeen = playhead.us < this.tree.visits[current.id]!.seenUs
    if (
      current.id === MAIN ||
      (isScratch && !current.isScratch) ||
      (of === 'list' ? !this.isListing : wasSeen)
    )
      this.fork({ ...this.newBranch(title, current.id, playhead.us, document), ...changed }, playhead, of)
    else
      this.did(title, withBranchReplaced(this.all, { ...current, document, ...changed }), of, {
        branch: current.id,
        playhead,
      })
    if (!isScratch) this.saveCurrent()
    return true
  }

  /** Replaces the result of the latest edit, if that has this title and made the current run. */
  continueEdit(title: string, document: RunDocument): boolean {
    const { current } = this
    if (this.lastTitle !== title || this.canRedo || this.version.after?.branch !== current.id) return false
    this.replaceRun(document)
    return true
  }

  /** Replaces the current run without an undo step. */
  replaceRun(document: RunDocument): void {
    this.amend({ branches: withBranchReplaced(this.all, { ...this.current, document }) })
  }

  /** Edits the design or cluster. While presenting, the document gets the edit without the presentation's faults. */
  editTopology(
    title: string,
    playhead: Playhead,
    recipe: Recipe,
    drawn: Pick<Branch, 'canvas'>,
    savedRecipe = recipe,
  ): boolean {
    const isScratch = this.tree.isPresenting === true && this.current.isScratch === true
    if (!this.edit(title, playhead, recipe, 'list', drawn, isScratch)) return false
    this.amend({ draft: null })
    if (!isScratch) return true
    const { saved, canvas } = this
    const document = produce(saved.document, savedRecipe)
    const edited = {
      ...(saved.id === MAIN ? this.newBranch(title, MAIN, 0, document) : saved),
      document,
      canvas,
    }
    const branches = saved.id === MAIN ? [...this.all, edited] : withBranchReplaced(this.all, edited)
    this.amend({ branches, saved: edited.id })
    return true
  }

  /**
   * Replaces the drawing and the draft, without changing any run. All branches with the same board get the drawing, so
   * that switching between them moves no box.
   */
  draw({ title, isTyping }: Step, canvas: Canvas, draft: DraftEdit | null): void {
    const { current } = this
    const isOtherBoard = !this.tree.isDocument || !hasSameBoard(current, this.saved)
    this.begin(title, isTyping)
    this.amend({
      branches: this.all.map((one) => (hasSameBoard(one, current) ? { ...one, canvas } : one)),
      draft,
    })
    if (isOtherBoard && !(this.tree.isPresenting && current.isScratch)) this.saveCurrent()
  }

  /** Makes the current branch the one that the user's document opens at. */
  saveCurrent(): void {
    const { current } = this
    const branches = current.isScratch
      ? withBranchReplaced(this.all, { ...current, isScratch: false, isRerun: false })
      : this.all
    this.amend({ branches, saved: current.id })
  }

  markAsDocument(): void {
    if (!this.tree.isDocument) this.change({ isDocument: true })
  }

  setPresenting(isPresenting: boolean): void {
    this.change({ isPresenting })
  }

  /** Starts an unrelated run as a child of the main branch at time 0, regardless of which branch is current. */
  startOver(playhead: Playhead, document: RunDocument): void {
    this.fork(this.newBranch(START_OVER, MAIN, 0, document), playhead, 'run')
    this.saveCurrent()
  }

  /** Shows a rerun as a child of the user's run, which stays the document. */
  openRerun(title: string, playhead: Playhead, document: RunDocument): void {
    const { id, parent, isRerun, canvas } = this.current
    const branch = this.newBranch(title, isRerun ? parent! : id, playhead.us, {
      ...document,
      v: versionOf(document),
    })
    this.fork({ ...branch, ...(canvas && { canvas }), isScratch: true, isRerun: true }, playhead, 'run')
  }

  /** Records the playhead position after the latest edit, so that redo can return to it. */
  arrivedAt(playhead: Playhead): void {
    this.amend({ after: { branch: this.tree.current, playhead } })
  }

  /** Sets the story that all branches share. Without a `step`, the change joins the previous undo step. */
  tell(story: OwnStory | null, step: Step | null): void {
    const isNew = this.story === null || !this.tree.isDocument
    if (step !== null) this.begin(step.title, step.isTyping)
    this.amend({ story })
    if (step !== null && isNew) this.saveCurrent()
  }

  /** Undoes the latest edit. Returns the new playhead, or null if the playhead does not move. */
  undo(): Playhead | null {
    if (!this.canUndo) return null
    const { before } = this.version
    this.change({ at: this.tree.at - 1 })
    return before === null ? null : this.show(before.branch, before.playhead)
  }

  redo(): Playhead | null {
    if (!this.canRedo) return null
    const { current } = this
    this.change({ at: this.tree.at + 1 })
    const { after } = this.version
    if (after !== null) return this.show(after.branch, after.playhead)
    return this.named(current.id) === null ? this.show(this.grewFrom(current)!.id) : null
  }

  /** Undoes the latest edit and removes it from the redo history. Returns the same as `undo`. */
  takeBack(): Playhead | null {
    const playhead = this.undo()
    this.change({ versions: this.tree.versions.slice(0, this.tree.at + 1) })
    return playhead
  }

  /**
   * Switches to a branch, even an evicted one, and returns its last playhead position. Returns null for an unknown id.
   */
  go(id: string): Playhead | null {
    return this.named(id) === null ? null : this.show(id)
  }

  /** Renames a branch. Returns an error message, or null on success. */
  rename(id: string, name: string): string | null {
    const branch = this.named(id)
    if (branch === null) return noBranch(id)
    if (id === MAIN) return 'the main line keeps its name'
    if (name === '' || name.length > MAX_BRANCH_NAME_LENGTH)
      return `the name of a branch has 1 to ${MAX_BRANCH_NAME_LENGTH} characters`
    this.did(`Rename ${branch.name}`, withBranchReplaced(this.all, { ...branch, name, isNamed: true }))
    return null
  }

  /** Removes a branch and attaches its children to its parent. Returns an error message, or null on success. */
  remove(id: string): string | null {
    const branch = this.named(id)
    if (branch === null) return noBranch(id)
    if (id === MAIN) return 'the main line stays'
    this.did(`Remove ${branch.name}`, withoutBranch(this.all, branch))
    if (this.version.saved === id) this.amend({ saved: branch.parent! })
    return null
  }

  private get version(): Version {
    return this.tree.versions[this.tree.at]!
  }

  private get all(): readonly Branch[] {
    return this.version.branches
  }

  /** True if the latest edit of a run changed the intervention list of the current branch. */
  private get isListing(): boolean {
    const { versions, at, current } = this.tree
    const latest = versions.findLast(({ of }, index) => index <= at && of !== null)
    return latest?.of === 'list' && latest.after?.branch === current
  }

  /** Starts an undo step that changes no run. */
  private begin(title: string, isTyping = false): void {
    if (!isTyping || this.lastTitle !== title || this.canRedo) this.did(title, this.all)
  }

  /** Returns the branch's parent. Falls back to the main branch if the parent no longer exists. */
  private grewFrom({ parent }: Branch): Branch | null {
    return parent === null ? null : (this.named(parent) ?? this.named(MAIN))
  }

  private picture(branch: Branch): BranchPicture {
    const { id, name, madeUs, document } = branch
    const parent = this.parentOf(branch)
    const differs = (from: RunDocument) => firstDifferenceUs(from, document, this.place)
    const forkUs = parent === null ? 0 : (differs(parent.document) ?? madeUs)
    const partsUs = differs(this.document) ?? Number.MAX_SAFE_INTEGER
    const { seenUs } = this.tree.visits[id]!
    return {
      id,
      name,
      parent: parent?.id ?? null,
      forkUs,
      seenUs,
      partsUs,
      isCurrent: id === this.tree.current,
      ...(branch.isRerun && { isRerun: true }),
    }
  }

  private newBranch(name: string, parent: string, madeUs: number, document: RunDocument): Branch {
    const [made, turns] = [this.tree.made + 1, this.tree.turns + 1]
    const id = `b${made}`
    this.tree.visits[id] = { playhead: { row: -1, us: madeUs }, seenUs: madeUs, turn: turns }
    this.change({ made, turns })
    return { id, name, isNamed: false, parent, madeUs, ...splitCanvas(document) }
  }

  private fork(branch: Branch, playhead: Playhead, of: BranchEditKind): void {
    this.did(branch.name, withBranchAdded(this.all, branch, this.asideIds), of, {
      branch: branch.id,
      playhead,
    })
  }

  /**
   * Appends a new version of the tree and discards the redo history. `after` is the branch and playhead to show after
   * the edit.
   */
  private did(
    title: string,
    branches: readonly Branch[],
    of: BranchEditKind | null = null,
    after: BranchPosition | null = null,
  ): void {
    const { versions, at, current } = this.tree
    const isGone = !branches.some(({ id }) => id === current)
    const before =
      after === null && !isGone ? null : { branch: current, playhead: after?.playhead ?? this.playhead }
    const version = { ...this.version, title, branches, of, before, after }
    const latest = [...versions.slice(0, at + 1), version].slice(-MAX_UNDO_ENTRIES - 1)
    this.change({ versions: latest, at: latest.length - 2 })
    this.redo()
  }

  /**
   * Makes a branch current. The playhead defaults to its last position in that branch. Falls back to the main branch if
   * the requested branch was dropped because of the branch limit.
   */
  private show(branch: string, playhead = this.tree.visits[branch]!.playhead): Playhead {
    const id = this.named(branch) === null ? MAIN : branch
    const turns = this.tree.turns + 1
    this.tree.visits[id] = { ...this.tree.visits[id]!, turn: turns }
    this.change({ current: id, turns })
    return playhead
  }

  private amend(changed: Partial<Version>): void {
    const version = { ...this.version, ...changed }
    this.change({ versions: this.tree.versions.map((one) => (one === this.version ? version : one)) })
  }

  private change(changed: Partial<Tree>): void {
    this.tree = { ...this.tree, ...changed }
    this.asideIds = evictedBranchIds(this.tree)
  }
}

function noBranch(id: string): string {
  return `there is no branch ${id}`
}
