// Says what a repair meant for the harm to data that its fault had been doing.

import { type Action, isEndedBy, isRepair } from './actions.ts'
import type { Subject } from './causes.ts'
import { until } from './consequences.ts'
import { type FindingLog, isSafetyHarm, sumCounts } from './findings.ts'
import type { Consequence } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { isWrongAnswer } from './recoveryText.ts'
import { lowerFirst } from './replyText.ts'

export function describeAftermath(
  subject: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): readonly Consequence[] {
  if (!isRepair(repair)) return []
  const { actions, blame, system } = subject
  const ended = actions
    .filter((fault) => isEndedBy(fault, repair))
    .flatMap((fault) => (harms.get(fault.id) ?? []).map((harm) => ({ fault, harm })))
  const stale = ended.findLast(({ harm }) => harm.line.topic === 'staleReads')?.harm
  return [
    ...ended.flatMap(({ fault, harm }) => describeContinued(subject, repair, fault, harm) ?? []),
    ...(stale && !system.isSampled ? describeFreshRead(blame.log, repair, stale) : []),
  ]
}

function describeContinued(
  { blame, describe }: Subject,
  repair: Action,
  fault: Action,
  { line: { count }, findings }: PlacedHarm,
): Consequence | null {
  const later = findings.filter(({ atUs }) => atUs > repair.atUs)
  const [first] = later
  if (!first?.counted || !isSafetyHarm(first) || first === findings[0]) return null
  if (count !== sumCounts(findings)) return null
  const harm = lowerFirst(first.counted(sumCounts(later)), blame.spec.nodes)
  const text = `Part of the harm under “${describe(fault)}” came after this: ${harm}`
  const { row, atUs, mechanism } = first
  const line = { text, ...(mechanism && { mechanism }), row, atUs, ...until(first, later.at(-1)!) }
  return { ...line, tone: 'event', topic: 'aftermath', isState: true }
}

/** Reports the next read by a client that had stale ones, if it came after the repair and was right. */
function describeFreshRead(log: FindingLog, repair: Action, { visible }: PlacedHarm): readonly Consequence[] {
  const clients = visible.map(
    ({ atUs, row }) => log.successes.between(atUs, atUs).find((each) => each.row === row)?.client,
  )
  // If the last of them read again before the repair, the stale reads had ended without it.
  const next = log.successes
    .between(visible.at(-1)!.atUs + 1, Number.POSITIVE_INFINITY)
    .find(
      ({ f, client, atUs }) => f === 'read' && clients.slice(atUs > repair.atUs ? 0 : -1).includes(client),
    )
  if (next === undefined || next.atUs <= repair.atUs || isWrongAnswer(log, next)) return []
  const text = `${next.client} read up-to-date data again`
  return [{ text, tone: 'event', topic: 'aftermath', isState: true, row: next.row, atUs: next.atUs }]
}
