// A horizontal axis with labeled major ticks and unlabeled minor ticks.

import { px } from './geometry.ts'

export interface AxisTick {
  readonly x: number
  /** Null for a minor tick. */
  readonly label: string | null
  readonly labelDx?: number
  readonly isSelected?: boolean
}

interface AxisProps {
  readonly width: number
  readonly y: number
  readonly ticks: readonly AxisTick[]
}

export function Axis({ width, y, ticks }: AxisProps) {
  return (
    <>
      <path d={`M0 ${y}H${width}`} className="axis" />
      {ticks.map((tick, i) => (
        <g key={i} transform={`translate(${px(tick.x)} ${y})`}>
          <path d={tick.label === null ? 'M0 0v3' : 'M0 0v6'} className="axis" />
          {tick.label !== null && (
            <text
              x={tick.labelDx}
              y={8}
              dy=".9em"
              className="mono middle muted"
              data-selected={tick.isSelected || undefined}
            >
              {tick.label}
            </text>
          )}
        </g>
      ))}
    </>
  )
}
