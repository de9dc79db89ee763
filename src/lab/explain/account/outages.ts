// Reports for how long clients have gone without a successful request.

import type { Action } from './actions.ts'
import type { Ranked } from './consequences.ts'
import type { Episode } from './episodes.ts'
import type { FindingLog } from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import { SECOND_US } from './replay.ts'

/** Once an ongoing outage has lasted this long, "What happened" reports its duration. */
const LONG_OUTAGE_US = 5 * SECOND_US

/** Reports the clients that have had no success for a long time, under the action that first harmed them since. */
export function listOutages(
  log: FindingLog,
  episodes: readonly Episode[],
  row: number,
  nowUs: number,
): ReadonlyMap<Action, readonly Ranked[]> {
  const findOutage = (client: string | undefined) => {
    const last = log.successes.items.findLast(
      (each) => each.row <= row && (client ?? each.client) === each.client,
    )
    const [first, ...later] = episodes
      .filter((each) => (client ?? each.client) === each.client)
      .flatMap(({ cause, harms }) =>
        harms.filter((harm) => harm.row > (last?.row ?? -1)).map((harm) => ({ cause, harm })),
      )
      .sort((a, b) => a.harm.row - b.harm.row)
    if (first === undefined || first.harm.row > row) return []
    // If a later fault has harmed some of these requests, the whole outage is not this one's doing.
    if (later.some(({ cause, harm }) => cause.atUs > first.cause.atUs && harm.row <= row)) return []
    const caused = log.occurrences.get(first.cause.id)!
    const start = last !== undefined && last.row > caused.row ? last : caused
    const isIdle = !episodes.some(
      (each) => (client ?? each.client) === each.client && isTrying(log, each, row, nowUs),
    )
    if (
      isIdle ||
      nowUs - Math.max(start.atUs, first.harm.wait?.request.invokedUs ?? first.harm.seenUs) < LONG_OUTAGE_US
    )
      return []
    const subject = client === undefined ? 'no request' : `no request from ${client}`
    const text = `From here on, ${subject} succeeded (${Math.round((nowUs - start.atUs) / SECOND_US)} s so far)`
    const line = {
      text,
      tone: 'stuck',
      topic: 'outage',
      isState: true,
      row: start.row,
      atUs: start.atUs,
      until: { row, atUs: nowUs },
    } as const
    return [{ cause: first.cause, line, rank: 0 }]
  }
  const clients = [...new Set(episodes.map(({ client }) => client))]
  const total = findOutage(undefined)
  const outages = total.length > 0 ? total : clients.flatMap(findOutage)
  return new Map(outages.map(({ cause }) => [cause, outages.filter((each) => each.cause === cause)]))
}

/** True if a harmed request is still pending, or was harmed recently in a system that is still impaired. */
function isTrying(log: FindingLog, { harms }: Episode, row: number, nowUs: number): boolean {
  const now = log.tickAt(nowUs)
  const isImpaired = now?.effects !== null || now.stuck.length > 0
  return harms.some(
    ({ wait, seenUs }) => (wait?.endRow ?? row + 1) > row || (isImpaired && nowUs - seenUs < TOLERANCE_US),
  )
}
