// Clears a fault of a particular harm. No fault shifts another's random draws, so a harm that does not depend on a
// fault recurs at the same moment in the rerun without it.

import { isSameJson } from '../../../kit/util/sameJson.ts'
import {
  type Action,
  isEndedBy,
  isOfKind,
  isPreconditionOf,
  isRandomFault,
  isRepair,
  isSlight,
  lastsPast,
} from './actions.ts'
import { isCited } from './faultTerms.ts'
import { type Finding, isSafetyHarm, isViolation } from './findings.ts'
import { hasBlocked, MAX_AGE_US } from './requestCause.ts'
import type { Edit, Reruns } from './reruns.ts'

/** Messages that share a link with those of the removed fault take other draws, which shifts a harm slightly. */
const MAX_SHIFT_US = 50_000
/** Findings of one topic that are this close count as alike. */
const NEAR_US = 1_500_000
/** Each tested fault costs one rerun, which all harms share. */
const MAX_TESTED = 4

/** True if the same harm occurs at the same time without this fault. */
export function recursWithout(reruns: Reruns, fault: Action, finding: Finding): boolean {
  const { seenUs, note } = finding
  if (seenUs - fault.atUs > MAX_AGE_US) return false
  if (isViolation(finding)) return violationRecurs(reruns, fault, finding)
  const log = reruns.runEdited({ removed: [fault] }, seenUs + MAX_SHIFT_US)
  const period = [seenUs - MAX_SHIFT_US, seenUs + MAX_SHIFT_US] as const
  // A system may give the same note another topic under other faults. If a repair changes its text, that is its effect.
  const isSameNote = (each: Finding) => note !== undefined && each.note === note && each.text === finding.text
  const hasSameNote = isRepair(fault)
    ? [...log.topics.values()].some((series) => series.between(seenUs, seenUs).some(isSameNote))
    : log.notes.between(...period).some((each) => each.note === note)
  return hasSameNote || recursWith(reruns, { removed: [fault] }, finding)
}

/** True if the same harm occurs at the same time in a rerun with this edit. */
export function recursWith(reruns: Reruns, edit: Edit, finding: Finding): boolean {
  const untilUs = finding.seenUs + MAX_SHIFT_US
  return (
    reruns.runEdited(edit, untilUs).countBetween(finding.topic, finding.seenUs - MAX_SHIFT_US, untilUs) > 0
  )
}

/** True if an event occurs at the same moment without any of these actions, however its rate differs. */
export function isInevitable(reruns: Reruns, suspects: readonly Action[], event: Finding): boolean {
  const { seenUs, note } = event
  if (note === undefined || suspects.length === 0 || seenUs - suspects[0]!.atUs > MAX_AGE_US) return false
  const { notes } = reruns.runEdited({ removed: suspects }, seenUs + MAX_SHIFT_US)
  // Only the node and the code must match, because another peer's reply may come first.
  const prefix = `${note.split(',', 2).join()},`
  return notes
    .between(seenUs - MAX_SHIFT_US, seenUs + MAX_SHIFT_US)
    .some((each) => each.note.startsWith(prefix))
}

/** A violation is reported once, so it is the same one if it is about the same nodes at about the same time. */
function violationRecurs(reruns: Reruns, fault: Action, { topic, text, seenUs }: Finding): boolean {
  const withoutNumbers = (sentence: string) => sentence.replace(/\b\d[\d,.]*/g, '')
  const { topics } = reruns.runEdited({ removed: [fault] }, seenUs + NEAR_US)
  const near = topics.get(topic)?.between(seenUs - NEAR_US, seenUs + NEAR_US) ?? []
  return near.some((each) => withoutNumbers(each.text) === withoutNumbers(text))
}

/** True if a finding of the same topic occurs without these faults, from `fromUs` until soon after this one. */
export function occursWithout(
  reruns: Reruns,
  removed: readonly Action[],
  finding: Finding,
  fromUs: number,
): boolean {
  const untilUs = finding.seenUs + NEAR_US
  return reruns.runEdited({ removed }, untilUs).countBetween(finding.topic, fromUs, untilUs) > 0
}

/** True if such harm occurs without `fault`, but not without `cause`. */
export function isBystander(reruns: Reruns, fault: Action, cause: Action, finding: Finding): boolean {
  if (
    isRepair(cause) ||
    isPreconditionOf(cause, fault) ||
    finding.seenUs - Math.min(fault.atUs, cause.atUs) > MAX_AGE_US
  )
    return false
  return (
    occursWithout(reruns, [fault], finding, finding.seenUs - NEAR_US) &&
    !occursWithout(reruns, [cause], finding, cause.atUs)
  )
}

/** Returns `blamed`, unless the harm recurs without it and another fault is needed for the harm. */
export function findNeededFault(
  reruns: Reruns,
  suspects: readonly Action[],
  blamed: Action,
  finding: Finding,
): Action {
  const others = suspects
    .filter((each) => !isPreconditionOf(each, blamed))
    .filter(
      (each) =>
        each !== blamed && !isRepair(each) && !isSlight(each) && finding.seenUs - each.atUs <= MAX_AGE_US,
    )
  if (others.length === 0) return blamed
  if (!recursWithout(reruns, blamed, finding)) {
    const isRival = (fault: Action) =>
      finding.wait !== undefined &&
      fault.untilUs > finding.wait.request.invokedUs &&
      !hasBlocked(blamed, finding) &&
      isBystander(reruns, blamed, fault, finding)
    return others.slice(-MAX_TESTED).findLast(isRival) ?? blamed
  }
  return others.slice(-MAX_TESTED).findLast((fault) => !recursWithout(reruns, fault, finding)) ?? blamed
}

