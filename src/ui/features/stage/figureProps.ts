// The props shared by all stage figures.

import type { Frame } from '../../../lab/run/frame.ts'
import type { StageItem } from '../../base/selectable.ts'
import type { StageProps } from '../../figures/stage/Stage.tsx'

export type StageHandlers = Pick<StageProps, 'onSelect' | 'onMenu' | 'onHeal'>

export interface FigureProps {
  readonly frame: Frame
  /** Set on the second side of a comparison. */
  readonly isCompared?: boolean
  /** Null for a static figure, which is not interactive and does not follow the playhead. */
  readonly handlers: StageHandlers | null
  readonly selected: StageItem | null
}
