// The lesson view of a walkthrough: the stage, one caption, Back and Next.

import { ArrowLeft, ArrowRight, FlaskConical } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { belongsToWidget, keyName } from '../../base/keys.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { goTo } from '../../state/hooks/useRoute.ts'
import { hasCanvas } from '../../state/view.ts'
import { useLabPart, type Workspace } from '../../state/workspace.ts'
import { Brand } from '../header/Bar.tsx'
import { LessonWhy } from '../lesson/LessonWhy.tsx'
import { ResultMark } from '../panels/Result.tsx'
import { LessonStage } from '../stage/LessonStage.tsx'
import type { StageHandlers } from '../stage/lessonFigure.ts'
import type { Walkthrough } from './useWalkthrough.ts'

interface Props {
  readonly walkthrough: Walkthrough
  /** Completes "Back to …". Null if the page was opened by its link. */
  readonly origin: string | null
  readonly isSafer: boolean
  /** Goes to the other run; null if there is only one. */
  readonly onSwitch: (() => void) | null
  readonly alert: ReactNode
}

const LONG_CAPTION_CHARS = 130
/** A replay is only watched. To change it, open it in the sandbox. */
const NO_HANDLERS: StageHandlers = { onSelect() {}, onMenu() {} }

export function Replay({ walkthrough, origin, isSafer, onSwitch, alert }: Props) {
  const { workspace, title, steps, verdict } = walkthrough
  const { lab, player } = workspace
  const row = useLabPart(({ frame }) => frame.row)
  const hasCause = useLabPart(({ frame }) => frame.now !== null)
  const withLabels = useNodeLabels()
  const [whyAt, setWhyAt] = useState<string | null>(null)
  const index = Math.max(
    0,
    steps.findLastIndex((step) => step.row <= row),
  )
  const { say } = steps[index]!
  const isLast = index === steps.length - 1
  const offersSafer = isLast && onSwitch !== null && !isSafer
  const isWhyOpen = whyAt === `${title} ${row}`
  const leave = () => (origin === null ? openInSandbox(workspace) : history.back())
  // Each move depends on where the previous one ends.
  const move = async (direction: 1 | -1, mayLeave: boolean) => {
    if (!player.getPlaying().isPlaying) await lab.settled()
    const { row: now } = lab.getState().frame
    const step =
      direction === 1 ? steps.find((each) => each.row > now) : steps.findLast((each) => each.row < now)
    if (step !== undefined) return direction === 1 ? player.playTo(step) : player.seek({ row: step.row })
    if (onSwitch !== null && isSafer === (direction === -1)) return onSwitch()
    if (mayLeave && direction === 1) leave()
  }
  useArrowKeys((direction) => move(direction, false))
  const exit = origin === null ? 'Open in sandbox' : `Back to ${origin}`
  return (
    <div className="lab lesson replay">
      <header className="lesson-header">
        <nav aria-label="Breadcrumb">
          <Brand />
          {origin !== null && (
            <button type="button" className="btn" aria-label={exit} onClick={leave}>
              <ArrowLeft size={18} aria-hidden /> <span className="lesson-crumb">{exit}</span>
            </button>
          )}
          <h1>{title}</h1>
        </nav>
        <p className="lesson-progress">
          <span className="lesson-segments" aria-hidden>
            {steps.map((step, i) => (
              <i key={step.row} data-done={i <= index || undefined} />
            ))}
          </span>
          <span>{`${index + 1} of ${steps.length}`}</span>
        </p>
        <div className="lesson-tools">
          <button
            type="button"
            className="btn lesson-sandbox"
            aria-label="Open in sandbox"
            onClick={() => openInSandbox(workspace)}
          >
            <FlaskConical size={18} aria-hidden /> <span>Open in sandbox</span>
          </button>
        </div>
      </header>
      <main>
        {alert}
        <div className="lesson-body">
          <div className="lesson-scene">
            <section className="area-stage" aria-label="Stage">
              <WatchedStage key={title} />
            </section>
            <div className="lesson-results" aria-live="polite">
              {isLast && verdict !== null && (
                <p className={isSafer ? 'result' : 'result lesson-harm'} data-good={isSafer}>
                  <ResultMark isGood={isSafer} />
                  <b>{withLabels(verdict)}</b>
                </p>
              )}
            </div>
          </div>
          {isWhyOpen && (
            // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
            <section className="lesson-panel" aria-label="This step" tabIndex={0}>
              <LessonWhy />
            </section>
          )}
        </div>
      </main>
      <footer className="lesson-footer">
        <button
          type="button"
          className="btn lesson-back"
          aria-disabled={index === 0 && !isSafer}
          onClick={() => move(-1, false)}
        >
          <ArrowLeft size={20} aria-hidden /> Back
        </button>
        <div className="lesson-caption" data-long={say.length > LONG_CAPTION_CHARS || undefined}>
          <p role="status">{withLabels(say)}</p>{' '}
          {index > 0 &&
            hasCause &&
            row === steps[index]!.row &&
            !(isLast && (isSafer || verdict === null)) && (
              <button
                type="button"
                className="lesson-why"
                aria-expanded={isWhyOpen}
                onClick={() => setWhyAt(isWhyOpen ? null : `${title} ${row}`)}
              >
                Why?
              </button>
            )}
        </div>
        {/* biome-ignore lint/a11y/noAutofocus: the button that led here is gone */}
        <button type="button" className="primary lesson-next" autoFocus onClick={() => move(1, isLast)}>
          <span>{offersSafer ? 'Try the safer setting' : isLast ? exit : 'Next'}</span>
          {(offersSafer || !isLast) && <ArrowRight size={20} aria-hidden />}
        </button>
      </footer>
    </div>
  )
}

/** A live ring or database has controls of its own, and nothing in it moves between events. */
function WatchedStage() {
  const still = useLabPart(({ frame }) =>
    frame.ring !== null || frame.database !== undefined ? frame : null,
  )
  return still === null ? <LessonStage handlers={NO_HANDLERS} /> : <LessonStage frame={still} />
}

async function openInSandbox({ lab, player }: Workspace): Promise<void> {
  player.pause()
  const state = await lab.setStory(null)
  const link = await lab.link({ see: hasCanvas(state) ? ['view:sandbox'] : [] })
  goTo(link.slice(link.indexOf('#')))
}

const DIRECTIONS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }

function useArrowKeys(move: (direction: 1 | -1) => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const name = keyName(event)
      const direction = DIRECTIONS[name]
      if (direction === undefined || event.defaultPrevented || belongsToWidget(name, event.target)) return
      event.preventDefault()
      move(direction)
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [move])
}
