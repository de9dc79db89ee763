// Describes the part that an action played in harm that is listed elsewhere, so that no action is left without a line.

import { listNodes } from '../../../kit/account/reachability.ts'
import type { EventRef } from '../../../kit/outcome/findings.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Action, isEndedBy, isOfKind, isRepair, isSlight } from './actions.ts'
import type { Blame } from './blame.ts'
import type { Subject } from './causes.ts'
import { listCitedFaults } from './citedFaults.ts'
import { type Horizon, placeOfCheck } from './consequences.ts'
import { listSuccesses } from './episodes.ts'
import { countLike, MAX_CANDIDATES } from './faultSets.ts'
import {
  type Finding,
  type FindingLog,
  isSafetyHarm,
  isSameRequest,
  requestHarmOf,
  type Success,
} from './findings.ts'
import { describeMechanisms } from './mechanism.ts'
import type { Consequence, ControlRun } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { RECOVERY, UNINTERRUPTED } from './recoveryText.ts'
import { lowerFirst } from './replyText.ts'
import { hasBlocked, MAX_AGE_US, SLACK_US } from './requestCause.ts'
import { identifyRequest, tellRequest } from './requestStory.ts'
import { SETTLE_US } from './verdict.ts'

/** Returns the lines to add to an action's own `lines`. */
export function describeQuiet(
  subject: Subject,
  action: Action,
  lines: readonly Consequence[],
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  { lastUs, playheadRow }: Horizon,
  control: ControlRun | null,
): readonly Consequence[] {
  if (isRepair(action) ? action.ends.length === 0 : action.isRedundant)
    return [createVerdict(describeNeedless(subject, action), subject.blame.log.occurrences.get(action.id)!)]
  const isFarAhead = ({ row, atUs }: Consequence) => row > playheadRow && atUs > action.atUs + SETTLE_US
  const isSilent = lines.every(isFarAhead)
  const part =
    findPart(subject, action, harms, isSilent, playheadRow) ??
    findBlocked(subject, action, harms, playheadRow) ??
    findErasure(subject, action)
  const { log } = subject.blame
  const recovery = lines.find(({ topic, tone }) => topic === RECOVERY || tone === 'safe')
  const isRecoveryLate = recovery?.topic === RECOVERY && recovery.atUs > action.atUs + SETTLE_US
  const released = (isSilent && !recovery) || isRecoveryLate ? describeReleased(subject, action, harms) : null
  // A client that was served all along shows nothing of what the repair changed.
  const unblocked =
    (recovery?.text.endsWith(UNINTERRUPTED) ?? true) && describeUnblocked(subject.blame, action, lastUs)
  const told = [
    part,
    released ??
      (unblocked &&
        createVerdict(
          `${unblocked}${describeFailureDespiteRepair(subject, action, harms)}`,
          log.occurrences.get(action.id)!,
        )),
  ].flatMap((line) => line || [])
  const settledUs = action.atUs + SETTLE_US
  if (!told.every(isFarAhead)) return told
  const isHarmNear = lines.some(({ tone, atUs }) => tone === 'harm' && atUs <= settledUs + SETTLE_US)
  if (!isSilent || isHarmNear || settledUs > lastUs) return told
  const text =
    describeCalm(subject, action, harms, settledUs) ??
    (control === null ? describeEndOfHarm(subject, action, harms) : null) ??
    summarizeControl(action, control)
  return [...told, { text, tone: 'event', topic: 'verdict', ...placeOfCheck(log.tickAt(settledUs)!) }]
}

/** A recovery is reported only once a harmed client repeats its kind of request, which can take long. */
function describeCalm(
  { blame: { log }, actions }: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  untilUs: number,
): string | null {
  const isCalm =
    isRepair(repair) &&
    listEndedHarms(actions, repair, harms).some((each) => requestHarmOf(each) !== null) &&
    log.successes.countBetween(repair.atUs, untilUs) > 0 &&
    log.countAll(({ tone }) => tone === 'harm', repair.atUs, untilUs) === 0 &&
    !log.tickAt(untilUs)!.isWaiting
  return isCalm ? 'Requests were being answered, and none had timed out or failed since this action' : null
}

