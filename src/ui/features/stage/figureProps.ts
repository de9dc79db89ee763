// What every figure of a lesson is given.

import type { Frame } from '../../../lab/frame.ts'
import type { StageProps } from '../../figures/stage/Stage.tsx'

export type StageHandlers = Pick<StageProps, 'onSelect' | 'onMenu' | 'onHeal'>

export interface LessonFigureProps {
  /** Set in the sandbox, whose tools decide what a press does. */
  readonly handlers?: StageHandlers | undefined
  readonly frame: Frame
  /** A still does not follow the playhead and is not interactive. */
  readonly isStill: boolean
  readonly isCompact: boolean
}
