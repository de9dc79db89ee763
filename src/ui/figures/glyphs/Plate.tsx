// The "unsafe variant" label, shown on any run with a safety rule disabled.

import { type FigureSizes, SIZES } from '../shared/sizes.ts'
import { clippedCornerPath } from './paths.ts'
import { UNSAFE_VARIANT_TEXT, plateSize } from './plate.ts'

/** The origin is the top left corner. `says` is the accessible title, which can name the disabled rules. */
export function Plate({
  sizes = SIZES,
  says = UNSAFE_VARIANT_TEXT,
}: {
  readonly sizes?: FigureSizes
  readonly says?: string
}) {
  const { w, h } = plateSize(sizes)
  return (
    <g>
      <title>{says}</title>
      <path d={clippedCornerPath(w, h)} className="ground" />
      <path d={clippedCornerPath(w, h)} className="op" />
      <text x={(w - 4) / 2} y={h / 2} dy=".35em" className="middle mid">
        {UNSAFE_VARIANT_TEXT}
      </text>
    </g>
  )
}