/** Harm to data has no recovery line, because requests succeed throughout. */
function describeEndOfHarm(
  { actions }: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): string | null {
  const ended = isRepair(repair) ? listEndedHarms(actions, repair, harms) : []
  return ended.some(isSafetyHarm) && ended.every(({ atUs }) => atUs < repair.atUs)
    ? 'This ended a fault that had caused harm. No new harm was traced to that fault afterwards'
    : null
}

function describeNeedless({ actions, blame }: Subject, { id, interventions, atUs }: Action): string {
  const { down } = blame.log.occurrences.get(id)!
  const reasons = interventions.map(({ do: command }) => {
    if (command.kind === 'cut') return 'Those links were already cut'
    if (!('node' in command)) return 'There was no fault to end'
    if (command.kind !== 'crash' && down.includes(command.node)) return `${command.node} was down`
    const state = command.kind === 'restart' || command.kind === 'crash' ? 'down' : 'paused'
    return `${command.node} was ${command.kind === 'restart' || command.kind === 'resume' ? 'not' : 'already'} ${state}`
  })
  const followsCommand =
    interventions[0]!.do.kind === 'heal' &&
    actions.some((each) => each.atUs <= atUs && !each.isRequest && !each.isPlanned && isOfKind(each, 'tell'))
  return `${listNodes([...new Set(reasons)])}, so this changed nothing${followsCommand ? '. Healing does not undo commands' : ''}`
}

function summarizeControl(action: Action, control: ControlRun | null): string {
  if (control === null) return `No ${isRepair(action) ? 'change for' : 'harm to'} clients was traced to this`
  if (control.totals.length === 0) return 'This kept the system from staying stuck'
  const changes = [false, true].flatMap((isWorse) => {
    const titles = control.totals.flatMap(({ count, without, title }) =>
      count > without === isWorse ? title : [],
    )
    return titles.length === 0 ? [] : `${isWorse ? 'more' : 'fewer'} ${listNodes(titles)}`
  })
  // The line is dated soon after its action, but the totals cover a longer time.
  return `This led to ${changes.join(', but ')} (counted up to ${milliseconds(control.untilUs)} ms)`
}

function createVerdict(text: string, { row, atUs }: EventRef): Consequence {
  return { text, tone: 'event', topic: 'verdict', isState: true, row, atUs }
}

/** The harms of the faults that a repair ended. */
function listEndedHarms(
  actions: readonly Action[],
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): readonly Finding[] {
  return actions
    .filter((each) => isEndedBy(each, repair))
    .flatMap(({ id }) => harms.get(id)?.flatMap(({ findings }) => findings) ?? [])
}

/** Counts the requests that a fault was holding up, and that were answered soon after its repair. */
function describeReleased(
  { blame, actions }: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): Consequence | null {
  const { row } = blame.log.occurrences.get(repair.id)!
  const waits = listEndedHarms(actions, repair, harms).flatMap(({ wait }) =>
    wait !== undefined && wait.startRow < row ? wait : [],
  )
  const untilUs = repair.atUs + SETTLE_US
  const needsRepair = ({ client, atUs }: Success) =>
    listSuccesses(blame.oracle.logWithout(repair, untilUs), client, atUs, atUs).length === 0
  const answers = blame.log.successes
    .between(repair.atUs, untilUs)
    .filter((each) => each.wait !== undefined && waits.includes(each.wait) && needsRepair(each))
  const last = answers.at(-1)
  if (last === undefined) return null
  const subject =
    answers.length > 1 ? `At least ${answers.length} waiting requests` : identifyRequest(last.wait!, true)
  return createVerdict(`${subject} had been answered`, last)
}

/** Names what the system was stuck on, if a repair unblocked it at once. */
function describeUnblocked({ log, spec }: Blame, repair: Action, lastUs: number): string | null {
  const before = log.tickAt(repair.atUs - 1)?.stuck ?? []
  const after = log.ticks
    .between(repair.atUs, Math.min(lastUs, repair.atUs + SETTLE_US))
    .filter(({ row }) => row >= log.occurrences.get(repair.id)!.row)
  if (!isRepair(repair) || before.length === 0 || after.some(({ stuck }) => stuck.length > 0)) return null
  // The next obstacle may show only at the next request, so this does not claim that the system works.
  const [first, second] = before.map((text) => lowerFirst(text, spec.nodes))
  return second === undefined
    ? `Before this action, ${first}`
    : `Before this action, ${first}. Also, ${second}`
}

