// The theme menu, for pages that do not have the workspace menu.

import { SunMoon } from 'lucide-react'
import { appearanceActions } from '../../actions/appearance.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { useWorkspace } from '../../state/workspace.ts'

export function AppearanceButton() {
  const workspace = useWorkspace()
  return (
    <ActionsButton label="Appearance" actions={() => appearanceActions(workspace)}>
      <SunMoon size={18} aria-hidden /> <span className="page-label">Appearance</span>
    </ActionsButton>
  )
}
