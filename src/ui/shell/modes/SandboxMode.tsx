// The workspace mode for a running system: tools above the stage, and a side panel with the consequences of the user's
// actions.

import { ChevronDown, Pencil } from 'lucide-react'
import { memo, useEffect } from 'react'
import { PAIRS, SANDBOXES } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { type Action, action } from '../../actions/action.ts'
import { useIsWriting } from '../../actions/authoring.ts'
import { editDesign } from '../../actions/build.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { lazyView } from '../../base/lazy.ts'
import { DocumentTitle } from '../../features/header/DocumentTitle.tsx'
import { Header } from '../../features/header/Header.tsx'
import { Caption, SideAccounts } from '../../features/sandbox/Caption.tsx'
import { Keys } from '../../features/sandbox/Keys.tsx'
import { ManualPanel, MoveCaption, MoveTransport } from '../../features/sandbox/Manual.tsx'
import { listSandboxMenu } from '../../features/sandbox/menu.ts'
import { RunLimit } from '../../features/sandbox/RunLimit.tsx'
import { Scene } from '../../features/sandbox/Scene.tsx'
import { Toolbar } from '../../features/sandbox/Toolbar.tsx'
import { useExperiment } from '../../features/sandbox/useExperiment.ts'
import { useAccounts, useSandboxPicture } from '../../features/sandbox/useSandbox.ts'
import { useToolbox } from '../../features/sandbox/useTools.ts'
import { StageView } from '../../features/stage/StageView.tsx'
import { FullTransport } from '../../features/transport/Transport.tsx'
import { goTo } from '../../state/history/goTo.ts'
import { canEditCluster } from '../../state/view.ts'
import { useOpenRecord } from '../../state/work/autosave.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { Loading } from '../Loading.tsx'
import { Shell } from '../Shell.tsx'
import { SandboxPanel } from './SandboxPanel.tsx'
import { TraceDrawer } from './TraceDrawer.tsx'
import '../../features/sandbox/sandbox.css'

const ClusterTools = lazyView(
  async () => (await import('../../features/cluster/ClusterEditor.tsx')).ClusterTools,
)
const ClusterPanel = lazyView(
  async () => (await import('../../features/cluster/ClusterEditor.tsx')).ClusterPanel,
)
const ExercisePicker = lazyView(
  async () => (await import('../../features/code/ExercisePicker.tsx')).ExercisePicker,
)

export function SandboxMode() {
  const { player } = useWorkspace()
  const id = useLabPart(({ scenario }) => scenario.id)
  const sandbox = useSandboxPicture()
  // Pause on unmount, so that the sandbox does not keep running behind another page.
  useEffect(() => player.pause, [player])
  if (sandbox === null) return <Loading text="Loading the sandbox…" />
  return <Experiment key={id} sandbox={sandbox} />
}

function Experiment({ sandbox }: { readonly sandbox: SandboxPicture }) {
  const workspace = useWorkspace()
  const toolbox = useToolbox(sandbox.latencyUs)
  const experiment = useExperiment()
  const { accounts, step, captioned } = experiment
  const isTracing = useViewPart((view) => view.traced !== null)
  const isWriting = useIsWriting()
  const isCompared = useLabPart(({ compare }) => compare !== null)
  const others = useAccounts(isCompared, true)
  const wantsEditor = useViewPart((view) => view.isEditingCluster)
  const isEditing = useLabPart(canEditCluster) && wantsEditor
  const manual = useLabPart(({ frame }) => frame.manual)
  const isManual = manual !== undefined
  return (
    <Shell
      mode="sandbox"
      header={<SandboxHeader />}
      side={
        isEditing ? (
          <ClusterPanel />
        ) : isCompared ? undefined : manual ? (
          <ManualPanel manual={manual} />
        ) : (
          <SandboxPanel sandbox={sandbox} experiment={experiment} />
        )
      }
      drawer={isTracing && !isEditing ? <TraceDrawer /> : undefined}
      transport={
        isManual && !isWriting ? (
          <MoveTransport />
        ) : (
          <FullTransport account={accounts.furthest} otherAccount={others.furthest} onStep={step} />
        )
      }
    >
      {isEditing ? (
        <>
          <ClusterTools />
          <StageView handlers={{ onSelect: (selection) => workspace.view.set({ selection }) }} />
        </>
      ) : (
        <>
          <Keys tools={toolbox.actor} onStep={step} />
          <Toolbar actor={toolbox.actor} sandbox={sandbox} />
          <SideAccounts value={[accounts.atPlayhead, others.atPlayhead]}>
            <Scene toolbox={toolbox} />
          </SideAccounts>
          {isManual && <MoveCaption />}
          {!isCompared && !isManual && (
            <Caption account={captioned} onWhy={() => workspace.view.set({ traced: 'why' })} />
          )}
          <RunLimit />
        </>
      )}
    </Shell>
  )
}

function listSystems(): Action[] {
  return [...PAIRS, ...SANDBOXES].map(({ id, title }) =>
    action({ id, title, group: 'Page', run: () => goTo(stockLink(id)) }),
  )
}

const SandboxHeader = memo(function SandboxHeader() {
  const workspace = useWorkspace()
  const system = useLabPart(
    ({ sim, scenario }) =>
      (PAIRS.find(({ id }) => id === scenario.id) ?? SANDBOXES.find((each) => each.system === sim.id) ?? sim)
        .title,
  )
  const isDesign = useLabPart(({ line, frame }) => line !== null && frame.flow !== null)
  const code = useLabPart((state) => state.code)
  const record = useOpenRecord()
  const title = code ? (
    <ExercisePicker exercise={code.exercise} />
  ) : record ? (
    <DocumentTitle fallback={record.title} />
  ) : (
    <>
      <h1 className="vh">{`${system} sandbox`}</h1>
      <ActionsButton label={`System: ${system}`} actions={listSystems}>
        <span>{system}</span> <ChevronDown size={14} aria-hidden />
      </ActionsButton>
    </>
  )
  return (
    <Header
      section="Sandbox"
      title={title}
      menu={listSandboxMenu}
      onDesign={isDesign ? () => editDesign(workspace) : undefined}
    >
      {isDesign && (
        <button
          type="button"
          className="btn"
          aria-label="Edit the design"
          onClick={() => editDesign(workspace)}
        >
          <Pencil size={16} aria-hidden /> <span className="page-label">Edit the design</span>
        </button>
      )}
    </Header>
  )
})
