// Finds a run's outages (periods in which no request succeeds), and decides under which action each recovery is listed.

import type { EventRef } from '../../../kit/outcome/findings.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { type Action, isRandomFault } from './actions.ts'
import type { Blame } from './blame.ts'
import type { Horizon, Ranked } from './consequences.ts'
import { type Finding, requestHarmOf, type Success } from './findings.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'

export const RECOVERY = 'recovery'
/**
 * A gap between two successful requests counts as an outage if it lasts at least this long and some request is
 * adversely affected during it.
 */
const MIN_OUTAGE_US = 500_000
/** Once an ongoing outage has lasted this long, "What happened" reports its duration. */
const LONG_OUTAGE_US = 5 * SECOND_US
/** To find the action that ended an outage, only this many of the outage's latest actions are tested. */
const MAX_TESTED = 3

export function describeRecovery({ row, atUs }: EventRef): Consequence {
  return { text: 'Requests succeeded again', tone: 'safe', topic: RECOVERY, isState: true, row, atUs }
}

export class Outages {
  /**
   * Maps each outage's end time to the id of the action that ended the outage, or to null if the system recovered on
   * its own.
   */
  private readonly enders = new Map<number, string | null>()

  dropAfter(us: number): void {
    for (const endUs of this.enders.keys()) if (endUs + SECOND_US > us) this.enders.delete(endUs)
  }

  /**
   * Maps each action id to lines that report the first recovery after the action, and the duration of any ongoing
   * outage that the action caused.
   */
  list(
    blame: Blame,
    actions: readonly Action[],
    playhead: Playhead,
    { lastUs }: Horizon,
  ): ReadonlyMap<string, readonly Ranked[]> {
    const lines = new Map<string, readonly Ranked[]>()
    const successes = blame.log.successes.between(0, lastUs)
    for (const [i, end] of successes.entries()) {
      const fromUs = successes[i - 1]?.seenUs ?? 0
      const harm = end.seenUs - fromUs >= MIN_OUTAGE_US ? findFirstHarm(blame, fromUs, end.seenUs) : null
      if (harm === null) continue
      const id = this.findEnder(blame, actions, harm.cause, fromUs, end) ?? harm.cause.id
      if (id === harm.cause.id && isDegradation(harm.cause)) continue
      if (!lines.has(id)) lines.set(id, [{ line: describeRecovery(end), rank: 3.5 }])
    }
    const last = successes.findLast(({ row }) => row <= playhead.row)
    const nowUs = Math.min(playhead.us, lastUs)
    const harm = findFirstHarm(blame, last?.seenUs ?? 0, nowUs)
    if (harm !== null && nowUs - harm.finding.seenUs >= LONG_OUTAGE_US) {
      const caused = blame.log.occurrences.get(harm.cause.id)!
      const start = last !== undefined && last.row > caused.row ? last : caused
      const line = describeOutage(start, nowUs - start.atUs)
      lines.set(harm.cause.id, [...(lines.get(harm.cause.id) ?? []), { line, rank: 0 }])
    }
    return lines
  }

  private findEnder(
    { oracle }: Blame,
    actions: readonly Action[],
    cause: Action,
    fromUs: number,
    { seenUs }: Success,
  ): string | null {
    if (!this.enders.has(seenUs)) {
      const untilUs = seenUs + SECOND_US
      const isNeeded = (action: Action) =>
        oracle.logWithout(action, untilUs).successes.countBetween(action.atUs, untilUs) === 0
      const during = actions
        .slice(actions.indexOf(cause) + 1)
        .filter(({ isRequest, atUs }) => !isRequest && atUs > fromUs && atUs <= seenUs)
      this.enders.set(seenUs, during.slice(-MAX_TESTED).findLast(isNeeded)?.id ?? null)
    }
    return this.enders.get(seenUs)!
  }
}

/**
 * True for a fault that lets requests succeed intermittently, so a single success does not show that the system has
 * recovered.
 */
function isDegradation(action: Action): boolean {
  return (
    isRandomFault(action) ||
    action.interventions.some(({ do: { kind } }) => kind === 'slow' || kind === 'slowDisk')
  )
}

function describeOutage({ row, atUs }: EventRef, durationUs: number): Consequence {
  const text = `No request has succeeded for ${Math.round(durationUs / SECOND_US)} s`
  return { text, tone: 'stuck', topic: 'outage', isState: true, row, atUs }
}

/**
 * Returns the first finding in which an action adversely affected a request, together with that action. Searches from
 * `fromUs` to `untilUs`, and returns null if there is none.
 */
function findFirstHarm(
  blame: Blame,
  fromUs: number,
  untilUs: number,
): { readonly finding: Finding; readonly cause: Action } | null {
  const harms = [...blame.log.topics].flatMap(([topic, series]) => {
    const index = series.lengthAt(fromUs)
    const finding = series.items[index]
    if (finding === undefined || finding.seenUs > untilUs || requestHarmOf(finding) === null) return []
    const cause = blame.causeOf(topic, index)
    return cause === null ? [] : [{ finding, cause }]
  })
  return harms.sort((a, b) => a.finding.row - b.finding.row)[0] ?? null
}
