// The "unsafe variant" label, shown on any run with a safety rule disabled.

import { type FigureSizes, SIZES } from '../shared/sizes.ts'
import { tornPlate } from './paths.ts'
import { PLATE_WORDS, plateSize } from './plate.ts'

/** The origin is the top left corner. `says` is the accessible title, which can name the disabled rules. */
export function Plate({
  sizes = SIZES,
  says = PLATE_WORDS,
}: {
  readonly sizes?: FigureSizes
  readonly says?: string
}) {
  const { w, h } = plateSize(sizes)
  return (
    <g>
      <title>{says}</title>
      <path d={tornPlate(w, h)} className="ground" />
      <path d={tornPlate(w, h)} className="op" />
      <text x={(w - 4) / 2} y={h / 2} dy=".35em" className="middle mid">
        {PLATE_WORDS}
      </text>
    </g>
  )
}
