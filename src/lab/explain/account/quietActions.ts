// Describes the part that an action played in harm that is listed elsewhere, so that no action is left without a line.

import { listNodes } from '../../../kit/account/reachability.ts'
import type { EventRef } from '../../../kit/outcome/findings.ts'
import { pluralize } from '../../../kit/system/words.ts'
import { parseTriggerId } from '../../run/document/triggerId.ts'
import { type Action, isEndedBy, isRepair, isSlight, lastsPast } from './actions.ts'
import type { Blame } from './blame.ts'
import type { Horizon } from './consequences.ts'
import { type Finding, type FindingLog, isSafetyHarm, requestHarmOf } from './findings.ts'
import { describeInfluence } from './influence.ts'
import { isWithinExpected } from './oracle.ts'
import type { Consequence } from './picture.ts'
import type { PlacedHarm } from './placeHarms.ts'
import { RECOVERY } from './recovery.ts'
import { lowerFirst } from './replyText.ts'
import { hasBlocked } from './requestCause.ts'
import type { System } from './requestWatch.ts'
import { SETTLE_US } from './verdict.ts'

/** A run is compared with its rerun for this long after the action. */
const MAX_COMPARED_US = 5_000_000
/** A fault that comes later than this is not compared, because the rerun would take too long. */
const MAX_APART_US = 10_000_000

interface Subject {
  readonly system: System
  readonly blame: Blame
  readonly actions: readonly Action[]
  readonly describe: (action: Action) => string
}

/** Names the trigger that chose the moment of an action. */
export function describeTrigger({ system, blame }: Subject, { id }: Action): readonly Consequence[] {
  const trigger = system.sandbox.triggers?.find((each) => each.id === parseTriggerId(id)?.trigger)
  if (trigger === undefined) return []
  const { row, atUs } = blame.log.occurrences.get(id)!
  const text = `Your trigger chose this moment: “${trigger.title(blame.spec.settings)}”`
  return [{ text, tone: 'event', topic: 'trigger', isState: true, row, atUs }]
}

/** Names the nodes that a heal restarted or resumed, unless the action's own lines mention them. */
export function describeRestarts(
  { blame, actions }: Subject,
  action: Action,
  lines: readonly Consequence[],
): readonly Consequence[] {
  const occurrence = blame.log.occurrences.get(action.id)
  if (
    occurrence === undefined ||
    !action.interventions.every(({ do: each }) => each.kind === 'heal' && !each.fault)
  )
    return []
  const told = lines.filter(({ atUs }) => atUs === action.atUs).flatMap(({ text }) => text.split(/[^\w-]+/))
  // A long list of nodes ends in "and 2 others".
  const isTold = (node: string) => told.includes(node) || told.includes('others')
  const { row, atUs } = occurrence
  return (['crash', 'pause'] as const).flatMap((kind): Consequence[] => {
    const nodes = actions
      .flatMap(({ interventions }) => interventions)
      .flatMap(({ id, do: each }) =>
        each.kind === kind && action.ends.includes(id) && !isTold(each.node) ? each.node : [],
      )
    const text = `${listNodes(nodes)} ${kind === 'crash' ? 'restarted' : 'resumed'}`
    return nodes.length === 0 ? [] : [{ text, tone: 'event', topic: 'restart', isState: true, row, atUs }]
  })
}

/** Returns the lines to add to an action's own `lines`. */
export function describeQuiet(
  subject: Subject,
  action: Action,
  lines: readonly Consequence[],
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  { lastUs, playheadRow, playheadUs }: Horizon,
): readonly Consequence[] {
  const isSilent = lines.every(({ row, atUs }) => row > playheadRow && atUs > action.atUs + SETTLE_US)
  const part =
    findPart(subject, action, harms, isSilent) ??
    findBlocked(subject, action, harms) ??
    findWorsened(subject, action, harms, playheadUs)
  const { log } = subject.blame
  const isRecoveryTold = lines.some(({ topic, tone }) => topic === RECOVERY || tone === 'safe')
  const release =
    (isSilent && describeReleased(subject, action, harms)) || describeUnblocked(subject.blame, action)
  const told = [
    part ?? [],
    release && !isRecoveryTold ? createVerdict(release, log.occurrences.get(action.id)!) : [],
  ].flat()
  if (told.length > 0) return told
  const settledUs = action.atUs + SETTLE_US
  const isHarmNear = lines.some(({ tone, atUs }) => tone === 'harm' && atUs <= settledUs + SETTLE_US)
  if (!isSilent || isHarmNear || settledUs > lastUs) return []
  const text = describeInfluence(subject.blame, action, Math.max(settledUs, playheadUs))
  return [createVerdict(text, log.tickAt(settledUs)!)]
}

function createVerdict(text: string, { row, atUs }: EventRef): Consequence {
  return { text, tone: 'event', topic: 'verdict', isState: true, row, atUs }
}

/** Counts the requests that an action's fault was holding up when the action ended that fault. */
function describeReleased(
  { blame, actions }: Subject,
  repair: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): string | null {
  const { row } = blame.log.occurrences.get(repair.id)!
  const { length } = actions
    .filter((each) => isEndedBy(each, repair))
    .flatMap(({ id }) => harms.get(id)?.flatMap(({ findings }) => findings) ?? [])
    .filter(({ wait }) => wait?.answer !== undefined && wait.startRow < row && row < wait.endRow!)
  return length === 0 ? null : `${pluralize(length, 'waiting request')} got an answer afterwards`
}

