// A component's card on a running board: its title, its load, its worst news and a meter for each server.

import { ZoomIn } from 'lucide-react'
import type { ComponentProps } from 'react'
import type { BoxPicture } from '../../../kit/pictures/flowPicture.ts'
import { KindIcon } from '../flow/KindIcon.tsx'
import { formatSpan } from '../flow/labels.ts'
import { Badges } from '../flow/Server.tsx'
import { useSubjectMarker } from '../shared/subject.ts'
import { formatCount } from '../shared/time.ts'
import type { Card } from './items.ts'
import type { CardStatus } from './live.ts'
import './cards.css'

/** Queueing delay climbs steeply above this utilization. */
const HIGH_LOAD = 0.8
/** A shorter queue comes and goes in a healthy system. */
const MIN_SHOWN_QUEUE = 10
/** A longer line needs the room of the icon. */
const MAX_LINE_WITH_ICON = 10
/** A longer headline needs smaller type. */
const MAX_HEADLINE = 14
const IDLE: CardStatus = {
  servers: [],
  load: '',
  alarm: null,
  queued: 0,
  behind: 0,
  queueDetail: undefined,
  isOverloaded: false,
  badges: [],
}

interface Props extends ComponentProps<'div'> {
  readonly card: Card
  /** Undefined while the design is not running. */
  readonly status: CardStatus | undefined
  readonly p99Us?: number | undefined
}

export function LiveCard({ card, status = IDLE, p99Us, children, ...attributes }: Props) {
  const { kind, noun, titleLines, details, isLarge, isGeneric } = card
  const { servers, load, alarm, isOverloaded, badges } = status
  const mark = useSubjectMarker()
  const subject = servers.find(({ node }) => mark(node)['data-highlighted'])
  const isDown = load === '' && alarm !== null
  const line = isLarge && isDown ? { text: noun, isWarning: false } : chooseLine(card, status, p99Us)
  const { isWarning } = line
  const text = isGeneric && !isWarning ? `generic ${line.text === noun ? '' : '· '}${line.text}` : line.text
  const hasIcon = kind !== 'service' && (text === noun || !isLarge) && text.length <= MAX_LINE_WITH_ICON
  return (
    <div
      className="board-card"
      data-kind={kind}
      data-large={isLarge || undefined}
      data-overloaded={isOverloaded || undefined}
      data-down={isDown || undefined}
      data-servers={servers.map(({ node }) => node).join(' ')}
      {...mark(subject?.node ?? card.name)}
      {...attributes}
    >
      <b>{titleLines.join('\n')}</b>
      {details.length > 0 && <span>{details.join('\n')}</span>}
      {isLarge && (
        <strong data-long={(!isDown && load.length > MAX_HEADLINE) || undefined}>
          {isDown ? alarm : load}
        </strong>
      )}
      <span className={isWarning ? 'flow-line flow-warning' : 'flow-line'} title={text}>
        {hasIcon && <KindIcon kind={kind} size={14} />}
        {text}
      </span>
      <Meters servers={servers} />
      <Badges badges={badges} />
      {subject?.stored?.[0] && (
        <span className="board-rows">{subject.stored.map(({ text }) => text).join('\n')}</span>
      )}
      {children}
    </div>
  )
}

function chooseLine(
  { kind, noun, isLarge }: Card,
  { load, alarm, queued, behind, queueDetail, isOverloaded }: CardStatus,
  p99Us?: number,
) {
  const queue = behind > 0 ? `${formatCount(behind)} behind` : `${formatCount(queued)} queued`
  // Only a serverless component is overloaded without a queue.
  const overload = queued + behind > 0 ? queue : 'throttling'
  if (alarm !== null || isOverloaded) return { text: alarm ?? overload, isWarning: true }
  // Jobs that wait out their visibility timeout are a backlog too.
  if (queueDetail && (isLarge || queued === 0)) return { text: queueDetail, isWarning: false }
  if (!isLarge) return { text: load || noun, isWarning: false }
  // A queue's headline is its length.
  if (queued >= MIN_SHOWN_QUEUE && kind !== 'queue' && kind !== 'log')
    return { text: queue, isWarning: false }
  return { text: p99Us ? `p99 ${formatSpan(p99Us)}` : kind === 'users' && load ? '' : noun, isWarning: false }
}

function Meters({ servers }: { readonly servers: readonly BoxPicture[] }) {
  // A failover manager serves no requests.
  const working = servers.filter(({ workers }) => workers !== null)
  if (servers.length < 2 && working.length === 0) return null
  return (
    <span className="board-meters">
      {(working.length > 0 ? working : servers).map(({ node, status, load, isOverloaded }) => (
        <span
          key={node}
          data-status={status}
          data-level={isOverloaded ? 'over' : (load ?? 0) >= HIGH_LOAD ? 'high' : undefined}
        >
          <i style={{ scale: `${Math.min(1, load ?? 0)} 1` }} />
        </span>
      ))}
    </span>
  )
}

interface ZoomProps {
  readonly card: Card
  readonly isTabStop: boolean
  readonly onPress: () => void
}

export function ZoomInButton({ card, isTabStop, onPress }: ZoomProps) {
  const label = `Zoom into ${card.label}`
  return (
    <button
      type="button"
      className="board-zoom nodrag"
      aria-label={label}
      title={label}
      tabIndex={isTabStop ? 0 : -1}
      onClick={(event) => {
        event.stopPropagation()
        onPress()
      }}
    >
      <ZoomIn size={13} aria-hidden />
    </button>
  )
}
