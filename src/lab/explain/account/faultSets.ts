// Finds a minimal set of actions whose removal prevents a harm. `Blame` judges one finding at a time and tolerates
// noise. This module checks a whole line against reruns that omit exactly the named actions.

import { OLD_JOB_US } from '../../../kit/account/words.ts'
import { type Action, isOfKind, isRepair } from './actions.ts'
import { type Finding, type FindingLog, isViolation, requestHarmOf, sumCounts } from './findings.ts'
import { isWithinExpected, type Oracle } from './oracle.ts'
import { secondBefore } from './replay.ts'
import { isUnhindered, SLACK_US } from './requestCause.ts'
import type { Edit } from './reruns.ts'

/** With more faults than this around a harm, only the blamed action is named, because each subset costs a rerun. */
export const MAX_CANDIDATES = 4
/** Other faults are tested as causes only if they occur within this interval of the blamed action. */
export const MAX_APART_US = 20_000_000
/** Reruns that look for a rare harm continue for this long after the actual one. */
const RARE_HARM_SEARCH_US = 8_000_000
/** Counts below this threshold are compared exactly. Larger ones have a tolerance of three standard deviations. */
const MIN_NOISY_COUNT = 10

/** The actual run's findings, and its reruns. */
export interface Evidence {
  readonly log: FindingLog
  readonly oracle: Oracle
  readonly system: { readonly isSampled: boolean }
}

/** Counts the harm from `fromUs` on, in a rerun without these actions. */
type Counter = (removed: readonly Action[], fromUs: number) => number

/**
 * Returns a minimal set of actions without which the findings would not have occurred. It includes the `blamed` action
 * unless the reruns clear that action. It is empty if the findings need no fault. A lone fault is checked only if
 * `isDoubtful`, because `Blame` has already rerun without it.
 */
export function findFaultSet(
  run: Evidence,
  actions: readonly Action[],
  blamed: Action | null,
  all: readonly Finding[],
  isDoubtful: boolean,
): readonly Action[] {
  const startUs = blamed?.atUs ?? all[0]!.seenUs
  const findings = all.filter(({ seenUs }) => seenUs - startUs <= MAX_APART_US)
  const unchecked = blamed === null ? [] : [blamed]
  if (findings.length === 0) return unchecked
  const untilUs = findings.at(-1)!.seenUs + SLACK_US
  const isNear = ({ atUs }: Action) => startUs - MAX_APART_US <= atUs && atUs <= untilUs
  const others = actions.filter(
    (each) => each !== blamed && !each.isRequest && !isRepair(each) && isNear(each),
  )
  if ((others.length === 0 && !isDoubtful) || others.length + unchecked.length > MAX_CANDIDATES)
    return unchecked
  const count = createCounter(run, findings, untilUs, () => findings)
  if (blamed !== null) {
    const own = sumCounts(findings)
    const causes = findWith(blamed, others, own, count)
    if (run.system.isSampled && requestHarmOf(findings[0]!) === 'slow' && causes.includes(blamed))
      return dropSpare(addConcurrent(run, causes, others, findings), count)
    // A harm that comes back through another mechanism has not been prevented.
    const countKind = createCounter(run, findings, untilUs, (log) => listAlike(run, log, findings))
    const wider = countKind(causes, 0) < countKind([], 0) ? [] : findWith(blamed, others, own, countKind)
    return causes.length > 0 && wider.length > 0 ? wider : causes
  }
  // A request that a fault may have held up is not put down to chance.
  const metFault = (each: Finding) =>
    !isUnhindered(run.log, others, each) &&
    others.some(
      ({ atUs, untilUs }) => each.wait && atUs <= each.seenUs && each.wait.request.invokedUs <= untilUs,
    )
  const isChance = () =>
    !findings.every(metFault) &&
    happensByChance(run, others, findings) &&
    !isReproducible(run, others, findings, untilUs)
  if (count(others, 0) > 0 || isChance()) return []
  return minimize(others, (kept) => count(kept, 0) === 0)
}

/**
 * Under load, overdue requests are counted only at whole seconds, so a small drop proves nothing. This adds the faults
 * that make requests late in the same period.
 */
