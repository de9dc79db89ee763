// Explains how a particular anomaly came about, such as a lost write, a stale read or an overdraft.

import {
  type AccountView,
  faultsDuring,
  haltedStatusOf,
  hasLinkFault,
  isCut,
  joinWithAnd,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
  type WrongOperation,
} from '../../../src/kit/index.ts'
import type { Evidence } from '../observer/truth.ts'
import { isLastWriteWins } from '../protocol/resolution.ts'
import { formatMoney, formatValue } from '../protocol/text.ts'
import {
  BALANCE,
  CART,
  deltaOf,
  hasDependencies,
  hasSeen,
  OPENING_BALANCE,
  regionOf,
  type Value,
  type Write,
} from '../protocol/writes.ts'
import type { System } from '../system.ts'
import { explainFalseAncestor, explainLosses, explainReuse, stampOf } from './losses.ts'
import {
  describeCart,
  describeDelay,
  describeMiss,
  describeOrdinaryLag,
  hadTimeToArrive,
  identifyWrite,
  listMissing,
  nameOf,
  nameWithRegion,
  timeBetween,
  writesIn,
} from './writes.ts'

type View = AccountView<System>
type EvidenceOf<Kind> = Extract<Evidence, { readonly kind: Kind }>

/** A write that is younger than this may simply be in flight, so a region that lacks it has not missed it. */
export const MIN_MISSED_US = 500_000

export function explainHarm(topic: string, row: number, view: View): string | null {
  const wrong = view.truth.wrong.filter(({ incident }) => incident.row === row)
  if (topic === 'lostWrites')
    return explainLosses(
      wrong.filter(({ word }) => word === 'lost'),
      view,
    )
  const evidence = view.truth.evidence.filter((each) => each.row === row)
  // One merge can bring back several items.
  const resurrections = evidence.filter((each) => each.kind === 'resurrection')
  if (topic === 'resurrectedItems' && resurrections.length > 0)
    return resurrections.map((each) => explainResurrection(each, view)).join(' ')
  for (const each of evidence) {
    const read = wrong.find(({ word }) => word === 'stale')
    if (each.kind === 'stale' && topic === 'staleReads' && read) {
      const miss = preferVisibleMiss(read, each, view)
      const text = explainStaleRead(read, miss, view)
      return (
        text &&
        `${text}${describeHarmlessMiss(view.history[read.operation]!.result, miss.missed) || describeReversedMiss(miss, view)}${describeOutrankedMiss(miss, view)}${text.includes('crash') ? '' : describeErasedState(view.history[read.operation]!, miss, view)}`
      )
    }
    if (each.kind === 'conflict' && topic === 'conflictingReads') return explainConflict(each, view)
    if (each.kind === 'overdraft' && (topic === 'overdrafts' || topic === 'noOverdraft'))
      return explainOverdraft(each, row, view)
  }
  if (topic === 'eventualDelivery') return explainPermanentGap(view) ?? explainViolation(topic, view)
  if (topic === 'durability') return explainErasure(view)
  if (topic === 'keepsSiblings') return explainViolation(topic, view) ?? explainFalseAncestor(view)
  if (topic !== 'convergence') return explainViolation(topic, view)
  const candidates = writesIn(view).filter((write) =>
    view.truth.regions.some(({ id, truncatedUs }) => id === regionOf(write) && truncatedUs >= 0),
  )
  const reordering = view.broken?.ignoresCausalOrder
    ? 'A region applied a write before one that it depends on, which gave a different result. For example, a removal that arrives before its “add” removes nothing. Anti-entropy compares only version vectors, so it does not repair this, even after a heal.'
    : null
  return explainViolation(topic, view) ?? explainReuse(candidates, view) ?? reordering
}

