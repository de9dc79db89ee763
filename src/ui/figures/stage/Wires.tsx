// Draws everything between the cards: regions, links, partition walls and messages.

import { type KeyboardEvent, use } from 'react'
import { isReplyMark } from '../../../kit/pictures/picture.ts'
import { isSameStageItem, type StageItem } from '../../base/selectable.ts'
import { useHatch } from '../glyphs/Hatch.tsx'
import { LostMark, MessageMark } from '../glyphs/MessageMark.tsx'
import { angleDeg, centre, nearestIn, type Point, pathOf, px } from '../shared/geometry.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { flightAriaLabel, linkAriaLabel } from './ariaLabels.ts'
import type { Label } from './labels.ts'
import { MomentContext, shareAt } from './moment.ts'
import type { RegionView, StagePlan, WallView } from './plan.ts'
import { pointAt } from './routes.ts'
import type { ArrowView, DotView, LinkView, Scene } from './scene.ts'
import type { ThingProps } from './useStageGestures.ts'

interface Props {
  readonly plan: StagePlan
  readonly scene: Scene
  readonly selected: StageItem | null
  /** Null if links and messages are not interactive. */
  readonly handlersOf: ((thing: StageItem) => ThingProps) | null
  readonly onHeal: ((fault: string) => void) | undefined
}

const translate = ({ x, y }: Point) => `translate(${px(x)} ${px(y)})`

const linkKey = (ends: readonly string[]) => [...ends].sort().join('~')

export function Wires({ plan, scene, selected, handlersOf, onHeal }: Props) {
  const mark = useSubjectMarker()
  const pressable = (thing: StageItem, label: string) =>
    handlersOf && {
      ...handlersOf(thing),
      className: 'thing',
      role: 'button',
      'aria-label': label,
      'aria-pressed': isSameStageItem(thing, selected),
    }
  return (
    <>
      {plan.regions.map((region) => (
        <Region key={region.name} {...region} />
      ))}
      {scene.links.map((view) => (
        <g
          key={`${view.link.a} ${view.link.b}`}
          {...mark(linkKey([view.link.a, view.link.b]))}
          {...pressable({ kind: 'link', a: view.link.a, b: view.link.b }, linkAriaLabel(view.link))}
        >
          <Link {...view} />
        </g>
      ))}
      {plan.walls.map((wall) => (
        <Wall key={wall.picture.fault} wall={wall} onHeal={onHeal} />
      ))}
      {scene.arrows.map(({ arrow, ...view }) => (
        <g
          key={arrow.id}
          {...pressable({ kind: 'message', id: arrow.id }, `${arrow.caption}, ${arrow.from} to ${arrow.to}`)}
        >
          <Arrow arrow={arrow} {...view} />
        </g>
      ))}
      {scene.dots.map((view) => (
        <g
          key={view.flight.id}
          {...(view.isBackground &&
            pressable({ kind: 'message', id: view.flight.id }, flightAriaLabel(view.flight)))}
        >
          <Dot {...view} />
        </g>
      ))}
      {onHeal &&
        plan.walls.map((wall) => (
          // biome-ignore lint/a11y/noStaticElementInteractions: the wall itself is the accessible control
          <path
            key={wall.picture.fault}
            d={pathOfWall(wall)}
            className="wall-target"
            onClick={() => onHeal(wall.picture.fault)}
          />
        ))}
      <Labels scene={scene} />
    </>
  )
}

function Region({ name, outline, label }: RegionView) {
  return (
    <g className="stage-region">
      <path d={pathOf(...outline)} />
      <text x={label.x} y={centre(label).y} dy=".35em">
        {name}
      </text>
    </g>
  )
}

function Link({ link, route, openRoute, cutShare }: LinkView) {
  const { cut } = link
  const d = pathOf(...route)
  const [from, to] = cut === 'back' ? [0.2, 0.1] : [0.8, 0.9]
  return (
    <>
      <path d={d} className="target-band" />
      {openRoute && <path d={pathOf(...openRoute)} className="link" />}
      <path
        d={d}
        className="link"
        data-fault={cut !== 'none' ? 'cut' : link.disturbed === null ? undefined : 'disturbed'}
      />
      {cutShare !== null && (
        <g transform={translate(pointAt(route, cutShare))}>
          <LostMark radius={9} />
        </g>
      )}
      {(cut === 'forth' || cut === 'back') && (
        <path
          d="M-5 -6L3 0L-5 6"
          className="x-muted"
          transform={`${translate(pointAt(route, to))} rotate(${px(angleDeg(pointAt(route, from), pointAt(route, to)))})`}
        />
      )}
    </>
  )
}

