// Adds the causes of a harm to its line: the actions, and the disabled rules or changed settings that made it possible.

import type { Settings } from '../../../engine/process.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Action, endBeforeNext } from './actions.ts'
import type { Blame } from './blame.ts'
import { listCitedFaults } from './citedFaults.ts'
import type { Enabler } from './enablers.ts'
import { countLike, isAtMost, minimize } from './faultSets.ts'
import {
  type Finding,
  type FindingLog,
  isSafetyHarm,
  isSameRequest,
  isViolation,
  requestHarmOf,
} from './findings.ts'
import { isWithinExpected } from './oracle.ts'
import type { Consequence } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { SECOND_US } from './replay.ts'
import { MAX_AGE_US, SLACK_US } from './requestCause.ts'
import { identifyRequest } from './requestStory.ts'
import type { System } from './requestWatch.ts'
import { type Edit, LUCK_SALTS, MAX_RERUN_US } from './reruns.ts'
import { recursWith, recursWithout } from './sameHarm.ts'
import { nameChanges } from './settingNames.ts'

/** Restoring a rule reruns from the start, which is costly under load. */
const MAX_LOADED_RERUN_US = 30_000_000

export interface Subject {
  readonly system: System
  readonly blame: Blame
  readonly actions: readonly Action[]
  readonly describe: (action: Action) => string
}

/**
 * The disabled rules or changed settings that a failure depends on. `left` is the number of times the failure still
 * occurs in a rerun with them restored.
 */
interface Needed {
  readonly ids: readonly string[]
  readonly left: number
  /** What gets worse with those settings, such as "more requests end in an error". */
  readonly cost?: string | null
  /** The settings that each prevent this harm alone, although the guarantee needs them all. */
  readonly sufficient?: readonly string[]
  /** Set if none is left, but the rerun has the same kind of harm at that time through another mechanism. */
  readonly hasOtherCause?: boolean
}

/**
 * Adds the causes of a reported failure to its line, and explains those that are not obvious. `action` is null if the
 * failure occurs even without a fault.
 */
export function addCauses(subject: Subject, action: Action | null, harm: PlacedHarm): Consequence {
  const { line, findings, faults, enablers } = harm
  if (faults === null) return line
  const { sim, isSampled } = subject.system
  const { reruns } = subject.blame.oracle
  const isRedundant =
    faults.length > 1 && findings.every((each) => action && recursWithout(reruns, action, each))
  const others = faults.filter((each) => each !== action)
  const canRerun = findings.at(-1)!.seenUs <= maxRestoredUs(subject.system)
  const rules = canRerun ? findRules(subject, findings) : null
  // A design's options are part of its text, not settings. Its harms name the option in their own explanation.
  const settings = canRerun && !isSampled && rules === null ? findSettings(subject, findings) : null
  const explanation = [
    // The system's own explanation assumes that no protocol rule is disabled. If disabled rules are to blame, describe
    // them instead. Under load, duplicates and failures are explained from the ledger, which holds either way.
    (rules === null || (isSampled && ['duplicateWrites', 'errors'].includes(line.topic!))) &&
      line.explanation,
    action && describeDetour(subject, action, findings[0]!),
    rules && describeRules(sim, rules, line),
    settings && describeSettings(subject, settings),
    ...describeEnablers(subject, enablers),
    action !== null && faults.length === 0 && describeFaultless(subject, findings),
    action !== null && faults.length > 0 && !isRedundant && describeUnavoidable(subject, action, findings),
    isRedundant &&
      // In the rerun, a request that is late may go on to fail.
      `Even without this action, such harm${line.topic === 'slow' ? ', or an outright failure,' : ''} would have come from ${nameFaults(subject, others)}.`,
  ]
    .filter(Boolean)
    .join(' ')
  const causes = {
    actions: faults.map(({ id }) => id),
    ...(rules && { rules: rules.ids }),
    ...(settings && { settings: settings.ids }),
  }
  return { ...line, causes, ...(explanation && { explanation }) }
}

