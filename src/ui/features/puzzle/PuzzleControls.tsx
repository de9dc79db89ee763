// The settings and safety rules that a puzzle lets the user change.

import type { ReactNode } from 'react'
import type { TaskControlsPicture } from '../../../lab/session/practice/picture.ts'
import { useLabPart } from '../../state/workspace.ts'
import { RuleControl, SettingControl } from '../settings/Controls.tsx'

export function PuzzleControls({ settings, rules, hasOptions }: TaskControlsPicture) {
  const sim = useLabPart((state) => state.sim)
  const settingControls = sim.settings.map((spec) => ({
    id: spec.key,
    control: <SettingControl spec={spec} />,
  }))
  const ruleControls = sim.rules.map((rule) => ({ id: rule.id, control: <RuleControl rule={rule} /> }))
  return (
    <div className="puzzle-controls">
      {settings !== null && <Shortlist items={settingControls} first={settings} more="More settings" />}
      {rules !== null && <Shortlist items={ruleControls} first={rules} more="More safety rules" />}
      {hasOptions && <p className="soft">Pick a component on the stage to change one of its options.</p>}
    </div>
  )
}

interface ShortlistProps {
  readonly items: readonly { readonly id: string; readonly control: ReactNode }[]
  readonly first: readonly string[]
  readonly more: string
}

function Shortlist({ items, first, more }: ShortlistProps) {
  const list = (isFirst: boolean) =>
    items
      .filter(({ id }) => first.includes(id) === isFirst)
      .map(({ id, control }) => <div key={id}>{control}</div>)
  return (
    <>
      {list(true)}
      {items.length > first.length && (
        <details>
          <summary>{more}</summary>
          {list(false)}
        </details>
      )}
    </>
  )
}