/** Names the acknowledged writes that a crash has just erased from their own region, and who still has them. */
function explainErasure(view: View): string | null {
  const holdersOf = (write: Write) =>
    view.truth.regions.flatMap(({ id, counts }) => (hasSeen(counts, write) ? id : []))
  const erased = writesIn(view).filter(
    (write) => view.history[write.id]!.outcome === 'ok' && !holdersOf(write).includes(regionOf(write)),
  )
  const last = erased.at(-1)
  if (last === undefined) return null
  const names = erased.filter((write) => regionOf(write) === regionOf(last)).map(nameOf)
  const copies =
    holdersOf(last).length === 0
      ? ''
      : ` ${joinWithAnd(holdersOf(last))} still had a copy, so that alone lost no data.`
  return `${regionOf(last)} acknowledged ${listNodes(names)} without a durable copy on its disk, and then crashed.${copies}`
}

function explainPermanentGap(view: View): string | null {
  if (!view.broken?.noAntiEntropy) return null
  const { regions, lineage } = view.truth
  const causes = regions.flatMap(({ id, counts, truncatedUs }) => {
    const [missed] = listMissing(counts, view)
    if (missed === undefined) return []
    const { unreachable, acceptedUs } = lineage[missed.id]!
    if (id in unreachable)
      return `${id} was ${unreachable[id]} when ${regionOf(missed)} sent ${nameOf(missed)}.`
    return truncatedUs > acceptedUs ? `${id} lacked entries that its crash had erased.` : []
  })
  return [
    ...causes,
    'Each write is sent only once, and nothing resends the writes that a region missed.',
  ].join(' ')
}

function explainViolation(id: string, { broken, settings }: View): string | null {
  if (id === 'causalOrder' && broken?.ignoresCausalOrder)
    return 'The region applied the write on arrival, instead of waiting for the earlier write that it depends on.'
  if (id === 'eventualDelivery' && broken?.ignoresCausalOrder)
    return 'Applying a write out of order moves the version vector past the skipped write, so anti-entropy never resends it.'
  if (id === 'clockCondition' && broken?.lamportIgnoresPeers)
    return 'The region did not advance its Lamport clock when it received the earlier write.'
  if (id === 'keepsSiblings' && broken?.dropsSiblings)
    return 'The region kept only the concurrent write that it received last.'
  if (id !== 'convergence' || Object.values(broken ?? {}).filter(Boolean).length !== 1) return null
  if (broken?.noTieBreak)
    return 'Two writes had the same timestamp, and each region kept the one that it received first.'
  if (broken?.dropsSiblings) return 'Each region kept only the concurrent write that it received last.'
  return broken?.appliesDuplicates && settings.resolution === 'crdt'
    ? 'A region received a replicated write twice, and applied it both times. That needs no network fault: anti-entropy can resend a write that is still in flight.'
    : null
}

function explainConflict({ read, seen }: EvidenceOf<'conflict'>, view: View): string | null {
  const { client, key } = view.history[read]!
  const known = writesIn(view).filter((write) => write.key === key && hasSeen(seen, write))
  const latest = [
    ...new Map([...known].sort((a, b) => a.seq - b.seq).map((write) => [write.actor, write])).values(),
  ]
  const siblings = latest.filter(
    (write) => !latest.some((other) => other !== write && hasSeen(other.vector, write)),
  )
  if (siblings.length < 2) return null
  const [a, b] = [siblings[0]!, siblings[1]!]
  return `${client} read the results of ${joinWithAnd(siblings.map((each) => identifyWrite(each, view)))}, which were concurrent.${describeMiss(a, b, view) || describeRace(a, b, view)}`
}

/** Returns a sentence, with a leading space, about writes that even a healthy network leaves concurrent. May be empty. */
function describeRace(a: Write, b: Write, view: View): string {
  if (hadTimeToArrive(a, b, view) || hadTimeToArrive(b, a, view)) return ''
  return ` ${regionOf(a)} and ${regionOf(b)} accepted them ${milliseconds(Math.abs(timeBetween(a, b, view)))} ms apart, too close for even a healthy network, and no later write had replaced them at this region.`
}

function explainResurrection(
  { region, item, write, removal: removalId }: EvidenceOf<'resurrection'>,
  view: View,
): string {
  const start = `${region}’s cart contained ${item} despite its removal, because the cart that ${regionOf(write)} stored for ${nameOf(write)} (sent at ${milliseconds(view.history[write.id]!.invokedUs)} ms) still contained it.`
  const removal = view.truth.lineage[removalId]?.write
  if (removal === undefined || hasSeen(write.vector, removal) || hasSeen(removal.vector, write)) return start
  return `${start} That write was concurrent with ${identifyWrite(removal, view)}.${describeMiss(removal, write, view)}`
}

