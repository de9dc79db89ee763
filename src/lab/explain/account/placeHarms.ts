// Decides under which action each harm is listed. A harm belongs under the fault that visibly did it: the one that its
// mechanism mentions, or whose own event it is. Any other harm stays under the action that `Blame` chose, unless the
// reruns of its whole line clear that action.

import { type Action, isDegradation, isEndedBy, isOfKind, isRepair, lastsPast } from './actions.ts'
import { type Blame, NO_FAULT, UNTRACED } from './blame.ts'
import { listCitedFaults } from './citedFaults.ts'
import { findBacklogOwner } from './continuedCause.ts'
import { type Enabler, findEnablers } from './enablers.ts'
import { MIN_CALM_US } from './episodes.ts'
import { findFaultSet } from './faultSets.ts'
import { type Finding, isSafetyHarm, requestHarmOf, TICK_US } from './findings.ts'
import type { HarmLine, HarmTally } from './harmLines.ts'
import { describeMechanisms, tellHarm } from './mechanism.ts'
import { findDisruptiveRepair, hasBlocked } from './requestCause.ts'
import type { Story } from './requestStory.ts'
import type { Reruns } from './reruns.ts'
import { isBystander, occursWithout, recursWithout } from './sameHarm.ts'
import { findTippingFault } from './tippingFault.ts'
import { findEarlierFailure } from './underLoad.ts'

export interface PlacedHarm extends HarmLine {
  /** A minimal set of actions whose removal prevents the harm; null if the harm could not be traced. */
  readonly faults: readonly Action[] | null
  readonly enablers: readonly Enabler[]
}

/** Findings by action id, or by the keys `NO_FAULT` and `UNTRACED`. */
type Groups = Map<string, Finding[]>

interface Run {
  readonly blame: Blame
  readonly actions: readonly Action[]
  readonly tally: HarmTally
  /** For each harm that a fault visibly did, whether `Blame` had chosen the same fault. */
  readonly isConfirmed: Map<Finding, boolean>
}

/** Returns the harm lines of each action id, and of the keys `NO_FAULT` and `UNTRACED`. */
export function placeHarms(
  blame: Blame,
  actions: readonly Action[],
  tally: HarmTally,
): ReadonlyMap<string, readonly PlacedHarm[]> {
  const run: Run = { blame, actions, tally, isConfirmed: new Map() }
  const placed: Groups = new Map()
  const groups = groupByDirectCause(run)
  for (const [source, findings] of groups)
    for (const harm of splitByMechanism(run, findings).flatMap((some) => tally.list(some))) {
      const home = chooseHome(source, harm, findFaults(run, source, harm))
      const lastNeeded = (
        findLastNeeded(run, source, harm) ??
        findLaterCauseOfDamage(run, source, harm) ??
        findOutageBehind(run, groups, source, harm)
      )?.id
      const cause = actions.find(({ id }) => id === home)
      // A mechanism never mentions a command, so only the reruns can show that one did the harm.
      const isCommand = cause !== undefined && isOfKind(cause, 'tell')
      const stays = (finding: Finding) =>
        (run.isConfirmed.has(finding) && !isCommand) ||
        (home !== source &&
          findTippingFault(blame, actions, cause, finding, tally.horizon.playheadUs)?.id === source)
      for (const finding of harm.visible)
        move(placed, finding, source, lastNeeded ?? (stays(finding) ? source : home))
    }
  return new Map(
    [...placed].map(([source, findings]) => [
      source,
      tally.list(findings).map((harm) => explain(run, source, harm)),
    ]),
  )
}

