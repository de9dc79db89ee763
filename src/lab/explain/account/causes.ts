// Finds the minimal sets of actions, disabled rules and settings whose removal prevents a failure. `Blame` attributes
// each failure to one action. This module adds the other faults that would also have caused the failure, and the
// configuration that made it possible.

import type { Settings } from '../../../engine/process.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import { settingText } from '../../../kit/system/settingText.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Action, isRepair } from './actions.ts'
import { type Blame, detailOf, MAX_RERUN_US } from './blame.ts'
import { type Finding, type FindingLog, isSafetyHarm, requestHarmOf } from './findings.ts'
import type { HarmLine } from './harmLines.ts'
import { isWithinExpected } from './oracle.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'
import type { System } from './requestWatch.ts'
import type { Edit } from './reruns.ts'

/**
 * If more than this many other faults were injected around the time of a failure, only one cause is reported, because
 * testing each fault costs a rerun.
 */
const MAX_OTHER_FAULTS = 3
/** Other faults are tested as causes only if they occur within this interval of the fault that was blamed first. */
const MAX_APART_US = 20 * SECOND_US
/** A failure in a rerun still counts as the same failure if it occurs up to this much later. */
const SLACK_US = 500_000
/**
 * Counts below this threshold are compared exactly. Larger counts are allowed a tolerance of three standard deviations.
 */
const MIN_NOISY_COUNT = 10

interface Subject {
  readonly system: System
  readonly blame: Blame
  readonly actions: readonly Action[]
}

/**
 * The disabled rules or changed settings that a failure depends on. `left` is the number of times the failure still
 * occurs in a rerun with them restored.
 */
interface Needed {
  readonly ids: readonly string[]
  readonly left: number
}

/**
 * Adds the causes of a reported failure to its line, and explains those that are not obvious. `action` is null if the
 * failure occurs even without a fault.
 */