/** Returns an action that is a more immediate cause of a finding than `blamed` is. */
export function findCloserAction(
  reruns: Reruns,
  suspects: readonly Action[],
  blamed: Action,
  finding: Finding,
): Action | undefined {
  if (isSafetyHarm(finding)) {
    const command = findDamagingCommand(reruns, suspects, finding)
    return command && (isOfKind(blamed, 'tell') || blamed.atUs < command.atUs) ? command : undefined
  }
  if (finding.tone !== 'event')
    return finding.wait && !hasBlocked(blamed, finding)
      ? findSupersedingFault(reruns, suspects, blamed, finding)
      : undefined
  const later = findSupersedingFault(reruns, suspects, blamed, finding)
  const fault = later ?? blamed
  // An event after the end of its fault is part of the recovery, unless it also happens without the repair.
  const repair = suspects.findLast(
    (each) =>
      isRepair(each) &&
      (isRepair(fault) ? each.atUs > fault.atUs : each.atUs === fault.untilUs && isEndedBy(fault, each)),
  )
  const owner =
    repair && !recursWithout(reruns, repair, finding)
      ? repair
      : (findEnablingRepair(reruns, suspects, fault, finding) ?? later)
  return findLastingFault(reruns, suspects, owner ?? blamed, finding) ?? owner
}

/**
 * If either of two commands would do the same damage, removing one at a time clears both. The damage belongs to the
 * latest one that suffices, unless that only repeated another or did not change when the damage occurred.
 */
function findDamagingCommand(reruns: Reruns, suspects: readonly Action[], harm: Finding): Action | undefined {
  const { topic, seenUs } = harm
  const commands = suspects
    .filter((each) => isOfKind(each, 'tell') && seenUs - each.atUs <= MAX_AGE_US)
    .slice(-MAX_TESTED)
  const occurs = (removed: readonly Action[]) => occursWithout(reruns, removed, harm, commands[0]!.atUs)
  if (commands.length < 2 || occurs(commands)) return undefined
  const hasActed = (command: Action, i: number) =>
    i === 0 ||
    (!isSameJson(command.interventions[0]!.do, commands[i - 1]!.interventions[0]!.do) &&
      reruns.runEdited({ removed: [command] }, seenUs).countBetween(topic, seenUs, seenUs) === 0)
  return commands.findLast(
    (each, i) => hasActed(each, i) && occurs(commands.filter((other) => other !== each)),
  )
}

/** The repair of an older fault, if the event follows it closely and does not occur without it. */
function findEnablingRepair(
  reruns: Reruns,
  suspects: readonly Action[],
  fault: Action,
  event: Finding,
): Action | undefined {
  const last = suspects.at(-1)
  if (last === undefined || !isRepair(last) || last.atUs <= fault.atUs || event.seenUs - last.atUs > NEAR_US)
    return undefined
  const endsOlder = suspects.some((each) => each.atUs < fault.atUs && isEndedBy(each, last))
  return !endsOlder || occursWithout(reruns, [last], event, last.atUs) ? undefined : last
}

/** Long after a repair or the end of a fault, an event that needs a fault which is still in force is no aftermath. */
function findLastingFault(
  reruns: Reruns,
  suspects: readonly Action[],
  owner: Action,
  event: Finding,
): Action | undefined {
  const { seenUs } = event
  if (lastsPast(owner, seenUs - 2 * NEAR_US) || seenUs - owner.untilUs < 2 * NEAR_US) return undefined
  return suspects
    .filter((each) => each.untilUs > seenUs && seenUs - each.atUs <= MAX_AGE_US && !isSlight(each))
    .slice(-MAX_TESTED)
    .findLast((fault) => !occursWithout(reruns, [fault], event, owner.untilUs))
}

/**
 * An event belongs to a later fault or command that it mentions, or that changed its time and causes such events by itself.
 * A finding also belongs to a command just before it, if it needs that command.
 * Otherwise the first fault would collect the events of every fault after it.
 */
function findSupersedingFault(
  reruns: Reruns,
  suspects: readonly Action[],
  blamed: Action,
  event: Finding,
): Action | undefined {
  const { seenUs } = event
  if (isRepair(blamed) || seenUs - blamed.atUs > MAX_AGE_US) return undefined
  const later = suspects
    .slice(suspects.indexOf(blamed) + 1)
    .findLast((each) => !isRepair(each) && each.untilUs + NEAR_US >= seenUs && !isSlight(each))
  // The same words can fit both faults, such as two crashes of one node.
  if (later === undefined || (mentions(event, later) && !mentions(event, blamed))) return later
  if (recursWithout(reruns, later, event)) return undefined
  if (mentions(event, later)) return later
  const occurs = (...removed: readonly Action[]) =>
    occursWithout(reruns, removed, event, Math.max(later.atUs, seenUs - NEAR_US))
  if (isOfKind(later, 'tell') && !isRandomFault(blamed) && !occurs(later)) return later
  return event.tone === 'event' && occurs(blamed) && !occurs(blamed, later) ? later : undefined
}

function mentions({ text, mechanism = '' }: Finding, { interventions }: Action): boolean {
  return interventions.some((each) => isCited(each.do, `${text} ${mechanism}`))
}
