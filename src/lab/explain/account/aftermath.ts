// Says what a repair meant for the harm that its fault had been doing.

import type { Intervention } from '../../../engine/intervention.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import { type Action, isEndedBy, isRepair } from './actions.ts'
import type { Subject } from './causes.ts'
import { placeOf, placeOfCheck, until } from './consequences.ts'
import { listSuccesses } from './episodes.ts'
import {
  type Finding,
  type FindingLog,
  isSafetyHarm,
  requestHarmOf,
  type Success,
  sumCounts,
  TICK_US,
} from './findings.ts'
import { describeMechanisms } from './mechanism.ts'
import type { Oracle } from './oracle.ts'
import type { Consequence } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { isWrongAnswer } from './recoveryText.ts'
import { SECOND_US } from './replay.ts'
import { lowerFirst } from './replyText.ts'

/** Finishing an fsync this slow visibly delays a recovery. */
const LONG_SYNC_US = 500_000
/** A series of lost writes counts as over after this long without another. */
const NO_LOSS_US = 2_500_000

export function describeAftermath(
  subject: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  playheadUs: number,
): readonly Consequence[] {
  if (!isRepair(repair)) return []
  const { actions, blame, system } = subject
  const ended = actions
    .filter((fault) => isEndedBy(fault, repair))
    .flatMap((fault) => (harms.get(fault.id) ?? []).map((harm) => ({ fault, harm })))
  const stale = ended.findLast(({ harm }) => harm.line.topic === 'staleReads')?.harm
  const lines = [
    ...ended.flatMap(({ fault, harm }) => {
      const continued = describeContinued(subject, repair, fault, harm)
      const wasRecurring =
        harm.findings[0]!.row !== harm.findings.at(-1)!.row && harm.findings.at(-1)!.atUs < repair.atUs
      const end = continued || wasRecurring ? describeEndOfLosses(blame.log, repair, harm, playheadUs) : []
      return [continued ?? describeLaterFailures(subject, repair, fault, harm) ?? [], end].flat()
    }),
    ...(stale && !system.isSampled ? describeFreshReads(blame, repair, stale) : []),
    ...ended.flatMap(({ harm }) => describeEndOfConflict(blame.log, repair, harm)),
  ]
  return lines.filter(
    ({ text, row }, i) => lines.findIndex((each) => each.text === text && each.row === row) === i,
  )
}

/** Ending a slowdown does not speed up what has already begun, so requests can suffer from it after the repair. */
export function describeLingering(
  { actions, blame }: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): readonly Consequence[] {
  const { row, atUs, busyUntilUs, syncing } = blame.log.occurrences.get(repair.id)!
  const isLater = (harm: Finding) => harm.row > row && requestHarmOf(harm) !== null
  const describe = ({ do: command }: Intervention, hasLaterHarm: boolean) => {
    if (command.kind === 'latency' && hasLaterHarm)
      return 'Any message that was already in flight kept its delay'
    if (
      command.kind === 'slowDisk' &&
      syncing.includes(command.node) &&
      (hasLaterHarm || command.syncUs >= LONG_SYNC_US)
    )
      return `The fsync that ${command.node} had already begun still ran at the slow speed`
    if (command.kind !== 'slow') return []
    const index = blame.spec.nodes.findIndex(({ id }) => id === command.node)
    const untilUs = busyUntilUs[index]!
    const bypass =
      blame.spec.nodes[index]!.process.serviceUs === undefined
        ? '. New messages did not wait for them, but a periodic task, such as a heartbeat, resumed only once its queued timer had run'
        : ''
    return untilUs > atUs + (hasLaterHarm ? 0 : SECOND_US)
      ? `The messages and timers that were already queued at ${command.node} still ran at the slow speed, which takes until ${milliseconds(untilUs)} ms${bypass}`
      : []
  }
  const texts = actions
    .filter((fault) => isRepair(repair) && isEndedBy(fault, repair))
    .flatMap(({ id, interventions }) => {
      const hasLaterHarm = harms.get(id)?.some(({ findings }) => findings.some(isLater)) ?? false
      return interventions.flatMap((each) => describe(each, hasLaterHarm))
    })
  return [...new Set(texts)].map((text) => ({
    text,
    tone: 'event',
    topic: 'aftermath',
    isState: true,
    row,
    atUs,
  }))
}

function describeContinued(
  { blame, describe }: Subject,
  repair: Action,
  fault: Action,
  { line: { count }, findings }: PlacedHarm,
): Consequence | null {
  const later = findings.filter(({ row }) => row >= blame.log.occurrences.get(repair.id)!.row)
  const [first] = later
  if (!first?.counted || !isSafetyHarm(first) || first === findings[0]) return null
  if (count !== sumCounts(findings)) return null
  const harm = lowerFirst(first.counted(sumCounts(later)), blame.spec.nodes)
  const text = `After this, ${harm}, as already counted under “${describe(fault)}”`
  const { row, atUs } = first
  const isTypical = later.every((each) => each.mechanism === first.mechanism)
  const isNew = first.mechanism !== undefined && !findings[0]!.mechanism?.includes(first.mechanism)
  const mechanism = isNew && `${isTypical ? '' : 'First case: '}${first.mechanism}`
  const line = { text, ...(mechanism && { mechanism }), row, atUs, ...until(first, later.at(-1)!) }
  return { ...line, tone: 'event', topic: 'aftermath', isState: true }
}

