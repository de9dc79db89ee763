// The SVG shapes that the editor, the sandbox and exported pictures share. They are styled by attributes, because an
// exported picture has no style sheet.

import { spotAt } from '../flow/polyline.ts'
import { type Box, type Point, pathOf, px } from '../shared/geometry.ts'
import type { Arrow } from './arrows.ts'
import { type Arrangement, type Frame, NOTE } from './items.ts'
import { LINE_PX, measureText, TEXT_PX, wrapText } from './text.ts'

const DASHES = { sync: undefined, async: '6 5', implied: '1.5 4' }
const BASELINE_PX = 13

export function toRect({ x, y, w, h }: Box) {
  return { x, y, width: w, height: h }
}

/** `y` is the top of the first line. */
export function TextLines({ lines, x, y }: Point & { readonly lines: readonly string[] }) {
  return lines.map((line, i) => (
    <text key={i} x={px(x)} y={px(y + BASELINE_PX + i * LINE_PX)}>
      {line}
    </text>
  ))
}

/** A frame's title. If the frame is too narrow for both, the status goes on its bottom edge. */
export function FrameTitle({ frame: { x, y, w, h, label, status } }: { readonly frame: Frame }) {
  const isBeside = measureText(label + status) + 32 <= w
  return (
    <g fontSize={TEXT_PX}>
      <g fill="var(--ink-2)" fontWeight={600}>
        <TextLines lines={wrapText(label, Math.max(40, w - 20), TEXT_PX, 1)} x={x + 10} y={y + 6} />
      </g>
      {status && (
        <g fill="var(--ink-3)" textAnchor="end">
          <TextLines lines={[status]} x={x + w - 10} y={isBeside ? y + 6 : y + h - 14} />
        </g>
      )}
    </g>
  )
}

export function FrameShape({ frame }: { readonly frame: Frame }) {
  const isDashed = frame.canPlace
  return (
    <rect
      {...toRect(frame)}
      rx={10}
      fill="var(--ink)"
      fillOpacity={0.04}
      stroke={isDashed ? 'var(--traffic)' : 'none'}
      strokeDasharray="5 4"
    />
  )
}

export function Backdrop({ frames, notes }: Omit<Arrangement, 'cards'>) {
  return (
    <>
      {frames.map((frame) => (
        <g key={frame.key}>
          <FrameShape frame={frame} />
          <FrameTitle frame={frame} />
        </g>
      ))}
      {notes.map((note) => (
        <g key={note.key} fill="var(--ink)" fontSize={TEXT_PX} xmlSpace="preserve">
          <rect {...toRect(note)} rx={3} fill="var(--hue-4-wash)" />
          <TextLines lines={note.lines} x={note.x + NOTE.paddingPx} y={note.y + NOTE.paddingPx} />
        </g>
      ))}
    </>
  )
}

export function ArrowLine({
  arrow: { way, style },
  color,
  isBold,
}: {
  readonly arrow: Arrow
  readonly color: string
  readonly isBold: boolean
}) {
  const { at, angle } = spotAt(way, 1)
  return (
    <>
      <path
        d={pathOf(...way.points.slice(0, -1))}
        fill="none"
        stroke={color}
        strokeWidth={isBold ? 2.5 : 1.5}
        strokeDasharray={DASHES[style]}
      />
      <path
        d="M0 0l-10-5v10z"
        fill={color}
        transform={`translate(${px(at.x)} ${px(at.y)}) rotate(${px(angle)})`}
      />
    </>
  )
}

export function ArrowLabel({
  label,
  color = 'var(--ink-2)',
}: {
  readonly label: Arrow['label']
  readonly color?: string
}) {
  if (label === null) return null
  return (
    <g fontSize={TEXT_PX} textAnchor="middle" fill={color} color={color}>
      <TextLines lines={label.lines} x={label.x + label.w / 2} y={label.y - 1} />
    </g>
  )
}

export function HopBadge({
  at,
  hops,
  color,
}: {
  readonly at: Point
  readonly hops: string
  readonly color: string
}) {
  const width = Math.max(20, measureText(hops) + 10)
  return (
    <g className="board-hop" fontSize={TEXT_PX} fontWeight={600} textAnchor="middle" fill="var(--on-hue)">
      <rect x={at.x - width / 2} y={at.y - 10} width={width} height={20} rx={10} fill={color} />
      <TextLines lines={[hops]} x={at.x} y={at.y - 8} />
    </g>
  )
}
