// Lines about the run as a whole, which no action caused. Each is listed under the latest action before it.

import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Blame, NO_FAULT } from './blame.ts'
import { maxRestoredUs, nameBugs } from './causes.ts'
import { type Horizon, placeOfCheck } from './consequences.ts'
import {
  countFailures,
  type FindingLog,
  isSafetyHarm,
  requestHarmOf,
  TICK_US,
  type Tick,
  VIOLATION,
} from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import type { Account, ActionAccount, Consequence } from './picture.ts'
import { explainLatestFailures } from './remainingFailures.ts'
import { SECOND_US } from './replay.ts'
import type { RuleEffect } from './ruleEffect.ts'
import { isFailing, SETTLE_US } from './verdict.ts'

/** Shows where a disabled rule first changed the run, which may be long before any harm, or lead to none. */
export function describeRuleEffect(
  { system: { sim }, spec }: Blame,
  effect: RuleEffect | null,
): readonly Consequence[] {
  if (!(effect?.instead || effect?.idle)) return []
  const { row, atUs } = effect
  const text = `Meanwhile, ${nameBugs(sim, spec.broken)} changed what the protocol did`
  return [{ text, mechanism: describeDifference(effect), tone: 'event', topic: 'rule', row, atUs }]
}

/** Without this line, a disabled rule that the account does not otherwise mention would seem to have been ignored. */
export function describeIdleRule(
  blame: Blame,
  effect: RuleEffect | null,
  latest: ActionAccount,
  { lastUs, playheadUs }: Horizon,
): readonly Consequence[] {
  const { system, spec, log, oracle } = blame
  const settledUs = latest.atUs + SETTLE_US
  if (settledUs > lastUs) return []
  const untilUs = Math.min(lastUs, maxRestoredUs(system))
  const restored = oracle.reruns.runEdited({ restoredRules: spec.broken }, untilUs)
  const diverged = log.ticks
    .between(0, untilUs)
    .find(
      ({ hash, seenUs }) =>
        seenUs % TICK_US === 0 && !restored.ticks.between(seenUs, seenUs).some((each) => each.hash === hash),
    )
  // Harm after the limit is not tested against the rules.
  if (diverged && untilUs < lastUs) return []
  const bugs = nameBugs(system.sim, spec.broken)
  const period = untilUs < lastUs ? ` for the first ${untilUs / SECOND_US} s` : ' so far'
  const verdict =
    (system.isSampled && compareFailures(log, restored, Math.min(untilUs, playheadUs))) ||
    (log.countAll(isSafetyHarm, 0, playheadUs) > 0
      ? 'Reruns were inconclusive about whether the harm to data needed'
      : 'No harm to clients has been traced to')
  const text = diverged
    ? `${verdict} ${bugs}, which had begun to change the run by ${milliseconds(diverged.seenUs)} ms`
    : `With these settings and actions, the run is the same with and without ${bugs}${period}`
  const mechanism =
    !diverged && effect?.instead
      ? `At ${milliseconds(effect.atUs)} ms, both runs took the same step for different reasons. ${describeDifference(effect)}`
      : describeWaiver(system.sim, spec)
  const place = placeOfCheck(
    log.tickAt(
      Math.max(settledUs, diverged?.seenUs ?? (effect ? Math.min(lastUs, effect.atUs + TICK_US) : 0)),
    )!,
  )
  return [{ text, ...(mechanism && { mechanism }), tone: 'event', topic: 'rule', ...place }]
}

/** Begins a sentence about a bug that may have made an overload worse. Null unless fewer requests fail without it. */
function compareFailures(actual: FindingLog, restored: FindingLog, untilUs: number): string | null {
  const count = (log: FindingLog) => countFailures(log, 0, untilUs)
  return count(actual) > count(restored)
    ? `By ${milliseconds(untilUs)} ms, ${pluralize(count(actual), 'request')} had failed, against ${formatThousands(count(restored))} without`
    : null
}