/** If requests were unharmed until a further action, and would have stayed so without it, that action began the harm. */
function findLastNeeded({ blame, actions }: Run, source: string, { findings }: HarmLine): Action | undefined {
  const blamed = actions.find(({ id }) => id === source)
  if (blamed === undefined || findings[0]!.wait === undefined) return undefined
  // A wait that the first fault began may only have been prolonged by the second.
  const { invokedUs } = findings[0]!.wait.request
  const recent = [...(blame.effects.get(source)?.values() ?? [])].flatMap(
    (series) => series.between(invokedUs - MIN_CALM_US, findings[0]!.seenUs)[0] ?? [],
  )
  const firstHarmUs = Math.min(...recent.flatMap(({ tone, seenUs }) => (tone === 'harm' ? seenUs : [])))
  const isBetween = ({ atUs }: Action) =>
    blamed.atUs < atUs && atUs <= Math.min(invokedUs + TICK_US, firstHarmUs)
  if (!actions.some(isBetween)) return undefined
  const needed = findEnablers(blame, actions, blamed, findings).flatMap(({ action, isCertain, clients }) =>
    isCertain && !clients ? action : [],
  )
  return needed.some(isBetween) ? needed.findLast(({ atUs }) => atUs <= invokedUs + TICK_US) : undefined
}

/** Harm to data that needed several faults goes to the last one, so that it is listed after all of its causes. */
function findLaterCauseOfDamage(
  { blame, actions }: Run,
  source: string,
  { findings }: HarmLine,
): Action | undefined {
  const blamed = actions.find(({ id }) => id === source)
  const first = findings[0]!
  if (blamed === undefined || !isSafetyHarm(first) || blame.system.isSampled) return undefined
  const isBetween = ({ atUs, untilUs }: Action) => blamed.atUs < atUs && atUs < untilUs && atUs <= first.atUs
  const story = { faults: [], reasons: findings.flatMap(({ mechanism }) => mechanism ?? []) }
  if (!actions.some(isBetween) || listCitedFaults([blamed], first, story).length > 0) return undefined
  return findEnablers(blame, actions, blamed, findings).findLast(
    ({ action, isCertain }) => isCertain && isBetween(action),
  )?.action
}

/** Under load, the failures right after a repair are the end of the outage that it repaired, and are listed with the rest. */
function findOutageBehind(
  { blame, actions }: Run,
  groups: Groups,
  source: string,
  { line, findings }: HarmLine,
): Action | undefined {
  const repair = actions.find(({ id }) => id === source)
  if (!blame.system.isSampled || line.topic !== 'errors' || !repair || !isRepair(repair)) return undefined
  // An outage can outlast its repair, as it does behind an open circuit breaker.
  const { seenUs } = findings[0]!
  const endUs = seenUs > repair.atUs + MIN_CALM_US ? seenUs : repair.atUs
  const isJustBefore = (each: Finding) =>
    requestHarmOf(each) === 'errors' && endUs - TICK_US <= each.seenUs && each.seenUs <= endUs
  const [fault, ...others] = actions.filter(
    (each) =>
      each !== repair &&
      (endUs === repair.atUs || isEndedBy(each, repair)) &&
      groups.get(each.id)?.some(isJustBefore),
  )
  if (fault === undefined || others.length > 0) return undefined
  const causes = findFaultSet(blame, actions, fault, findings, true)
  return causes.length === 1 && causes[0] === fault ? fault : undefined
}

/** Harms to data that a system tells apart by mechanism can have different causes, although they share a line. */
function splitByMechanism({ blame }: Run, findings: readonly Finding[]): readonly (readonly Finding[])[] {
  const keyOf = (each: Finding) => (isSafetyHarm(each) && !blame.system.isSampled ? each.topic : '')
  return [...new Set(findings.map(keyOf))].map((key) => findings.filter((each) => keyOf(each) === key))
}