/** A fault can cause a wrong answer from one server by silencing another, which the system's mechanism does not see. */
function describeDetour({ blame }: Subject, action: Action, harm: Finding): string | null {
  const { row, atUs, mechanism = '' } = harm
  if (!isSafetyHarm(harm)) return null
  if (listCitedFaults([action], harm, { faults: [], reasons: [mechanism] }).length > 0) return null
  const wait = blame.log.successes.between(atUs, atUs).find((each) => each.row === row)?.wait
  const attempt = wait?.attempts
    .listBlocked(row)
    .find(({ obstacle }) => action.interventions.some(({ id }) => id === obstacle!.fault))
  return attempt
    ? `${identifyRequest(wait!, true)} had also gone to ${attempt.server}, but got no reply (${attempt.obstacle!.label}).`
    : null
}

/** Null for a request that is unharmed without faults: that others fail there says nothing about its cause. */
function describeFaultless({ blame }: Subject, [first]: readonly Finding[]): string | null {
  const text =
    'Harm of this kind does not need a fault: it also occurs in a rerun with the same requests and no fault, though perhaps for another reason.'
  const { wait, topic, seenUs } = first!
  if (wait === undefined) return text
  const { request, answer } = wait
  const untilUs = (answer ? request.invokedUs + answer.latencyUs : seenUs) + SECOND_US
  const rerun = blame.oracle.reruns.runEdited({ removed: blame.suspects }, untilUs)
  const same = rerun.topics.get(topic)?.items.find((each) => isSameRequest(each.wait?.request, request))?.wait
  if (same === undefined) return null
  // A fault can even shorten a wait, as a crash does if it ends a transaction that would have stayed open.
  const isPending = answer && (same.endRow ?? Number.POSITIVE_INFINITY) > rerun.tickAt(untilUs)!.row
  return isPending ? `${text} There, ${identifyRequest(wait)} waits even longer.` : text
}

/** A fault can be part of the mechanism of an anomaly that an ordinary race would have caused at that very moment. */
function describeUnavoidable(
  { blame, system }: Subject,
  action: Action,
  findings: readonly Finding[],
): string | null {
  const tested = findings.filter(
    (each) => isSafetyHarm(each) && !isViolation(each) && each.seenUs - action.atUs <= MAX_AGE_US,
  )
  const last = tested.at(-1)
  if (last === undefined || system.isSampled) return null
  const rerun = blame.oracle.reruns.runEdited({ removed: [action] }, last.seenUs)
  const isSameKind = ({ topic }: Finding) => topic.split(' ')[0] === last.topic.split(' ')[0]
  const recurring = tested.filter(({ seenUs }) => rerun.countAll(isSameKind, seenUs, seenUs) > 0)
  const times = [...new Set(recurring.map(({ atUs }) => `${milliseconds(atUs)} ms`))]
  return times.length === 0
    ? null
    : `A rerun without this action also has such harm at ${listNodes(times)}, though it may be less severe.`
}

/** Rules and settings are tested only in this much of a run. */
export function maxRestoredUs({ isSampled }: System): number {
  return isSampled ? MAX_LOADED_RERUN_US : MAX_RERUN_US
}

function describeEnablers(subject: Subject, enablers: readonly Enabler[]): readonly string[] {
  const needed = enablers.filter(({ isCertain, clients }) => isCertain && !clients)
  const names = needed.map(({ action }) => nameFaults(subject, [action]))
  const others = enablers
    .filter((each) => !needed.includes(each))
    .map(({ action, clients }) =>
      clients
        ? `It would not have happened to ${listNodes(clients)} without ${nameFaults(subject, [action])}.`
        : `It also needed ${nameFaults(subject, [action])}, at least with this seed.`,
    )
  return names.length === 0
    ? others
    : [`It would not have happened without ${names.join(', or without ')}.`, ...others]
}

function findRules(subject: Subject, findings: readonly Finding[]): Needed | null {
  const { broken } = subject.blame.spec
  const recurs = (finding: Finding) =>
    !subject.system.isSampled && recursWith(subject.blame.oracle.reruns, { restoredRules: broken }, finding)
  const least = broken.length === 0 ? null : countIfPrevented(subject, findings, { restoredRules: broken })
  if (least === null || (least > 0 && findings.every(recurs))) return null
  if (occursWhenHealthy(subject, findings)) return null
  const countWith = (restoredRules: readonly string[]) =>
    restoredRules.length === 0 ? null : countIfPrevented(subject, findings, { restoredRules })
  const ids = minimize(broken, (rules) => isAtMost(countWith(rules) ?? Number.POSITIVE_INFINITY, least))
  const left = countWith(ids)!
  return { ids, left, hasOtherCause: left === 0 && hasOtherCause(subject, findings, { restoredRules: ids }) }
}

