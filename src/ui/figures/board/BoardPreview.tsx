// A static drawing of a board in plain SVG, for exported pictures.

import type { Board } from '../../../design/canvas.ts'
import { findComponent } from '../../../design/design.ts'
import { roleOfComponent } from '../../../design/import/roleProducts.ts'
import { arrange } from './arrange.ts'
import { measureBounds, routeArrows } from './arrows.ts'
import { type Card, listItems, listLinks } from './items.ts'
import { ArrowLabel, ArrowLine, Backdrop, TextLines, toRect } from './Shapes.tsx'
import { LINE_PX, TEXT_PX, TITLE_PX } from './text.ts'

const FONTS = '"IBM Plex Sans Variable", "IBM Plex Sans", "Segoe UI", Helvetica, Arial, sans-serif'
const MARGIN_PX = 20

export function BoardPreview({ board }: { readonly board: Board }) {
  const arranged = arrange(board)
  const { cards, notes, frames } = arranged
  const arrows = routeArrows(listLinks(board.design), cards, notes)
  const bounds = measureBounds(listItems(arranged), arrows, MARGIN_PX)
  return (
    <svg
      role="img"
      aria-label={`Diagram: ${cards.map(({ titleLines }) => titleLines.join(' ')).join(', ')}`}
      viewBox={`${bounds.x} ${bounds.y} ${bounds.w} ${bounds.h}`}
      width={Math.ceil(bounds.w)}
      height={Math.ceil(bounds.h)}
      fontFamily={FONTS}
      style={{ maxWidth: '100%', maxHeight: '100%' }}
    >
      <rect {...toRect(bounds)} fill="var(--paper)" />
      <Backdrop frames={frames.map((frame) => ({ ...frame, status: '' }))} notes={notes} />
      {cards.map((card) => (
        <CardShape key={card.key} card={{ ...card, noun: describeRole(card, board) }} />
      ))}
      {arrows.map((arrow) => (
        <g key={arrow.key}>
          <ArrowLine arrow={arrow} color="var(--edge)" isBold={false} />
          <ArrowLabel label={arrow.label} />
        </g>
      ))}
    </svg>
  )
}

function describeRole({ name, kind, noun }: Card, { design }: Board): string {
  const role = roleOfComponent(findComponent(design, name)!)
  return role === kind ? noun : role.replace('-', ' ')
}

function CardShape({ card }: { readonly card: Card }) {
  const { kind, noun, titleLines, details } = card
  const [x, y] = [
    card.x + card.w / 2,
    card.y + (card.h - (titleLines.length + details.length + 1) * LINE_PX) / 2,
  ]
  return (
    <g textAnchor="middle">
      <rect
        {...toRect(card)}
        rx={kind === 'users' ? 24 : 7}
        fill="var(--lift)"
        stroke="var(--edge)"
        strokeWidth={1.5}
      />
      <g fill="var(--ink)" fontSize={TITLE_PX} fontWeight={600}>
        <TextLines lines={titleLines} x={x} y={y} />
      </g>
      <g fill="var(--ink-3)" fontSize={TEXT_PX}>
        <TextLines
          lines={
            card.product?.toLowerCase().endsWith(noun)
              ? details
              : [...details, card.isGeneric ? `generic ${noun}` : noun]
          }
          x={x}
          y={y + titleLines.length * LINE_PX}
        />
      </g>
    </g>
  )
}
