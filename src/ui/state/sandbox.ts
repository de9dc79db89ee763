// Starts a sandbox at a playback speed that lets the user follow its messages.

import type { LabState } from '../../lab/session/state.ts'
import { RATES } from './player.ts'
import type { Workspace } from './workspace.ts'

/**
 * Returns the initial playback speed. A load simulation plays in real time, because its traffic is drawn as streams.
 * Custom clusters play faster than lessons, because their timeouts are longer.
 */
function watchableUsPerSecond({ frame, line, code }: LabState): number {
  if (frame.flow !== null) return 1_000_000
  return line?.isOwn || code ? 250_000 : 100_000
}

export function setSandboxSpeed({ lab, player }: Pick<Workspace, 'lab' | 'player'>): void {
  const wanted = watchableUsPerSecond(lab.getState())
  player.setRate(RATES.findIndex(({ usPerSecond }) => usPerSecond === wanted))
}

export function startSandbox(workspace: Pick<Workspace, 'lab' | 'player'>): void {
  setSandboxSpeed(workspace)
  workspace.player.play()
}
