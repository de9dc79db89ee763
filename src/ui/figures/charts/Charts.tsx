// Time-series charts that share a time axis and a playhead. Clicking a chart seeks to the clicked time. Includes a text
// summary for screen readers.

import { useMemo, useRef } from 'react'
import { Hatched, useHatch } from '../glyphs/Hatch.tsx'
import { alarm } from '../glyphs/paths.ts'
import { Axis } from '../shared/Axis.tsx'
import { px } from '../shared/geometry.ts'
import { Needle } from '../shared/Needle.tsx'
import { useSizes } from '../shared/sizes.ts'
import { textWidth } from '../shared/textWidth.ts'
import { milliseconds } from '../shared/time.ts'
import { useBox } from '../shared/useBox.ts'
import { useSlider } from '../shared/useSlider.ts'
import type { AnnotationsView } from './annotations.ts'
import { currentValuesText, describeChartLines } from './ariaLabels.ts'
import {
  type ChartsInput,
  type ChartsLayout,
  type ChartsMoment,
  chartsMoment,
  GUTTER,
  layOutCharts,
  VALUE_GAP_PX,
} from './charts.ts'
import { Level, Line, PlotContext } from './LineChart.tsx'
import type { ChartRow } from './rows.ts'
import type { ValueView } from './values.ts'
import { playheadLabel } from './window.ts'
import './charts.css'

export interface ChartsProps extends ChartsInput {
  readonly endUs: number
  readonly onSeek: (us: number) => void
  /** True while a prediction is pending. The area after the playhead is then masked and labeled. */
  readonly isFutureHidden: boolean
  /** Shows only the first chart, as a compact scrub bar. */
  readonly isBar?: boolean
  /** Rows shrink to fit this height, as long as their values stay readable. */
  readonly maxHeight?: number
}

/** Below this width in pixels, there is no room for titles beside the charts. */
const MIN_SIDE_TITLES_WIDTH = 560
const MIN_ROW_EMS = 1.25

export function Charts(props: ChartsProps) {
  const { here, there, lastsUs, atUs, endUs, onSeek } = props
  const box = useRef<HTMLDivElement>(null)
  const { width } = useBox(box)
  const sizes = useSizes()
  const { isBar = false, maxHeight = Number.POSITIVE_INFINITY } = props
  const titles = isBar ? 'none' : width < MIN_SIDE_TITLES_WIDTH ? 'above' : 'beside'
  const left = titles === 'beside' ? GUTTER : 0
  const ground = useMemo(() => {
    const charts = isBar ? here.charts.slice(0, 1) : here.charts
    const input = { here: { ...here, charts }, there, lastsUs }
    const layOut = (rowH: number) => layOutCharts(input, Math.max(1, width - left), titles, sizes, rowH)
    const rowH = sizes.row
    const full = layOut(rowH)
    if (full.height <= maxHeight) return full
    const fixedPx = layOut(0).height
    const share = (maxHeight - fixedPx) / Math.max(1, full.height - fixedPx)
    return layOut(Math.max(sizes.small * MIN_ROW_EMS, Math.floor(rowH * share)))
  }, [here, there, lastsUs, width, left, titles, sizes, isBar, maxHeight])
  const moment = chartsMoment(props, ground, sizes)
  const { fromUs } = moment.window
  const track = useRef<HTMLDivElement>(null)
  const slider = useSlider(track, {
    atUs,
    endUs,
    stepUs: Math.max(1000, Math.round(lastsUs / 200)),
    timeAt: (x) => Math.max(0, Math.round(fromUs + (x - left) / ground.pxPerUs)),
    onSeek,
  })
  return (
    <div className="charts" ref={box}>
      <div
        ref={track}
        className="charts-slider"
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={Math.round(endUs / 1000)}
        aria-valuenow={Math.round(atUs / 1000)}
        aria-valuetext={[milliseconds(atUs), currentValuesText(here, atUs)].filter(Boolean).join(', ')}
        style={{ height: ground.height }}
        {...slider}
      >
        {width > left && (
          <svg className="fig" width={width} height={ground.height} aria-hidden="true">
            <Hatched>
              {ground.titles.map(({ key, text, y, isStrong }) => (
                <text
                  key={key}
                  x={Math.max(0, left - 14)}
                  y={px(y)}
                  dy=".35em"
                  className={`${isStrong ? 'f2 strong' : 'muted'}${left === 0 ? '' : ' end'}`}
                >
                  {text}
                </text>
              ))}
              <g transform={`translate(${left} 0)`}>
                <Drawing ground={ground} moment={moment} isFutureHidden={props.isFutureHidden} />
                {isBar ? (
                  <Thumb ground={ground} moment={moment} />
                ) : (
                  <>
                    <Axis width={ground.width} y={ground.axisY} ticks={moment.ticks} />
                    <Needle
                      geometry={{ width: ground.width, needleX: moment.needleX, axisY: ground.axisY }}
                      words={playheadLabel(moment.window, atUs) ?? milliseconds(atUs)}
                      sizes={sizes}
                    />
                  </>
                )}
              </g>
            </Hatched>
          </svg>
        )}
      </div>
      {!isBar && (
        <ul className="vh" aria-label="What the charts show">
          {describeChartLines(here, atUs).map((says) => (
            <li key={says}>{says}</li>
          ))}
        </ul>
      )}
    </div>
  )
}

