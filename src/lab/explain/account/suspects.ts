// Chooses the actions that are tested as causes of a finding. Each costs a rerun, so old ones are left out.

import { firstWhere } from '../../../engine/firstWhere.ts'
import { type Action, isEndedBy, isRepair, isSlight } from './actions.ts'
import { SUSPECT_WINDOW_US } from './auditSchedule.ts'
import { type Finding, type FindingLog, requestHarmOf } from './findings.ts'
import type { Oracle } from './oracle.ts'
import { MAX_RERUN_US } from './reruns.ts'
import { isMitigation } from './underLoad.ts'

const MAX_RECENT_SUSPECTS = 12
const MAX_OLDER_SUSPECTS = 6

interface Run {
  /** All actions that are not requests. */
  readonly suspects: readonly Action[]
  readonly log: FindingLog
  readonly system: { readonly isSampled: boolean }
}

interface Suspects {
  /**
   * The actions that may have caused a finding: `recent` holds those at or after `startUs`, and `older` holds those
   * before it.
   */
  readonly recent: readonly Action[]
  readonly older: readonly Action[]
  readonly startUs: number
}

export function findSuspectsAt({ suspects, log }: Run, row: number, us: number): Suspects {
  const hasHappened = ({ id }: Action) => (log.occurrences.get(id)?.row ?? row + 1) <= row
  const end = firstWhere(suspects.length, (i) => !hasHappened(suspects[i]!))
  const memoryUs = Math.max(0, (Math.floor(us / SUSPECT_WINDOW_US) - 1) * SUSPECT_WINDOW_US)
  const startUs = Math.max(
    memoryUs,
    end > MAX_RECENT_SUSPECTS ? suspects[end - MAX_RECENT_SUSPECTS]!.atUs : 0,
  )
  const start = firstWhere(end, (i) => suspects[i]!.atUs >= startUs)
  const older = suspects.slice(0, start).filter(({ untilUs }) => untilUs > startUs)
  const recent = suspects.slice(start, end).filter(({ isRedundant }) => !isRedundant)
  return { recent, older: older.slice(-MAX_OLDER_SUSPECTS), startUs }
}

/**
 * Under load, rates are compared per mechanism, and a slight fault can change the mechanism of failures that occur
 * anyway. It is blamed only later, if the reruns of the whole line require it.
 */
export function findSuspects(run: Run, finding: Finding): Suspects {
  const all = findSuspectsAt(run, finding.originRow ?? finding.row, finding.seenUs)
  if (!run.system.isSampled || requestHarmOf(finding) !== 'errors') return all
  const slight = run.suspects.filter(isSlight)
  const matters = (action: Action) =>
    !slight.some(
      (each) => each === action || (isRepair(action) && isEndedBy(each, action) && action.ends.length === 1),
    )
  return { ...all, recent: all.recent.filter(matters), older: all.older.filter(matters) }
}

export function dropMitigations(
  run: Run & { readonly oracle: Oracle },
  finding: Finding,
  all: Suspects,
): Suspects {
  if (!run.system.isSampled || (requestHarmOf(finding) === null && !finding.isMinor)) return all
  const mayHarm = (action: Action) => !isMitigation(run.oracle, run.log, action, finding.seenUs)
  return { ...all, recent: all.recent.filter(mayHarm), older: all.older.filter(mayHarm) }
}

/** Returns the actions that are too old to count as recent; null if rerunning without them would cost too much. */
export function listPastSuspects(run: Run, { row, seenUs, isDelayed }: Finding): readonly Action[] | null {
  const { startUs } = findSuspectsAt(run, row, seenUs)
  const past = run.suspects.filter(({ atUs }) => atUs < startUs)
  if (past.length === 0) return past
  const isAffordable = past.length <= MAX_OLDER_SUSPECTS && seenUs - past[0]!.atUs <= MAX_RERUN_US
  return isAffordable && (isDelayed || !run.system.isSampled) ? past : null
}
