// SVG path data for the marks, parameterized by size. Most are centered on the origin.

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
 * Polygon corners in radii, pointing along the x axis: a block for a snapshot, and a double arrowhead for a leadership
 * transfer.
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

/** A clockwise arc from the top that covers `share` of the circle. A share of 1 or more gives a full circle. */
export function arc(r: number, share: number): string {
  if (share <= 0) return ''
  if (share >= 1) return `M0 ${px(-r)}A${px(r)} ${px(r)} 0 1 1 0 ${px(r)}A${px(r)} ${px(r)} 0 1 1 0 ${px(-r)}`
  const angle = share * 2 * Math.PI
  const end = `${px(r * Math.sin(angle))} ${px(-r * Math.cos(angle))}`
  return `M0 ${px(-r)}A${px(r)} ${px(r)} 0 ${share > 0.5 ? 1 : 0} 1 ${end}`
}

/** A `w` by `h` rectangle with its top right corner clipped. */
export function clippedCornerPath(w: number, h: number): string {
  const tear = Math.min(10, h / 2.4)
  return `M0 0H${px(w - tear)}L${px(w)} ${px(tear)}V${px(h)}H0Z`
}

/** A spring along the x axis: a straight line with `turns` zigzags in the middle. */
export function spring(length: number, swing: number, turns: number): string {
  const body = Math.min(length * 0.5, turns * swing * 2.4)
  const start = (length - body) / 2
  const step = body / (turns * 2)
  let path = `M0 0H${px(start)}`
  for (let i = 0; i < turns * 2; i++) {
    path += `L${px(start + step * (i + 0.5))} ${px(i % 2 === 0 ? -swing : swing)}`
  }
  return `${path}L${px(start + body)} 0H${px(length)}`
}