function findFaults(
  { blame, actions, isConfirmed }: Run,
  source: string,
  { line, findings }: HarmLine,
): readonly Action[] | null {
  const blamed = actions.find(({ id }) => id === source) ?? null
  // The outcome does not count long waits or temporary harms, so there are no totals to compare between reruns.
  if (!line.count) return blamed === null ? [] : [blamed]
  // A fault that has ended, and that the mechanism does not mention, may only have shifted the timing.
  const isUnrelated = (each: Finding) =>
    blamed !== null && isSafetyHarm(each) && !isConfirmed.has(each) && !lastsPast(blamed, each.seenUs)
  const isDoubtful = findings.every((each) => isConfirmed.get(each) === false || isUnrelated(each))
  return source === UNTRACED ? null : findFaultSet(blame, actions, blamed, findings, isDoubtful)
}

function explain(run: Run, source: string, harm: HarmLine): PlacedHarm {
  const { blame, actions, tally } = run
  const blamed = actions.find(({ id }) => id === source)
  const obscurity = (us: number) => rateObscurity(blamed, actions, us)
  const mechanism = describeMechanisms(harm.findings, obscurity, tally.horizon.playheadRow)
  const faults = findFaults(run, source, harm)
  const mayHaveEnablers =
    blamed !== undefined &&
    Boolean(faults?.length) &&
    (Boolean(harm.line.count) || harm.line.topic === 'stalls')
  const enablers = mayHaveEnablers ? findEnablers(blame, actions, blamed, harm.findings) : []
  return {
    ...harm,
    line: { ...harm.line, ...(mechanism && { mechanism }) },
    faults,
    // Any shift in timing can push a wait just past the threshold of a stall.
    enablers: enablers.filter(
      ({ isCertain, clients }) => (isCertain && !clients) || harm.line.topic !== 'stalls',
    ),
  }
}

function groupByDirectCause({ blame, actions, tally, isConfirmed }: Run): Groups {
  const visible = [...blame.effects].map(([source, topics]) => ({
    source,
    findings: tally.listVisible(topics),
  }))
  // One event can be several kinds of harm to data, of which only one has the mechanism.
  const explained = visible.flatMap(({ findings }) =>
    findings.filter((each) => each.mechanism && isSafetyHarm(each)),
  )
  const explainedAt = new Map(explained.map((each) => [each.row, each]))
  const groups: Groups = new Map()
  for (const { source, findings } of visible) {
    const blamed = actions.find(({ id }) => id === source)
    for (const finding of findings) {
      const twin = !finding.mechanism && isSafetyHarm(finding) && explainedAt.get(finding.row)
      const obscurity = (us: number) => rateObscurity(blamed, actions, us)
      const story = tellHarm(twin || finding, tally.horizon.playheadRow, obscurity)
      const direct = findDirectCause(blame, actions, blamed, finding, story)
      const cause =
        findTippingFault(blame, actions, direct ?? blamed, finding, tally.horizon.playheadUs) ??
        findDisruptiveRepair(blame.oracle.reruns, actions, direct ?? blamed, finding) ??
        direct
      const earlier = cause && findEarlierFailure(blame.oracle, actions, cause, finding)
      const home = (earlier?.fault ?? cause)?.id
      const moved = move(groups, earlier?.finding ?? finding, source, home ?? source)
      if (home !== undefined) isConfirmed.set(moved, home === source)
    }
  }
  return groups
}