export function addCauses(
  subject: Subject,
  action: Action | null,
  { line, findings }: HarmLine,
): Consequence {
  const { sim, isSampled } = subject.system
  const faults = action === null ? [] : findFaults(subject, action, findings)
  const redundant = faults.filter((each) => each !== action)
  const canRerun = !isSampled && findings.at(-1)!.seenUs <= MAX_RERUN_US
  const rules = canRerun ? findRules(subject, findings) : null
  const settings = canRerun && rules === null ? findSettings(subject, findings) : null
  const explanation = [
    // The system's own explanation assumes that no protocol rule is disabled. If disabled rules are to blame, describe
    // them instead.
    rules === null ? line.explanation : describeRules(sim, rules),
    settings && describeSettings(sim, settings),
    redundant.length > 0 && describeRedundant(redundant),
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

/**
 * Returns a minimal set of actions without which the findings would not have occurred. If removing `action` is enough,
 * returns only `action`.
 */
function findFaults({ blame, actions }: Subject, action: Action, all: readonly Finding[]): readonly Action[] {
  const findings = all.filter(({ seenUs }) => seenUs - action.atUs <= MAX_APART_US)
  const last = findings.at(-1)
  if (last === undefined || isRepair(action)) return [action]
  const untilUs = last.seenUs + SLACK_US
  const isNear = ({ atUs }: Action) => action.atUs - MAX_APART_US <= atUs && atUs <= last.seenUs
  const faults = actions.filter(
    (each) => each !== action && !each.isRequest && !isRepair(each) && isNear(each),
  )
  if (faults.length === 0 || faults.length > MAX_OTHER_FAULTS) return [action]
  const countWithout = (removed: readonly Action[]) => {
    const log = blame.oracle.reruns.runEdited({ removed }, detailOf(last), untilUs)
    return countLike(log, findings, action.atUs, untilUs)
  }
  // Failures of the same kind that are reported separately may still occur in the rerun, so allow for them.
  const own = findings.reduce((sum, { count }) => sum + count, 0)
  const unrelated = countLike(blame.log, findings, action.atUs, last.seenUs) - own
  if (isAtMost(countWithout([action]), unrelated)) return [action]
  const allowed = Math.max(unrelated, countWithout([action, ...faults]))
  const others = minimize(faults, (kept) => isAtMost(countWithout([action, ...kept]), allowed))
  const isEarlierEnough =
    others.some(({ atUs }) => atUs <= action.atUs) && isAtMost(countWithout(others), allowed)
  return isEarlierEnough ? others : [action, ...others]
}

function findRules(subject: Subject, findings: readonly Finding[]): Needed | null {
  const { broken } = subject.blame.spec
  const least = broken.length === 0 ? null : countIfPrevented(subject, findings, { restoredRules: broken })
  if (least === null) return null
  const countWith = (restoredRules: readonly string[]) =>
    restoredRules.length === 0 ? null : countIfPrevented(subject, findings, { restoredRules })
  const ids = minimize(broken, (rules) => isAtMost(countWith(rules) ?? Number.POSITIVE_INFINITY, least))
  return { ids, left: countWith(ids)! }
}

/**
 * Finds the changed settings that made the anomaly possible. A setting is tested only if its default restores a
 * guarantee. Resetting any other setting just shifts the timing, and could avoid the anomaly by chance.
 */
function findSettings(subject: Subject, findings: readonly Finding[]): Needed | null {
  if (!isSafetyHarm(findings[0]!)) return null
  const { sim } = subject.system
  const actual = subject.blame.spec.settings
  const changed = sim.settings.filter((spec) => actual[spec.key] !== spec.default).map(({ key }) => key)
  // If the finding's explanation already says which guarantee the settings give up, test only that guarantee.
  const named = sim.invariants.filter(({ unless }) => {
    const reason = unless?.(actual)
    return reason && findings[0]!.explanation?.toLowerCase().includes(reason.toLowerCase())
  })
  for (const { unless } of named.length > 0 ? named : sim.invariants) {
    const holdsWith = (keys: readonly string[]) => !unless?.({ ...actual, ...defaultsOf(sim, keys) })
    if (holdsWith([]) || !holdsWith(changed)) continue
    const ids = minimize(changed, holdsWith)
    const left = countIfPrevented(subject, findings, { settings: defaultsOf(sim, ids) })
    if (left !== null) return { ids, left }
  }
  return null
}

function defaultsOf({ settings }: Sim, keys: readonly string[]): Settings {
  return Object.fromEntries(
    settings.filter(({ key }) => keys.includes(key)).map((each) => [each.key, each.default]),
  )
}

/**
 * Reruns with `edit` applied and counts the findings of the same kind. Returns that count if it is clearly lower than
 * in the actual run; otherwise null.
 */
function countIfPrevented({ blame }: Subject, findings: readonly Finding[], edit: Edit): number | null {
  const last = findings.at(-1)!
  const untilUs = last.seenUs + blame.oracle.aheadUs
  const left = countLike(blame.oracle.reruns.runEdited(edit, detailOf(last), untilUs), findings, 0, untilUs)
  return isWithinExpected(countLike(blame.log, findings, 0, last.seenUs), left) ? null : left
}

/** Counts the findings in a log that are of the same kind as one of `findings`, whichever client they affect. */
function countLike(log: FindingLog, findings: readonly Finding[], fromUs: number, untilUs: number): number {
  const kindOf = (finding: Finding) => requestHarmOf(finding) ?? finding.topic
  const kinds = new Set(findings.map(kindOf))
  return log.countAll((first) => kinds.has(kindOf(first)), fromUs, untilUs)
}

function isAtMost(count: number, limit: number): boolean {
  return count <= limit || (limit >= MIN_NOISY_COUNT && isWithinExpected(count, limit))
}

/** Drops each item in turn if the others suffice without it. */
function minimize<T>(items: readonly T[], suffices: (items: readonly T[]) => boolean): readonly T[] {
  return items.reduce((kept, item) => {
    const others = kept.filter((each) => each !== item)
    return suffices(others) ? others : kept
  }, items)
}

function describeRules({ rules }: Sim, { ids, left }: Needed): string {
  const titles = listNodes(rules.filter(({ id }) => ids.includes(id)).map(({ title }) => `“${title}”`))
  const [subject, them] = ids.length === 1 ? ['A disabled rule', 'it'] : ['Disabled rules', 'them']
  return `${subject} caused this: ${titles}. With ${them} restored, ${describeLeft(left)}.`
}

function describeSettings({ settings }: Sim, { ids, left }: Needed): string {
  const changes = settings
    .filter(({ key }) => ids.includes(key))
    .map((spec) => `“${spec.title}” set to “${settingText(spec, spec.default)}”`)
  return `With ${listNodes(changes)}, ${describeLeft(left)}.`
}

function describeLeft(count: number): string {
  return count === 0
    ? 'this does not happen'
    : `the count for the whole run drops to ${formatThousands(count)}`
}

function describeRedundant(actions: readonly Action[]): string {
  const times = listNodes([...new Set(actions.map(({ atUs }) => `${milliseconds(atUs)} ms`))])
  return `The ${actions.length === 1 ? 'fault' : 'faults'} at ${times} would also have caused such harm.`
}
