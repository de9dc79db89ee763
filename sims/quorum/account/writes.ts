// Names writes, and the faults that kept a write from a replica, erased it or distorted its timestamp.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasLatencyBetween,
  isCut,
  isLossy,
  joinWithAnd,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
} from '../../../src/kit/index.ts'
import type { WriteRecord } from '../observer/truth.ts'
import { preferenceList } from '../protocol/ring.ts'
import { type Version, valueText } from '../protocol/versions.ts'
import type { QuorumSystem } from '../system.ts'

type View = AccountView<QuorumSystem>

/** A pause only delays a message from `sender`, so a cut link that drops it matters more. */
export function describeStates(ids: readonly NodeId[], view: Pick<View, 'faults'>, sender?: NodeId): string {
  const stateOf = (id: NodeId) => {
    const halt = haltedStatusOf(view, id)
    return halt === null || (halt === 'paused' && sender && isCut(view, sender, id)) ? 'unreachable' : halt
  }
  const clauses = [...new Set(ids.map(stateOf))].map((state) => {
    const group = ids.filter((id) => stateOf(id) === state)
    return `${listNodes(group)} ${group.length === 1 ? 'was' : 'were'} ${state}`
  })
  return joinWithAnd(clauses)
}

export function nameOf({ key, version }: WriteRecord): string {
  return `${key}=${valueText(version.value)}`
}

export function describeCopies(put: WriteRecord): string {
  const only = put.storedAt.length < put.copies ? 'only ' : ''
  const where = put.storedAt.length === 0 ? 'no replica had it' : `${only}${listNodes(put.storedAt)} had it`
  const isSloppy = put.w === 0 && put.heldAt.length < put.copies
  return `${nameOf(put)} was acknowledged while ${where}${isSloppy ? ', not counting hints on fallback nodes' : ''}`
}

/** A read, or a write that first reads the current version. */
type Reader = Pick<WriteRecord, 'coordinator' | 'operation'>

/**
 * Says what kept a write from its other home replicas, as a further sentence. Empty if no fault did. With a `reader`,
 * only the replicas that can have answered it count.
 */
export function explainMissingCopies(
  { key, copies, storedAt, coordinator, ackedUs }: WriteRecord,
  view: View,
  reader?: Reader,
): string {
  const ring = nodesRunning(view.nodes, 'replica').map(({ id }) => id)
  const lacking = preferenceList(ring, key, copies)
    .filter((id) => id !== coordinator && !storedAt.includes(id) && (!reader || canAnswer(id, reader, view)))
    .sort()
  const then = { ...faultsDuring(view, ackedUs), settings: view.settings }
  if (haltedStatusOf(then, coordinator) !== null) return ''
  const absent = lacking.filter((id) => !canTalk(then, coordinator, id))
  if (absent.length > 0) return ` At that time, ${describeStates(absent, then)}.`
  const distant = lacking.filter((id) => hasLatencyBetween(then, coordinator, id))
  if (distant.length > 0) return ` The network from ${coordinator} to ${listNodes(distant)} was slow.`
  return lacking.some((id) => isLossy(then, coordinator, id)) ? ' The network was dropping messages.' : ''
}

function canAnswer(id: NodeId, { coordinator, operation }: Reader, view: View): boolean {
  const { invokedUs, completedUs } = view.history[operation]!
  return [invokedUs, completedUs ?? invokedUs].some((us) => canTalk(faultsDuring(view, us), coordinator, id))
}

/** Says, as further sentences, which fault hid a write from a reader. Empty if none did. */
export function explainUnseen(put: WriteRecord, reader: Reader | undefined, view: View): string {
  const cause = explainMissingCopies(put, view, reader)
  return cause && ` ${describeCopies(put)}.${cause}`
}

/** Names the replicas that confirmed a write and later lost data in a crash, as a further sentence. May be empty. */
export function explainErasure(untilUs: number, { storedAt, ackedUs }: WriteRecord, view: View): string {
  const liars = faultsDuring(view, ackedUs).faults.flatMap(({ command }) =>
    command.kind === 'lyingDisk' ? command.node : [],
  )
  const losses = faultsDuring(view, ackedUs, untilUs).faults.flatMap(({ command }) => {
    if (command.kind !== 'crash' || !storedAt.includes(command.node)) return []
    if (command.loseDisk) return `${command.node} was wiped`
    if (liars.includes(command.node)) return `${command.node} crashed after ignoring fsync`
    return view.broken?.answersBeforeSync ? `${command.node} crashed after confirming it without fsync` : []
  })
  return losses.length === 0 ? '' : ` Then ${joinWithAnd([...new Set(losses)])}.`
}

/** Describes the clock offsets without which `loser` would have won. Empty if it loses with accurate clocks too. */
export function describeSkews(loser: WriteRecord, winner: WriteRecord, view: View): string {
  const marginUs = winner.version.stamp - loser.version.stamp
  const [behind, ahead] = [
    { put: loser, us: -findOffsetUs(loser, view), direction: 'behind' },
    { put: winner, us: findOffsetUs(winner, view), direction: 'ahead' },
  ] as const
  if (!view.broken?.trustsClock || behind.us + ahead.us < marginUs) return ''
  const skews = [behind, ahead].filter(({ us }) => us > 0)
  const needed = skews.filter(({ us }) => us >= marginUs)
  return joinWithAnd(
    (needed.length > 0 ? needed : skews).map(
      ({ put, us, direction }) =>
        `${put.coordinator} stamped ${nameOf(put)} with a clock that was ${milliseconds(us)} ms ${direction}`,
    ),
  )
}

/** Says if a slow clock ranked an unconfirmed write below an earlier one that is `stored`, as a suffix. */
export function describeLowStamp(put: WriteRecord, stored: readonly Version[], view: View): string {
  const offsetUs = findOffsetUs(put, view)
  const maxStampUs = (view.history[put.operation]!.completedUs ?? view.nowUs) + offsetUs
  const winner = stored.find(({ stamp }) => maxStampUs < stamp && stamp < put.sentUs)
  return winner && view.broken?.trustsClock && view.settings.conflicts === 'lww'
    ? `: ${put.coordinator}’s clock was ${milliseconds(-offsetUs)} ms behind, so any replica that got it kept the earlier ${put.key}=${valueText(winner.value)}`
    : ''
}

function findOffsetUs({ operation, coordinator }: WriteRecord, view: View): number {
  const { invokedUs, completedUs } = view.history[operation]!
  const skew = faultsDuring(view, invokedUs, completedUs ?? view.nowUs).faults.findLast(
    ({ command }) => command.kind === 'clock' && command.node === coordinator,
  )?.command
  return skew?.kind === 'clock' && skew.driftPpm === 0 ? skew.offsetUs : 0
}
