// SVG path data for the icons used in figures, parameterized by size. Most are centered on the origin.

import { px } from '../shared/geometry.ts'

/** A diagonal cross that extends `r` from the center along each axis. */
export function cross(r: number): string {
  return `M${px(-r)} ${px(-r)}L${px(r)} ${px(r)}M${px(r)} ${px(-r)}L${px(-r)} ${px(r)}`
}

/** The client glyph: a triangle with a radius of about `r`. */
export function triangle(r: number): string {
  return `M0 ${px(-r * 0.92)}L${px(r * 0.92)} ${px(r * 0.66)}L${px(-r * 0.92)} ${px(r * 0.66)}Z`
}

export function arrowHead(r: number): string {
  return `M${px(-r)} ${px(-r * 0.72)}L${px(r)} 0L${px(-r)} ${px(r * 0.72)}Z`
}

export function diamond(r: number): string {
  return `M${px(-r)} 0L0 ${px(-r)}L${px(r)} 0L0 ${px(r)}Z`
}

/**
 * Polygon vertices as multiples of the radius, pointing along the x axis: a block for a snapshot, and a double
 * arrowhead for a leadership transfer.
 */
export const CORNERS = {
  snapshot: [
    [-1, -0.85],
    [1, -0.85],
    [1, 0.85],
    [-1, 0.85],
  ],
  handover: [
    [-1.6, -1],
    [-0.2, -0.2],
    [-0.2, -1],
    [1.3, 0],
    [-0.2, 1],
    [-0.2, 0.2],
    [-1.6, 1],
  ],
} as const

/** The solid triangle that marks a guarantee violation. */
export function alarm(r: number): string {
  return `M0 ${px(-r)}L${px(r)} ${px(r * 0.8)}H${px(-r)}Z`
}
