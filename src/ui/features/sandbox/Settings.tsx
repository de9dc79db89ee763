// The settings that define the system's trade-off. Changing a setting replays the run from the start, including the
// user's actions.

import { memo } from 'react'
import type { SettingOption } from '../../../kit/sandbox/sandbox.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { changeRun } from '../../actions/playback.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

export const Settings = memo(function Settings({
  controls,
  guarantee,
}: Pick<SandboxPicture, 'controls' | 'guarantee'>) {
  const workspace = useWorkspace()
  // Nothing guarantees that the user's code is correct.
  const label = useLabPart(({ code }) => (code ? 'Goal:' : 'Guarantee:'))
  const choose = ({ name, settings }: SettingOption) =>
    changeRun(workspace, () =>
      workspace.lab.editSandbox({ kind: 'settings', title: `Switch to ${name}`, settings }),
    )
  if (controls.length === 0 && guarantee === null) return null
  return (
    <section className="sandbox-settings" aria-label="Settings">
      {guarantee !== null && (
        <p className="sandbox-guarantee">
          <b>{label}</b> {guarantee}
        </p>
      )}
      {controls.map(({ title, options }) => (
        <div key={title}>
          <span aria-hidden>{title}</span>
          <fieldset className="choices" aria-label={title}>
            {options.map((option) => (
              <button
                key={option.name}
                type="button"
                aria-pressed={option.isChosen}
                data-selected={option.isChosen || undefined}
                title={option.chooseWhen}
                onClick={() => option.isChosen || choose(option)}
              >
                {option.label ?? option.name}
              </button>
            ))}
          </fieldset>
        </div>
      ))}
    </section>
  )
})
