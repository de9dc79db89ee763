// The workspace mode for editing and breaking a design: one row of controls above the palette, the text and the canvas,
// and a side panel.

import { type ComponentProps, createContext, memo, use, useEffect, useMemo, useState } from 'react'
import { SHOP_SCENARIO } from '../../../document/links/stockLink.ts'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { action } from '../../actions/action.ts'
import { reviewLink } from '../../actions/build.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { useAttempt, useHasGrade } from '../../features/challenge/attempt.ts'
import { GradeControls } from '../../features/challenge/GradeControls.tsx'
import { Mismatch } from '../../features/challenge/Mismatch.tsx'
import { Scorecard } from '../../features/challenge/Scorecard.tsx'
import { useChallenge } from '../../features/challenge/useChallenge.ts'
import { BottleneckCaption } from '../../features/design/BottleneckCaption.tsx'
import { LiveProvider, useIsRunning } from '../../features/design/board/live.tsx'
import { useBoard, useBoardPart } from '../../features/design/board/useBoard.ts'
import { Controls, type Panel } from '../../features/design/Controls.tsx'
import { DesignCanvas } from '../../features/design/DesignCanvas.tsx'
import { DocumentButtons } from '../../features/design/DocumentButtons.tsx'
import { useReport } from '../../features/design/import/report.ts'
import { Palette } from '../../features/design/Palette.tsx'
import { Problem, Status } from '../../features/design/Status.tsx'
import { TextPanel } from '../../features/design/text/TextPanel.tsx'
import { EditorContext, useEditorPart, useOpenEditor } from '../../features/design/useEditor.ts'
import { DocumentTitle } from '../../features/header/DocumentTitle.tsx'
import { Header } from '../../features/header/Header.tsx'
import { Caption } from '../../features/sandbox/Caption.tsx'
import { Keys } from '../../features/sandbox/Keys.tsx'
import { listSandboxMenu } from '../../features/sandbox/menu.ts'
import { RunLimit } from '../../features/sandbox/RunLimit.tsx'
import { type Experiment, useExperiment } from '../../features/sandbox/useExperiment.ts'
import { useSandboxPicture } from '../../features/sandbox/useSandbox.ts'
import { type Toolbox, useToolbox } from '../../features/sandbox/useTools.ts'
import { FullTransport } from '../../features/transport/Transport.tsx'
import { hasLargeCards } from '../../figures/board/items.ts'
import { goTo } from '../../state/history/goTo.ts'
import { isChallenge } from '../../state/view.ts'
import { useLabPart, useViewPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { Shell } from '../Shell.tsx'
import { DesignPanel } from './DesignPanel.tsx'
import { TraceDrawer } from './TraceDrawer.tsx'
import '../../features/sandbox/sandbox.css'
import '../../features/design/design.css'
import '../../features/design/properties.css'
import '../../features/design/vitals.css'
import '../../features/challenge/scorecard.css'

const InterviewDesk = lazyView(
  async () => (await import('../../features/interview/InterviewDesk.tsx')).InterviewDesk,
)

const VitalsStrip = lazyView(
  async () => (await import('../../features/design/Vitals.tsx')).VitalsStrip,
  EmptyVitals,
)

/** Takes the strip's room, so that the canvas does not move when the charts have loaded. */
function EmptyVitals() {
  return <div className="design-vitals" />
}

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
  // Each new account renders the page, which would make a drag stutter.
  const isDragging = useBoardPart(({ preview }) => preview !== null)
  const experiment = useExperiment(isDrawn, isDragging)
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
        header={<DesignHeader title={title} />}
        side={<DesignPanel {...{ challenge, sandbox, experiment }} onShowTask={() => setPanel('details')} />}
        keepsSide={isMock}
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
  return (
    <Header section="Design" title={<DocumentTitle fallback={title} />} menu={listMenu}>
      <DocumentButtons />
    </Header>
  )
})

interface SceneProps {
  readonly challenge: ChallengeBrief | null
  readonly sandbox: SandboxPicture | null
  readonly toolbox: Toolbox
  readonly panel: Panel
  readonly onPanel: (panel: Panel) => void
}

const Scene = memo(function Scene({ challenge, sandbox, toolbox, panel, onPanel }: SceneProps) {
  const isLoaded = useEditorPart(({ board }) => board !== null)
  const isLarge = useEditorPart(({ board }) => board !== null && hasLargeCards(board.design))
  const isDrawn = useBoardPart((state) => state.isDrawn)
  const hasText = panel === 'text'
  // The charts give way to whatever else needs the room, unless the user has chosen.
  const isCrowded =
    useViewPart((view) => view.isInspecting || view.traced !== null) || challenge !== null || hasText
  const [wantsCharts, setWantsCharts] = useState<boolean | null>(null)
  const hasCharts = wantsCharts ?? (isLarge && !isCrowded)
  return (
    <LiveProvider hasVitals={sandbox !== null && (hasCharts || isLarge)}>
      <Controls {...{ sandbox, toolbox, panel, onPanel, hasCharts }} onCharts={setWantsCharts} />
      <Palette />
      {isLoaded && hasText && <TextPanel />}
      <div className="design-scene">
        {challenge && <p className="design-task soft">{challenge.task}</p>}
        <Status>{challenge && <Mismatch brief={challenge} />}</Status>
        <Boundary what="the canvas">
          {isLoaded && <DesignCanvas toolbox={toolbox} isBesideText={hasText} />}
        </Boundary>
        <BottleneckCaption>
          <EventCaption />
        </BottleneckCaption>
        <Problem />
        {hasCharts && (isDrawn ? <VitalsStrip /> : <EmptyVitals />)}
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
