// The sandbox's footer: play and step, a timeline of leaders, actions and harms, the speed and the seed.

import { ChevronDown, Pause, Play, Shuffle, StepBack, StepForward } from 'lucide-react'
import { type CSSProperties, memo, useRef } from 'react'
import type { Account } from '../../../lab/account/picture.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { changeRun } from '../../actions/playback.ts'
import { rateActions } from '../../actions/playing.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import { useSlider } from '../../figures/shared/useSlider.ts'
import { useSeen } from '../../state/hooks/useSeen.ts'
import { RATES, useMoment, usePlaying } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { iconOf } from './icons.ts'
import { formatSeconds } from './time.ts'
import { stepThroughAccount } from './WhatHappened.tsx'

const AXIS_STEP_US = 10_000_000
const KEY_STEP_US = 100_000
/** A band narrower than this has no room for its label. */
const MIN_LABELED_PX = 64

export const Playback = memo(function Playback({ account }: { readonly account: Account }) {
  const workspace = useWorkspace()
  const { player } = workspace
  const { isPlaying, isOnJourney, rate } = usePlaying(player)
  const speed = formatSpeed(rate)
  const isRunning = isPlaying && !isOnJourney
  return (
    <footer className="sandbox-playback">
      <button
        type="button"
        className="btn ic"
        aria-label={isRunning ? 'Pause' : 'Play'}
        onClick={player.toggle}
      >
        {isRunning ? <Pause size={18} aria-hidden /> : <Play size={18} aria-hidden />}
      </button>
      <button
        type="button"
        className="btn ic"
        aria-label="Back"
        onClick={() => stepThroughAccount(workspace, -1)}
      >
        <StepBack size={18} aria-hidden />
      </button>
      <button type="button" className="btn" onClick={() => stepThroughAccount(workspace, 1)}>
        <StepForward size={18} aria-hidden /> Next
      </button>
      <Timeline account={account} />
      <ActionsButton
        label={`Speed: ${speed}`}
        actions={() =>
          rateActions(workspace).map((each, i) =>
            i < RATES.length ? { ...each, title: formatSpeed(i) } : each,
          )
        }
      >
        {speed} <ChevronDown size={14} aria-hidden />
      </ActionsButton>
      <Seed />
    </footer>
  )
})

const formatSpeed = (rate: number): string => `${RATES[rate]!.usPerSecond / 1e6}×`

const share = (us: number, endUs: number): string => `${(100 * us) / endUs}%`

function Timeline({ account }: { readonly account: Account }) {
  const { player } = useWorkspace()
  const box = useRef<HTMLDivElement>(null)
  const { width } = useBox(box)
  const atUs = useMoment(player)
  const seenUs = Math.max(useSeen(), atUs)
  const endUs = (Math.floor(seenUs / AXIS_STEP_US + 0.1) + 1) * AXIS_STEP_US
  const slider = useSlider(box, {
    atUs,
    endUs,
    stepUs: KEY_STEP_US,
    timeAt: (x) => Math.round(Math.max(0, Math.min(1, x / width)) * endUs),
    onSeek: (us) => player.seek({ us }),
  })
  return (
    <>
      <time className="sandbox-clock" translate="no">
        {formatSeconds(atUs)}
      </time>
      <div
        ref={box}
        className="sandbox-timeline"
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={endUs / 1e6}
        aria-valuenow={Math.floor(atUs / KEY_STEP_US) / 10}
        aria-valuetext={formatSeconds(atUs)}
        {...slider}
      >
        <div
          className="sandbox-seen"
          style={{ clipPath: `inset(-30px ${share(endUs - seenUs, endUs)} -30px -12px)` }}
        >
          <Marks account={account} endUs={endUs} widthPx={width} />
        </div>
        <i className="sandbox-thumb" style={{ left: share(atUs, endUs) }} />
      </div>
    </>
  )
}

const Marks = memo(function Marks(props: { account: Account; endUs: number; widthPx: number }) {
  const { account, endUs, widthPx } = props
  const bands = useLabPart(({ run }) => run.bands)
  const at = (us: number): CSSProperties => ({ left: share(us, endUs) })
  return (
    <>
      {bands.map(({ fromUs, untilUs, hue, label }) => (
        <span
          key={`${label} ${fromUs}`}
          className="sandbox-band"
          data-hue={hue ?? undefined}
          style={{ ...at(fromUs), width: share(untilUs - fromUs, endUs) }}
        >
          {((untilUs - fromUs) / endUs) * widthPx > MIN_LABELED_PX && <small>{label}</small>}
        </span>
      ))}
      {account.actions.map((each) => {
        const Icon = iconOf(each)
        return <Icon key={each.id} className="sandbox-mark" size={16} style={at(each.atUs)} aria-hidden />
      })}
      {account.actions
        .flatMap(({ consequences }) => consequences.filter(({ tone }) => tone === 'harm'))
        .map(({ row, text, atUs }) => (
          <i key={`${row} ${text}`} className="sandbox-harm-mark" style={at(atUs)} />
        ))}
    </>
  )
})

function Seed() {
  const workspace = useWorkspace()
  const seed = useLabPart((state) => state.seed)
  const take = (next: string) => next !== seed && changeRun(workspace, () => workspace.lab.setSeed(next))
  return (
    <div className="sandbox-seed">
      <label>
        Seed{' '}
        <input
          key={seed}
          className="text-input"
          defaultValue={seed}
          maxLength={100}
          onBlur={({ target }) => take(target.value.trim() || seed)}
          onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
        />
      </label>
      <button
        type="button"
        className="btn ic"
        aria-label="New random seed"
        onClick={() => take(String(1 + Math.floor(Math.random() * 99_999)))}
      >
        <Shuffle size={16} aria-hidden />
      </button>
    </div>
  )
}
