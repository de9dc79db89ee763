// The panel beside the canvas: the selected component or connection, or else the flows and the design as a whole.

import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { setDistance } from '../../../design/edit.ts'
import type { DesignModel } from '../../../design/model.ts'
import { formatQuantity } from '../../../design/options/quantity.ts'
import { openDialog } from '../../actions/build.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { type StageItem, stageItemKey } from '../../base/selectable.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { ComponentPanel } from './ComponentPanel.tsx'
import { ConnectionPanel } from './ConnectionPanel.tsx'
import { QuantityField } from './Fields.tsx'
import { FlowsPanel } from './flows/FlowsPanel.tsx'
import { useReport } from './import/report.ts'
import { Notices } from './panelParts.tsx'
import { useEditor, useEditorPart } from './useEditor.ts'

const ImportReport = lazyView(async () => (await import('./import/ImportReport.tsx')).ImportReport)

interface PropertiesProps {
  /** The requirements of a challenge, shown above the design's own properties. */
  readonly brief: ReactNode
}

export function Properties({ brief }: PropertiesProps) {
  const model = useEditorPart((state) => state.model)
  const selection = useEditorPart((state) => state.selection)
  const panel = useRef<HTMLElement>(null)
  // The panels share one scroll container, and each should open at its top.
  useLayoutEffect(
    () => void panel.current?.closest('.lab-side')?.scrollTo(0, 0),
    [selection && stageItemKey(selection)],
  )
  return (
    <aside ref={panel} className="design-properties" aria-label="Properties" tabIndex={-1}>
      <Boundary what="this panel">{model !== null && <Panel {...{ model, selection, brief }} />}</Boundary>
    </aside>
  )
}

interface PanelProps extends PropertiesProps {
  readonly model: DesignModel
  readonly selection: StageItem | null
}

function Panel({ model, selection, brief }: PanelProps) {
  // An unfinished flow leaves connections unused, which is not worth a warning yet.
  const isRecording = useEditorPart((state) => state.isRecording)
  const report = useReport()
  if (selection?.kind === 'link') {
    const { a, b } = selection
    const connection = model.connections.find(({ from, to }) => from === a && to === b)
    if (connection) return <ConnectionPanel key={`${a} ${b}`} connection={connection} model={model} />
    return (
      <>
        <header>
          <h2>{`${a} → ${b}`}</h2>
        </header>
        <p className="soft">
          The design has no such connection of its own. Callers fall back to the origin of a cache that is
          down, and some cache policies read the origin themselves.
        </p>
      </>
    )
  }
  const index = model.components.findIndex(({ name }) => name === selection?.id)
  // Keyed by index rather than name, so that the name field keeps the focus after a rename.
  if (index >= 0) return <ComponentPanel key={index} component={model.components[index]!} model={model} />
  const flows = <FlowsPanel model={model} />
  return (
    <>
      {report && <ImportReport report={report} design={model.design} />}
      {!brief && flows}
      {!isRecording && <Notices notices={model.notices} severity="warning" />}
      {brief}
      {brief && flows}
      {brief ? (
        <details className="design-more">
          <summary>This design</summary>
          <Overview model={model} />
        </details>
      ) : (
        <>
          <h2>This design</h2>
          <Overview model={model} />
        </>
      )}
      <Assumptions model={model} />
    </>
  )
}

function Assumptions({ model: { notices } }: { readonly model: DesignModel }) {
  const count = notices.filter(({ severity }) => severity === 'note').length
  if (count === 0) return null
  return (
    <details className="design-more">
      <summary>{`Assumptions (${count})`}</summary>
      <Notices notices={notices} severity="note" />
    </details>
  )
}

function Overview({ model: { distances, design } }: { readonly model: DesignModel }) {
  const workspace = useWorkspace()
  const editor = useEditor()
  const hasDraft = useLabPart(({ draft }) => draft !== null)
  const dialogs = [
    ['estimate', 'Estimate the load'],
    ['knee', 'Find the capacity limit'],
  ] as const
  return (
    <>
      {dialogs.map(([kind, title]) => (
        <button
          key={kind}
          type="button"
          className="btn framed"
          disabled={hasDraft}
          onClick={() => openDialog(workspace, kind)}
        >
          {title}
        </button>
      ))}
      {distances.map(({ between: [a, b], us, isDefault }) => (
        <QuantityField
          key={`${a} ${b}`}
          title={`${a} to ${b}, one way`}
          type="time"
          text={formatQuantity('time', us)}
          isDefault={isDefault}
          onSet={(value) =>
            editor.tryEdit({
              title: 'Change a latency',
              apply: (old) => setDistance(old, a, b, value === null ? null : Number(value)),
            })
          }
        />
      ))}
      {design.slice > 1 && (
        <button
          type="button"
          className="btn framed"
          onClick={() =>
            editor.edit({
              title: 'Remove the slice',
              apply: (old) => ({ ok: true, value: { ...old, slice: 1 } }),
            })
          }
        >
          Remove the slice
        </button>
      )}
    </>
  )
}