function explainOverdraft(
  { write, balance, atUs }: EvidenceOf<'overdraft'>,
  row: number,
  view: View,
): string {
  const unseen = writesIn(view).filter(
    (other) =>
      other.op === 'withdraw' &&
      view.truth.isDebited[other.id] &&
      view.history[other.id]!.invokedRow < row &&
      !hasSeen(write.vector, other),
  )
  const local = formatMoney(Number(write.value) - deltaOf(write))
  const seen = writesIn(view).filter((other) => other.key === BALANCE && hasSeen(write.vector, other))
  const excess = Number(write.value) - OPENING_BALANCE - sumDeltas(seen)
  const inflated =
    excess > 0
      ? ` ${regionOf(write)}’s balance was ${formatMoney(excess)} too high${explainExcess(view)}.`
      : ''
  // The unseen withdrawals are no cause if the region would have approved it with them too.
  const [first] = excess > 0 && Number(write.value) + sumDeltas(unseen) >= 0 ? [] : unseen
  const gap = first === undefined ? '' : `, without having seen ${nameWithdrawals(unseen)}`
  const miss =
    first === undefined ? '' : describeMiss(first, write, view) || describeOrdinaryLag(first, write, view)
  const depositsUnseen = balance - (Number(write.value) + sumDeltas(unseen))
  const { acceptedUs } = view.truth.lineage[write.id]!
  const isLate = atUs - acceptedUs >= MIN_MISSED_US
  const offset =
    excess === 0 && depositsUnseen > 0
      ? `, including ${formatMoney(depositsUnseen)} in deposits that ${regionOf(write)} had not seen${isLate ? ' when it approved' : ''}`
      : ''
  const delay = isLate
    ? ` That approval came at ${milliseconds(acceptedUs)} ms, but a withdrawal counts only once it is acknowledged or replicated, so this one counted from ${milliseconds(atUs)} ms, after any that were approved meanwhile.`
    : ''
  return `${regionOf(write)} approved ${view.history[write.id]!.client}’s ${nameOf(write)} from its own balance of ${local}${gap}.${miss}${inflated}${delay} Counting the deposits and withdrawals of all regions${offset}, the true balance was ${isLate ? 'then ' : ''}${formatMoney(balance)}.`
}

function explainExcess({ settings: { resolution }, broken }: View): string {
  if (resolution === 'crdt')
    return broken?.appliesDuplicates ? ', because it had applied a deposit more than once' : ''
  return `, because ${isLastWriteWins(resolution) ? 'last write wins' : 'choosing between concurrent balances'} had discarded earlier updates`
}

function sumDeltas(writes: readonly Write[]): number {
  return writes.reduce((sum, each) => sum + deltaOf(each), 0)
}

function nameWithdrawals([first, ...others]: readonly Write[]): string {
  const total = formatMoney(-sumDeltas(others))
  return `${nameWithRegion(first!)}${others.length === 0 ? '' : ` and another ${total} in withdrawals`}`
}

/** Anti-entropy carries a write around a cut link, unless all the other regions are halted. */
function describeBlockedRelays(ends: readonly NodeId[], atUs: number, view: View): string {
  const then = faultsDuring(view, atUs)
  const relays = nodesRunning(view.nodes, 'leader')
    .map(({ id }) => id)
    .filter((id) => !ends.includes(id))
  // A partition that separates the two ends needs no remark on relays.
  const others = { faults: then.faults.filter((each) => !isCut({ faults: [each] }, ends[0]!, ends[1]!)) }
  const stateOf = (id: NodeId) =>
    isCut(others, ends[0]!, id) || isCut(others, id, ends[1]!)
      ? 'behind a second cut'
      : !isCut(then, ends[0]!, id) && !isCut(then, id, ends[1]!) && haltedStatusOf(then, id)
  return relays.length > 0 && relays.every(stateOf) && !view.broken?.noAntiEntropy
    ? ` Nor could it be relayed through ${joinWithAnd(relays.map((id) => `${id} (${stateOf(id)})`))}.`
    : ''
}

