// Positions cards with Dagre. It tries a roomy layout first, and tighter ones until the text is legible on a laptop.
// The result does not depend on the exact window size, so the editor, the sandbox and exports agree.

import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel } from '@dagrejs/dagre'
import type { Group } from '../../../design/canvas.ts'
import { enclose } from '../shared/geometry.ts'
import { compact } from './compact.ts'
import type { Card, Link } from './items.ts'
import { centerOn } from './space.ts'
import { LINE_PX, measureLines, stackWords } from './text.ts'

interface Spacing {
  readonly rankdir: 'LR' | 'TB'
  readonly ranksep: number
  readonly nodesep: number
}

const ROOMY: Spacing = { rankdir: 'LR', ranksep: 68, nodesep: 36 }
const TIGHT: Spacing = { rankdir: 'LR', ranksep: 38, nodesep: 22 }
const VERTICAL: Spacing = { rankdir: 'TB', ranksep: 44, nodesep: 20 }
/** The largest drawing whose text is 11 px high on a 1366 by 657 screen. */
const LEGIBLE = { width: 1090, height: 570 }
const MAX_ROOMY_CARDS = 12

/** Returns the index of the smallest group that contains the group at `index`, or -1. */
export function findParent(groups: readonly Group[], index: number): number {
  const depth = (i: number) => ['region', 'zone', 'group'].indexOf(groups[i]!.kind)
  const outward = [...groups.keys()].sort(
    (a, b) => groups[a]!.members.length - groups[b]!.members.length || depth(b) - depth(a) || b - a,
  )
  const { members } = groups[index]!
  const isParent = (i: number) =>
    members.length > 0 && members.every((name) => groups[i]!.members.includes(name))
  return outward.slice(outward.indexOf(index) + 1).find(isParent) ?? -1
}

export function layOutCards(
  cards: readonly Card[],
  links: readonly Link[],
  groups: readonly Group[],
  isNarrow: boolean,
): Card[] {
  const run = (spacing: Spacing) => runDagre(cards, links, groups, spacing)
  if (isNarrow) return run(VERTICAL)
  const roomy = cards.length <= MAX_ROOMY_CARDS ? run(ROOMY) : null
  if (roomy && measureFit(roomy) >= 1.1) return roomy
  const tight = run(TIGHT)
  if (measureFit(tight) >= 1) return tight
  const other = compact(tight, links, groups, LEGIBLE) ?? run(VERTICAL)
  return measureFit(other) > 1.05 * measureFit(tight) ? other : tight
}

function measureFit(cards: readonly Card[]): number {
  const { w, h } = enclose(cards, 0)
  return Math.min(LEGIBLE.width / w, LEGIBLE.height / h)
}

function runDagre(
  cards: readonly Card[],
  links: readonly Link[],
  groups: readonly Group[],
  spacing: Spacing,
): Card[] {
  const isCompound = groups.some(({ members }) => members.length > 0)
  const isVertical = spacing.rankdir === 'TB'
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>({ compound: isCompound })
  // Dagre pads a cluster by the edge separation, which must leave room for the frame's title.
  graph.setGraph({ ...spacing, edgesep: isCompound ? 26 : 12 })
  const parents = groups.map((_, i) => findParent(groups, i))
  for (const { key, name, w, h } of cards) {
    graph.setNode(key, { width: w, height: h })
    const own = [...groups.keys()].filter((i) => groups[i]!.members.includes(name))
    let child = key
    for (let i = own.find((k) => !own.some((inner) => parents[inner] === k)) ?? -1; i >= 0; i = parents[i]!) {
      graph.setNode(`frame ${i}`, { width: 0, height: 0 }).setParent(child, `frame ${i}`)
      child = `frame ${i}`
    }
  }
  for (const { from, to, policies } of links) {
    const labelPx = measureLines(stackWords(policies))
    const extraPx = Math.max(0, (isVertical ? policies.length * LINE_PX : labelPx) + 14 - spacing.ranksep)
    const size = isVertical ? { width: 1, height: extraPx } : { width: extraPx, height: 1 }
    graph.setEdge(`component ${from}`, `component ${to}`, { ...size, labelpos: 'c' })
  }
  layout(graph, { useDynamic: false })
  // Dagre places a component's callees in reverse order, so mirror the cross axis.
  const { width = 0, height = 0 } = graph.graph()
  return cards.map((card) => {
    const { x = 0, y = 0 } = graph.node(card.key)
    return centerOn(card, isVertical ? { x: width - x, y } : { x, y: height - y })
  })
}