/** Of several faults that the mechanism mentions, prefers `blamed` unless another outranks it, and then the latest one that the harm needs. */
function findDirectCause(
  blame: Blame,
  actions: readonly Action[],
  blamed: Action | undefined,
  finding: Finding,
  story: Story | undefined,
): Action | undefined {
  const { log, oracle } = blame
  const own = actions.find((each) => log.occurrences.get(each.id)?.row === finding.row)
  // Old jobs are found by a periodic audit, which can coincide with an action.
  const isDamage = isSafetyHarm(finding) && finding.backlog === undefined
  if (own !== undefined && isDamage && !isRepair(own) && !own.isRequest) return own
  if (story === undefined) return undefined
  // A reason for a backlog mentions whichever consumer is missing, although that may explain little of it.
  if (blamed !== undefined && blamed === findBacklogOwner(blame, finding)) return blamed
  // The system's own reason outranks a faulty node that a retry happened to meet.
  const reasons = listCitedFaults(actions, finding, { ...story, faults: [] })
  const mentioned =
    reasons.length > 0 && (story.isReasonFirst || finding.wait?.endRow === finding.row)
      ? reasons
      : listCitedFaults(actions, finding, story)
  if (blamed !== undefined && mentioned.includes(blamed))
    return (
      mentioned.findLast((other) => other !== blamed && outranks(oracle.reruns, other, blamed, finding)) ??
      blamed
    )
  // A slowdown that is the stated reason is no bystander, even if `blamed` harmed other requests at about that time.
  const isReason = (fault: Action) => isDegradation(fault) && reasons.includes(fault)
  // A request can be bound to fail by the time that another fault begins.
  const isTooLate = (fault: Action) =>
    hasBlocked(blamed!, finding) &&
    finding.wait!.request.invokedUs < fault.atUs &&
    recursWithout(oracle.reruns, fault, finding)
  const cited = mentioned.filter(
    (fault) =>
      !blamed || isReason(fault) || !(isTooLate(fault) || isBystander(oracle.reruns, fault, blamed, finding)),
  )
  // While the system is stuck, a request is harmed whichever faulty node its attempts happen to meet.
  const isStuck = blamed !== undefined && Boolean(log.tickAt(finding.seenUs)?.stuck.length)
  if (isStuck && reasons.length === 0) return undefined
  return cited.length < 2
    ? cited[0]
    : (cited.findLast((fault) => !recursWithout(oracle.reruns, fault, finding)) ?? cited[0])
}

/**
 * Of two faults that a request needed, the one that acted last matters more: it held the request up for much longer, or
 * it completed the blockage that the request ran into.
 */
function outranks(reruns: Reruns, other: Action, blamed: Action, finding: Finding): boolean {
  const { wait, seenUs } = finding
  const hasOutlasted = blamed.untilUs + MIN_CALM_US < Math.min(other.untilUs, seenUs)
  const cameLast = blamed.atUs < other.atUs && other.atUs <= (wait?.request.invokedUs ?? 0)
  // If the earlier fault harms the client's next requests by itself, the later one completed nothing.
  const hasCompleted = () =>
    !hasBlocked(blamed, finding) && !occursWithout(reruns, [other], finding, wait!.request.invokedUs)
  const isLast = wait !== undefined && (hasOutlasted || (cameLast && hasCompleted()))
  return (isLast && !recursWithout(reruns, other, finding)) || isBystander(reruns, blamed, other, finding)
}

/** Adds a finding to a group, and returns it as added. */
function move(groups: Groups, finding: Finding, source: string, home: string): Finding {
  const moved = finding.isAfterRecovery && home !== source ? { ...finding, isAfterRecovery: false } : finding
  if (!groups.has(home)) groups.set(home, [])
  groups.get(home)!.push(moved)
  return moved
}

/** Counts the other faults in force. A time outside the blamed fault says least about it. */
function rateObscurity(blamed: Action | undefined, actions: readonly Action[], us: number): number {
  const hasEnded = blamed !== undefined && blamed.atUs < blamed.untilUs && blamed.untilUs <= us
  if (hasEnded || us < (blamed?.atUs ?? 0)) return actions.length
  return actions.filter((each) => each !== blamed && each.atUs <= us && us < each.untilUs).length
}

/** Keeps a harm under its source if that is one of its causes. Otherwise picks the latest cause that preceded it. */
function chooseHome(source: string, { findings }: HarmLine, faults: readonly Action[] | null): string {
  if (faults === null || faults.some(({ id }) => id === source)) return source
  if (faults.length === 0) return NO_FAULT
  const earlier = faults.filter(({ atUs }) => atUs <= findings[0]!.atUs)
  return earlier.sort((a, b) => b.atUs - a.atUs)[0]?.id ?? source
}
