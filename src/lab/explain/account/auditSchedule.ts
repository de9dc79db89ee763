// Decides how far back causes are sought, and how often a run is audited for harms.

import type { Action } from './actions.ts'
import { SECOND_US, secondBefore } from './replay.ts'

/**
 * The length of the time window in which to look for candidate causes (suspects). The suspects are the actions in the
 * current and previous windows, plus older faults that are still active. Testing each suspect costs one rerun.
 */
export const SUSPECT_WINDOW_US = 10 * SECOND_US

/**
 * The run's outcome is checked for new failures every second at first, around an action and while a fault is active, and
 * otherwise once per `SUSPECT_WINDOW_US`.
 */
export function isAuditDue(actions: readonly Action[], us: number): boolean {
  const isNear = ({ atUs, untilUs }: Action) =>
    secondBefore(atUs) <= us && us <= untilUs + 2 * SUSPECT_WINDOW_US
  return us <= 6 * SUSPECT_WINDOW_US || us % SUSPECT_WINDOW_US === 0 || actions.some(isNear)
}