/** Names a blockage that a repair ended at once. */
function describeUnblocked({ log, spec }: Blame, repair: Action): string | null {
  const [before = [], after = []] = [repair.atUs - 1, repair.atUs].map((us) => log.tickAt(us)?.stuck)
  const ended = before.find((text) => !after.includes(text))
  if (!isRepair(repair) || ended === undefined || after.length >= before.length) return null
  return `This removed an obstacle: until then, ${lowerFirst(ended, spec.nodes)}`
}

/** A fault without harm of its own is not harmless if it blocked attempts of requests that are listed elsewhere. */
function findBlocked(
  { actions, describe }: Subject,
  action: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
): Consequence | undefined {
  for (const other of harms.has(action.id) || isSlight(action) ? [] : actions) {
    const all = harms.get(other.id)?.flatMap(({ findings }) => findings) ?? []
    const blocked = all.filter((each) => hasBlocked(action, each)).sort((a, b) => a.row - b.row)
    if (blocked.length === 0) continue
    const { row, atUs } = blocked[0]!
    const text = `This also held up ${blocked.length === 1 ? 'a request that is' : 'requests that are'} listed under “${describe(other)}”`
    return { text, tone: 'event', topic: 'part', isState: true, row, atUs }
  }
  return undefined
}

/** Under load, an action that is harmless by itself, such as disabling health checks, can worsen a later fault. */
function findWorsened(
  { system, actions, blame, describe }: Subject,
  action: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  playheadUs: number,
): Consequence | undefined {
  if (!system.isSampled || harms.has(action.id) || isSlight(action)) return undefined
  for (const other of actions.slice(actions.indexOf(action) + 1)) {
    if (!lastsPast(action, other.atUs) || other.atUs - action.atUs > MAX_APART_US) break
    const harm = harms.get(other.id)?.find(({ findings }) => requestHarmOf(findings[0]!) === 'errors')
    if (harm === undefined || !isWorsenedBy(blame, action, harm.findings, playheadUs)) continue
    const text = `Without this, fewer requests would have failed for the reason listed under “${describe(other)}”`
    return { text, tone: 'event', topic: 'part', isState: true, row: harm.line.row, atUs: harm.line.atUs }
  }
  return undefined
}

/** True if a rerun without the action has clearly fewer of these failures, and not clearly more in total. */
function isWorsenedBy(
  { log, oracle }: Blame,
  action: Action,
  findings: readonly Finding[],
  playheadUs: number,
): boolean {
  const topics = new Set(findings.map(({ topic }) => topic))
  const untilUs = Math.min(playheadUs, findings[0]!.seenUs + MAX_COMPARED_US)
  if (untilUs <= findings[0]!.seenUs) return false
  const rerun = oracle.reruns.runEdited({ removed: [action] }, 'events', untilUs)
  const exceeds = (a: FindingLog, b: FindingLog, isCounted: (first: Finding) => boolean) =>
    !isWithinExpected(
      a.countAll(isCounted, action.atUs, untilUs),
      Math.max(1, b.countAll(isCounted, action.atUs, untilUs)),
    )
  return (
    exceeds(log, rerun, ({ topic }) => topics.has(topic)) &&
    !exceeds(rerun, log, (first) => requestHarmOf(first) === 'errors')
  )
}

/** Enabling or revealing harm to data is always reported. Any other part is reported if the action would otherwise look harmless. */
function findPart(
  { actions, blame, describe }: Subject,
  action: Action,
  harms: ReadonlyMap<string, readonly PlacedHarm[]>,
  isSilent: boolean,
): Consequence | undefined {
  const parts = actions.flatMap((other) =>
    (other === action ? [] : (harms.get(other.id) ?? [])).flatMap(({ line, findings, faults, enablers }) => {
      const isSafety = isSafetyHarm(findings[0]!)
      const enabler = enablers.find((each) => each.action === action)
      const isEnabler = enabler !== undefined || (isSafety && citesIgnoredFsync(line, action))
      const isCause = isEnabler ? isSafety || !harms.has(action.id) : isSilent && faults?.includes(action)
      const isRevealed = isSafety && isEndedBy(other, action) && isRepair(action) && line.atUs >= action.atUs
      if (!(isRevealed || isCause) || line.atUs < action.atUs) return []
      const part = isEnabler
        ? `${enabler?.isCertain === false ? 'With this seed, this' : 'This'} contributed to`
        : 'This alone could also have caused'
      const harm = lowerFirst(line.text.replace(/^Guarantee violated: /, ''), blame.spec.nodes)
      const text = `${isRevealed ? 'Harm that surfaced later' : `${part} harm that`} is listed under “${describe(other)}”: ${harm}`
      return [{ text, tone: 'event', topic: 'part', isState: true, row: line.row, atUs: line.atUs } as const]
    }),
  )
  return parts.sort((a, b) => a.row - b.row)[0]
}

/** Losing a replicated write this way takes more faults than `findEnablers` tests. */
function citesIgnoredFsync({ explanation = '' }: Consequence, { interventions }: Action): boolean {
  const words = explanation.includes('ignored fsync') ? explanation.split(/[^\w-]+/) : []
  return interventions.some(({ do: each }) => each.kind === 'lyingDisk' && words.includes(each.node))
}
