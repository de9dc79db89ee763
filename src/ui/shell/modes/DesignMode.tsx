// The workspace mode for editing and breaking a design: the palette, the canvas with its tools and charts, and a side panel.

import { ChartSpline, Code, FilePlus2, FileUp, Info, Redo2, Undo2 } from 'lucide-react'
import {
  type ComponentProps,
  createContext,
  memo,
  type ReactNode,
  use,
  useEffect,
  useMemo,
  useState,
} from 'react'
import {
  CHALLENGES_LINK,
  DESIGN_SCENARIO,
  SHOP_SCENARIO,
  stockLink,
} from '../../../document/links/stockLink.ts'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { action } from '../../actions/action.ts'
import { reviewLink } from '../../actions/build.ts'
import { openImport } from '../../actions/openImport.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { useAttempt, useHasGrade } from '../../features/challenge/attempt.ts'
import { FlowShortcuts } from '../../features/challenge/FlowShortcuts.tsx'
import { GradeControls } from '../../features/challenge/GradeControls.tsx'
import { Mismatch } from '../../features/challenge/Mismatch.tsx'
import { Scorecard } from '../../features/challenge/Scorecard.tsx'
import { useChallenge } from '../../features/challenge/useChallenge.ts'
import { LiveProvider, useIsRunning } from '../../features/design/board/live.tsx'
import { useBoard, useBoardPart } from '../../features/design/board/useBoard.ts'
import { DesignCanvas } from '../../features/design/DesignCanvas.tsx'
import { Examples } from '../../features/design/Examples.tsx'
import { Recording } from '../../features/design/flows/Recording.tsx'
import { useReport } from '../../features/design/import/report.ts'
import { LoadSlider } from '../../features/design/LoadSlider.tsx'
import { Palette } from '../../features/design/Palette.tsx'
import { Problem, Status } from '../../features/design/Status.tsx'
import { TextPanel } from '../../features/design/text/TextPanel.tsx'
import { EditorContext, useEditor, useEditorPart, useOpenEditor } from '../../features/design/useEditor.ts'
import { BottleneckCaption, VitalsStrip } from '../../features/design/Vitals.tsx'
import { DocumentTitle } from '../../features/header/DocumentTitle.tsx'
import { Header } from '../../features/header/Header.tsx'
import { Caption } from '../../features/sandbox/Caption.tsx'
import { Keys } from '../../features/sandbox/Keys.tsx'
import { listSandboxMenu } from '../../features/sandbox/menu.ts'
import { RunLimit } from '../../features/sandbox/RunLimit.tsx'
import { Toolbar } from '../../features/sandbox/Toolbar.tsx'
import { type Experiment, useExperiment } from '../../features/sandbox/useExperiment.ts'
import { useSandboxPicture } from '../../features/sandbox/useSandbox.ts'
import { type Toolbox, useToolbox } from '../../features/sandbox/useTools.ts'
import { FullTransport } from '../../features/transport/Transport.tsx'
import { hasLargeCards } from '../../figures/board/items.ts'
import { goTo } from '../../state/history/goTo.ts'
import { interviewLink } from '../../state/interview/address.ts'
import { isChallenge } from '../../state/view.ts'
import { useLabPart, useViewPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { Shell } from '../Shell.tsx'
import { DesignPanel } from './DesignPanel.tsx'
import { TraceDrawer } from './SandboxPanel.tsx'
import '../../features/sandbox/sandbox.css'
import '../../features/design/design.css'
import '../../features/design/properties.css'
import '../../features/challenge/scorecard.css'

const InterviewBar = lazyView(
  async () => (await import('../../features/interview/InterviewBar.tsx')).InterviewBar,
)
const InterviewDesk = lazyView(
  async () => (await import('../../features/interview/InterviewDesk.tsx')).InterviewDesk,
)

/** The open panel. 'details' is for phones, where the properties of the whole design are hidden until requested. */
type Panel = 'text' | 'details' | null

export function DesignMode() {
  const editor = useOpenEditor()
  const { player } = useWorkspace()
  const session = useLabPart((state) => state.session)
  // Pause on unmount, so that the design does not keep running behind another page.
  useEffect(() => player.pause, [player])
  // The canvas shows the real load, so a mock interview keeps it out of sight until the estimate is in.
  const isAtDesk = useViewPart(({ interview }) =>
    ['ask', 'estimate', 'debrief'].includes(interview?.phase ?? ''),
  )
  return (
    <EditorContext value={editor}>
      {isAtDesk ? <InterviewDesk key={session} /> : <Page key={session} />}
    </EditorContext>
  )
}

const Page = memo(function Page() {
  const [panel, setPanel] = useState<Panel>(null)
  const isMock = useViewPart(({ interview }) => Boolean(interview))
  const [overviewRequests, setOverviewRequests] = useState(0)
  const showOverview = () => {
    setPanel('details')
    setOverviewRequests(overviewRequests + 1)
  }
  const revealsTextError = useEditorPart((state) => state.revealsTextError)
  if (revealsTextError && panel !== 'text') setPanel('text')
  const hasSelection = useEditorPart(({ selection }) => selection !== null)
  const hasReport = useReport() !== null
  const title = useLabPart((state) =>
    isChallenge(state) || state.scenario.id === SHOP_SCENARIO ? state.scenario.title : 'Untitled design',
  )
  const challenge = useChallenge()
  const isCandidate = useLabPart((state) => state.isHanded)
  const attempt = useAttempt(challenge?.id)
  const hasGrade = useHasGrade(attempt) && !isCandidate
  const isDrawn = useBoardPart((state) => state.isDrawn)
  const sandbox = useSandboxPicture(isDrawn)
  const toolbox = useToolbox(sandbox?.latencyUs ?? 0)
  const experiment = useExperiment(isDrawn)
  const isTracing = useViewPart((view) => view.traced !== null)
  const isRunning = useIsRunning()
  const gradeControls = useMemo(() => attempt && <GradeControls attempt={attempt} />, [attempt])
  return (
    <div
      className="design-page"
      data-challenge={challenge?.id}
      data-graded={hasGrade || undefined}
      data-panel={panel === 'text' ? panel : hasSelection || hasReport ? 'details' : panel}
    >
      <Shell
        mode="design"
        header={
          <>
            <DesignHeader title={title} />
            {isMock && <InterviewBar onShowTask={showOverview} />}
          </>
        }
        side={<DesignPanel {...{ challenge, sandbox, experiment, overviewRequests }} />}
        drawer={isTracing ? <TraceDrawer /> : undefined}
        transport={
          <>
            <FullTransport
              account={experiment.accounts.furthest}
              onStep={experiment.step}
              isStopped={!isRunning}
            >
              {gradeControls}
            </FullTransport>
            {attempt && hasGrade && <Scorecard attempt={attempt} />}
          </>
        }
      >
        <DesignKeys tools={toolbox.actor} onStep={experiment.step} />
        <Palette />
        <CaptionContext value={experiment.captioned}>
          <Scene {...{ challenge, sandbox, toolbox, panel }} onPanel={setPanel} />
        </CaptionContext>
      </Shell>
    </div>
  )
})

/** The account changes several times per second, which should render only the caption and not the scene around it. */
const CaptionContext = createContext<Experiment['captioned'] | null>(null)

function EventCaption() {
  return <Caption account={use(CaptionContext)!} />
}

const DesignHeader = memo(function DesignHeader({ title }: { readonly title: string }) {
  return <Header section="Design" title={<DocumentTitle fallback={title} />} menu={listMenu} />
})

interface SceneProps {
  readonly challenge: ChallengeBrief | null
  readonly sandbox: SandboxPicture | null
  readonly toolbox: Toolbox
  readonly panel: Panel
  readonly onPanel: (panel: Panel) => void
}

const Scene = memo(function Scene({ challenge, sandbox, toolbox, panel, onPanel }: SceneProps) {
  const [bar, setBar] = useState<HTMLElement | null>(null)
  const isLoaded = useEditorPart(({ board }) => board !== null)
  const isRecording = useEditorPart((state) => state.isRecording)
  const isRunning = useIsRunning()
  const isLarge = useEditorPart(({ board }) => board !== null && hasLargeCards(board.design))
  // The charts give way to whatever else needs the height, unless the user has chosen.
  const isCrowded =
    useViewPart((view) => view.isInspecting || view.traced !== null) || challenge !== null || panel === 'text'
  const [wantsCharts, setWantsCharts] = useState<boolean | null>(null)
  const hasCharts = wantsCharts ?? (isLarge && !isCrowded)
  return (
    <LiveProvider hasVitals={sandbox !== null && (hasCharts || isLarge)}>
      <div className="design-scene">
        {isRecording ? (
          <div className="design-head">
            <Recording />
          </div>
        ) : (
          <>
            <Brief challenge={challenge} />
            {challenge && <FlowShortcuts onOpen={() => onPanel(panel ?? 'details')} />}
            <div className="design-run" inert={!isRunning}>
              <LoadSlider />
              <Toolbar actor={toolbox.actor} sandbox={sandbox} hasRequests={false} />
            </div>
          </>
        )}
        <Status>{challenge && <Mismatch brief={challenge} />}</Status>
        <Boundary what="the canvas">{isLoaded && <DesignCanvas toolbox={toolbox} bar={bar} />}</Boundary>
        <BottleneckCaption>
          <EventCaption />
        </BottleneckCaption>
        <div className="design-foot">
          <Tools panel={panel} onPanel={onPanel}>
            <button
              type="button"
              className="btn"
              aria-label="Charts"
              aria-pressed={hasCharts}
              onClick={() => setWantsCharts(!hasCharts)}
            >
              <ChartSpline size={18} aria-hidden /> <span>Charts</span>
            </button>
          </Tools>
          <div ref={setBar} className="design-bar" />
        </div>
        <Problem />
        {hasCharts && <VitalsStrip />}
        {isLoaded && panel === 'text' && <TextPanel />}
        <RunLimit />
      </div>
    </LiveProvider>
  )
})

function listMenu(workspace: Workspace) {
  const state = workspace.lab.getState()
  const review = action({
    id: 'build.review',
    title: 'Open as the interviewer',
    group: 'Build',
    run: () => reviewLink(workspace).then(goTo),
  })
  if (workspace.view.get().interview) return []
  return state.isHanded && isChallenge(state) ? [review] : listSandboxMenu(workspace)
}

function Brief({ challenge }: { readonly challenge: ChallengeBrief | null }) {
  const isCandidate = useLabPart((state) => state.isHanded)
  const successor = useLabPart(({ scenario }) => scenario.design?.successor)
  const blurb = useLabPart(({ scenario }) => scenario.blurb)
  if (!challenge && !successor) return null
  return (
    <div className="design-head design-brief">
      {!isCandidate && <a href={CHALLENGES_LINK}>All challenges</a>}
      {!isCandidate && challenge?.guide && <a href={interviewLink(challenge.id)}>Mock interview</a>}
      {challenge && <p className="soft">{challenge.task}</p>}
      {successor && (
        <p className="soft">
          {blurb} This challenge is no longer graded. Its successor is{' '}
          <a href={stockLink(successor.id)}>{successor.title}</a>.
        </p>
      )}
    </div>
  )
}

function Tools({
  panel,
  onPanel,
  children,
}: Pick<SceneProps, 'panel' | 'onPanel'> & { readonly children: ReactNode }) {
  const isInChallenge = useLabPart(isChallenge)
  const editor = useEditor()
  const canUndo = useLabPart((state) => state.canUndo)
  const canRedo = useLabPart((state) => state.canRedo)
  const isCandidate = useLabPart((state) => state.isHanded)
  const toggle = (own: Panel) => ({
    'aria-expanded': panel === own,
    onClick() {
      if (own === 'details') editor.select(null)
      onPanel(panel === own ? null : own)
    },
  })
  return (
    <div className="design-tools">
      <button
        type="button"
        className="btn ic"
        aria-label="Undo"
        title="Undo"
        aria-disabled={!canUndo}
        onClick={editor.undo}
      >
        <Undo2 size={18} aria-hidden />
      </button>
      <button
        type="button"
        className="btn ic"
        aria-label="Redo"
        title="Redo"
        aria-disabled={!canRedo}
        onClick={editor.redo}
      >
        <Redo2 size={18} aria-hidden />
      </button>
      {!isCandidate && (
        <a className="btn" aria-label="New design" href={stockLink(DESIGN_SCENARIO)}>
          <FilePlus2 size={18} aria-hidden /> <span>New</span>
        </a>
      )}
      <Examples />
      <button type="button" className="btn" aria-label="Import" onClick={() => openImport()}>
        <FileUp size={18} aria-hidden /> <span>Import</span>
      </button>
      <button type="button" className="btn" aria-label="Text" {...toggle('text')}>
        <Code size={18} aria-hidden /> <span>Text</span>
      </button>
      {children}
      <button
        type="button"
        className="btn design-details"
        aria-label={isInChallenge ? 'Requirements' : 'Details'}
        {...toggle('details')}
      >
        <Info size={18} aria-hidden />
      </button>
    </div>
  )
}

function DesignKeys(props: Pick<ComponentProps<typeof Keys>, 'tools' | 'onStep'>) {
  const board = useBoard()
  const own = useMemo(() => {
    const { editor } = board
    const make = (id: string, title: string, keys: readonly string[], run: () => void) =>
      action({ id, title, keys, run, group: 'Build' })
    const onEscape = () => {
      const { selection, selectedFlow, isRecording } = editor.store.get()
      const { zoomed } = board.store.get()
      if (zoomed !== null) board.zoomInto(null)
      else if (selection !== null) editor.select(null)
      else editor.selectFlow(isRecording ? selectedFlow : null)
      return zoomed !== null || selection !== null || selectedFlow !== null
    }
    const extra = [
      make('heal.undo', 'Undo', ['Mod+z'], editor.undo),
      make('heal.redo', 'Redo', ['Mod+Shift+z', 'Mod+y'], editor.redo),
    ]
    return { extra, onEscape }
  }, [board])
  return <Keys {...props} {...own} />
}