function Thumb({ ground: { rows, axisY, width }, moment }: Pick<DrawingProps, 'ground' | 'moment'>) {
  const { needleX: x, values } = moment
  const y = rows[0]?.plot.y(0) ?? axisY / 2
  const from = Math.min(width, x + VALUE_GAP_PX * 2 + Math.max(0, ...values.map(({ w }) => w)))
  return (
    <>
      <path d={`M${px(from)} ${px(y)}H${px(width)}`} className="unrun" />
      <path d={`M${px(x)} 0V${px(axisY)}`} className="needle" />
      <circle cx={px(x)} cy={px(y)} r={6.5} className="thumb" />
    </>
  )
}

interface DrawingProps {
  readonly ground: ChartsLayout
  readonly moment: ChartsMoment
  readonly isFutureHidden: boolean
}

function Drawing({ ground, moment, isFutureHidden }: DrawingProps) {
  const { width, height, rows, axisY, pxPerUs } = ground
  const { needleX, window, above, values } = moment
  return (
    <>
      {isFutureHidden && (
        <rect x={needleX} width={width - needleX} height={axisY} className="hidden-future" />
      )}
      {above.guides.map((x) => (
        <path key={x} d={guidePath(x, ground)} data-line="grid" />
      ))}
      {/* Clips the rows at the playhead. */}
      <svg width={Math.max(0, needleX)} height={height} aria-hidden="true">
        {rows.map((row) => (
          <Row key={row.chart.id} row={row} needleX={needleX} scrollPx={window.fromUs * pxPerUs} />
        ))}
      </svg>
      <ChartAnnotations view={above} needleX={needleX} width={width} isFutureHidden={isFutureHidden} />
      {values.map((value) => (
        <Value key={value.key} view={value} x={needleX + VALUE_GAP_PX} />
      ))}
    </>
  )
}

/** Returns the path of a vertical guide, with gaps so that it does not cross titles between the charts. */
function guidePath(x: number, { rows, axisY, headH }: ChartsLayout): string {
  if (headH === 0) return `M${px(x)} 12V${px(axisY)}`
  return rows.map(({ plot: { top, bottom } }) => `M${px(x)} ${px(top)}V${px(bottom)}`).join('')
}

interface RowProps {
  readonly row: ChartRow
  readonly needleX: number
  readonly scrollPx: number
}

function Row({ row: { chart, plot, lines }, needleX, scrollPx }: RowProps) {
  const { goal } = chart
  const { small } = useSizes()
  return (
    <PlotContext value={plot}>
      <Level y={0} style="zero" />
      {goal && <Level y={goal.value} style="limit" />}
      {goal && needleX > textWidth(goal.says, small) + 8 && (
        <text x={4} y={px(plot.y(goal.value) - 5)} className="muted">
          {goal.says}
        </text>
      )}
      <g transform={`translate(${px(-scrollPx)} 0)`}>
        {lines.map(({ key, style, points }) => (
          <Line key={key} style={style} points={points} />
        ))}
      </g>
    </PlotContext>
  )
}

/** Retries use the same hue as everywhere else in the UI. */
function hueOf(style: ValueView['style']): number | undefined {
  return style === 'again' ? 2 : undefined
}

function Value({ view: { value, says, style, y }, x }: { readonly view: ValueView; readonly x: number }) {
  const tone = style === 'again' ? 'its' : style === 'other' ? 'muted' : style === 'plain' ? 'soft' : ''
  return (
    <text x={px(x)} y={px(y)} dy=".35em" className={tone} data-hue={hueOf(style)}>
      <tspan className="mono strong">{value}</tspan> {says}
    </text>
  )
}

interface ChartAnnotationsProps {
  readonly view: AnnotationsView
  readonly needleX: number
  readonly width: number
  readonly isFutureHidden: boolean
}

function ChartAnnotations({
  view: { faults, labels, grace, brokenX },
  needleX,
  width,
  isFutureHidden,
}: ChartAnnotationsProps) {
  const hatch = useHatch()
  return (
    <>
      {faults.map(({ key, x, y, w, h }) => (
        <rect key={key} x={px(x)} y={px(2 + y)} width={px(w)} height={px(h)} fill={hatch} className="span" />
      ))}
      {labels.map(({ text, x, isEnd }) => (
        <text key={`${text} ${x}`} x={px(x)} y={11} className={isEnd ? 'end' : ''}>
          {text}
        </text>
      ))}
      {grace !== null && (
        <>
          <path d={`M${px(grace.x1)} 6.5H${px(grace.x2)}`} className="grace" />
          {grace.text !== null && (
            <>
              <rect
                x={px((grace.x1 + grace.x2 - grace.textW) / 2)}
                width={px(grace.textW)}
                height={14}
                className="ground"
              />
              <text x={px((grace.x1 + grace.x2) / 2)} y={11} className="soft middle">
                {grace.text}
              </text>
            </>
          )}
        </>
      )}
      {brokenX !== null && (
        <>
          <path d={alarm(6)} transform={`translate(${px(brokenX)} 7)`} className="alarm" />
          <text x={px(needleX + VALUE_GAP_PX)} y={11} className="broken">
            {width - needleX > 180 ? 'not recovered: violation' : 'still down'}
          </text>
        </>
      )}
      {isFutureHidden && brokenX === null && (
        <text x={px(needleX + VALUE_GAP_PX)} y={11} className="muted">
          hidden until you answer
        </text>
      )}
    </>
  )
}
