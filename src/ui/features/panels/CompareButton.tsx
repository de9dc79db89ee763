// A button beside a setting or rule. It compares the current run with a run in which that setting or rule is changed.

import { Columns2 } from 'lucide-react'
import type { Action } from '../../actions/action.ts'
import { ActionsButton } from '../../actions/Menus.tsx'

export function CompareButton({ title, actions }: { title: string; actions: () => readonly Action[] }) {
  return (
    <ActionsButton label={`Compare with ${title} changed`} className="icon" actions={actions}>
      <Columns2 size={16} aria-hidden />
    </ActionsButton>
  )
}
