// The sandbox's toolbar. If there is only one client, a request tool sends its request as soon as it is selected.

import {
  Clock,
  Cross,
  Crosshair,
  Globe,
  Hand,
  type LucideIcon,
  MousePointer2,
  Network,
  Scissors,
  Siren,
  Zap,
} from 'lucide-react'
import { memo } from 'react'
import { Toolbar as AriaToolbar } from 'react-aria-components'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import type { Tool, Tools } from '../../../lab/session/sandbox/tools.ts'
import { action } from '../../actions/action.ts'
import { canHeal, inject, worldActions } from '../../actions/faults.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { changeRun } from '../../actions/playback.ts'
import { everyRegionAction, hasRegions } from '../../actions/regions.ts'
import { REQUEST_ICONS } from '../../base/actionIcons.ts'
import { useLabPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { incidentAction } from './incidents.ts'
import { canGoManual, toggleManualMode } from './moves.ts'
import { sendRequest, useToolState } from './useTools.ts'

const FAULT_TOOLS: readonly (readonly [Tool, string, LucideIcon])[] = [
  ['select', 'Select', MousePointer2],
  ['crash', 'Crash', Zap],
  ['partition', 'Partition', Scissors],
  ['slow', 'Slow', Clock],
]

export function armTrigger(workspace: Workspace, id: string): void {
  const { lab, view } = workspace
  changeRun(workspace, async () => {
    lab.dismiss()
    const { trouble } = await lab.editSandbox({ kind: 'trigger', id })
    if (trouble === null) return
    // A trigger that does not fire is not an input error, so show a notice instead of an alert.
    lab.dismiss()
    view.set({ notice: trouble.sentence })
  })
}

interface Props {
  readonly actor: Tools
  /** Null while it is loading. */
  readonly sandbox: SandboxPicture | null
  /** False on the Design page, whose slider sets the load. */
  readonly hasRequests?: boolean
}

export const Toolbar = memo(function Toolbar({ actor, sandbox, hasRequests = true }: Props) {
  const { requests = [], triggers = [], incidents = [] } = sandbox ?? {}
  const workspace = useWorkspace()
  const current = useToolState(actor).context.tool
  const hasFaults = useLabPart(canHeal)
  const isManual = useLabPart(({ frame }) => frame.manual !== undefined)
  const hasManualMode = useLabPart(canGoManual)
  const isDesignWithRegions = useLabPart(({ frame }) => frame.flow !== null && hasRegions(frame.cluster.map))
  const onlyClient = useLabPart(({ frame }) => {
    const clients = frame.cluster.nodes.filter(({ glyph }) => glyph === 'client')
    return clients.length === 1 && !frame.manual ? clients[0]!.id : null
  })
  const mode = (tool: Tool) => ({
    isPressed: tool === current,
    onPress: () => actor.send({ type: 'TAKE', tool }),
  })
  const request = (id: string) =>
    onlyClient === null
      ? mode(`request:${id}`)
      : {
          onPress: () =>
            changeRun(workspace, () => sendRequest(workspace, id, { kind: 'node', id: onlyClient })),
        }
  const listTriggers = () =>
    triggers.map(({ id, title }) =>
      action({ id, title, group: 'Break', run: () => armTrigger(workspace, id) }),
    )
  const listIncidents = () => incidents.map((incident) => incidentAction(workspace, incident))
  return (
    <AriaToolbar className="sandbox-tools scrolls-sideways" aria-label="Tools">
      {FAULT_TOOLS.filter(([tool]) => !isManual || tool !== 'slow').map(([tool, title, Icon]) => (
        <ToolButton key={tool} title={title} Icon={Icon} {...mode(tool)} />
      ))}
      {incidents.length > 0 && (
        <ActionsButton label="Incident" className="sandbox-tool" actions={listIncidents}>
          <Siren size={20} aria-hidden /> Incident
        </ActionsButton>
      )}
      {isDesignWithRegions && (
        <ActionsButton label="Region" className="sandbox-tool" actions={() => everyRegionAction(workspace)}>
          <Globe size={20} aria-hidden /> Region
        </ActionsButton>
      )}
      {!isManual && (
        <ActionsButton
          label="Network faults"
          className="sandbox-tool"
          actions={() => worldActions(workspace)}
        >
          <Network size={20} aria-hidden /> Network
        </ActionsButton>
      )}
      {triggers.length > 0 && !isManual && (
        <ActionsButton label="Trigger" className="sandbox-tool" actions={listTriggers}>
          <Crosshair size={20} aria-hidden /> Trigger
        </ActionsButton>
      )}
      {hasRequests &&
        requests.map(({ action: id, title, icon }) => (
          <ToolButton key={id} title={title} Icon={REQUEST_ICONS[icon]} {...request(id)} />
        ))}
      <ToolButton
        title="Heal all"
        Icon={Cross}
        isDisabled={!hasFaults}
        onPress={() => hasFaults && inject(workspace, { kind: 'heal' })}
      />
      {hasManualMode && (
        <ToolButton
          title="Manual"
          Icon={Hand}
          isPressed={isManual}
          onPress={() => void toggleManualMode(workspace)}
        />
      )}
    </AriaToolbar>
  )
})

interface ToolButtonProps {
  readonly title: string
  readonly Icon: LucideIcon
  readonly isPressed?: boolean
  /**
   * Disables the button with `aria-disabled` rather than `disabled`, so that a button that becomes disabled when
   * clicked keeps the focus.
   */
  readonly isDisabled?: boolean
  readonly onPress: () => void
}

function ToolButton({ title, Icon, isPressed, isDisabled, onPress }: ToolButtonProps) {
  return (
    <button
      type="button"
      className="sandbox-tool"
      aria-pressed={isPressed}
      aria-disabled={isDisabled}
      onClick={onPress}
    >
      <Icon size={20} aria-hidden /> {title}
    </button>
  )
}