/** Names a request that was pending at a repair and failed all the same, as a further sentence. May be empty. */
function describeFailureDespiteRepair(
  { actions }: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): string {
  const wait = listEndedHarms(actions, repair, harms)
    .filter((each) => requestHarmOf(each) === 'errors' && each.atUs > repair.atUs)
    .find((each) => each.wait !== undefined && each.wait.request.invokedUs < repair.atUs)?.wait
  return wait ? `. Even so, ${identifyRequest(wait)} did not succeed` : ''
}

/** A request can be seen waiting for a fault, and yet be answered at the same instant without it. */
function isAnsweredAsLate({ oracle }: Blame, fault: Action, { wait }: Finding, playheadRow: number): boolean {
  if (wait?.answer === undefined || wait.endRow! > playheadRow) return false
  const { client, invokedUs } = wait.request
  const endUs = invokedUs + wait.answer.latencyUs
  if (endUs - fault.atUs > MAX_AGE_US) return false
  return listSuccesses(oracle.reruns.runEdited({ removed: [fault] }, endUs), client, endUs, endUs).length > 0
}

/** A fault can block requests that another fault dooms anyway. Returns a clause, which may be empty. */
function describeFateWithout({ oracle }: Blame, fault: Action, findings: readonly Finding[]): string {
  const untilUs = Math.max(...findings.map(({ seenUs }) => seenUs))
  if (untilUs - fault.atUs > MAX_AGE_US || findings.some((each) => requestHarmOf(each) !== 'errors'))
    return ''
  const { topics } = oracle.reruns.runEdited({ removed: [fault] }, untilUs)
  const counterparts = findings.map(
    ({ topic, wait }) =>
      wait && topics.get(topic)?.items.find((each) => isSameRequest(each.wait?.request, wait.request)),
  )
  if (counterparts.includes(undefined)) return ''
  return counterparts.some((each) => each!.isUnknown)
    ? ' and would have gone unconfirmed without this action too, though the effect might have differed'
    : ' and would have failed without this action too'
}

/** A fault without harm of its own is not harmless if it held up requests that are listed elsewhere. */
function findBlocked(
  { actions, blame, describe }: Subject,
  action: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  playheadRow: number,
): Consequence | undefined {
  for (const other of harms.has(action.id) || isSlight(action) ? [] : actions) {
    const all = harms.get(other.id)?.flatMap(({ findings }) => findings) ?? []
    const isCited = (each: Finding) => {
      const story = each.wait && tellRequest(each.wait, each.wait.endRow ?? each.row)
      return story && listCitedFaults([action], each, story).length > 0
    }
    const blocked = all
      .filter((each) => hasBlocked(action, each) || isCited(each))
      .filter((each) => !isAnsweredAsLate(blame, action, each, playheadRow))
      .sort((a, b) => a.row - b.row)
    if (blocked.length === 0) continue
    const { row, atUs, wait } = blocked[0]!
    const text = `This held up ${blocked.length === 1 ? `${wait!.request.client}’s ${wait!.name}, which is` : 'requests that are'} listed under “${describe(other)}”${describeFateWithout(blame, action, blocked)}`
    // The other action's line gives only a few mechanisms, and prefers its own.
    const told = harms.get(other.id)!.flatMap(({ line }) => line.mechanism?.split('\n') ?? [])
    const mechanism = describeMechanisms(blocked, (us) => Number(us < action.atUs), playheadRow)
      ?.split('\n')
      .filter((each) => !told.includes(each))
      .join('\n')
    return { text, ...(mechanism && { mechanism }), tone: 'event', topic: 'part', isState: true, row, atUs }
  }
  return undefined
}

/** An ignored fsync acts only at a later crash, under which its effect is listed. */
function findErasure({ actions, blame, describe }: Subject, action: Action): Consequence | undefined {
  const command = action.interventions[0]!.do
  if (command.kind !== 'lyingDisk') return undefined
  const isErasure = ({ subject, text, mechanism, atUs }: Finding) =>
    atUs > action.atUs &&
    `${text} ${mechanism}`.includes('ignored fsync') &&
    `${subject} ${text}`.split(/[^\w-]+/).includes(command.node)
  for (const other of actions.filter((each) => each !== action)) {
    const erasure = [...(blame.effects.get(other.id)?.values() ?? [])]
      .map(({ items }) => items[0])
      .find((each) => each && isErasure(each))
    if (erasure === undefined) continue
    const text = `This let a crash erase data from ${command.node}’s disk, which is listed under “${describe(other)}”`
    return { text, tone: 'event', topic: 'part', isState: true, row: erasure.row, atUs: erasure.atUs }
  }
  return undefined
}

