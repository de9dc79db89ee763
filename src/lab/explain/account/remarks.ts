// Lines about the run as a whole, which no action caused. Each is listed under the latest action before it.

import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Blame } from './blame.ts'
import { nameBugs } from './causes.ts'
import { type FindingLog, requestHarmOf, TICK_US, type Tick } from './findings.ts'
import type { ActionAccount, Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'
import type { RuleComparison, RuleEffect } from './ruleEffect.ts'
import { isFailing, SETTLE_US } from './verdict.ts'

/** The comparison describes every event of two runs, which is slow. */
const MAX_COMPARED_ROWS = 10_000

/** Shows where a disabled rule first changed the run, which may be long before any harm, or lead to none. */
export function describeRuleEffect(
  { system: { sim }, spec, log }: Blame,
  comparison: RuleComparison,
  latest: ActionAccount | undefined,
  lastUs: number,
): readonly Consequence[] {
  const { broken } = spec
  const effect = comparison.findUntil({ row: MAX_COMPARED_ROWS, us: lastUs })
  const isCompared = (log.tickAt(lastUs)?.row ?? 0) < MAX_COMPARED_ROWS
  if (
    isCompared &&
    !comparison.hasDivergedBy(lastUs) &&
    latest !== undefined &&
    latest.atUs + SETTLE_US <= lastUs
  ) {
    const { row, atUs } = log.tickAt(
      Math.max(latest.atUs + SETTLE_US, effect?.instead ? effect.atUs + TICK_US : 0),
    )!
    const text = `With these settings and actions, the run is so far the same with and without ${nameBugs(sim, broken)}`
    const mechanism = effect?.instead
      ? `At ${milliseconds(effect.atUs)} ms, both runs took the same step for different reasons. ${describeDifference(effect)}`
      : describeWaiver(sim, spec)
    return [{ text, ...(mechanism && { mechanism }), tone: 'event', topic: 'rule', isState: true, row, atUs }]
  }
  if (!(effect?.instead || effect?.idle) || !comparison.hasDivergedBy(lastUs)) return []
  const { row, atUs } = effect
  const text = `Meanwhile, ${nameBugs(sim, broken)} changed what the protocol did`
  return [{ text, mechanism: describeDifference(effect), tone: 'event', topic: 'rule', row, atUs }]
}

function describeDifference({ text, instead, idle }: RuleEffect): string {
  return {
    correct: `${text}. The correct protocol does not do this.`,
    faulty: `The correct protocol would have taken this step: ${instead}.`,
    neither: `${text}. In the correct protocol: ${instead}.`,
  }[idle ?? 'neither']
}

/** Settings can waive the very guarantee that a rule protects, and then its typical harm occurs without the bug. */
function describeWaiver({ rules, invariants }: Sim, { broken, settings }: Blame['spec']): string | null {
  const breaks = broken.length === 1 && rules.find(({ id }) => id === broken[0])?.breaks
  const guarantee = invariants.find(({ id }) => id === breaks)
  return guarantee?.unless?.(settings)
    ? `The settings already give up the guarantee that this bug breaks (“${guarantee.title}”).`
    : null
}

/** Lists what has blocked the system from before a repair until `now`, unless the repair's own lines say so. */
export function describeUnrepaired(
  { log, system }: Blame,
  repair: ActionAccount | undefined,
  now: Tick | undefined,
): readonly Consequence[] {
  if (!repair?.ends?.length || now === undefined || now.seenUs < repair.atUs + SETTLE_US) return []
  const told = repair.consequences.filter(({ row }) => row <= now.row)
  if (told.some(({ topic, tone }) => topic === 'verdict' && tone === 'stuck')) return []
  const settled = log.tickAt(repair.atUs + SETTLE_US)!
  const { row, atUs } = settled
  const lasting = now.stuck.find((text) =>
    [log.tickAt(repair.atUs - 1), settled].every((tick) => tick?.stuck.includes(text)),
  )
  const line = { tone: 'stuck', topic: 'verdict', isState: true, row, atUs } as const
  if (lasting !== undefined) return [{ ...line, text: lasting }]
  // Overload blocks nothing, but keeps failing requests.
  if (!system.isSampled || !isFailing(log, settled) || !isFailing(log, now)) return []
  const isConstant = log.ticks.between(settled.seenUs, now.seenUs).every((tick) => isFailing(log, tick))
  const text = `Requests were still failing, and have ${isConstant ? 'not recovered' : 'failed intermittently'} since`
  return [{ ...line, text, ...explainLatestFailures(log, now) }]
}

/** Without the current reason, the repaired fault would seem to be the one that still fails requests. */
function explainLatestFailures({ topics }: FindingLog, { seenUs }: Tick): Pick<Consequence, 'mechanism'> {
  const [commonest] = [...topics]
    .filter(([topic]) => requestHarmOf({ topic }) === 'errors')
    .map(([, series]) => series.between(seenUs - SECOND_US, seenUs))
    .sort((a, b) => b.length - a.length)
  const reason = commonest?.at(-1)?.mechanism
  return reason === undefined
    ? {}
    : { mechanism: `${reason} That was the most common reason in the latest second.` }
}

export function withRemarks(
  actions: readonly ActionAccount[],
  hosts: readonly ActionAccount[],
  remarks: readonly Consequence[],
): readonly ActionAccount[] {
  const findHost = ({ row, topic, isState }: Consequence) => {
    const harmful =
      topic === 'rule' &&
      !isState &&
      hosts.find((each) => each.consequences.some((line) => line.row === row && line.tone === 'harm'))
    if (harmful) return harmful
    const latest = actions.findLast((each) => each.row <= row)
    const isPending = latest?.consequences.some((line) => line.topic === 'reply' && line.row >= row)
    // A rule that acts just after the user's request most likely acts on it.
    const isQueued = latest?.consequences.some((line) => line.topic === 'notSent')
    const isOfRequest = topic === 'rule' && !isState && isPending && !isQueued
    return isOfRequest ? latest : hosts.findLast((each) => each.row <= row)
  }
  return actions.map((action) => {
    const own = remarks.filter((remark) => findHost(remark) === action)
    return { ...action, consequences: [...own, ...action.consequences].sort((a, b) => a.row - b.row) }
  })
}