function addConcurrent(
  { oracle }: Evidence,
  causes: readonly Action[],
  others: readonly Action[],
  findings: readonly Finding[],
): readonly Action[] {
  const [fromUs, untilUs] = [findings[0]!.seenUs, findings.at(-1)!.seenUs + SLACK_US]
  const isTimely = (removed: readonly Action[]) =>
    oracle.reruns
      .runEdited({ removed, keepsHealTargets: true }, untilUs)
      .countAll((first) => requestHarmOf(first) === 'slow', fromUs, untilUs) === 0
  const sets = listSubsets(others.filter((each) => !causes.includes(each))).map((more) => [
    ...causes,
    ...more,
  ])
  return sets.find(isTimely) ?? causes
}

/** `listCounted` returns findings with the topics to count in a log. */
function createCounter(
  { log, oracle }: Evidence,
  findings: readonly Finding[],
  untilUs: number,
  listCounted: (log: FindingLog) => readonly Finding[],
): Counter {
  return (removed, fromUs) => {
    if (removed.length === 0) return Math.max(0, countDue(log, listCounted(log), fromUs, untilUs))
    // A rerun logs nothing before it departs from the actual run.
    const forkUs = Math.min(...removed.map(({ atUs }) => atUs))
    const edit = { removed, keepsHealTargets: true }
    const rerun = oracle.reruns.runEdited(edit, untilUs + noticeUs(findings))
    const startUs = Math.max(fromUs - 1, secondBefore(forkUs) || -1)
    const counted = [...listCounted(log), ...listCounted(rerun)]
    return Math.max(
      0,
      countNet(log, counted, fromUs, startUs) + countDue(rerun, counted, startUs + 1, untilUs),
    )
  }
}

/** Lists one finding for each mechanism that this kind of harm has in a log. */
export function listAlike(
  { system }: Evidence,
  log: FindingLog,
  findings: readonly Finding[],
): readonly Finding[] {
  if (findings[0]!.counted === undefined || system.isSampled) return findings
  const isSameKind = ({ topic }: Finding) => topic.split(' ')[0] === findings[0]!.topic.split(' ')[0]
  return [...log.topics.values()].flatMap(({ items }) => items.slice(0, 1)).filter(isSameKind)
}

/** A request's timeout or a job's age limit can pass between two events, and is then noticed up to about this much later. */
function noticeUs([first]: readonly Finding[]): number {
  return first!.jobs || (first!.wait && requestHarmOf(first!) === 'slow') ? SLACK_US : 0
}

/** Like `countNet`, but includes the requests and jobs that were late by `untilUs` and were noticed only afterwards. */
function countDue(log: FindingLog, findings: readonly Finding[], fromUs: number, untilUs: number): number {
  const unnoticed = [...log.topics.values()].flatMap((series) =>
    series.between(untilUs + 1, untilUs + noticeUs(findings)),
  )
  const late = findings[0]!.jobs
    ? unnoticed
        .filter(({ topic }) => findings.some((each) => each.topic === topic))
        .flatMap(({ jobs }) => jobs!.filter(({ atUs }) => atUs + OLD_JOB_US < untilUs))
    : unnoticed.filter((each) => requestHarmOf(each) === 'slow' && (each.dueUs ?? each.seenUs) < untilUs)
  return countNet(log, findings, fromUs, untilUs) + late.length
}

/** True if such harm occurs without these faults with this seed or another. One rerun can miss a rare harm. */
export function happensByChance(
  { oracle }: Evidence,
  removed: readonly Action[],
  findings: readonly Finding[],
): boolean {
  const untilUs = findings.at(-1)!.seenUs + RARE_HARM_SEARCH_US
  const occursWith = (seed: { readonly salt?: string }) =>
    countLike(oracle.reruns.runEdited({ removed, ...seed }, untilUs), findings, 0, untilUs) > 0
  return (
    oracle.rareSalts.length > 0 && (occursWith({}) || oracle.rareSalts.some((salt) => occursWith({ salt })))
  )
}