/** Enabling or revealing harm to data is always reported. Any other part is reported if the action would otherwise look harmless. */
function findPart(
  { actions, blame, describe }: Subject,
  action: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  isSilent: boolean,
  playheadRow: number,
): Consequence | undefined {
  const parts = actions.flatMap((other) =>
    (other === action ? [] : (harms.get(other.id) ?? [])).flatMap(({ line, findings, faults, enablers }) => {
      const isSafety = isSafetyHarm(findings[0]!)
      const enabler = enablers.find((each) => each.action === action)
      const isEnabler =
        enabler !== undefined ||
        (isSafety && isNamedCause(action, actions, line, findings[0]!)) ||
        (isSafety && !harms.has(action.id) && hasAggravated(blame, action, findings))
      const isCause = isEnabler
        ? (isSafety && enabler?.isCertain !== false) || !harms.has(action.id)
        : isSilent && faults?.includes(action)
      const isRevealed = isSafety && isEndedBy(other, action) && isRepair(action) && line.atUs >= action.atUs
      if (!(isRevealed || isCause) || line.atUs < action.atUs) return []
      const part = isEnabler
        ? `${enabler?.isCertain === false ? 'With this seed, this' : 'This'} contributed to`
        : 'This could also have caused the kind of'
      const harm = lowerFirst(line.text.replace(/^Guarantee violated: /, ''), blame.spec.nodes)
      // Another fault may fail the requests outright, where this run leaves their outcome unknown.
      const kind = line.topic === 'errors' ? 'unsuccessful requests' : `“${harm}”`
      const example = isEnabler || (isRevealed && line.topic !== 'errors') ? harm : kind
      const text = `${isRevealed ? 'Harm that surfaced later' : `${part} harm that`} is listed under “${describe(other)}”: ${example}`
      const { row, atUs, dueUs } = line
      const doubt = Number(line.topic === 'stalls') + (isEnabler || isRevealed ? 0 : 2)
      return [{ doubt, place: { text, row, atUs, ...(dueUs && { dueUs }) } }]
    }),
  )
  // A part that the action did play comes before one that it could have played, and a harm before a mere wait.
  const rank = ({ doubt, place }: (typeof parts)[number]) => (place.row > playheadRow ? 4 : doubt)
  const [part] = parts.sort((a, b) => rank(a) - rank(b) || a.place.row - b.place.row)
  return part && { ...part.place, tone: 'event', topic: 'part', isState: true }
}

/** A harm that occurs without a fault can still be larger with it. Its mechanism must say so, to rule out chance. */
function hasAggravated({ oracle, log }: Blame, fault: Action, findings: readonly Finding[]): boolean {
  const { seenUs } = findings.at(-1)!
  const story = { faults: [], reasons: [findings[0]!.mechanism ?? ''] }
  if (seenUs - fault.atUs > MAX_AGE_US || listCitedFaults([fault], findings[0]!, story).length === 0)
    return false
  const untilUs = seenUs + SLACK_US
  const count = (each: FindingLog) => countLike(each, findings, fault.atUs, untilUs)
  return count(oracle.reruns.runEdited({ removed: [fault] }, untilUs)) < count(log)
}

/** Losing a replicated write can take more faults than `findEnablers` tests, so the line's own words decide. */
function isNamedCause(
  action: Action,
  actions: readonly Action[],
  line: Consequence,
  first: Finding,
): boolean {
  const words = line.explanation?.includes('ignored fsync') ? line.explanation.split(/[^\w-]+/) : []
  if (action.interventions.some(({ do: each }) => each.kind === 'lyingDisk' && words.includes(each.node)))
    return true
  const faults = actions.filter((each) => !each.isRequest && !isRepair(each) && each.atUs <= first.atUs)
  const story = { faults: [], reasons: [first.mechanism ?? ''] }
  return faults.length > MAX_CANDIDATES && listCitedFaults([action], first, story).length > 0
}
