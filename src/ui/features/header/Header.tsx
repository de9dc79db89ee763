// The workspace's header: the site navigation, the title, Share, a menu, and the Inspect switch.

import { Ellipsis } from 'lucide-react'
import type { ComponentProps, ReactNode } from 'react'
import type { Action } from '../../actions/action.ts'
import { appearanceActions } from '../../actions/appearance.ts'
import { openDialog } from '../../actions/build.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { listCurrentActions } from '../../actions/registry.ts'
import { useLabPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { InspectSwitch } from './InspectSwitch.tsx'
import { PageBar } from './PageBar.tsx'
import { EarlierWork } from './WorkAlerts.tsx'

/** Ids of the actions in the header menu. All other actions are in the command palette. */
const MENU = [
  'move.reset',
  'heal.undo',
  'heal.redo',
  'cluster.edit',
  'story.write',
  'page.share',
  'page.keep',
  'page.file',
  'page.enlarge',
  'page.present',
  'page.palette',
  'page.keys',
]

interface Props {
  readonly onDesign?: (() => void) | undefined
  readonly section: ComponentProps<typeof PageBar>['section']
  readonly title: ReactNode
  /** Progress text such as "3 of 8". */
  readonly progress?: string | null
  /** Extra menu entries for the current workspace mode. */
  readonly menu?: (workspace: Workspace) => readonly Action[]
  /** Extra buttons for the current workspace mode. */
  readonly children?: ReactNode
}

export function Header({ onDesign, section = null, title, progress = null, menu, children }: Props) {
  const workspace = useWorkspace()
  const isCode = useLabPart(({ code }) => code !== null)
  const listMenu = () => {
    const available = listCurrentActions(workspace, workspace.offers.get()).filter(({ why }) => why === null)
    const common = MENU.flatMap((id) => available.find((each) => each.id === id) ?? [])
    return [...(menu?.(workspace) ?? []), ...common, ...appearanceActions(workspace)]
  }
  const heading = (
    <>
      {title}
      {progress !== null && <span className="bar-progress">{progress}</span>}
    </>
  )
  return (
    <>
      <PageBar section={isCode ? 'Practice' : section} title={heading} onDesign={onDesign}>
        {children}
        <button type="button" className="btn page-label" onClick={() => openDialog(workspace, 'share')}>
          Share
        </button>
        <ActionsButton label="More" className="btn ic" actions={listMenu}>
          <Ellipsis size={20} aria-hidden />
        </ActionsButton>
        <InspectSwitch />
      </PageBar>
      {!workspace.parent && <EarlierWork />}
    </>
  )
}
