// The Design page's one row of controls: the load, the fault tools, and the editor's buttons. Where the row is short,
// controls.css folds the fault tools behind one button, and the canvas menu stands in for the buttons that it hides.

import { ChartSpline, ChevronDown, Code, Info, type LucideIcon, Redo2, Undo2 } from 'lucide-react'
import { type ComponentProps, type KeyboardEvent, type MouseEvent, useRef, useState } from 'react'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { action } from '../../actions/action.ts'
import { isChallenge } from '../../state/view.ts'
import { useLabPart } from '../../state/workspace.ts'
import { Toolbar } from '../sandbox/Toolbar.tsx'
import { type Toolbox, useToolState } from '../sandbox/useTools.ts'
import { BoardMenu } from './board/BoardMenu.tsx'
import { useIsRunning } from './board/live.tsx'
import { Recording } from './flows/Recording.tsx'
import { LoadSlider } from './LoadSlider.tsx'
import { useEditor, useEditorPart } from './useEditor.ts'
import './controls.css'

/** The open panel. 'details' is for phones, where the properties of the whole design are hidden until requested. */
export type Panel = 'text' | 'details' | null

interface Props {
  readonly sandbox: SandboxPicture | null
  readonly toolbox: Toolbox
  readonly panel: Panel
  readonly onPanel: (panel: Panel) => void
  readonly hasCharts: boolean
  readonly onCharts: (hasCharts: boolean) => void
}

export function Controls({ sandbox, toolbox, ...editing }: Props) {
  const isRecording = useEditorPart((state) => state.isRecording)
  const isRunning = useIsRunning()
  return (
    <div className="design-controls">
      {isRecording ? (
        <Recording />
      ) : (
        <div className="design-run" inert={!isRunning}>
          <LoadSlider />
          <Faults sandbox={sandbox} toolbox={toolbox} />
        </div>
      )}
      <EditorTools {...editing} />
    </div>
  )
}

function Faults({ sandbox, toolbox }: Pick<Props, 'sandbox' | 'toolbox'>) {
  const [isOpen, setOpen] = useState(false)
  const toggle = useRef<HTMLButtonElement>(null)
  const { tool } = useToolState(toolbox.actor).context
  const close = () => {
    setOpen(false)
    toggle.current?.focus()
  }
  // A tool with a menu stays, as the menu's anchor.
  const onClick = ({ target }: MouseEvent) =>
    isOpen && (target as Element).closest('.sandbox-tool:not([aria-haspopup])') && close()
  const onKeyDown = (event: KeyboardEvent) => {
    if (!isOpen || event.key !== 'Escape') return
    event.stopPropagation()
    close()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only listens to the buttons inside
    <div className="design-faults" onClick={onClick} onKeyDown={onKeyDown}>
      <button
        ref={toggle}
        type="button"
        className="btn"
        aria-expanded={isOpen}
        data-armed={tool !== 'select' || undefined}
        onClick={() => setOpen(!isOpen)}
      >
        Faults <ChevronDown size={14} aria-hidden />
      </button>
      <Toolbar actor={toolbox.actor} sandbox={sandbox} hasRequests={false} />
    </div>
  )
}

function EditorTools({ panel, onPanel, hasCharts, onCharts }: Omit<Props, 'sandbox' | 'toolbox'>) {
  const editor = useEditor()
  const details = useLabPart(isChallenge) ? 'Requirements' : 'Details'
  const canUndo = useLabPart((state) => state.canUndo)
  const canRedo = useLabPart((state) => state.canRedo)
  const toggle = (own: Panel) => ({
    'aria-expanded': panel === own,
    onClick() {
      if (own === 'details') editor.select(null)
      onPanel(panel === own ? null : own)
    },
  })
  const toggleCharts = () => onCharts(!hasCharts)
  const foldable = [
    ...(canRedo ? [action({ id: 'redo', title: 'Redo', group: 'Build', run: editor.redo })] : []),
    action({
      id: 'charts',
      title: `${hasCharts ? 'Hide' : 'Show'} charts`,
      group: 'Build',
      run: toggleCharts,
    }),
  ]
  return (
    <div className="design-tools">
      <Tool title="Undo" Icon={Undo2} aria-disabled={!canUndo} onClick={editor.undo} />
      <Tool title="Redo" Icon={Redo2} aria-disabled={!canRedo} onClick={editor.redo} data-foldable />
      <Tool title="Text" Icon={Code} hasLabel {...toggle('text')} />
      <Tool
        title="Charts"
        Icon={ChartSpline}
        hasLabel
        aria-pressed={hasCharts}
        onClick={toggleCharts}
        data-foldable
      />
      <Tool title={details} Icon={Info} data-details {...toggle('details')} />
      <BoardMenu more={foldable} />
    </div>
  )
}

interface ToolProps extends ComponentProps<'button'> {
  readonly title: string
  readonly Icon: LucideIcon
  readonly hasLabel?: boolean
}

function Tool({ Icon, hasLabel = false, ...attributes }: ToolProps) {
  return (
    <button
      type="button"
      className={hasLabel ? 'btn' : 'btn ic'}
      aria-label={attributes.title}
      {...attributes}
    >
      <Icon size={18} aria-hidden /> {hasLabel && <span>{attributes.title}</span>}
    </button>
  )
}
