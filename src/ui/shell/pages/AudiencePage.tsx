// The audience window: an enlarged workspace. It omits the timeline, events and menu, because they would reveal later
// steps. It never writes to its URL or history.

import { Maximize } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { lazyView } from '../../base/lazy.ts'
import { useStore } from '../../base/store.ts'
import { PageBar } from '../../features/header/PageBar.tsx'
import type { Cue } from '../../features/present/cue.ts'
import { createFollower } from '../../features/present/follow.ts'
import { KeyFigures } from '../../features/present/KeyFigures.tsx'
import { HELLO_MS, listen, type Move, post } from '../../features/present/messages.ts'
import { Options } from '../../features/present/Options.tsx'
import { PastChart } from '../../features/present/PastChart.tsx'
import { type ClickerKeys, PAGE_KEYS, useClicker } from '../../features/present/useClicker.ts'
import { Caption as EventCaption, SideAccounts, SideCaption } from '../../features/sandbox/Caption.tsx'
import { useAccounts } from '../../features/sandbox/useSandbox.ts'
import { StageView, WATCH_ONLY } from '../../features/stage/StageView.tsx'
import { Caption, StepTransport } from '../../features/transport/Transport.tsx'
import { findCaption } from '../../state/lesson.ts'
import { isQuestionLong } from '../../state/player.ts'
import { findOpenTab } from '../../state/tabs.ts'
import { type InspectTab, isChallenge } from '../../state/view.ts'
import { useLabPart, useWorkspace, WorkspaceContext } from '../../state/workspace.ts'
import { Shell } from '../Shell.tsx'
import '../../features/sandbox/sandbox.css'
import '../../features/present/present.css'

const Requirements = lazyView(
  async () => (await import('../../features/challenge/Requirements.tsx')).AudienceRequirements,
)

const InspectPanel = lazyView(
  async () => (await import('../../features/inspect/InspectPanel.tsx')).InspectPanel,
)

/**
 * The Inspect tabs that are mirrored from the speaker's window to the audience. These tabs are safe to show, because
 * they reveal no events after the playhead.
 */
const MIRRORED_TABS: readonly (InspectTab | null)[] = ['placement', 'transactions', 'logs']
/** Some presentation clickers send arrow keys. */
const KEYS: ClickerKeys = { ...PAGE_KEYS, ArrowRight: 'next', ArrowLeft: 'back' }
const ALONE =
  'The speaker’s window is closed. Open a story and choose “Present in two windows” from the menu.'

export function AudiencePage({ talk }: { talk: string }) {
  const own = useWorkspace()
  const [{ workspace, shown, follow }] = useState(() => createFollower(own))
  const [isAlone, setAlone] = useState(false)
  const { cue } = useStore(shown)
  const onMove = useCallback((move: Move) => post(window.opener, talk, move), [talk])
  useClicker(KEYS, onMove)
  useEffect(
    () => listen(talk, (message) => message.kind === 'cue' && void follow(message.cue)),
    [talk, follow],
  )
  useEffect(() => {
    own.view.set({ isPresenting: !matchMedia('(max-width: 640px)').matches })
    const hello = () => {
      setAlone(window.opener?.closed !== false)
      post(window.opener, talk, { kind: 'hello' })
    }
    hello()
    const every = setInterval(hello, HELLO_MS)
    return () => clearInterval(every)
  }, [own, talk])
  if (cue === null || isAlone)
    return (
      <main className="loading audience-waits">
        <h1>{isAlone ? ALONE : 'Waiting for the speaker…'}</h1>
        {isAlone && <a href="#/gallery">All scenarios</a>}
      </main>
    )
  return (
    <WorkspaceContext value={workspace}>
      <Slide cue={cue} onMove={onMove} />
    </WorkspaceContext>
  )
}

interface Props {
  readonly cue: Cue
  readonly onMove: (move: Move) => void
}

function Slide({ cue, onMove }: Props) {
  const title = useLabPart(({ scenario }) => scenario.title)
  const hasSteps = useLabPart(({ isSandbox, isOwnStory }) => !isSandbox || isOwnStory)
  const hasRequirements = useLabPart(isChallenge)
  const isCompared = useLabPart(({ compare }) => compare !== null)
  const hasChart = useLabPart(({ frame }) => frame.flow !== null)
  const hasQuestion = useLabPart(
    ({ run, frame }) => run.predict !== null && (run.predict.row === frame.row || cue.ending !== null),
  )
  const tab = useLabPart((state) => findOpenTab(cue.view, state))
  const caption = useLabPart((state) => cue.ending?.learnt ?? findCaption(state))
  return (
    <Shell
      mode="audience"
      needsDetails
      header={
        <PageBar
          section={null}
          title={
            <>
              <h1>{title}</h1>
              <span className="bar-progress">{cue.place}</span>
            </>
          }
        >
          <FullScreenButton />
        </PageBar>
      }
      side={
        cue.followUp ? (
          <FollowUp {...cue.followUp} />
        ) : hasRequirements ? (
          <Requirements />
        ) : (
          hasQuestion && <Question cue={cue} onMove={onMove} />
        )
      }
      drawer={
        MIRRORED_TABS.includes(tab) && (
          <div className="drawer drawer-panel" data-tab={tab} inert>
            <InspectPanel tab={tab!} />
          </div>
        )
      }
      transport={
        hasSteps && (
          <StepTransport
            onBack={() => onMove({ kind: 'back' })}
            onNext={() => onMove({ kind: 'next' })}
            nextLabel="Next"
            isNextSecondary
          >
            <Caption text={caption}>
              <p role="status">{caption}</p>
            </Caption>
          </StepTransport>
        )
      }
    >
      {!hasSteps && isCompared ? <CaptionedSides /> : <StageView handlers={WATCH_ONLY} />}
      {hasChart && <PastChart />}
      {!hasSteps && !isCompared && <LatestEvent />}
      <KeyFigures hasClock />
    </Shell>
  )
}

function FollowUp({ question, findings }: NonNullable<Cue['followUp']>) {
  return (
    <section className="audience-asks challenge-brief" aria-label="Follow-up">
      <h2>{question}</h2>
      {findings.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </section>
  )
}

const drawCaption = (isOther: boolean) => <SideCaption isCompared={isOther} />

function CaptionedSides() {
  return (
    <SideAccounts value={[useAccounts().atPlayhead, useAccounts(true, true).atPlayhead]}>
      <StageView handlers={WATCH_ONLY} footer={drawCaption} />
    </SideAccounts>
  )
}

function LatestEvent() {
  return <EventCaption account={useAccounts().atPlayhead} />
}

/** The prediction question. Shown at the step that asks it, and again at the end with the answer. */
function Question({ cue: { chosen, ending }, onMove }: Props) {
  const predict = useLabPart(({ run }) => run.predict)
  const isLong = useLabPart(isQuestionLong)
  if (predict === null) return null
  return (
    <section className="audience-asks" data-long={isLong || undefined} aria-label="Question">
      <h2>{predict.question}</h2>
      <Options
        options={predict.options}
        chosen={chosen}
        answer={ending?.answer ?? null}
        onMove={ending === null ? onMove : null}
      />
    </section>
  )
}

function FullScreenButton() {
  const fill = () =>
    void (document.fullscreenElement
      ? document.exitFullscreen()
      : document.documentElement.requestFullscreen())
  return (
    document.fullscreenEnabled && (
      <button type="button" className="btn ic" aria-label="Full screen" onClick={fill}>
        <Maximize size={18} aria-hidden />
      </button>
    )
  )
}