/** Restoring a rule shifts the timing, which can avoid a harm that needs neither the bug nor any fault. */
function occursWhenHealthy({ blame, system }: Subject, findings: readonly Finding[]): boolean {
  const edit = { restoredRules: blame.spec.broken, removed: blame.suspects }
  return !system.isSampled && findings.every((each) => recursWith(blame.oracle.reruns, edit, each))
}

function hasOtherCause({ blame }: Subject, findings: readonly Finding[], edit: Edit): boolean {
  const [first, last] = [findings[0]!, findings.at(-1)!]
  if (!isSafetyHarm(first) || isViolation(first)) return false
  const rerun = blame.oracle.reruns.runEdited(edit, last.seenUs + SLACK_US)
  const isSameKind = ({ topic }: Finding) => topic.split(' ')[0] === first.topic.split(' ')[0]
  return rerun.countAll(isSameKind, first.seenUs - SLACK_US, last.seenUs + SLACK_US) > 0
}

/**
 * Finds the changed settings that made the anomaly possible. A setting is tested only if its default restores a
 * guarantee. Resetting any other setting just shifts the timing, and could avoid the anomaly by chance.
 */
function findSettings(subject: Subject, findings: readonly Finding[]): Needed | null {
  // A guarantee that the settings give up is not checked, so it cannot be violated.
  if (!isSafetyHarm(findings[0]!) || isViolation(findings[0]!)) return null
  const { sim } = subject.system
  const actual = subject.blame.spec.settings
  const changed = sim.settings.filter((spec) => actual[spec.key] !== spec.default).map(({ key }) => key)
  // If the finding's explanation already says which guarantee the settings give up, test only that guarantee.
  const named = sim.invariants.filter(({ unless }) => {
    const reason = unless?.(actual)
    return reason && findings[0]!.explanation?.toLowerCase().includes(reason.toLowerCase())
  })
  for (const { unless, prevents } of named.length > 0 ? named : sim.invariants) {
    if (prevents?.includes(findings[0]!.topic.split(' ')[0]!) === false) continue
    const holdsWith = (keys: readonly string[]) => !unless?.({ ...actual, ...defaultsOf(sim, keys) })
    if (holdsWith([]) || !holdsWith(changed)) continue
    const ids = minimize(changed, holdsWith)
    const edit = { settings: defaultsOf(sim, ids) }
    const left = countIfPrevented(subject, findings, edit)
    if (left === null) continue
    const suffices = (id: string) => {
      const alone = { settings: defaultsOf(sim, [id]) }
      return countIfPrevented(subject, findings, alone) === 0 && !hasOtherCause(subject, findings, alone)
    }
    // An unrelated setting can save a write by keeping its client from ever sending it.
    const sufficient =
      ids.length > 1 && !findings[0]!.topic.startsWith('lostWrites') ? ids.filter(suffices) : []
    return { ids, left, sufficient, cost: describeCost(subject, findings, edit) }
  }
  return null
}

/** A safer setting often prevents a wrong answer by giving none. */
function describeCost({ blame, actions }: Subject, findings: readonly Finding[], edit: Edit): string | null {
  const last = findings.at(-1)!
  const untilUs = endBeforeNext(actions, findings[0]!.seenUs, last.seenUs, blame.oracle.aheadUs)
  const rerun = blame.oracle.reruns.runEdited(edit, untilUs)
  const isServing = ({ successes }: FindingLog) => successes.countBetween(last.seenUs + 1, untilUs) > 0
  // The harm may only be postponed until the outage ends.
  if (untilUs - last.seenUs >= SECOND_US && isServing(blame.log) && !isServing(rerun))
    return `no request succeeds instead (checked from ${milliseconds(last.seenUs)} to ${milliseconds(untilUs)} ms)`
  const count = (log: FindingLog, kind: string) =>
    log.countAll((first) => requestHarmOf(first) === kind, 0, last.seenUs)
  const hasMore = (kind: string) => count(rerun, kind) > count(blame.log, kind) + 1
  // A request that is late by now can still fail.
  if (hasMore('slow')) return 'more requests wait past the client timeout or end in an error'
  return hasMore('errors') ? 'more requests end in an error' : null
}

