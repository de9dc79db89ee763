// Pure geometry of the space-time diagram: one lane per client and node, messages as slanted lines, and faults as
// bands, walls and gaps. Positions are pixels from the plot's left edge. The cost per frame depends on the viewport
// size and lane count, not on the run's length.

import type { FigureSizes } from '../shared/sizes.ts'
import type { ClockView } from '../timePane/clocks.ts'
import { type AxisTick, axisTicks } from './axis.ts'
import { clocksOf } from './clocks.ts'
import { type FaultView, faultRowsOf, faultViews } from './faultViews.ts'
import { type BarView, barsOf, type StretchView, stretchesOf } from './laneViews.ts'
import { type Layout, layoutOf } from './layout.ts'
import {
  type Dot,
  dotsOf,
  type InterventionMark,
  interventionMarks,
  type RailMark,
  railMarks,
} from './marks.ts'
import { type Messages, messagesOf } from './messages.ts'
import type { Model } from './model.ts'
import { type Mode, type Scale, type Span, scaleOf } from './scale.ts'

export interface Window {
  readonly mode: Mode
  readonly span: Span
  /** The width of the plot, excluding the lane names. */
  readonly width: number
  readonly height: number
}

export interface DiagramGeometry {
  readonly width: number
  readonly height: number
  readonly scale: Scale
  readonly layout: Layout
  readonly ticks: readonly AxisTick[]
  readonly faults: readonly FaultView[]
  readonly stretches: readonly StretchView[]
  readonly bars: readonly BarView[]
  readonly messages: Messages
  readonly dots: readonly Dot[]
  readonly clocks: readonly ClockView[]
  readonly interventions: readonly InterventionMark[]
  readonly rail: readonly RailMark[]
  /** The x coordinates of the start of the run (`startX`) and of the end of its known part (`endX`). */
  readonly startX: number
  readonly endX: number
}

export function diagramGeometry(model: Model, window: Window, sizes: FigureSizes): DiagramGeometry {
  const { columns, slots, options } = model
  const { mode, span, width, height } = window
  const scale = scaleOf(columns, slots, mode, span, width)
  const layout = layoutOf(columns, options.hiddenLanes, faultRowsOf(model), height, sizes)
  return {
    width,
    height,
    scale,
    layout,
    ticks: axisTicks(model, scale, sizes),
    faults: faultViews(model, scale, layout, sizes),
    stretches: stretchesOf(model, scale, layout),
    bars: barsOf(model, scale, layout, sizes),
    messages: messagesOf(model, scale, layout),
    dots: dotsOf(model, scale, layout),
    clocks: clocksOf(model, scale, layout, sizes),
    interventions: interventionMarks(model, scale, layout),
    rail: railMarks(model, scale),
    startX: mode === 'time' ? scale.x(-1) : -scale.span.from / scale.perPx,
    endX: mode === 'time' ? scale.xAt(-1, columns.knownUs) : (slots.count - scale.span.from) / scale.perPx,
  }
}
