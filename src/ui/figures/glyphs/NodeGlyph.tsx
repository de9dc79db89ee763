// A node in a thumbnail, centered on the origin. The shape and letter show the node's role, the hue shows the node's
// term, and hatching marks a crash or pause.

import type { CSSProperties } from 'react'
import type { Glyph, Hue, NodePicture } from '../../../kit/pictures/picture.ts'
import { useHatch } from './Hatch.tsx'
import { cross, triangle } from './paths.ts'

export interface NodeGlyphProps {
  readonly glyph: Glyph
  readonly letter: string
  readonly hue: Hue
  readonly status?: NodePicture['status']
  readonly radius: number
  /** The letter's font size in pixels. Defaults to the theme's size. */
  readonly letterPx?: number
}

/** Clients are drawn smaller than servers: they are outside the system. */
const CLIENT_SHARE = 0.63

/** The half-width and half-height of the payment card glyph, as multiples of the node radius. */
const CARD_WIDTH = 1.02
const CARD_HEIGHT = 0.7

export function NodeGlyph({ glyph, letter, hue, status = 'up', radius, letterPx }: NodeGlyphProps) {
  const style = letterPx === undefined ? undefined : ({ '--letter': `${letterPx}px` } as CSSProperties)
  return (
    <g data-hue={hue ?? undefined} style={style}>
      {status === 'crashed' && <Crashed radius={glyph === 'client' ? radius * CLIENT_SHARE : radius} />}
      {status === 'paused' && <Paused radius={glyph === 'client' ? radius * CLIENT_SHARE : radius} />}
      {status === 'up' && <Role glyph={glyph} letter={letter} radius={radius} />}
    </g>
  )
}

function Crashed({ radius }: { readonly radius: number }) {
  const x = cross(radius / 2)
  return (
    <>
      <circle r={radius} className="knock" />
      <circle r={radius} className="dead" fill={useHatch()} />
      <path d={x} className="x-halo" />
      <path d={x} className="x" />
    </>
  )
}

function Paused({ radius }: { readonly radius: number }) {
  const x = radius * 0.2
  const y = radius * 0.42
  return (
    <>
      <circle r={radius} className="knock" />
      <circle r={radius} className="dead" fill={useHatch()} />
      <circle r={radius * 0.68} className="knock" />
      <path d={`M${-x} ${-y}V${y}M${x} ${-y}V${y}`} className="bars" />
    </>
  )
}

function Role({
  glyph,
  letter,
  radius,
}: {
  readonly glyph: Glyph
  readonly letter: string
  readonly radius: number
}) {
  const isSolid = glyph === 'leader' || glyph === 'coordinator'
  const isClient = glyph === 'client'
  const isCard = glyph === 'provider'
  return (
    <>
      <Outline glyph={glyph} radius={radius} />
      <text
        className={`letter${isSolid ? ' on' : ''}${isClient || isCard ? ' small' : ''}`}
        y={isClient ? radius * CLIENT_SHARE * 0.1 : isCard ? radius * CARD_HEIGHT * 0.34 : 0}
        dy=".35em"
      >
        {letter}
      </text>
    </>
  )
}

/** A payment card with a magnetic stripe. */
function Card({ radius }: { readonly radius: number }) {
  const [x, y] = [radius * CARD_WIDTH, radius * CARD_HEIGHT]
  return (
    <>
      <rect x={-x} y={-y} width={x * 2} height={y * 2} rx={radius * 0.16} className="ring" />
      <rect x={-x} y={-y * 0.68} width={x * 2} height={y * 0.36} className="disc" />
    </>
  )
}

function Outline({ glyph, radius }: { readonly glyph: Glyph; readonly radius: number }) {
  const half = radius * 0.9
  switch (glyph) {
    case 'leader':
      return (
        <>
          <circle r={radius} className="ring" />
          <circle r={radius * 0.8} className="disc" />
        </>
      )
    case 'follower':
      return <circle r={radius} className="ring" />
    case 'candidate':
      return <circle r={radius} className="ring dashed" />
    case 'coordinator':
      return (
        <>
          <rect x={-half} y={-half} width={half * 2} height={half * 2} className="ring" />
          <rect x={-half * 0.78} y={-half * 0.78} width={half * 1.56} height={half * 1.56} className="disc" />
        </>
      )
    case 'participant':
      return (
        <rect x={-half} y={-half} width={half * 2} height={half * 2} rx={radius * 0.42} className="ring" />
      )
    case 'provider':
      return <Card radius={radius} />
    case 'client':
      return <path d={triangle(radius * CLIENT_SHARE)} className="tri" />
  }
}