function pathOfWall({ lines }: WallView): string {
  return lines.map((line) => `${pathOf(...line)}${line[0] === line.at(-1) ? 'Z' : ''}`).join('')
}

function Wall({ wall, onHeal }: { readonly wall: WallView; readonly onHeal: Props['onHeal'] }) {
  const { picture } = wall
  const hatch = useHatch()
  const mark = useSubjectMarker()
  // A wall stands in for the links that it cuts, which may not be drawn.
  const subject = ['partition', ...picture.links.map(linkKey)].find((key) => mark(key)['data-highlighted'])
  const d = pathOfWall(wall)
  const heal = () => onHeal?.(picture.fault)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    heal()
  }
  const label = `Heal the partition: ${picture.name}`
  return (
    <g
      {...mark(subject ?? 'partition')}
      {...(onHeal && {
        className: 'thing',
        role: 'button',
        tabIndex: 0,
        'aria-label': label,
        onClick: heal,
        onKeyDown,
      })}
    >
      {onHeal && <title>{label}</title>}
      <path d={d} className="target-band" />
      <path d={d} className="wall-edge" />
      <path d={d} className="wall-inside" />
      <path d={d} className="wall-hatch" stroke={hatch} />
    </g>
  )
}

function colorOf({ arrow }: Pick<ArrowView, 'arrow'>) {
  return {
    'data-hue': arrow.hue ?? undefined,
    'data-fading': arrow.isFading,
    className: arrow.flaw === null ? 'step-arrow' : 'step-arrow flawed',
  }
}

function Arrow({ arrow, route, isDropped, label }: ArrowView) {
  const d = pathOf(...route)
  const end = route.at(-1)!
  const mark = useSubjectMarker()
  return (
    <g {...colorOf({ arrow })} {...mark(`${arrow.from}>${arrow.to}`)}>
      <path d={d} className="target-band" />
      {label && (
        <rect x={label.box.x} y={label.box.y} width={label.box.w} height={label.box.h} className="hit" />
      )}
      <path d={d} className={arrow.fate === 'flying' ? 'way in-flight' : 'way'} />
      <g transform={translate(end)}>
        {isDropped ? (
          <LostMark radius={7} />
        ) : (
          <g transform={`rotate(${px(angleDeg(route.at(-2)!, end))}) translate(-4)`}>
            <MessageMark mark={isReplyMark(arrow.mark) ? 'reply' : 'request'} radius={6.5} />
          </g>
        )}
      </g>
    </g>
  )
}

function Dot({ flight, route, isBackground }: DotView) {
  const atUs = use(MomentContext)
  const isLost = flight.lost !== null && flight.lost.atUs <= atUs
  if (isLost && !isBackground) return null
  return (
    <g transform={translate(pointAt(route, shareAt(flight, atUs)))} data-hue={flight.hue ?? undefined}>
      {isBackground && <path d="M0 0h.1" className="target-band" />}
      {isLost ? (
        <path d="M-4 -4L4 4M4 -4L-4 4" className="x-muted lost-background-message" />
      ) : (
        <circle r={isBackground ? 3.5 : 4.5} className={isBackground ? 'disc background-message' : 'disc'} />
      )}
    </g>
  )
}

function Labels({ scene: { links, arrows, notes } }: { readonly scene: Scene }) {
  const mark = useSubjectMarker()
  return (
    <g className="stage-labels">
      {[...notes, ...links.flatMap(({ label }) => label ?? [])].map((label, i) => (
        <g key={i} className="stage-note">
          <LabelBox {...label} />
        </g>
      ))}
      {arrows.map(
        (view) =>
          view.label && (
            <g key={view.arrow.id} {...colorOf(view)} {...mark(`${view.arrow.from}>${view.arrow.to}`)}>
              <LabelBox {...view.label} />
            </g>
          ),
      )}
    </g>
  )
}

function LabelBox({ text, box, anchor }: Label) {
  const { x, y } = centre(box)
  return (
    <>
      <path d={pathOf(anchor, nearestIn(box, anchor))} className="tie" />
      <rect x={px(box.x)} y={px(box.y)} width={box.w} height={box.h} rx={4} />
      <text x={px(x)} y={px(y)} dy=".35em" className="middle">
        {text}
      </text>
    </>
  )
}