/** Replaces a missed write that makes no difference to the cart that was read with one that does, if there is one. */
function preferVisibleMiss(
  { operation, incident }: WrongOperation,
  evidence: EvidenceOf<'stale'>,
  view: View,
): EvidenceOf<'stale'> {
  const { client, result, invokedUs } = view.history[operation]!
  const region = findRegion(client, view)
  if (region === undefined || evidence.missed.key !== CART) return evidence
  const writes = writesIn(view).filter(
    ({ id, key }) => key === CART && view.history[id]!.invokedUs < invokedUs,
  )
  const latestPerItem = new Map(writes.map((write) => [write.arg, write]))
  const visible = [...latestPerItem.values()].filter((write) => {
    const { outcome, completedUs } = view.history[write.id]!
    const isDue = outcome === 'ok' && completedUs! < invokedUs && view.truth.references[write.id]! > 0
    return isDue && !hasSeen(evidence.seen, write) && describeHarmlessMiss(result, write) === ''
  })
  const [missed] = visible
  if (missed === undefined || visible.some(({ id }) => id === evidence.missed.id)) return evidence
  const wasCut = isCut(faultsDuring(view, incident.atUs), regionOf(missed), region)
  return { ...evidence, missed, wasCut }
}

export function findRegion(client: NodeId, { nodes }: View): NodeId | undefined {
  return nodesRunning(nodes, 'client').find(({ id }) => id === client)?.memory?.region
}

/** Returns a sentence, with a leading space, if the cart that was read looks as if the missed write had been applied. */
function describeHarmlessMiss(cart: unknown, { key, op, arg }: Write): string {
  if (key !== CART || !Array.isArray(cart) || cart.includes(arg) !== (op === 'add')) return ''
  return ` The read counts as stale, although its cart ${op === 'add' ? 'already had' : 'had no'} ${arg}.`
}

/** Returns a sentence, with a leading space, if the region had a later, opposite update of the same item. */
function describeReversedMiss({ missed, seen }: EvidenceOf<'stale'>, view: View): string {
  const later = writesIn(view).findLast(
    (write) => write.key === CART && write.arg === missed.arg && hasSeen(seen, write),
  )
  return later && later.op !== missed.op && later.id > missed.id
    ? ` The read counts as stale because it missed an acknowledged write, although the later ${nameOf(later)} made that write irrelevant.`
    : ''
}

/** Returns a sentence, with a leading space, if last write wins would have discarded the missed write anyway. */
function describeOutrankedMiss({ missed, seen }: EvidenceOf<'stale'>, view: View): string {
  if (missed.op !== 'write' || !isLastWriteWins(view.settings.resolution)) return ''
  const isOutranked = writesIn(view).some(
    (write) =>
      write.key === missed.key && hasSeen(seen, write) && stampOf(write, view) > stampOf(missed, view),
  )
  return isOutranked
    ? ' The read counts as stale, although last write wins would have discarded that write.'
    : ''
}

function explainStaleRead(
  { operation, incident }: WrongOperation,
  evidence: EvidenceOf<'stale'>,
  view: View,
): string | null {
  const { client } = view.history[operation]!
  const region = findRegion(client, view)
  if (region === undefined) return null
  const { missed, wasCut } = evidence
  const source = regionOf(missed)
  if (source === region)
    return `${region} answered ${client} without ${nameOf(missed)}, which it had lost in a crash.`
  const { acceptedUs, unreachable } = view.truth.lineage[missed.id]!
  // A region that lost log entries may have had the write before its crash.
  const lack = evidence.truncatedUs > acceptedUs ? 'without' : 'before it had'
  const answer = `${region} answered ${client} ${lack} ${identifyWrite(missed, view)}`
  const cut = `${answer}, because the link between them was cut.${describeBlockedRelays([source, region], incident.atUs, view)}`
  if (wasCut && unreachable[region]?.startsWith('cut')) return cut
  const ageUs = incident.atUs - view.history[missed.id]!.completedUs!
  const delay = describeDelay(missed, region, incident.atUs, view)
  const isHeld = faultsDuring(view, acceptedUs).faults.some(
    (fault) =>
      hasLinkFault({ faults: [fault] }, 'hold', source, region) &&
      faultsDuring(view, incident.atUs).faults.some(({ id }) => id === fault.id),
  )
  // A write that is still on the link is not waiting for an earlier one.
  const gap =
    explainGap(region, evidence, view) ?? (isHeld ? null : explainCausalGap(region, evidence, ageUs, view))
  if (gap !== null) return `${answer}. ${gap}.`
  const relays = isHeld ? describeBlockedRelays([source, region], incident.atUs, view) : ''
  if (delay !== null) return `${answer}. ${delay} when that write was sent.${relays}`
  if (wasCut) return cut
  const halt = haltedStatusOf(faultsDuring(view, incident.atUs), source)
  if (halt !== null && ageUs >= MIN_MISSED_US) return `${answer}, which was ${halt}.`
  return `${answer}, which had acknowledged that write ${milliseconds(ageUs)} ms earlier.`
}

