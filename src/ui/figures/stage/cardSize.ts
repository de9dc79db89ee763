// The size of a card at each level of detail. The heights match those in cards.css.

import type { NodePart } from '../../../kit/pictures/nodeParts.ts'
import type { NodePicture } from '../../../kit/pictures/picture.ts'
import type { Size } from '../shared/geometry.ts'

/**
 * The detail levels, from most to least detailed. `compact` shows one part and the status line, `mini` shows one part,
 * and `tiny` shows one value.
 */
export const DENSITIES = ['full', 'compact', 'mini', 'tiny'] as const
export type Density = (typeof DENSITIES)[number]

const CARD_WIDTH = { full: 228, compact: 140, mini: 140, tiny: 62 }
const CARD_HEIGHT = { compact: 98, mini: 68, tiny: 38 }
const CLIENT: Readonly<Record<Density, Size>> = {
  full: { width: 112, height: 92 },
  compact: { width: 84, height: 84 },
  mini: { width: 96, height: 64 },
  tiny: { width: 62, height: 38 },
}
/** The combined height of the padding, border, header and status line. */
const FRAME_HEIGHT = 54
const LINE_HEIGHT = { log: 42, title: 17, row: 21, text: 18 }
const PADDING_X = { full: 20, compact: 14 }
const MAX_DISCARDED = 2
/** How far the tags on a card's top edge extend above the card. */
export const TAG_OVERHANG_PX = 12

export function contentWidth(density: keyof typeof PADDING_X): number {
  return CARD_WIDTH[density] - PADDING_X[density]
}

/** A client with no `parts` to display is drawn as an icon with a caption instead of a card. */
export function isPlainClient({ glyph, parts = [] }: NodePicture): boolean {
  return glyph === 'client' && parts.length === 0
}

/**
 * Returns the two tags on a card's top edge: the node's faults, and the log entries that the node just discarded. A tag
 * with nothing to show is an empty string.
 */
export function describeTags({ status, badges, parts = [] }: NodePicture) {
  const entries = parts.flatMap((part) => (part.kind === 'log' ? (part.discarded ?? []) : []))
  const shown = entries.slice(0, MAX_DISCARDED).map(({ text }) => text)
  const faults = (status === 'paused' ? ['paused', ...badges] : badges).join(', ')
  const values = [...shown, ...(entries.length > shown.length ? ['…'] : [])].join(' ')
  // If the card also shows a fault tag, there is no room to list the discarded values, so show the word "entries"
  // instead.
  return { faults, discarded: faults !== '' && entries.length > 0 ? 'entries' : values }
}

export function cardSize(node: NodePicture, density: Density): Size {
  if (isPlainClient(node)) return CLIENT[density]
  const width = CARD_WIDTH[density]
  if (density !== 'full') return { width, height: CARD_HEIGHT[density] }
  const height = groupParts(node.parts ?? []).reduce((sum, [part]) => sum + partHeight(part!), FRAME_HEIGHT)
  return { width, height }
}

/** Groups the parts for layout. A group is one part, or two counters side by side, and starts on a new line. */
export function groupParts(parts: readonly NodePart[]): NodePart[][] {
  const groups: NodePart[][] = []
  for (const part of parts) {
    const last = groups.at(-1)
    if (part.kind === 'counter' && last?.length === 1 && last[0]!.kind === 'counter') last.push(part)
    else groups.push([part])
  }
  return groups
}

function partHeight(part: NodePart): number {
  switch (part.kind) {
    case 'log':
      return LINE_HEIGHT.log
    case 'table':
      return LINE_HEIGHT.title + part.lines * LINE_HEIGHT.row
    case 'queue':
      return part.lines * LINE_HEIGHT.row
    default:
      return LINE_HEIGHT.text
  }
}
