// Draws the icon of one in-flight message, or an X at the point where the message was lost.

import type { FlightPicture } from '../../../kit/pictures/picture.ts'
import { useHatch } from '../glyphs/Hatch.tsx'
import { LostMark, MessageMark } from '../glyphs/MessageMark.tsx'
import { type Point, px } from '../shared/geometry.ts'
import { flightAriaLabel } from '../stage/ariaLabels.ts'
import type { ThingProps } from '../stage/useStageGestures.ts'

export interface FlightView {
  readonly flight: FlightPicture
  readonly at: Point
  readonly angle: number
  readonly state: 'moving' | 'held' | 'lost'
}

interface Props {
  readonly view: FlightView
  readonly hands: ThingProps
  readonly isSelected: boolean
}

const RADIUS = 7

export function FlightHead({ view, hands, isSelected }: Props) {
  const { flight, at, angle, state } = view
  const isDiamond = flight.mark === 'vote' || flight.mark === 'granted'
  return (
    // biome-ignore lint/a11y/useSemanticElements: a mark in a drawing cannot be a <button>
    <g
      className="thing"
      data-hue={flight.hue ?? undefined}
      transform={`translate(${px(at.x)} ${px(at.y)})`}
      role="button"
      aria-pressed={isSelected}
      aria-label={flightAriaLabel(flight)}
      {...hands}
    >
      {isSelected && <circle r={RADIUS + 8} className="sel" />}
      <circle r={12} className="hit" />
      {state === 'held' && <HeldRing radius={RADIUS + 5} />}
      {state === 'lost' ? (
        <LostMark radius={RADIUS} />
      ) : (
        <g transform={`rotate(${px(isDiamond ? 0 : angle)})`}>
          <MessageMark mark={flight.mark} radius={RADIUS} />
        </g>
      )}
      <g className="focus">
        <circle r={14} className="focus-in" />
        <circle r={14} className="focus-out" />
      </g>
    </g>
  )
}

/** A ring around a held message. The ring is hatched, like every injected fault. */
function HeldRing({ radius }: { readonly radius: number }) {
  return (
    <>
      <circle r={radius} className="knock" />
      <circle r={radius} fill={useHatch()} className="dead" />
      <circle r={radius - 4} className="knock" />
    </>
  )
}
