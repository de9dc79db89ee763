// The input of the space-time diagram: a recorded run and the horizon up to which it may be shown.

import type { World } from '../../../engine/world.ts'
import type { Hue } from '../../../kit/pictures/picture.ts'
import type { Chronicle } from '../timeline/chronicle.ts'
import type { EndedFault } from '../timeline/faultSpans.ts'
import type { Origins } from '../timeline/origins.ts'
import type { NarrationContext } from '../words/narrate.ts'
import type { Editions } from './editions.ts'

/** How much of a run may be shown: its first `rows` rows, up to time `us`. */
export interface Horizon {
  readonly rows: number
  readonly us: number
}

export interface VisibleRun extends Horizon {
  readonly narrated: NarrationContext
  readonly chronicle: Chronicle
  readonly origins: Origins
  readonly faults: readonly EndedFault[]
  /** The world at the end of the recording. */
  readonly end: World
  readonly editions: Editions
}

export function hueCode(hue: Hue): number {
  return hue ?? 0
}