/** A violated guarantee counts too, because the rule's part in it may be beyond the reruns. */
export function mentionsRule({ actions, otherHarms = [] }: Account): boolean {
  return [...actions.flatMap(({ consequences }) => consequences), ...otherHarms].some(
    ({ topic, causes }) => topic === 'rule' || topic === VIOLATION || causes?.rules,
  )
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
  const reason = guarantee?.unless?.(settings)
  return reason
    ? `The settings already give up the guarantee that this bug breaks, “${guarantee!.title}” (${reason}).`
    : null
}

/** Lists what has blocked the system from before a repair until `now`, unless the repair's own lines say so. */
export function describeUnrepaired(
  blame: Blame,
  repair: ActionAccount | undefined,
  now: Tick | undefined,
): readonly Consequence[] {
  const { log, system } = blame
  if (!repair || now === undefined || now.seenUs < repair.atUs + SETTLE_US) return []
  // Under load, shedding traffic is meant as a repair too.
  const isRelief =
    system.isSampled && repair.kind === 'degrade' && repair.consequences.every(({ tone }) => tone !== 'harm')
  const before = log.tickAt(repair.atUs - 1)
  if (!repair.ends?.length && !(isRelief && before && isFailing(log, before) && isOnUsers(blame, repair)))
    return []
  const told = repair.consequences.filter(({ row }) => row <= now.row)
  if (told.some(({ topic, tone }) => topic === 'verdict' && tone === 'stuck')) return []
  const settled = log.tickAt(repair.atUs + SETTLE_US)!
  const lasting = now.stuck.find((text) =>
    [log.tickAt(repair.atUs - 1), settled].every((tick) => tick?.stuck.includes(text)),
  )
  const line = { tone: 'stuck', topic: 'verdict', ...placeOfCheck(settled) } as const
  if (lasting !== undefined) return [{ ...line, text: lasting }]
  // Overload blocks nothing, but keeps failing requests.
  if (!system.isSampled || !isFailing(log, settled)) return []
  const calm = findUsualFailuresOnly(blame, settled, now)
  if (calm !== undefined)
    return [
      {
        ...line,
        ...placeOfCheck(calm),
        tone: 'event',
        topic: 'aftermath',
        text: 'The remaining failures were of a kind that also occurred before any fault',
      },
    ]
  if (!isFailing(log, now) || countFailures(log, settled.seenUs, now.seenUs) === 0) return []
  const isConstant = log.ticks.between(settled.seenUs, now.seenUs).every((tick) => isFailing(log, tick))
  const text = `Requests were still failing, and have ${isConstant ? 'not recovered' : 'failed intermittently'} since`
  return [{ ...line, text, ...explainLatestFailures(log, repair.atUs, now) }]
}

function isOnUsers({ suspects }: Blame, { id }: ActionAccount): boolean {
  return suspects.some((each) => each.id === id && each.isOnClient)
}

/**
 * A design that fails some requests even when it is healthy would never seem to recover. Returns the check since which
 * it has had only such failures.
 */
function findUsualFailuresOnly({ log, effects, suspects }: Blame, from: Tick, until: Tick): Tick | undefined {
  const usual = [...(effects.get(NO_FAULT) ?? [])].filter(
    ([topic, { items }]) =>
      requestHarmOf({ topic }) === 'errors' && items.some(({ seenUs }) => seenUs < suspects[0]!.atUs),
  )
  const lastUs = Math.max(from.seenUs, until.seenUs - TOLERANCE_US)
  return log.ticks.between(from.seenUs, lastUs).find(({ seenUs }) => {
    const count = usual.reduce((sum, [, series]) => sum + series.countBetween(seenUs, until.seenUs), 0)
    return count > 0 && count === countFailures(log, seenUs, until.seenUs)
  })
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
    const [steps, states] = [own.filter(({ isState }) => !isState), own.filter(({ isState }) => isState)]
    return {
      ...action,
      consequences: [...steps, ...action.consequences, ...states].sort((a, b) => a.row - b.row),
    }
  })
}
