// The clock and timeline of the playback bar. Leaders, user actions and failures are marked on the part of the timeline
// that has already been played. In a comparison, the first side's marks are above the track and the second's below.

import { type CSSProperties, memo, type ReactNode, useRef } from 'react'
import type { Account } from '../../../lab/explain/account/picture.ts'
import { iconOf } from '../../base/actionIcons.ts'
import { formatSeconds, formatSimTime } from '../../base/format.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import { useSlider } from '../../figures/shared/useSlider.ts'
import { useFurthestSeenUs } from '../../state/hooks/useFurthestSeenUs.ts'
import { labelProse } from '../../state/nodeLabels.ts'
import { useMoment } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

const AXIS_STEP_US = 10_000_000
const KEY_STEP_US = 100_000
/** The resolution of a sandbox's clock. */
const CLOCK_STEP_US = 100_000
/** A band narrower than this has no room for its label. */
const MIN_LABELED_PX = 64

type Marked = Pick<Account, 'actions' | 'otherHarms'>

const NO_ACCOUNT: Marked = { actions: [] }

const share = (us: number, endUs: number): string => `${(100 * us) / endUs}%`

interface Props {
  readonly account?: Marked | undefined
  readonly otherAccount?: Marked | undefined
  readonly hasClock?: boolean
}

export function Timeline({ account = NO_ACCOUNT, otherAccount, hasClock = true }: Props) {
  const { player } = useWorkspace()
  const box = useRef<HTMLDivElement>(null)
  const { width } = useBox(box)
  // A story is short and finite, so it fills the whole axis and uses a more precise clock.
  const storyUs = useLabPart(({ isSandbox, run }) => (isSandbox ? null : run.endUs))
  const atUs = useMoment(player, storyUs === null ? CLOCK_STEP_US : undefined)
  const seenUs = Math.max(useFurthestSeenUs(AXIS_STEP_US / 10), atUs)
  const isLocalView = useLabPart(({ seen }) => seen !== null)
  const hasSides = useLabPart(({ compare }) => compare !== null) && otherAccount !== undefined && !isLocalView
  const format = storyUs === null ? formatSeconds : formatSimTime
  const endUs = storyUs ?? (Math.floor(seenUs / AXIS_STEP_US + 0.1) + 1) * AXIS_STEP_US
  const slider = useSlider(box, {
    atUs,
    endUs,
    stepUs: Math.min(KEY_STEP_US, Math.round(endUs / 100)),
    timeAt: (x) => Math.round(Math.max(0, Math.min(1, x / width)) * endUs),
    onSeek: (us) => player.seek({ us }),
  })
  return (
    <>
      {hasClock && (
        <time className="transport-clock" translate="no">
          {format(atUs)}
        </time>
      )}
      {hasSides && <SideNames />}
      <div
        ref={box}
        className="timeline"
        data-has-sides={hasSides || undefined}
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={endUs / 1e6}
        aria-valuenow={Math.floor(atUs / KEY_STEP_US) / 10}
        aria-valuetext={format(atUs)}
        {...slider}
      >
        <Progress endUs={endUs} widthPx={width}>
          <Marks account={isLocalView ? NO_ACCOUNT : account} endUs={endUs} widthPx={width} />
          {hasSides && <Marks account={otherAccount} endUs={endUs} widthPx={width} isCompared />}
        </Progress>
      </div>
    </>
  )
}

interface ProgressProps {
  readonly endUs: number
  readonly widthPx: number
  readonly children: ReactNode
}

/**
 * The thumb, and a window that reveals the played part of the track. The window slides one way and its content the
 * other, because the browser moves layers without painting them again.
 */
function Progress({ endUs, widthPx, children }: ProgressProps) {
  const pixelUs = Math.max(1, Math.floor(endUs / Math.max(1, widthPx * devicePixelRatio)))
  const atUs = useMoment(useWorkspace().player, pixelUs)
  const seenUs = Math.max(useFurthestSeenUs(pixelUs), atUs)
  // A layer between two pixels would be blurred.
  const toPx = (us: number) => Math.round((us / (endUs || 1)) * widthPx * devicePixelRatio) / devicePixelRatio
  const hiddenPx = toPx(Math.max(0, endUs - seenUs))
  return (
    <>
      <div className="timeline-window" style={{ translate: `${-hiddenPx}px` }}>
        <div className="timeline-seen" style={{ translate: `${hiddenPx}px` }}>
          {children}
        </div>
      </div>
      <i className="timeline-thumb" style={{ translate: `${toPx(atUs)}px` }} />
    </>
  )
}

function SideNames() {
  const first = useLabPart(({ compare }) => compare?.sides[0].name)
  const second = useLabPart(({ compare }) => compare?.sides[1].name)
  return (
    <div className="timeline-sides" aria-hidden>
      <span>{first}</span>
      <span>{second}</span>
    </div>
  )
}

interface MarksProps {
  readonly account: Marked
  readonly endUs: number
  readonly widthPx: number
  readonly isCompared?: boolean
}

const Marks = memo(function Marks({ account, endUs, widthPx, isCompared = false }: MarksProps) {
  const { lab } = useWorkspace()
  const bands = useLabPart(({ run, compare }) => (isCompared && compare ? compare : run).bands)
  const at = (us: number): CSSProperties => ({ left: share(us, endUs) })
  return (
    <div className="timeline-lane" data-lane={Number(isCompared)}>
      {bands.map(({ fromUs, untilUs, hue, label }) => (
        <span
          key={`${label} ${fromUs}`}
          className="timeline-band"
          data-hue={hue ?? undefined}
          style={{ ...at(fromUs), width: share(untilUs - fromUs, endUs) }}
        >
          {((untilUs - fromUs) / endUs) * widthPx > MIN_LABELED_PX && (
            <small>{labelProse(lab.getState(), label)}</small>
          )}
        </span>
      ))}
      {account.actions.map((each) => {
        const Icon = iconOf(each)
        return <Icon key={each.id} className="timeline-mark" size={16} style={at(each.atUs)} aria-hidden />
      })}
      {[...account.actions.flatMap(({ consequences }) => consequences), ...(account.otherHarms ?? [])]
        .filter(({ tone }) => tone === 'harm')
        .map(({ atUs }, i) => (
          <i key={i} className="timeline-harm" style={at(atUs)} />
        ))}
    </div>
  )
})
