// The reruns with other settings: every option of every control of the sandbox.

import type { Sandbox } from '../../../kit/sandbox/sandbox.ts'
import type { Variant } from '../../explain/account/changes.ts'
import type { Recording } from '../../run/recording/recording.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { describeActions } from './actions.ts'
import { listOtherOptions, toTarget } from './controls.ts'
import { withSettings } from './edits.ts'

/** Those that bear most on the run's faults come first. */
export function listSettingVariants(
  sandbox: Sandbox,
  recording: Recording,
  { row, us }: Playhead,
): Variant[] {
  const { settings: current } = recording.timeline.at(row, us, 'account')
  return listOtherOptions(sandbox, recording.place, current, describeActions(recording)).map((option) => ({
    title: `With ${option.name}`,
    change: { settings: option.settings },
    option: toTarget(option),
    ...withSettings(sandbox, recording, option.settings),
  }))
}
