// Draws the requests and replies on the wires, with a note that says how they were sampled.

import type { Viewport } from '@xyflow/react'
import { use } from 'react'
import type { TrafficSample } from '../../../kit/pictures/flowPicture.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { textWidth } from '../shared/textWidth.ts'
import { formatCount } from '../shared/time.ts'
import { Dots } from './Dots.tsx'
import { placeTraffic, type WireLayout } from './dotLayout.ts'
import { formatSpan } from './labels.ts'
import { TrafficContext } from './scene.ts'

const LABEL_PX = 14

/** A message that has arrived loses its label if that would cover another label or a wire's rate. */
function omitCoveredLabels(dots: ReturnType<typeof placeTraffic>, { routes }: WireLayout) {
  const placed = [
    ...routes.flatMap(({ isMain, hasRate, labelAt }) =>
      isMain && hasRate ? { ...labelAt, text: '0/s' } : [],
    ),
    ...dots.flatMap(({ label, isDelivered }) => (label && !isDelivered ? label : [])),
  ]
  return dots.filter(({ label, isDelivered }) => {
    if (!label || !isDelivered) return Boolean(label)
    const isCovered = placed.some(
      ({ x, y, text }) =>
        Math.abs(label.y - y) < LABEL_PX &&
        Math.abs(label.x - x) < textWidth(text + label.text, LABEL_PX) / 2,
    )
    if (!isCovered) placed.push(label)
    return !isCovered
  })
}

export function Traffic({ layout, viewport }: { readonly layout: WireLayout; readonly viewport: Viewport }) {
  const traffic = use(TrafficContext)
  const mark = useSubjectMarker()
  if (traffic === null) return null
  const dots = placeTraffic(layout, traffic.sample, traffic)
  return (
    <svg className="fig flow-flights flow-traffic" aria-hidden="true">
      <g transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.zoom})`}>
        <Dots dots={dots.filter(({ isDelivered }) => !isDelivered)} />
        <g opacity={0.35}>
          <Dots dots={dots.filter(({ isDelivered }) => isDelivered)} />
        </g>
        {omitCoveredLabels(dots, layout).map(
          ({ label, isDelivered }, i) =>
            label && (
              <text
                key={i}
                x={label.x}
                y={label.y}
                dy=".35em"
                {...mark(label.wire)}
                data-delivered={isDelivered || undefined}
              >
                {label.text}
              </text>
            ),
        )}
      </g>
    </svg>
  )
}

export function SampleNote({ sample: { marks, windowUs, oneIn } }: { readonly sample: TrafficSample }) {
  if (marks.length === 0) return null
  const ratio = oneIn === 1 ? '1 dot per request' : `1 dot per ${formatCount(oneIn)} requests`
  return (
    <p className="flow-sample">
      {marks.some(({ label }) => label)
        ? 'Faded messages have arrived'
        : `Wires show the last ${formatSpan(windowUs)}, ${ratio}`}
    </p>
  )
}