/** A request that is sent after a repair can still fail on what the fault left behind, such as a lock. */
function describeLaterFailures(
  { describe }: Subject,
  repair: Action,
  fault: Action,
  { line, findings }: PlacedHarm,
): Consequence | null {
  const later = findings.filter(({ wait }) => wait !== undefined && wait.request.invokedUs > repair.atUs)
  if (line.topic !== 'errors' || later.length === 0 || later.length === findings.length) return null
  const [first, last] = [later[0]!, later.at(-1)!]
  const text = `${pluralize(later.length, 'request')} sent after this still did not succeed, as already counted under “${describe(fault)}”`
  const mechanism = describeMechanisms([first], () => 0, last.row)
  const words = { text, ...(mechanism && !line.mechanism?.includes(mechanism) && { mechanism }) }
  return {
    ...words,
    ...placeOf(first),
    ...until(first, last),
    tone: 'event',
    topic: 'aftermath',
    isState: true,
  }
}

/** Without this, a repair would seem to have made no difference to a series of lost writes. */
function describeEndOfLosses(
  log: FindingLog,
  repair: Action,
  { line, findings }: PlacedHarm,
  playheadUs: number,
): readonly Consequence[] {
  const fromUs = Math.max(repair.atUs, findings.at(-1)!.seenUs)
  const untilUs = fromUs + NO_LOSS_US
  if (line.topic !== 'lostWrites' || untilUs + TICK_US > playheadUs) return []
  const isLoss = ({ topic }: Finding) => topic.startsWith('lostWrites')
  const hasWrites = log.successes
    .between(fromUs, untilUs)
    .some(({ f, isDeclined, atUs, latencyUs }) => f !== 'read' && !isDeclined && atUs - latencyUs >= fromUs)
  if (!hasWrites || log.countAll(isLoss, fromUs + 1, untilUs) > 0) return []
  const text = `Writes succeeded, and no more were lost, in the ${milliseconds(NO_LOSS_US)} ms after ${fromUs === repair.atUs ? 'this action' : 'the last loss'}`
  return [{ text, tone: 'event', topic: 'aftermath', ...placeOfCheck(log.tickAt(untilUs + TICK_US)!) }]
}

/** Reports the clients whose stale reads lasted until the repair, and whose next read of such a key after both was right. */
function describeFreshReads(
  { log, oracle }: Subject['blame'],
  repair: Action,
  { visible }: PlacedHarm,
): readonly Consequence[] {
  const stale = visible.flatMap(({ atUs, row }) =>
    log.successes.between(atUs, atUs).filter((each) => each.row === row),
  )
  const lastStaleUs = new Map(stale.map(({ client, atUs }) => [client, atUs]))
  const fresh = [...lastStaleUs].flatMap(([client, staleUs]) => {
    const reads = listSuccesses(log, client, staleUs + 1, Number.POSITIVE_INFINITY).filter(
      ({ f, wait }) =>
        f === 'read' && stale.some((each) => each.client === client && each.wait?.key === wait?.key),
    )
    // A read that was sent before the repair may not have needed it. A retry counts from when it was sent.
    const next = reads.find(
      ({ wait, row, atUs, latencyUs }) =>
        (wait?.attempts.latestAt(row)[0]?.sentUs ?? atUs - latencyUs) >= repair.atUs,
    )
    if (!next || next !== reads[0] || isWrongAnswer(log, next)) return []
    return staleUs < repair.atUs && isFreshWithout(oracle, repair, next) ? [] : next
  })
  return fresh.map(({ client, row, atUs }) => {
    const text = `${client} read up-to-date data again`
    return { text, tone: 'event', topic: 'aftermath', isState: true, row, atUs }
  })
}

/** A conflict outlasts the repair, until a write replaces the conflicting values. */
function describeEndOfConflict(
  log: FindingLog,
  repair: Action,
  { line, visible }: PlacedHarm,
): readonly Consequence[] {
  if (line.topic !== 'conflictingReads') return []
  const { atUs, row } = visible.at(-1)!
  const last = log.successes.between(atUs, atUs).find((each) => each.row === row)
  const key = last?.wait?.key
  const next = listSuccesses(log, undefined, Math.max(atUs, repair.atUs) + 1, Number.POSITIVE_INFINITY).find(
    ({ f, wait }) => f === 'read' && key !== undefined && wait?.key === key,
  )
  if (next === undefined || isWrongAnswer(log, next)) return []
  const text = `${next.client} read a single value of ${key} again`
  const write = log.successes
    .between(atUs - last!.latencyUs, next.atUs)
    .find(({ f, wait, isDeclined }) => f !== 'read' && !isDeclined && wait?.key === key)
  const mechanism = `Conflicting values remain until a write replaces them${write ? `. ${write.client}’s ${write.wait!.name} had succeeded at ${milliseconds(write.atUs)} ms` : ''}.`
  return [
    { text, mechanism, tone: 'event', topic: 'aftermath', isState: true, row: next.row, atUs: next.atUs },
  ]
}

/** Something else, such as a failover or a newer write, may have ended the stale reads before the repair. */
function isFreshWithout(oracle: Oracle, repair: Action, { client, atUs }: Success): boolean {
  const untilUs = atUs + oracle.aheadUs
  const rerun = oracle.logWithout(repair, untilUs)
  return (
    listSuccesses(rerun, client, repair.atUs, atUs + TICK_US).some(({ f }) => f === 'read') &&
    rerun.countAll(({ topic }) => topic.startsWith('staleReads'), repair.atUs, untilUs) === 0
  )
}
