// Converts between the branch tree and links. A link carries the current branch, its ancestors and the comparison run.
// Opening a link merges its branches into the tree and reuses any that already exist.

import { type RunDocument, withoutPlayhead } from '../../document/document.ts'
import type { Place } from '../../document/line.ts'
import { topologyOf } from '../../document/line.ts'
import {
  type LinkBranch,
  type LinkBranchTree,
  type LinkComparison,
  MAX_BRANCHES,
} from '../../document/links/branchTree.ts'
import type { LinkReadResult } from '../../document/links/link.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import { Branches } from './branches.ts'
import type { ComparisonTarget } from './comparison.ts'
import { type Branch, createTree, isSameCanvas } from './tree.ts'

const OPENED = 'opened'

/** Collects the branches to put in a link. Returns null if there is only the main branch and no comparison. */
export function collectLinkedBranches(
  branches: Branches,
  against: ComparisonTarget | null,
): LinkBranchTree | null {
  const { current } = branches
  const other = against !== null && 'branch' in against ? branches.named(against.branch) : null
  // If the run was shared with an interview candidate, the link includes every branch that the candidate tried.
  const tried = branches.isHanded ? branches.pictures().map(({ id }) => branches.named(id)) : []
  const related = [...new Set([current, other, ...tried].flatMap((branch) => ancestry(branches, branch)))]
  if (related.length === 1 && against === null) return null
  const relatives = toLinkBranches(related, (branch) => branches.parentOf(branch))
  const place = other === null ? null : related.indexOf(other)
  return { branches: relatives, shown: related.indexOf(current), beside: besideOf(against, place) }
}

/** Leaves room for the run itself below the size limit of a link. */
const MAX_OTHER_BRANCHES_LENGTH = 500_000

/** Collects the branches of the user's document. Which branch is shown, or was shown last, makes no difference. */
export function collectSavedBranches(branches: Branches): LinkBranchTree | null {
  const { saved, whole } = branches
  const all = whole.versions[whole.at]!.branches
  const kept = new Set([all[0]!, saved])
  let length = 0
  for (const branch of [...all].reverse().sort((a, b) => Number(b.isNamed) - Number(a.isNamed))) {
    if (branch.isScratch || kept.has(branch) || kept.size === MAX_BRANCHES) continue
    length += JSON.stringify(branch.document).length
    if (length <= MAX_OTHER_BRANCHES_LENGTH) kept.add(branch)
  }
  if (kept.size === 1) return null
  const parentOf = ({ parent: id }: Branch): Branch | null => {
    const parent = id === null ? null : (branches.named(id) ?? all[0]!)
    return parent === null || kept.has(parent) ? parent : parentOf(parent)
  }
  const listed = all.filter((branch) => kept.has(branch))
  return { branches: toLinkBranches(listed, parentOf), shown: listed.indexOf(saved), beside: null }
}

function toLinkBranches(
  listed: readonly Branch[],
  parentOf: (branch: Branch) => Branch | null,
): LinkBranch[] {
  return listed.map((branch) => {
    const { name, madeUs, document } = branch
    const parent = parentOf(branch)
    return { name, parent: parent === null ? null : listed.indexOf(parent), madeUs, document }
  })
}

function besideOf(against: ComparisonTarget | null, place: number | null): LinkComparison | null {
  if (against === null || 'branch' in against) return place
  return { name: against.name, settings: against.settings ?? {}, broken: against.broken ?? null }
}

/** Returns the path from the main branch down to `branch`, inclusive. */
function ancestry(branches: Branches, branch: Branch | null): readonly Branch[] {
  return branch === null ? [] : [...ancestry(branches, branches.parentOf(branch)), branch]
}

/**
 * Creates the branch tree for a link. The tree holds the link's run, which is selected, and any ancestors that the link
 * carries.
 */
export function createBranchesFromLink({ document, family }: LinkReadResult, place: Place): Branches {
  const main = family?.branches[0]?.document ?? withoutPlayhead(document)
  const branches = new Branches(place, createTree(main, document.story, document.handout !== undefined))
  if (family !== undefined) branches.go(mergeLinkedBranches(branches, family).shown)
  branches.saveCurrent()
  // The draft is an undo step of its own, which leads back to the topology that runs.
  if (document.draft !== undefined)
    branches.draw({ title: 'Edit the draft' }, branches.canvas, { content: document.draft })
  return branches
}

/** Merges a link's branches into the tree. Returns the id of the branch to show and the comparison target. */
export function mergeLinkedBranches(
  branches: Branches,
  { branches: relatives, shown, beside }: LinkBranchTree,
) {
  const planted: Branch[] = []
  for (const relative of relatives) {
    const parent = relative.parent === null ? null : planted[relative.parent]!
    planted.push(branchFor(branches, relative, parent, relative === relatives[shown]))
  }
  return { shown: planted[shown]!.id, against: againstOf(beside, planted) }
}

/**
 * Returns the existing branch that has the same run, or adds a new branch. If the shared link's main branch differs
 * from the session's main branch, it is added as a child of the session's.
 */
function branchFor(
  branches: Branches,
  { name, madeUs, document }: LinkBranch,
  parent: Branch | null,
  isShown: boolean,
): Branch {
  // A link holds only the canvas of the branch that it shows.
  const isIt = (branch: Branch) =>
    isSameJson(runOf(branch.document), runOf(document)) &&
    (!isShown || isSameCanvas(branch.canvas, document.canvas)) &&
    (parent === null || (branch.parent === parent.id && branch.name === name))
  return branches.find(isIt) ?? branches.adopt(parent === null ? OPENED : name, parent, madeUs, document)
}

function runOf(document: RunDocument) {
  const { scenario, seed, dice, settings, broken, planned, added, disabled } = document
  return { scenario, ...topologyOf(document), seed, dice, settings, broken, planned, added, disabled }
}

function againstOf(beside: LinkComparison | null, planted: readonly Branch[]): ComparisonTarget | null {
  if (beside === null) return null
  if (typeof beside === 'number') return { branch: planted[beside]!.id }
  const { name, settings, broken } = beside
  return { name, settings, ...(broken !== null && { broken }) }
}
