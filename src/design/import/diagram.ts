// A drawing as every reader returns it: shapes, arrows and frames, without any interpretation.

import { formatThousands, quoted, type Result } from '../../kit/util/result.ts'
import type { Bounds, Note } from '../canvas.ts'
import type { Product } from '../products/family.ts'
import type { ShapeRole } from './imported.ts'

/** A 'junction' is a point at which lines meet, and 'external' is a box that is marked as someone else's system. */
export type Shape =
  'junction' | 'box' | 'ellipse' | 'cylinder' | 'pipe' | 'diamond' | 'person' | 'note' | 'external' | 'other'

export interface DiagramNode {
  readonly id: string
  /** Plain text, possibly empty or of several lines. */
  readonly label: string
  readonly shape: Shape
  /** The name of the shape's icon or stencil, such as "elastic load balancing". */
  readonly icon?: string
  /** What Netsplit's own Mermaid export states about the node. */
  readonly exported?: {
    readonly role: ShapeRole
    readonly product: Product | undefined
    readonly settings: string
  }
  readonly bounds?: Bounds
}

export interface DiagramEdge {
  /** The id of a node or a group. */
  readonly from: string
  readonly to: string
  readonly label: string
  readonly isDotted: boolean
  /** With no arrowhead or two, the order of the ends says little about who calls whom. */
  readonly heads: 0 | 1 | 2
}

export interface DiagramGroup {
  readonly id: string
  readonly label: string
  /** Node ids, including those in nested groups. */
  readonly members: readonly string[]
}

export interface Diagram {
  readonly nodes: readonly DiagramNode[]
  readonly edges: readonly DiagramEdge[]
  readonly groups: readonly DiagramGroup[]
  readonly texts: readonly Note[]
  /** What the reader skipped or had to guess. */
  readonly remarks: readonly string[]
  /** The titles of the file's diagrams, and the index of this one. */
  readonly pages: readonly string[]
  readonly page: number
}

/** Limits on one diagram. They bound the time of the steps that compare every pair of elements. */
export const MAX_ELEMENTS = 3_000
export const MAX_SHAPES = 300
export const MAX_ARROWS = 1_000
const MAX_LISTED_PAGES = 8
export const TOO_LARGE = tooLarge(`${MAX_SHAPES} shapes and ${formatThousands(MAX_ARROWS)} arrows`)
export const TOO_MANY_ELEMENTS = tooLarge(`${formatThousands(MAX_ELEMENTS)} elements of any kind`)

/** An index from 0, or what the user typed: a title, or else a number from 1. */
export type PageChoice = number | string

/** A file without page titles has one page. */
export function findPage(titles: readonly string[], choice: PageChoice): Result<number> {
  const count = Math.max(1, titles.length)
  const named = titles.indexOf(quoted(choice))
  const index = typeof choice === 'number' ? choice : named >= 0 ? named : Number(choice) - 1
  if (Number.isInteger(index) && index >= 0 && index < count) return { ok: true, value: index }
  const pages = count > 1 ? `pages 1 to ${count}: ${listPages(titles)}` : 'one page'
  return { ok: false, error: `There is no page “${quoted(choice)}”. The file has ${pages}` }
}

function listPages(titles: readonly string[]): string {
  const shown = titles.slice(0, MAX_LISTED_PAGES).map((title) => `“${title}”`)
  return [...shown, ...(titles.length > shown.length ? ['…'] : [])].join(', ')
}

export function tooLarge(limit: string): Result<never> {
  return { ok: false, error: `The diagram is too large: the limit is ${limit}. Import a part of it` }
}
