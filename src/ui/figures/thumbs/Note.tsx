// A centered label in a thumbnail.

import type { StillNote } from '../../../catalog/thumbnail.ts'

export function Note({ x, y, text, hue }: StillNote) {
  return (
    <text
      x={x}
      y={y}
      dy=".35em"
      data-hue={hue ?? undefined}
      className={hue ? 'its mid middle' : 'soft middle'}
    >
      {text}
    </text>
  )
}