/** A guarantee that would have been violated later anyway is still violated by a fault that does so with every seed. */
function isReproducible(
  { oracle }: Evidence,
  faults: readonly Action[],
  findings: readonly Finding[],
  untilUs: number,
): boolean {
  const [saltedAt] = faults
  if (saltedAt === undefined || !isViolation(findings[0]!)) return false
  const occurs = (edit: Edit) => countLike(oracle.reruns.runEdited(edit, untilUs), findings, 0, untilUs) > 0
  return oracle.rareSalts.every((salt) => occurs({ saltedAt, salt }) && !occurs({ removed: faults, salt }))
}

/** Adds other faults to `blamed` until their removal prevents the harm, and then drops those that make no difference. */
function findWith(blamed: Action, others: readonly Action[], own: number, count: Counter): readonly Action[] {
  const { atUs } = blamed
  // Harms of the same kind that other lines report may still occur in the rerun, so allow for them.
  const unrelated = count([], atUs) - own
  const isLower = (removed: readonly Action[]) => count(removed, 0) < count([], 0)
  if (isAtMost(count([blamed], atUs), unrelated) && isLower([blamed])) return [blamed]
  const everything = [blamed, ...others]
  const allowed = Math.max(unrelated, count(everything, atUs))
  const suffices = (removed: readonly Action[]) => isAtMost(count(removed, atUs), allowed) && isLower(removed)
  const enough = listSubsets(putRivalsFirst(blamed, others))
    .map((subset) => [blamed, ...subset])
    .find(suffices)
  if (enough !== undefined) return dropSpare(enough, count)
  return count(everything, 0) === 0 ? minimize(everything, (kept) => count(kept, 0) === 0) : []
}

/** What would take the place of a command is another command, rather than a fault that only prepared for one. */
function putRivalsFirst(blamed: Action, others: readonly Action[]): readonly Action[] {
  const isRival = (other: Action) => isOfKind(blamed, 'tell') && isOfKind(other, 'tell')
  return [...others.filter(isRival), ...others.filter((other) => !isRival(other))]
}

function dropSpare(removed: readonly Action[], count: Counter): readonly Action[] {
  const fewer = removed
    .map((action) => removed.filter((each) => each !== action))
    .find((rest) => rest.length > 0 && count(rest, 0) <= count(removed, 0))
  return fewer === undefined ? removed : dropSpare(fewer, count)
}

/** Lists all subsets, smallest first. */
function listSubsets<T>(items: readonly T[]): readonly (readonly T[])[] {
  const subsetOf = (mask: number) => items.filter((_, i) => mask & (1 << i))
  return Array.from({ length: 1 << items.length }, (_, mask) => subsetOf(mask)).sort(
    (a, b) => a.length - b.length,
  )
}

/**
 * Counts the findings in a log that are of the same kind as one of `findings`, whichever client they affect. Harms that
 * were undone within the period, such as a lost write that reappeared, are subtracted.
 */
export function countLike(
  log: FindingLog,
  findings: readonly Finding[],
  fromUs: number,
  untilUs: number,
): number {
  return Math.max(0, countNet(log, findings, fromUs, untilUs))
}

/** Negative if more earlier harms were undone in the period than new ones occurred. */
function countNet(log: FindingLog, findings: readonly Finding[], fromUs: number, untilUs: number): number {
  const kindOf = (finding: Pick<Finding, 'topic'>) => requestHarmOf(finding) ?? finding.topic
  const kinds = new Set(findings.map(kindOf))
  const isLike = (finding: Pick<Finding, 'topic'>) => kinds.has(kindOf(finding))
  const undone = sumCounts(log.retractions.between(fromUs, untilUs).filter(isLike))
  return log.countAll(isLike, fromUs, untilUs) - undone
}

export function isAtMost(count: number, limit: number): boolean {
  return count <= limit || (limit >= MIN_NOISY_COUNT && isWithinExpected(count, limit))
}

/** Drops each item in turn if the others suffice without it. */
export function minimize<T>(items: readonly T[], suffices: (items: readonly T[]) => boolean): readonly T[] {
  return items.reduce((kept, item) => {
    const others = kept.filter((each) => each !== item)
    return suffices(others) ? others : kept
  }, items)
}
