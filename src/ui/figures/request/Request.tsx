// A waterfall chart of one request, with bars for each component. A bar is filled while the request is queued, dashed
// while the request is still queued after the caller gave up, and solid while the request is being processed.

import { type ReactNode, useRef } from 'react'
import type { RequestPicture } from '../../../kit/pictures/requestPicture.ts'
import { cross } from '../glyphs/paths.ts'
import { px } from '../shared/geometry.ts'
import { useSizes } from '../shared/sizes.ts'
import { useBox } from '../shared/useBox.ts'
import {
  type AttemptView,
  type RequestGeometry,
  type RowView,
  requestGeometry,
  requestSummaryText,
} from './request.ts'
import './request.css'

interface RequestProps {
  readonly request: RequestPicture
  readonly atUs: number
}

const BAR = 14

export function Request({ request, atUs }: RequestProps) {
  const box = useRef<HTMLDivElement>(null)
  const { width } = useBox(box)
  const geometry = requestGeometry(request, atUs, Math.max(1, width), useSizes())
  return (
    <div ref={box} className="one-request">
      {width > 0 && (
        <svg className="fig" width={width} height={geometry.height} aria-hidden="true">
          <g transform={`translate(${px(geometry.left)} 0)`}>
            <Drawing geometry={geometry} request={request} />
          </g>
        </svg>
      )}
      {geometry.leftOut > 0 && <p className="quiet">and {geometry.leftOut} more calls</p>}
      <p className="soft">{requestSummaryText(request, atUs)}</p>
    </div>
  )
}

function Drawing({
  geometry: g,
  request,
}: {
  readonly geometry: RequestGeometry
  readonly request: RequestPicture
}) {
  const { y, w, isOver } = g.user
  const hasFailed = request.failure !== null
  const fits = g.width - w > 60
  return (
    <>
      {g.ticks.map(({ us, x, label }, i) => (
        <g key={us}>
          <path d={`M${px(x)} 16V${px(g.height)}`} className="guide" />
          <text x={px(x)} y={11} className={i === 0 ? 'mono quiet' : 'mono quiet middle'}>
            {label}
          </text>
        </g>
      ))}
      <RowName name={request.users} y={y} isStrong />
      <rect y={px(y)} width={px(w)} height={BAR} className="r-user" />
      {isOver && hasFailed && (
        <>
          <path d={cross(5)} transform={`translate(${px(w)} ${px(y + BAR / 2)})`} className="r-end" />
          <text x={px(fits ? w + 10 : w - 10)} y={px(y + 11)} className={fits ? 'strong' : 'strong end'}>
            gives up
          </text>
        </>
      )}
      {g.tries.map((one) => (
        <AttemptRows key={one.number} view={one} left={g.left} isOnly={g.tries.length === 1} />
      ))}
    </>
  )
}

function RowName({ name, y, isStrong = false }: { name: string; y: number; isStrong?: boolean }): ReactNode {
  return (
    <text x={-8} y={px(y + 11)} className={isStrong ? 'f2 strong end' : 'f2 end'}>
      {name}
    </text>
  )
}

interface AttemptRowsProps {
  readonly view: AttemptView
  readonly left: number
  readonly isOnly: boolean
}

/** One attempt. Retries are colored by attempt number. */
function AttemptRows({ view: { number, title, y, rows, goneX }, left, isOnly }: AttemptRowsProps) {
  return (
    <g data-hue={number > 1 ? ((number - 1) % 4) + 1 : undefined}>
      {!isOnly && (
        <text x={-left} y={px(y + 11)} className={number > 1 ? 'its' : 'soft'}>
          {title}
        </text>
      )}
      {rows.map((row) => (
        <Row key={row.key} row={row} />
      ))}
      {goneX !== null &&
        rows
          .filter(({ bars }) => bars.some(({ x, w }) => x < goneX + 1 && x + w > goneX - 1))
          .map((row) => (
            <path key={row.key} d={`M${px(goneX)} ${px(row.y - 4)}v${BAR + 8}`} className="r-gone" />
          ))}
    </g>
  )
}

function Row({ row: { name, y, bars, says } }: { readonly row: RowView }) {
  return (
    <>
      <RowName name={name} y={y} />
      {bars.map(({ style, x, w, text }) => (
        <g key={style}>
          <rect x={px(x)} y={px(y)} width={px(w)} height={BAR} className={`r-${style}`} />
          {text !== null && (
            <text x={px(x + w / 2)} y={px(y + 11)} className={style === 'late' ? 'soft middle' : 'middle'}>
              {text}
            </text>
          )}
        </g>
      ))}
      {says !== null && (
        <text
          x={px(says.x)}
          y={px(y + 11)}
          className={`${says.isTime ? 'mono' : 'soft'}${says.isEnd ? ' end' : ''}`}
        >
          {says.text}
        </text>
      )}
    </>
  )
}
