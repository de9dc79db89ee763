// Updates design text after its board was edited elsewhere. Only the statements that changed are rewritten, so comments,
// order and formatting survive.

import type { Board } from '../canvas.ts'
import { type Design, findComponent } from '../design.ts'
import { DESIGN_VERSION } from '../version.ts'
import { analyze } from './parse.ts'
import { printBoard, printConnections, printStatements, SECTIONS, type Section } from './print.ts'
import { applyChanges, type TextChange } from './problem.ts'
import {
  childOf,
  childrenOf,
  descendantsOf,
  lineEnd,
  parseSyntax,
  readName,
  type TextNode,
} from './syntax.ts'

/** Replaces a statement, given how it would be printed before and after the edit. */
type Rewrite = (node: TextNode, before: string, after: string) => TextChange

/** Returns the changes after which the text parses to `board`. Gentler strategies are tried first, and verified. */
export function updateText(text: string, board: Board): TextChange[] {
  const old = analyze(text).board
  const printed = printBoard(board)
  if (old === null) return [findChange(text, printed)]
  const root = parseSyntax(text)
  const header = childOf(root, 'Header')!
  const version = childOf(header, 'Quantity')!
  if (version.text !== String(DESIGN_VERSION) && printBoard(old) !== printed) {
    // Text is printed for today's defaults, so an edit upgrades it. The version keeps its length, and so the offsets hold.
    const upgrade = { from: version.from, to: version.to, insert: String(DESIGN_VERSION) }
    const changes = updateText(applyChanges(text, [upgrade]), board)
    return changes.some(({ from }) => from < version.to)
      ? [rewriteWhole(root, '', printed)]
      : [upgrade, ...changes]
  }
  const [before, after] = [printStatements(old), printStatements(board)]
  for (const rewrite of [rewritePart, rewriteWhole]) {
    const changes = SECTIONS.flatMap((section) =>
      section === 'Chain'
        ? updateChains(root, old.design, board.design)
        : updateSection(root, section, before[section], after[section], rewrite),
    )
    const result = analyze(applyChanges(text, changes)).board
    if (result && printBoard(result) === printed) return changes
  }
  return [rewriteWhole(root, '', printed)]
}

/** The smallest single change from one text to another. A cursor outside it stays in place. */
function findChange(before: string, after: string, offset = 0): TextChange {
  const shortest = Math.min(before.length, after.length)
  let [start, end] = [0, 0]
  while (start < shortest && before[start] === after[start]) start++
  while (start + end < shortest && before.at(-1 - end) === after.at(-1 - end)) end++
  return {
    from: offset + start,
    to: offset + before.length - end,
    insert: after.slice(start, after.length - end),
  }
}

/** Comments inside the statement move above it. */
const rewriteWhole: Rewrite = (node, _, after) => {
  const comments = descendantsOf(node, 'Comment').map(({ text }) => `${text}\n`)
  return findChange(node.text, comments.join('') + after, node.from)
}

/** Changes only the start or the end of a statement, such as a flow's rate or a component's position. */
const rewritePart: Rewrite = (node, before, after) => {
  const shift = (offset: number) => findChange(before, after, offset)
  const { from, to } = shift(0)
  if (node.text.endsWith(before.slice(from))) return shift(node.to - before.length)
  return node.text.startsWith(before.slice(0, to)) ? shift(node.from) : rewriteWhole(node, before, after)
}

function updateSection(
  root: TextNode,
  section: Section,
  before: string[],
  after: string[],
  rewrite: Rewrite,
): TextChange[] {
  const changes: TextChange[] = []
  let next = 0
  childrenOf(root, section).forEach((node, i) => {
    const [old = '', wanted] = [before[i], after[next]]
    if (wanted === undefined || (wanted !== old && before.includes(wanted, i + 1))) {
      changes.push(removeStatement(root, node))
      return
    }
    const kept = after.indexOf(old, next)
    if (kept < 0) changes.push(rewrite(node, old, wanted))
    if (kept > next)
      changes.push({ from: node.from, to: node.from, insert: `${after.slice(next, kept).join('\n')}\n` })
    next = Math.max(kept, next) + 1
  })
  return [...changes, ...append(root, section, after.slice(next))]
}

/** A chain can hold the calls of several components, and each of those is printed again with all of its calls. */
function updateChains(root: TextNode, before: Design, after: Design): TextChange[] {
  const print = (design: Design, name: string) => {
    const caller = findComponent(design, name)
    return caller ? printConnections(design, caller) : []
  }
  const summarize = (design: Design, name: string) =>
    String([print(design, name), print({ ...design, flows: [] }, name)])
  const names = [...before.components, ...after.components].map(({ name }) => name)
  const callers = new Set(names.filter((name) => summarize(before, name) !== summarize(after, name)))
  const chains = childrenOf(root, 'Chain').map((node) => ({ node, own: listCallers(node) }))
  for (const name of callers)
    for (const other of chains.flatMap(({ own }) => (own.includes(name) ? own : []))) callers.add(other)
  const pending = new Map([...callers].map((name) => [name, print(after, name)]))
  const stale = chains.filter(({ own }) => callers.has(own[0]!))
  const changes = stale.map(({ node, own }, i) => {
    const isLast = (name: string) => !stale.slice(i + 1).some((later) => later.own.includes(name))
    const lines = own.flatMap((name) => pending.get(name)!.splice(0, isLast(name) ? Infinity : 1))
    return lines.length === 0 ? removeStatement(root, node) : rewriteWhole(node, '', lines.join('\n'))
  })
  return [...changes, ...append(root, 'Chain', [...pending.values()].flat())]
}

function listCallers(chain: TextNode): string[] {
  const targets = childrenOf(chain, 'Stage')
    .slice(0, -1)
    .flatMap((stage) => childrenOf(stage, 'Target'))
  return targets.map((target) => readName(childOf(target, 'Name')!))
}

function removeStatement({ text }: TextNode, { from, to }: TextNode): TextChange {
  const isWholeLine = text[from - 1] === '\n' && lineEnd(text, to) === to
  return { from: isWholeLine ? from - 1 : from, to, insert: '' }
}

/** Adds statements after the last one of their section, or else after the sections that precede it. */
function append(root: TextNode, section: Section, statements: readonly string[]): TextChange[] {
  if (statements.length === 0) return []
  const earlier: readonly string[] = SECTIONS.slice(0, SECTIONS.indexOf(section))
  const last = childrenOf(root, section).at(-1)
  const at = lineEnd(root.text, (last ?? root.children.findLast(({ type }) => earlier.includes(type))!).to)
  return [{ from: at, to: at, insert: `${last && section !== 'Flow' ? '' : '\n'}\n${statements.join('\n')}` }]
}