function defaultsOf({ settings }: Sim, keys: readonly string[]): Settings {
  return Object.fromEntries(
    settings.filter(({ key }) => keys.includes(key)).map((each) => [each.key, each.default]),
  )
}

/**
 * Reruns with `edit` applied and counts the findings of the same kind. If there are clearly fewer than in the
 * actual run, returns how many remain around the time of `findings`; otherwise null.
 */
function countIfPrevented(
  { blame, system, actions }: Subject,
  findings: readonly Finding[],
  edit: Edit,
): number | null {
  const last = findings.at(-1)!
  const untilUs = endBeforeNext(actions, findings[0]!.seenUs, last.seenUs, blame.oracle.aheadUs)
  const countWith = (change: Edit, fromUs = 0) =>
    countLike(blame.oracle.reruns.runEdited(change, untilUs), findings, fromUs, untilUs)
  const left = countWith(edit)
  const actual = countLike(blame.log, findings, 0, last.seenUs)
  // Once a disabled rule has broken a guarantee, any drop that other seeds confirm is due to that rule, however few the cases.
  const isBroken = blame.log.countAll(isViolation, 0, untilUs) > 0
  const isExact = !system.isSampled && edit.restoredRules !== undefined && isSafetyHarm(last) && isBroken
  const persists = (count: number) => (isExact ? count >= actual : isWithinExpected(actual, count))
  // Under load, one rerun has enough requests to rule out luck.
  const isLucky = () => !system.isSampled && LUCK_SALTS.some((salt) => persists(countWith({ ...edit, salt })))
  // "This does not happen" must also rule out an earlier case under the same faults.
  const faultUs =
    actions.find((each) => !each.isRequest && isSafetyHarm(last))?.atUs ?? Number.POSITIVE_INFINITY
  const fromUs = Math.min(faultUs, Math.max(0, findings[0]!.seenUs - SECOND_US))
  return persists(left) || isLucky() ? null : countWith(edit, fromUs)
}

function describeRules(sim: Sim, { ids, left, hasOtherCause }: Needed, line: Consequence): string {
  // After a remark on some of the failed requests, "this" would seem to refer to those.
  const isAfterRemark = line.topic === 'errors' && line.explanation !== undefined && left > 0
  const rest = isAfterRemark ? 'fewer requests fail' : describeLeft(left)
  const result = hasOtherCause ? 'such harm still occurs, but in another way' : rest
  return `The protocol ran with ${nameBugs(sim, ids)}. Without ${ids.length === 1 ? 'it' : 'them'}, ${result}.`
}

export function nameBugs({ rules }: Sim, ids: readonly string[]): string {
  const titles = listNodes(rules.filter(({ id }) => ids.includes(id)).map(({ title }) => `“${title}”`))
  return `${ids.length === 1 ? 'a deliberate bug' : 'deliberate bugs'} (${titles})`
}

function describeSettings(subject: Subject, { ids, left, cost, sufficient = [] }: Needed): string {
  const options = sufficient.map((id) => nameDefaults(subject, [id])).join(' or ')
  const least = options
    ? ` In this run, ${sufficient.length > 1 ? 'either ' : ''}${options} is enough; other faults can need ${ids.length === 2 ? 'both' : 'all of these'} settings.`
    : ''
  return `With ${nameDefaults(subject, ids)}, ${describeLeft(left)}${cost ? `, but ${cost}` : ''}.${least}`
}

function nameDefaults({ system, blame }: Subject, ids: readonly string[]): string {
  return nameChanges(system, blame.spec, defaultsOf(system.sim, ids))
}

function describeLeft(count: number): string {
  return count === 0 ? 'this does not happen' : 'this happens less often'
}

export function nameFaults({ describe }: Pick<Subject, 'describe'>, actions: readonly Action[]): string {
  const times = listNodes([...new Set(actions.map(({ atUs }) => `${milliseconds(atUs)} ms`))])
  const names = actions.map((action) => lowerDoer(describe(action))).join('; ')
  return `the ${actions.length === 1 ? 'action' : 'actions'} at ${times} (${names})`
}

function lowerDoer(text: string): string {
  return text.replace(/^(You|The)\b/, (word) => word.toLowerCase())
}