/** Returns a sentence, with a leading space, if the read also lacked writes that its region had before a crash. */
function describeErasedState(
  { client, key, result }: Operation,
  { seen, truncatedUs }: EvidenceOf<'stale'>,
  view: View,
): string {
  const region = findRegion(client, view)!
  const wasErased = (write: Write) => {
    const { acceptedUs, unreachable } = view.truth.lineage[write.id]!
    return write.key === key && acceptedUs < truncatedUs && !(region in unreachable) && !hasSeen(seen, write)
  }
  const erased = writesIn(view).filter((write) => view.truth.references[write.id]! > 0 && wasErased(write))
  if (erased.length === 0) return ''
  const value = formatValue(key, result as Value)
  return ` ${region} had also lost log entries in a crash, and serves reads before it has caught up, so ${client} got ${key === CART ? describeCart(value) : `${key}=${value}`}.`
}

/** Says why a region lacks a write, if the reason is more than replication lag. */
function explainGap(region: NodeId, { missed, truncatedUs }: EvidenceOf<'stale'>, view: View): string | null {
  const { unreachable, acceptedUs } = view.truth.lineage[missed.id]!
  const repair = view.broken?.noAntiEntropy
    ? 'nothing resends it without anti-entropy'
    : 'had not caught up yet'
  const isErased = faultsDuring(view, acceptedUs).faults.some(
    ({ command, sinceUs }) => command.kind === 'crash' && command.node === region && sinceUs <= truncatedUs,
  )
  if (region in unreachable)
    return `${region} was ${unreachable[region]} when that write was sent, and ${repair}${isErased ? '. Its crash had also erased earlier writes from its log' : ''}`
  return truncatedUs > acceptedUs
    ? `${region} lost log entries in a crash after that write was sent, and ${repair}`
    : null
}

function explainCausalGap(
  region: NodeId,
  { missed, seen, truncatedUs }: EvidenceOf<'stale'>,
  ageUs: number,
  view: View,
): string | null {
  const { acceptedUs } = view.truth.lineage[missed.id]!
  if (view.broken?.ignoresCausalOrder || hasDependencies(seen, missed)) return null
  // A recent write is blocked, and not merely in flight, if a write that it depends on is overdue.
  const blocker = writesIn(view).find(
    (write) =>
      hasSeen(missed.vector, write) &&
      !hasSeen(seen, write) &&
      ageUs + acceptedUs - view.truth.lineage[write.id]!.acceptedUs >= MIN_MISSED_US,
  )
  if (blocker === undefined) return null
  const state = view.truth.lineage[blocker.id]!.unreachable[region]
  const miss =
    state === undefined
      ? ''
      : `. It was ${state} when ${regionOf(blocker)} sent that earlier write, ${nameOf(blocker)}, at ${milliseconds(view.truth.lineage[blocker.id]!.acceptedUs)} ms`
  const loss =
    truncatedUs > view.truth.lineage[blocker.id]!.acceptedUs
      ? '. Its crash had erased entries from its log'
      : ''
  return `${region} applies writes in causal order, and could not apply that one while an earlier one was missing${miss}${loss}`
}
