// A connection on a running board: its line, its faults, and the dots of its requests.

import { useMemo } from 'react'
import type { TrafficSample } from '../../../kit/pictures/flowPicture.ts'
import { Dots } from '../flow/Dots.tsx'
import { placeTraffic } from '../flow/dotLayout.ts'
import { Sign } from '../flow/FaultMarks.tsx'
import { spotAt } from '../flow/polyline.ts'
import { Hatched } from '../glyphs/Hatch.tsx'
import { pathOf } from '../shared/geometry.ts'
import { formatCount } from '../shared/time.ts'
import { type Arrow, placeNote } from './arrows.ts'
import { type ArrowStatus, type LiveBoard, listServers } from './live.ts'
import { ArrowLabel, ArrowLine } from './Shapes.tsx'

const BREAKER_STATES = { open: 'open', half: 'half-open' }

interface Props {
  readonly arrow: Arrow
  readonly status: ArrowStatus | undefined
  /** The color of the flow that the arrow is highlighted for. */
  readonly color?: string | undefined
  readonly isDimmed?: boolean
}

export function describeArrow(
  { from, to, style, policies }: Arrow,
  status: ArrowStatus | undefined,
): string[] {
  return [
    `Connection from ${from} to ${to}`,
    { sync: '', async: 'asynchronous', implied: 'implied' }[style],
    ...policies,
    status?.breaker ? BREAKER_STATES[status.breaker] : '',
    describeFault(status),
  ]
}

function describeFault(status: ArrowStatus | undefined): string {
  return status?.partly ?? (status && status.cut !== 'none' ? 'cut' : (status?.disturbed ?? ''))
}

export function LiveArrow({ arrow, status, color, isDimmed = false }: Props) {
  const { way } = arrow
  const { breaker, cut = 'none', overloadPerS = null } = status ?? {}
  const fault = describeFault(status)
  const rate = overloadPerS === null ? '' : `${formatCount(overloadPerS)}/s`
  // While its breaker is not closed, an arrow says so instead of listing its policies.
  const label = isDimmed || breaker ? null : arrow.label
  const news = fault || rate
  const placed = useMemo(() => {
    const lines = [breaker ? `breaker ${BREAKER_STATES[breaker]}` : '', news].filter(Boolean)
    return lines.length > 0 ? placeNote({ ...arrow, label }, lines) : null
  }, [arrow, label, breaker, news])
  return (
    <>
      <path d={pathOf(...way.points)} className="flow-hit" />
      <ArrowLine
        arrow={arrow}
        color={color ?? (overloadPerS === null ? 'currentColor' : 'var(--verdict-broken)')}
        isBold={color !== undefined}
      />
      <ArrowLabel label={label} />
      {fault && (
        <svg className="fig board-fault" role="presentation">
          <Hatched>
            <Sign {...spotAt(way, 0.5)} cut={cut} length={24} />
          </Hatched>
        </svg>
      )}
      {placed && (
        <g className="board-arrow-note">
          <ArrowLabel label={placed} color="var(--verdict-broken)" />
        </g>
      )}
    </>
  )
}

interface DotsProps {
  readonly arrows: readonly Arrow[]
  readonly cards: LiveBoard['cards']
  readonly sample: TrafficSample
  readonly atUs: number
}

export function ArrowDots({ arrows, cards, sample, atUs }: DotsProps) {
  const routes = useMemo(() => {
    const plain = { role: 'call', isMain: true, hasRate: false } as const
    return arrows.map((arrow) => ({
      ...arrow,
      ...plain,
      senders: listServers(cards, arrow.from),
      receivers: listServers(cards, arrow.to),
      labelAt: arrow.middle,
    }))
  }, [arrows, cards])
  const dots = placeTraffic({ routes, components: [], isVertical: false }, sample, { atUs, slideUs: 0 })
  return (
    <Dots
      dots={dots
        .filter(({ isDelivered }) => !isDelivered)
        .map((dot) => ({ ...dot, radius: 0.8 * dot.radius }))}
    />
  )
}
