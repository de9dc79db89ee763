// The transport (playback bar) at the bottom of the workspace. A sandbox or a design gets all controls, and a story gets
// Back and Next buttons on either side of the caption.

import { ArrowLeft, ArrowRight, ChevronDown, Pause, Play, Shuffle, StepBack, StepForward } from 'lucide-react'
import { memo, type ReactNode, type Ref } from 'react'
import type { Account } from '../../../lab/explain/account/picture.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { changeRun } from '../../actions/playback.ts'
import { formatSpeed, rateActions } from '../../actions/playing.ts'
import { usePlaying } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Timeline } from './Timeline.tsx'
import './transport.css'

export function Transport({
  kind = 'full',
  children,
}: {
  readonly kind?: 'full' | 'steps'
  readonly children: ReactNode
}) {
  return (
    <footer className="transport" data-kind={kind}>
      {children}
    </footer>
  )
}

export function PlayButton({ isDisabled = false }: { readonly isDisabled?: boolean }) {
  const { lab, player } = useWorkspace()
  const { isPlaying, isOnJourney } = usePlaying(player)
  const isRunning = isPlaying && !isOnJourney
  const toggle = async () => {
    const { frame, run } = lab.getState()
    if (!isPlaying && run.limit !== null && frame.atUs >= run.endUs) await lab.seek({ to: 'opening' })
    player.toggle()
  }
  return (
    <button
      type="button"
      className="btn ic play"
      aria-label={isRunning ? 'Pause' : 'Play'}
      title="Space"
      disabled={isDisabled}
      onClick={toggle}
    >
      {isRunning ? <Pause size={18} aria-hidden /> : <Play size={18} aria-hidden />}
    </button>
  )
}

export function SpeedButton() {
  const workspace = useWorkspace()
  const speed = formatSpeed(usePlaying(workspace.player).rate)
  return (
    <ActionsButton label={`Speed: ${speed}`} actions={() => rateActions(workspace)}>
      {speed} <ChevronDown size={14} aria-hidden />
    </ActionsButton>
  )
}

interface FullProps {
  /** The "What happened" summary. Its actions and failures are marked on the timeline. */
  readonly account?: Account
  /** The same for the second side of a comparison. */
  readonly otherAccount?: Account
  readonly onStep: (step: 1 | -1) => void
  readonly isStopped?: boolean
  /** Takes the place of the seed. */
  readonly children?: ReactNode
}

export const FullTransport = memo(function FullTransport({
  account,
  otherAccount,
  onStep,
  isStopped = false,
  children,
}: FullProps) {
  return (
    <Transport>
      <PlayButton isDisabled={isStopped} />
      <button type="button" className="btn ic" aria-label="Back" onClick={() => onStep(-1)}>
        <StepBack size={18} aria-hidden />
      </button>
      <button type="button" className="btn" onClick={() => onStep(1)}>
        <StepForward size={18} aria-hidden /> Next
      </button>
      <Timeline account={account} otherAccount={otherAccount} />
      <SpeedButton />
      {children ?? (account && <Seed />)}
    </Transport>
  )
})

interface StepProps {
  readonly onBack: () => void
  readonly onNext: () => void
  readonly canGoBack?: boolean
  readonly canGoOn?: boolean
  readonly backLabel?: ReactNode
  readonly nextLabel: ReactNode
  /**
   * De-emphasizes the Next button. Set while a question is open, because choosing an option is then the main action.
   */
  readonly isNextSecondary?: boolean
  readonly nextRef?: Ref<HTMLButtonElement>
  /** Extra buttons shown before Next. */
  readonly followUps?: ReactNode
  /** The caption. */
  readonly children: ReactNode
}

/** The buttons stay mounted for the whole story, so that they do not lose keyboard focus. */
export function StepTransport({ canGoBack = true, canGoOn = true, ...props }: StepProps) {
  return (
    <Transport kind="steps">
      <button type="button" className="btn lesson-back" aria-disabled={!canGoBack} onClick={props.onBack}>
        {props.backLabel ?? (
          <>
            <ArrowLeft size={20} aria-hidden /> Back
          </>
        )}
      </button>
      <div className="transport-caption">{props.children}</div>
      <div className="transport-forward">
        {props.followUps}
        <button
          type="button"
          ref={props.nextRef}
          className={`${props.isNextSecondary ? 'btn' : 'primary'} lesson-next`}
          aria-disabled={!canGoOn}
          onClick={props.onNext}
        >
          {props.nextLabel}
          <ArrowRight size={20} aria-hidden />
        </button>
      </div>
    </Transport>
  )
}

/** Longer captions are set in smaller type. */
const LONG_CAPTION_CHARS = 130

export function Caption({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  return (
    <div className="lesson-caption" data-long={text.length > LONG_CAPTION_CHARS || undefined}>
      {children}
    </div>
  )
}

function Seed() {
  const workspace = useWorkspace()
  const seed = useLabPart((state) => state.seed)
  const take = (next: string) => next !== seed && changeRun(workspace, () => workspace.lab.setSeed(next))
  return (
    <div className="transport-seed">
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
